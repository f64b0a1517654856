//! Histories with a map for each event: Jepsen's `history.edn`, and the test data of porcupine.
//!
//! ```text
//! {:type :invoke, :f :write, :value 1, :process 0, :time 123, :index 0}
//! {:process 8, :type :ok, :f :get, :key "9", :value "x"}
//! ```
//!
//! The maps follow each other, or are the elements of one vector.

use anyhow::{Context as _, anyhow, bail};
use clojure_reader::edn::Edn;
use clojure_reader::error::{Code, Error};

use super::event::{Event, EventKind, check_named_process};
use super::nesting::read_value;

/// Whether a file begins with a map, or with a vector of maps.
pub(super) fn is_start(text: &str) -> bool {
    let start = skip_blanks(text);
    let start = skip_blanks(start.strip_prefix(['[', '(']).unwrap_or(start));
    let has_tag = |rest: &str| rest.starts_with(char::is_alphabetic);
    start.starts_with('{') || start.strip_prefix('#').is_some_and(has_tag)
}

/// Reads all maps.
///
/// # Errors
/// Something is no map, or not about an operation.
pub(super) fn read(text: &str) -> anyhow::Result<Vec<Event<'_>>> {
    let mut events = Vec::new();
    let mut rest = text;
    let mut line = 1;
    // The end of the vector, while it is open.
    let mut end = None;
    loop {
        let next = skip_blanks(rest);
        line += line_breaks(rest, next);
        rest = next;
        match (rest.chars().next(), end) {
            (None, None) => return Ok(events),
            (None, Some(end)) => {
                bail!(
                    "line {line}: the file ends before the `{end}' that closes the list of operations"
                )
            }
            (Some('['), None) if events.is_empty() => end = Some(']'),
            (Some('('), None) if events.is_empty() => end = Some(')'),
            (first, Some(_)) if first == end => end = None,
            _ => {
                let parsed = read_value(rest).with_context(|| format!("line {line}"))?;
                let (value, after) = parsed.map_err(|error| not_edn(line, &error))?;
                let event = read_event(line, &value);
                events.extend(event.with_context(|| format!("line {line}"))?);
                line += line_breaks(rest, after);
                rest = after;
                continue;
            }
        }
        rest = &rest[1..];
    }
}

/// Skips what separates values, and comments.
fn skip_blanks(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|sign: char| sign.is_whitespace() || sign == ',');
        if !text.starts_with(';') {
            return text;
        }
        text = text.split_once('\n').map_or("", |(_, next)| next);
    }
}

/// The number of line breaks before `rest`, which is the end of `text`.
fn line_breaks(text: &str, rest: &str) -> usize {
    let passed = &text.as_bytes()[..text.len() - rest.len()];
    passed.iter().filter(|byte| **byte == b'\n').count()
}

fn not_edn(first_line: usize, error: &Error) -> anyhow::Error {
    let line = first_line + error.line.unwrap_or(1) - 1;
    match error.code {
        Code::UnexpectedEOF => anyhow!("line {first_line}: the file ends inside this map"),
        Code::HashMapDuplicateKey => anyhow!("line {line}: the map contains a duplicate key"),
        _ => anyhow!(
            "line {line}: expected a map such as `{{:process 0, :type :invoke, :f :write, :value 1}}'"
        ),
    }
}

/// Reads an event; `None` if it is about the test's own faults.
fn read_event<'a>(line: usize, map: &Edn<'a>) -> anyhow::Result<Option<Event<'a>>> {
    // As in `#jepsen.history.Op{…}`.
    let map = match map {
        Edn::Tagged(_, map) => map,
        map => map,
    };
    let Edn::Map(_) = map else {
        bail!("expected a map, `{{…}}'");
    };
    let get = |name: &'static str| map.get(&Edn::key(name)).cloned();
    let get_some = |name| get(name).filter(|value| *value != Edn::Nil);
    let name = |field: &'static str| match get(field) {
        Some(Edn::Key(ref name)) => Ok(name.clone().into_owned()),
        Some(other) => bail!("`:{field}' must be a keyword, not `{other}'"),
        None => bail!("`:{field}' is missing"),
    };
    let process = match get("process") {
        Some(Edn::Int(process)) => process.try_into()?,
        Some(Edn::Key(ref named)) => return check_named_process(named).map(|()| None),
        Some(other) => bail!("`:process' must be a whole number, not `{other}'"),
        None => bail!("`:process' is missing"),
    };
    Ok(Some(Event {
        line,
        process,
        kind: EventKind::parse(&name("type")?)?,
        operation: name("f")?,
        key: get_some("key"),
        value: get("value"),
        has_error: get_some("error").is_some(),
    }))
}
