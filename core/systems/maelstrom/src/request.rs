//! The lines that stand for requests, and what these do with keys.

use serde_json::{Value, json};

use glassraft_world::{KeyAccess, Outcome, Output};

/// What a read prints if there is no such key.
pub(super) const NO_VALUE: &str = "none";

/// The requests that runs before `Change::WholeMaelstrom` do not know.
pub(super) const LATER_NAMES: [&str; 6] = ["insert", "send", "poll", "commit", "committed", "txn"];

/// Whether the client has a request with this name.
#[must_use]
pub fn is_request_name(word: &str) -> bool {
    matches!(
        word,
        "read" | "write" | "cas" | "echo" | "generate" | "broadcast" | "add"
    ) || LATER_NAMES.contains(&word)
}

/// The request that the words stand for.
pub(super) fn body(words: &[String]) -> Result<Value, Output> {
    let refusal = |text: String| Output::response(text, Outcome::Refused);
    let words: Vec<&String> = words.iter().collect();
    let name = words.first().map_or("", |name| name.as_str());
    Ok(match (name, &words[..]) {
        ("read", [_]) => json!({"type": "read"}),
        ("read", [_, key]) => json!({"type": "read", "key": json_of(key)}),
        ("write", [_, key, new]) => {
            json!({"type": "write", "key": json_of(key), "value": json_of(new)})
        }
        ("cas", [_, key, from, to]) => {
            json!({"type": "cas", "key": json_of(key), "from": json_of(from), "to": json_of(to)})
        }
        ("echo", [_, text]) => json!({"type": "echo", "echo": json_of(text)}),
        ("generate", [_]) => json!({"type": "generate"}),
        ("broadcast", [_, number]) => json!({"type": "broadcast", "message": json_of(number)}),
        ("add", [_, number]) => json!({"type": "add", "delta": json_of(number)}),
        ("insert", [_, element]) => json!({"type": "add", "element": json_of(element)}),
        ("send", [_, key, message]) => json!({"type": "send", "key": key, "msg": json_of(message)}),
        ("poll", [_, pairs @ ..]) => {
            json!({"type": "poll", "offsets": offsets(pairs).map_err(refusal)?})
        }
        ("commit", [_, pairs @ ..]) => {
            json!({"type": "commit_offsets", "offsets": offsets(pairs).map_err(refusal)?})
        }
        ("committed", [_, keys @ ..]) => json!({"type": "list_committed_offsets", "keys": keys}),
        ("txn", [_, steps @ ..]) => {
            json!({"type": "txn", "txn": transaction(steps).map_err(refusal)?})
        }
        (text, [_]) if text.starts_with('{') => {
            let body: Value =
                serde_json::from_str(text).map_err(|error| refusal(error.to_string()))?;
            if body["type"].is_string() {
                body
            } else {
                return Err(refusal("a body needs a type".to_owned()));
            }
        }
        _ => return Err(unknown(name)),
    })
}

/// What a client prints of a line that is no request.
pub(super) fn unknown(name: &str) -> Output {
    Output::unknown_command(format!("no such request: {name}; `help' lists them"))
}

/// Converts a word to a JSON number if that keeps its spelling, and otherwise to a string: `007` stays a string.
fn json_of(word: &str) -> Value {
    match word.parse::<i64>() {
        Ok(number) if number.to_string() == word => json!(number),
        _ => json!(word),
    }
}

/// Parses words of the form `KEY OFFSET …`.
fn offsets(words: &[&String]) -> Result<Value, String> {
    let pairs = words.chunks(2).map(|pair| match pair {
        [key, offset] => Some(((*key).clone(), json!(offset.parse::<i64>().ok()?))),
        _ => None,
    });
    let map = pairs.collect::<Option<_>>().map(Value::Object);
    map.ok_or_else(|| "each key needs an offset, as in `poll a 0 b 3'".to_owned())
}

/// Parses any number of steps of the forms `r KEY`, `w KEY VALUE` and `append KEY VALUE`.
fn transaction(mut words: &[&String]) -> Result<Vec<Value>, String> {
    let mut steps = Vec::new();
    loop {
        words = match words {
            [] => return Ok(steps),
            [name, key, rest @ ..] if *name == "r" => {
                steps.push(json!([name, json_of(key), null]));
                rest
            }
            [name, key, written, rest @ ..] if *name == "w" || *name == "append" => {
                steps.push(json!([name, json_of(key), json_of(written)]));
                rest
            }
            _ => {
                return Err(
                    "a transaction has `r KEY', `w KEY VALUE' and `append KEY VALUE'".to_owned(),
                );
            }
        };
    }
}

/// Whether a typed line is a request to a program.
#[must_use]
pub fn is_request(line: &str) -> bool {
    split_line(line).is_ok_and(|words| body(&words).is_ok())
}

/// Whether a client that was started with these words belongs to the workload: then it has a number.
#[must_use]
pub fn is_worker(words: &[String]) -> bool {
    matches!(words, [_, number] if number.parse::<u32>().is_ok())
}

/// Splits a typed line at blanks. A body in JSON is one word.
pub(super) fn split_line(line: &str) -> Result<Vec<String>, String> {
    let line = line.trim();
    if line.starts_with('{') {
        return Ok(vec![line.to_owned()]);
    }
    Ok(line.split_whitespace().map(str::to_owned).collect())
}

/// What a request does with keys.
pub(super) fn operation(words: &[String]) -> Option<KeyAccess> {
    match words {
        [name, key] if name == "read" => Some(KeyAccess::Read(key.clone())),
        [name, key, value] if name == "write" => Some(write(key.clone(), value.clone())),
        [name, key, from, to] if name == "cas" => {
            Some(replace(key.clone(), from.clone(), to.clone()))
        }
        [body] => serde_json::from_str(body)
            .ok()
            .and_then(|body| typed_operation(&body)),
        _ => None,
    }
}

/// A write. The checks cannot follow it if its value is [`NO_VALUE`], which a read also prints for a missing key.
fn write(key: String, value: String) -> KeyAccess {
    if value == NO_VALUE {
        KeyAccess::OtherWrite(Some(key))
    } else {
        KeyAccess::Write(key, value)
    }
}

/// A compare-and-swap. The checks cannot follow it if it writes [`NO_VALUE`], which a read also prints for a missing key.
fn replace(key: String, from: String, to: String) -> KeyAccess {
    if to == NO_VALUE {
        KeyAccess::OtherWrite(Some(key))
    } else {
        KeyAccess::Replace(key, from, to)
    }
}

/// What a body in JSON does with keys.
fn typed_operation(body: &Value) -> Option<KeyAccess> {
    let field = |name: &str| body.get(name).filter(|value| !value.is_null()).map(text);
    let key = field("key")?;
    let kind = body["type"].as_str()?;
    // For some programs the text "1" is the key 1, and for others it is not.
    let is_clear = !body["key"].is_string() || key.parse::<i64>().is_err();
    let creates = body["create_if_not_exists"] == true;
    Some(match (kind, field("value"), field("from"), field("to")) {
        ("read", ..) => return is_clear.then_some(KeyAccess::Read(key)),
        ("write", Some(value), ..) if is_clear => write(key, value),
        ("cas", _, Some(from), Some(to)) if is_clear && !creates => replace(key, from, to),
        _ => KeyAccess::OtherWrite(Some(key)),
    })
}

/// A value as the console shows it.
pub(super) fn text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), str::to_owned)
}

/// The value that a read has printed.
pub(super) fn value(text: &str) -> Option<String> {
    (text != NO_VALUE).then(|| text.to_owned())
}
