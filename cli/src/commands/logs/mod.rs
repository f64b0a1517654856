//! `glassraft logs`: answers what can happen from a table of logs.

mod json;
mod report;
mod storyboard;

use std::ffi::OsStr;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::{Arg, ArgMatches, Command};
use glassraft_lessons::lesson::replayed_answers;
use glassraft_lessons::what_if::Answered;
use glassraft_logs::{Effort, Possibility, Reading, Table};

use crate::arguments::{format_option, is_strict, repeatable, subcommand, values, wants_json};
use crate::status::Status;
use crate::{input, output};

pub(crate) use report::other_readings;

/// The largest file that is read as a table: 1 MiB.
const MAX_TABLE_BYTES: usize = 1 << 20;

const DESCRIPTION: &str = "\
Reads a table of Raft logs and answers three questions about it: whether Raft can reach these logs, who can become \
leader, and which entries survive if all nodes restart. The answers apply to Raft as the paper describes it.

Write one digit for the term of each entry, with a space between the nodes. `-' is an empty log, and `?' an unknown \
one. You can also paste a table with one node on each line, with or without labels.";

const NOTES: &str = "\
The exit status is 2 if the table cannot be read, and 3 if it is undecided whether Raft can reach the logs. Otherwise it \
is 0, or with --strict 1 if Raft cannot reach them.";

pub(crate) fn command() -> Command {
    let summary = "Find out what can happen from a table of logs";
    subcommand("logs", summary, DESCRIPTION)
        .override_usage("glassraft logs [OPTIONS] TABLE…")
        .args([
            repeatable(Arg::new("table").value_name("TABLE")).help(
                "The table, in one argument or several, or the name of a file. A single `-' reads standard input.",
            ),
            format_option("the answers"),
        ])
        .after_help(NOTES)
}

/// Prints the answers for a table.
///
/// # Errors
/// The table is missing or cannot be read.
pub(crate) fn logs(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let reading = read(&values::<String>(matches, "table"))?;
    let table = reading.table();
    let effort = Effort::Thorough;
    let (text, answers) = if wants_json(matches) {
        let answers = replayed_answers(table, effort);
        (json::json(&reading, &answers), answers)
    } else {
        let answered = Answered::with_effort(table.clone(), effort);
        (report::report(&reading, &answered), answered.answers)
    };
    output::write(&text)?;
    let status = match answers.possible() {
        Possibility::Yes(_) => Status::Success,
        Possibility::No(_) => Status::Failed.when(is_strict(matches)),
        Possibility::Undecided { .. } => Status::Undecided,
    };
    Ok(status.into())
}

/// Reads the table that the words of a command line give.
///
/// # Errors
/// The table is missing or cannot be read.
pub(crate) fn read(words: &[String]) -> anyhow::Result<Reading> {
    match words {
        [] => {
            bail!("TABLE is missing; give one such as `124 12 13', or `-' to read standard input")
        }
        [word] if word == "-" => read_file(word),
        _ => read_text_or_file(&joined(words)),
    }
}

/// Reads a table, or the file with this name. Text without letters is always a table.
///
/// # Errors
/// The file or the table cannot be read.
pub(crate) fn read_text_or_file(text: &str) -> anyhow::Result<Reading> {
    if text.contains(char::is_alphabetic) && Path::new(text).is_file() {
        return read_file(text);
    }
    Table::read(text).context("the table cannot be read")
}

fn read_file(path: &str) -> anyhow::Result<Reading> {
    let (name, text) = input::read_text(OsStr::new(path), MAX_TABLE_BYTES)?;
    Table::read(&text).context(name)
}

/// The words as one text. Several quoted rows, as in `"1 1 2" "1 1"`, get a line each, and `''` among them is an
/// empty log.
fn joined(words: &[String]) -> String {
    let trimmed: Vec<&str> = words
        .iter()
        .map(|word| match word.trim_matches(' ') {
            "" if words.len() > 1 => "-",
            written => written,
        })
        .collect();
    let are_rows = trimmed.iter().any(|word| word.contains(' '))
        && trimmed.iter().all(|word| !word.contains(';'));
    trimmed.join(if are_rows { "\n" } else { " " })
}
