//! Histories with an operation in each line: Jepsen's `history.txt`, and the logs of its tests.
//!
//! ```text
//! 4   :invoke  :cas  [3 0]
//! INFO  jepsen.util - 4  :fail  :cas  [3 0]  :connection-refused
//! 2026-12-01 09:30:00,000{GMT}  INFO  [jepsen worker 4] jepsen.util: 4  :invoke  :read  nil
//! ```

use anyhow::{Context as _, bail, ensure};

use super::event::{Event, EventKind, check_named_process};
use super::nesting::read_value;

/// The part of Jepsen that logs operations.
const LOGGER: &str = "jepsen.util";

/// Reads all lines.
///
/// # Errors
/// A line is neither an operation nor something else that such a file has.
pub(super) fn read(text: &str) -> anyhow::Result<Vec<Event<'_>>> {
    // Around the operations, a log has messages of any form and length.
    let is_log = text.contains(LOGGER) && !text.lines().any(is_operation);
    let mut events = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let message = match line.split_once(LOGGER) {
            Some((_, message)) if is_log => message.trim_start_matches([' ', '-', ':']),
            None if is_log => continue,
            _ => line,
        };
        let event = read_line(number, message, is_log);
        events.extend(event.with_context(|| format!("line {number}"))?);
    }
    Ok(events)
}

/// Reads `PROCESS :TYPE :OPERATION VALUE`, and maybe an error; `None` for what is about something else.
fn read_line(number: usize, line: &str, is_log: bool) -> anyhow::Result<Option<Event<'_>>> {
    let (process_word, rest) = split_word(line);
    let (kind, rest) = split_word(rest);
    if !is_operation(line) {
        let is_empty = process_word.is_empty() || process_word.starts_with(';');
        let has_kind = kind
            .strip_prefix(':')
            .is_some_and(|name| EventKind::parse(name).is_ok());
        if has_kind && !is_empty {
            return check_named_process(process_word).map(|()| None);
        }
        let is_fault = process_word.starts_with(':') && kind.starts_with(':');
        ensure!(
            is_log || is_fault || is_empty,
            "expected an operation such as `0 :invoke :write 1'"
        );
        return Ok(None);
    }
    let process = process_word.parse()?;
    let kind = EventKind::parse(&kind[1..])?;
    let (keyword, rest) = split_word(rest);
    let operation = keyword
        .strip_prefix(':')
        .context("the operation is missing")?;
    let (value, after_value) = match read_value(rest)? {
        Ok((value, error)) => (Some(value), error),
        // The error can stand in place of the value, in any words.
        Err(_) if matches!(kind, EventKind::Fail | EventKind::Info) => (None, rest),
        Err(_) if rest.trim().is_empty() => bail!("the value is missing"),
        Err(_) => bail!("cannot parse the value `{}'", rest.trim()),
    };
    let error = after_value.trim();
    // Some tests log more, as in `:hint 0`. Other words are part of no operation.
    ensure!(
        matches!(kind, EventKind::Fail | EventKind::Info)
            || error.is_empty()
            || error.starts_with([':', '[', '{']),
        "unexpected `{error}' after the value"
    );
    Ok(Some(Event {
        line: number,
        process,
        kind,
        operation: operation.to_owned(),
        key: None,
        value,
        has_error: !error.is_empty(),
    }))
}

/// Whether a line begins with the number of a process, and a keyword.
fn is_operation(line: &str) -> bool {
    let (process, rest) = split_word(line);
    process.parse::<u64>().is_ok() && split_word(rest).0.starts_with(':')
}

/// The first word, and what follows it.
fn split_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}
