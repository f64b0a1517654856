//! `glassraft check`: judges recorded histories of clients.
//!
//! A history is read as [`event::Event`]s, from lines ([`log`]) or from maps ([`maps`]). [`operation`] says what
//! they mean for the contents of the store, and [`history`] pairs them into the operations on each key. After
//! their [`simplification`], the checker of the core searches for an order. A key with appends first gets
//! the faster search of [`appends`], which works with the [`prefixes`] of what was read.

mod appends;
mod event;
mod history;
mod log;
mod maps;
mod nesting;
mod operation;
mod prefixes;
mod simplification;

use std::ffi::OsString;
use std::process::ExitCode;

use anyhow::{Context as _, anyhow, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_run::check::Linearizability;
use serde_json::json;

use crate::arguments::{one_of, option, path_operand, repeatable, subcommand, value, values};
use crate::input;
use crate::output::Output;
use crate::status::Status;

use history::History;
use operation::Format;

/// The largest file: 1 GiB, which is more than ten million operations.
const MAX_HISTORY_BYTES: usize = 1 << 30;

/// The longest error message.
const MAX_ERROR_BYTES: usize = 300;

/// The names of the formats, each with an example of an event.
const FORMATS: [(&str, Format, &str); 2] = [
    ("jepsen", Format::Jepsen, "0 :invoke :write 1"),
    (
        "kv",
        Format::Kv,
        r#"{:process 0, :type :invoke, :f :put, :key "a", :value "1"}"#,
    ),
];

const DESCRIPTION: &str = "\
Checks whether a recorded history of operations on a key-value store is linearizable, that is, whether every \
operation appears to take effect atomically at some point between its invocation and its response. For each file, it \
prints the file name, a tab and a verdict: `linearizable', `not linearizable', or `undecided' if the search reached \
its limit.";

const FORMAT_HELP: &str = "\
Expect this format, instead of detecting it from each file's first operation:
  jepsen  register operations, as in Jepsen's logs and history files:
            4 :invoke :cas [3 0]
            {:process 4, :type :invoke, :f :cas, :value [3 0]}
  kv      key-value operations, as in Porcupine's tests:
            {:process 8, :type :ok, :f :get, :key \"9\", :value \"x\"}";

const NOTES: &str = "\
A file is invalid if it contains no operations, or a line that is neither an operation nor one of the test's own log \
messages.

The exit status is 1 if a history is not linearizable, otherwise 3 if one is undecided, and 0 if all are linearizable. \
If the input is invalid, the status is 2, and the error message gives the file and the line.";

pub(crate) fn command() -> Command {
    let summary = "Check whether recorded histories are linearizable";
    let formats = FORMATS.map(|(name, format, _)| (name, format));
    let either = ["jepsen", "kv", "text", "json"].map(|name| (name, name));
    subcommand("check", summary, DESCRIPTION)
        .override_usage("glassraft check [OPTIONS] FILE…")
        .args([
            repeatable(path_operand("files", "FILE"))
                .help("Check the history in this file; `-' reads standard input."),
            option("input-format", "FORMAT")
                .value_parser(one_of(formats.to_vec()))
                .hide_possible_values(true)
                .help(FORMAT_HELP),
            repeatable(option("format", "FORMAT"))
                .value_parser(one_of(either.to_vec()))
                .hide_possible_values(true)
                .help("Print the verdicts as text, which is the default, or as json. The values of --input-format work here too."),
        ])
        .after_help(NOTES)
}

/// Judges each file.
///
/// # Errors
/// The options are invalid, or a file cannot be read.
pub(crate) fn check(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let (format, is_json) = read_formats(matches);
    let files: Vec<OsString> = values(matches, "files");
    ensure!(
        !files.is_empty(),
        "FILE is missing; use `-' to read standard input"
    );
    let mut output = Output::new();
    let mut worst = Status::Success;
    let mut results = Vec::new();
    for file in files {
        let (name, text) = input::read_text(&file, MAX_HISTORY_BYTES)?;
        let judged = judge(&text, format).map_err(|error| shortened(&error));
        let (verdict, status) = match judged.with_context(|| name.clone())? {
            Linearizability::Yes => ("linearizable", Status::Success),
            Linearizability::No { .. } => ("not linearizable", Status::Failed),
            Linearizability::Undecided => ("undecided", Status::Undecided),
        };
        worst = worst.max(status);
        if is_json {
            results.push(json!({ "file": name, "verdict": verdict }));
        } else {
            writeln!(output, "{name}\t{verdict}");
            output.flush()?;
        }
    }
    if is_json {
        writeln!(output, "{:#}", json!({ "results": results }));
        output.flush()?;
    }
    Ok(worst.into())
}

/// The format of the input, and whether the output is JSON. `--format` can name either.
fn read_formats(matches: &ArgMatches) -> (Option<Format>, bool) {
    let mut input = None;
    let mut is_json = false;
    for typed in values::<&str>(matches, "format") {
        match FORMATS.iter().find(|(name, ..)| *name == typed) {
            Some((_, format, _)) => input = Some(*format),
            None => is_json = typed == "json",
        }
    }
    (value(matches, "input-format").or(input), is_json)
}

/// Judges a history. Without a format, its first event tells which one it has.
fn judge(text: &str, format: Option<Format>) -> anyhow::Result<Linearizability> {
    let events = if format == Some(Format::Kv) || maps::is_start(text) {
        maps::read(text)?
    } else {
        log::read(text)?
    };
    let Some(first) = events.first() else {
        let formats = FORMATS.iter();
        let expected: Vec<_> = formats
            .filter(|(_, known, _)| format.is_none_or(|format| format == *known))
            .map(|(.., line)| format!("`{line}'"))
            .collect();
        bail!(
            "no operation was found; expected lines such as {}",
            expected.join(" or ")
        );
    };
    let format = format.unwrap_or(match first.key {
        Some(_) => Format::Kv,
        None => Format::Jepsen,
    });
    let mut history = History::default();
    for (number, event) in (1..).zip(events) {
        let added = format
            .read(&event, history.pending_key(event.process))
            .and_then(|moment| history.add(number, &event, moment));
        added.with_context(|| format!("line {}", event.line))?;
    }
    Ok(history.verdict())
}

/// Leaves out the middle of an error message that quotes a long value.
fn shortened(error: &anyhow::Error) -> anyhow::Error {
    let text = format!("{error:#}");
    if text.len() <= MAX_ERROR_BYTES {
        return anyhow!(text);
    }
    let head = &text[..text.floor_char_boundary(MAX_ERROR_BYTES / 2)];
    let tail = &text[text.ceil_char_boundary(text.len() - MAX_ERROR_BYTES / 2)..];
    anyhow!("{head}…{tail}")
}
