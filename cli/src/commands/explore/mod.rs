//! `glassraft explore`: searches all states of the paper's Raft within small bounds.

mod json;
mod options;
mod report;
mod threads;

use std::io::Write as _;
use std::process::ExitCode;

use clap::ArgMatches;
use glassraft_explore::Search;
use glassraft_lessons::search::{Answer, Spelling};
use glassraft_world::SystemKind;
use glassraft_world::promises::Promise;

use crate::arguments::{ToBreak, is_strict, wants_json};
use crate::output;
use crate::status::Status;
use options::Options;
pub(crate) use options::command;

/// The spelling of the answer. Its numbers have no separators, so that a script can read them.
const ENGLISH: Spelling = Spelling {
    property: Promise::name,
    number: |number| number.to_string(),
};

/// Searches, and prints the answer.
///
/// # Errors
/// The table, the goal, a rule or a bound is invalid.
pub(crate) fn explore(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if let Some(names) = ToBreak::list(matches, SystemKind::Raft)? {
        return output::print(&names);
    }
    let options = Options::read(matches)?;
    let outcome = threads::to_end(
        Search::new(&options.question, options.budget)?,
        options.jobs,
    );
    let answer = match Answer::new(&options.question, &outcome, ENGLISH) {
        Ok(answer) => answer,
        Err(unconfirmed) => {
            let _stderr_closed = writeln!(std::io::stderr(), "glassraft: {unconfirmed}");
            return Ok(Status::Undecided.into());
        }
    };
    output::write(&if wants_json(matches) {
        json::json(&options, &outcome, &answer)
    } else {
        report::report(&options, &outcome, &answer)
    })?;
    let status = match answer.finding {
        Some(finding) => Status::Failed.when(finding.violation.is_some()),
        None if !outcome.is_complete() => Status::Undecided,
        None => Status::Failed.when(options.question.goal.is_some() && is_strict(matches)),
    };
    Ok(status.into())
}
