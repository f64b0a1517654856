//! What is kept of each test, so that only one trace is in memory at a time.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_diagnosis::{Outcome, Test, Trace, Verdict};

use super::logs;
use crate::status::Status;

/// The tests of all files, in the order in which they were read.
#[derive(Default)]
pub(super) struct Cases {
    pub(super) files: Vec<File>,
    pub(super) tests: Vec<Case>,
}

pub(super) struct File {
    pub(super) name: String,
    pub(super) cut_line: Option<u32>,
}

pub(super) struct Case {
    /// A position in [`Cases::files`].
    pub(super) file: usize,
    pub(super) name: Option<String>,
    pub(super) nodes: usize,
    pub(super) first_line: u32,
    pub(super) last_line: u32,
    pub(super) verdict: Verdict,
    status: Status,
    /// The logs at the first departure and at the violation, by their lines.
    pub(super) tables: BTreeMap<u32, String>,
}

fn tables(test: &Test, verdict: &Verdict) -> BTreeMap<u32, String> {
    let first = verdict.departures.iter().take(1).map(|of| of.line);
    let lines: BTreeSet<_> = first
        .chain(verdict.violation.iter().map(|of| of.line))
        .collect();
    lines
        .into_iter()
        .map(|line| (line, logs::table(&test.moment(line))))
        .collect()
}

/// Caveats do not make a test undecided, because correct labs often get some.
fn status(test: &Test, verdict: &Verdict) -> Status {
    if !verdict.is_clean() || verdict.outcome.is_failure() {
        return Status::Failed;
    }
    let is_doubtful = test.calls.is_empty() || !verdict.observations.is_empty();
    Status::Undecided.when(verdict.outcome == Outcome::Unknown && is_doubtful)
}

impl Cases {
    pub(super) fn add(&mut self, name: String, trace: Trace, wants_tables: bool) {
        for test in trace.tests {
            let verdict = test.judge();
            self.tests.push(Case {
                file: self.files.len(),
                nodes: test.nodes,
                first_line: test.line,
                last_line: test.last_line(),
                status: status(&test, &verdict),
                tables: if wants_tables {
                    tables(&test, &verdict)
                } else {
                    BTreeMap::new()
                },
                name: test.name,
                verdict,
            });
        }
        self.files.push(File {
            name,
            cut_line: trace.cut_line,
        });
    }

    pub(super) fn verdicts(&self) -> impl Iterator<Item = &Verdict> {
        self.tests.iter().map(|case| &case.verdict)
    }

    /// The worst status of all tests.
    pub(super) fn status(&self) -> Status {
        let all = self.tests.iter().map(|case| case.status);
        all.max().unwrap_or(Status::Undecided)
    }

    /// What the report calls a test.
    pub(super) fn name(&self, test: usize) -> String {
        let given = self.tests[test].name.as_ref();
        given.map_or_else(
            || format!("Test {}", test + 1),
            |name| name.escape_debug().to_string(),
        )
    }

    /// What follows the number of a trace line, if there are several files.
    pub(super) fn of_file(&self, file: usize) -> String {
        if self.files.len() > 1 {
            format!(" of {}", self.files[file].name)
        } else {
            String::new()
        }
    }
}
