//! JSON values exactly as a program wrote them. A [`Value`] would round long integers, which Maelstrom does not.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use serde_json::Value;
use serde_json::value::RawValue;

use glassraft_base::text::shorten;

/// Parts that are nested more deeply than this are compared letter by letter.
const MAX_DEPTH: usize = 128;

/// The text of a value. Two are equal if they have the same content.
#[derive(Clone, Debug)]
pub(super) struct Exact(Rc<str>);

impl PartialEq for Exact {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0 || canonical(&self.0) == canonical(&other.0)
    }
}

impl fmt::Display for Exact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The fields of an object.
pub(super) struct Fields<'a>(BTreeMap<String, &'a RawValue>);

impl<'a> Fields<'a> {
    /// The fields in the body of a message. There are none if it is not an object.
    pub(super) fn of_body(line: &'a str) -> Self {
        let parse = |json: &'a str| Self(serde_json::from_str(json).unwrap_or_default());
        parse(parse(line).json("body"))
    }

    /// The text of a field, or `null`.
    pub(super) fn json(&self, name: &str) -> &'a str {
        self.0.get(name).map_or("null", |value| value.get())
    }

    pub(super) fn value(&self, name: &str) -> Exact {
        Exact(self.json(name).into())
    }

    pub(super) fn kind(&self) -> String {
        serde_json::from_str(self.json("type")).unwrap_or_default()
    }
}

/// The one text that all spellings of a value share. As in Maelstrom, the order of fields does not matter, and 1 is not 1.0.
pub(super) fn canonical(json: &str) -> String {
    respell(json, MAX_DEPTH).unwrap_or_else(|| json.to_owned())
}

/// The canonical spelling of a value; `None` if the text stays as it is.
fn respell(json: &str, depth: usize) -> Option<String> {
    let deeper = depth.checked_sub(1)?;
    let part = |raw: &RawValue| respell(raw.get(), deeper).unwrap_or_else(|| raw.get().to_owned());
    Some(match json.bytes().next()? {
        b'{' => {
            let fields: BTreeMap<String, &RawValue> = serde_json::from_str(json).ok()?;
            let pairs = fields
                .into_iter()
                .map(|(name, raw)| format!("{}:{}", Value::from(name), part(raw)));
            format!("{{{}}}", pairs.collect::<Vec<_>>().join(","))
        }
        b'[' => {
            let items: Vec<&RawValue> = serde_json::from_str(json).ok()?;
            format!(
                "[{}]",
                items.into_iter().map(part).collect::<Vec<_>>().join(",")
            )
        }
        b'"' => serde_json::from_str::<Value>(json).ok()?.to_string(),
        // Adding zero turns -0.0 into 0.0.
        _ if json.contains(['.', 'e', 'E']) => {
            Value::from(serde_json::from_str::<f64>(json).ok()? + 0.0).to_string()
        }
        _ => return None,
    })
}

/// Whether a value is a text that would look like something else without its quotes, as "5" does.
pub(super) fn needs_quotes(value: &Value) -> bool {
    value
        .as_str()
        .is_some_and(|text| serde_json::from_str::<&RawValue>(text).is_ok())
}

/// A value as a text that no other value has.
pub(super) fn distinct(value: &Value) -> String {
    match value {
        Value::String(text) if !needs_quotes(value) => text.clone(),
        _ => canonical(&value.to_string()),
    }
}

/// A program's text in one line of at most so many characters.
pub(super) fn in_one_line(text: &str, most: usize) -> String {
    shorten(&text.escape_debug().to_string().replace("\\\"", "\""), most)
}
