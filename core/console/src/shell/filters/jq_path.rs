//! The paths of `jq`, such as `.kvs[0].value | @base64d`.
//!
//! A library for the whole language would add much to the download, and could run programs that never end.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use serde_json::Value;

use crate::shell::variables::name_len;

#[derive(Debug)]
pub(super) enum Step {
    Field(String),
    Index(i64),
    /// `[]`.
    Each,
    Length,
    Keys,
    Decode,
    /// A step with `?`, which gives nothing instead of an error.
    Optional(Box<Step>),
}

/// The paths between two pipes, which commas separate.
pub(super) type Paths = Vec<Vec<Step>>;

/// Reads a program. The error is the text from which it is not understood.
pub(super) fn parse(program: &str) -> Result<Vec<Paths>, &str> {
    let mut stages = Vec::new();
    let mut paths = Vec::new();
    let mut rest = program.trim();
    loop {
        let start = if rest.is_empty() { program } else { rest };
        paths.push(path(&mut rest).ok_or(start)?);
        if take(&mut rest, ",") {
            continue;
        }
        stages.push(std::mem::take(&mut paths));
        if rest.is_empty() {
            return Ok(stages);
        }
        if !take(&mut rest, "|") {
            return Err(start);
        }
    }
}

fn take(rest: &mut &str, text: &str) -> bool {
    let after = rest.trim_start().strip_prefix(text);
    *rest = after.unwrap_or(rest).trim_start();
    after.is_some()
}

fn path(rest: &mut &str) -> Option<Vec<Step>> {
    let functions = [
        ("length", Step::Length),
        ("keys", Step::Keys),
        ("@base64d", Step::Decode),
    ];
    let function = functions.into_iter().find(|(name, _)| take(rest, name));
    let mut steps = Vec::from_iter(function.map(|(_, step)| step));
    if steps.is_empty() && !rest.starts_with('.') {
        return None;
    }
    loop {
        let step = if take(rest, "[") {
            let inside = match rest.chars().next()? {
                ']' => Step::Each,
                '"' => Step::Field(string(rest)?),
                _ => {
                    let (index, after) = rest.split_at(rest.find(']')?);
                    *rest = after;
                    Step::Index(index.trim().parse().ok()?)
                }
            };
            take(rest, "]").then_some(inside)?
        } else if let Some(text) = rest.strip_prefix('.') {
            let (name, after) = text.split_at(name_len(text));
            *rest = after;
            match name {
                "" if after.starts_with('"') => Step::Field(string(rest)?),
                "" if after.trim_start().starts_with('[') => continue,
                "" => return steps.is_empty().then_some(steps),
                _ => Step::Field(name.to_owned()),
            }
        } else {
            return Some(steps);
        };
        steps.push(if take(rest, "?") {
            Step::Optional(Box::new(step))
        } else {
            step
        });
    }
}

fn string(rest: &mut &str) -> Option<String> {
    let mut strings = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
    let read = strings.next()?.ok()?;
    *rest = &rest[strings.byte_offset()..];
    read.as_str().map(str::to_owned)
}

impl Step {
    /// The values that the step leads to, or an error in jq's words.
    pub(super) fn apply(&self, input: &Value) -> Result<Vec<Value>, String> {
        let found = match (self, input) {
            (Self::Optional(step), _) => return Ok(step.apply(input).unwrap_or_default()),
            (Self::Field(_) | Self::Index(_), Value::Null) => Value::Null,
            (Self::Field(name), Value::Object(_)) => input[name].clone(),
            (Self::Field(name), _) => {
                return Err(format!(
                    "Cannot index {} with string \"{name}\"",
                    kind(input)
                ));
            }
            (Self::Index(index), Value::Array(items)) => {
                let place = if *index < 0 {
                    index + items.len() as i64
                } else {
                    *index
                };
                usize::try_from(place).map_or(Value::Null, |it| input[it].clone())
            }
            (Self::Index(_), _) => return Err(format!("Cannot index {} with number", kind(input))),
            (Self::Each, Value::Array(items)) => return Ok(items.clone()),
            (Self::Each, Value::Object(fields)) => return Ok(fields.values().cloned().collect()),
            (Self::Each, _) => return Err(format!("Cannot iterate over {}", described(input))),
            (Self::Length, Value::Null) => 0.into(),
            (Self::Length, Value::Array(items)) => items.len().into(),
            (Self::Length, Value::Object(fields)) => fields.len().into(),
            (Self::Length, Value::String(text)) => text.chars().count().into(),
            (Self::Length, Value::Number(number)) => number
                .to_string()
                .trim_start_matches('-')
                .parse()
                .unwrap_or_default(),
            (Self::Length, _) => return Err(format!("{} has no length", described(input))),
            (Self::Keys, Value::Array(items)) => (0..items.len()).collect(),
            (Self::Keys, Value::Object(fields)) => {
                let mut names: Vec<String> = fields.keys().cloned().collect();
                names.sort();
                names.into()
            }
            (Self::Keys, _) => return Err(format!("{} has no keys", described(input))),
            (Self::Decode, _) => {
                let text = input
                    .as_str()
                    .map_or_else(|| input.to_string(), str::to_owned);
                let decoded = BASE64_STANDARD_NO_PAD.decode(text.trim_end_matches('='));
                let bytes = decoded
                    .map_err(|_| format!("{} is not valid base64 data", described(input)))?;
                String::from_utf8_lossy(&bytes).into()
            }
        };
        Ok(vec![found])
    }
}

fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

fn described(value: &Value) -> String {
    match value.to_string() {
        text if text.len() > 14 => format!("{} ({text:.11}...)", kind(value)),
        text => format!("{} ({text})", kind(value)),
    }
}
