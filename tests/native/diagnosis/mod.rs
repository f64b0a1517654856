//! The diagnosis of a lab's trace. Our own nodes stand in for the labs, with correct rules and with changed ones.

mod by_hand;
mod changed_rules;
mod correct_nodes;
mod dialect;
mod disk;
mod exceptions;
mod goroutines;
mod guesses;
mod habits;
mod hindsight;
mod history;
mod line;
mod observations;
mod parallel_runs;
mod random_run;
mod reading;
mod snapshots;
mod transcript;

use glassraft_diagnosis::{FieldNames, Reader, Verdict};

/// The verdict on a trace with one test.
fn judge(text: &str) -> Verdict {
    let mut reader = Reader::new(FieldNames::default());
    reader.feed(text.as_bytes()).expect("the trace is valid");
    let trace = reader.finish().expect("the trace is complete");
    trace.tests[0].judge()
}
