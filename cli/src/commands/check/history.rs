//! The operations of a history, and the verdict on them.
//!
//! Each operation is about one key, and a history is linearizable if that of each key is. The keys are therefore judged
//! one after another, and the checker never has to forget one.

use std::collections::BTreeMap;

use anyhow::{Context as _, bail, ensure};
use bytes::Bytes;
use glassraft_run::check::{Effect, KeySpan, Linearizability, LinearizabilityChecker, Outcome};

use super::appends::judge_appends;
use super::event::Event;
use super::operation::Moment;
use super::simplification::{Call, simplify};

/// A history up to an event.
#[derive(Default)]
pub(super) struct History {
    /// The operations on each key that have ended, and may have happened.
    calls: BTreeMap<Bytes, Vec<Call>>,
    /// The operation of each process that has not ended.
    open: BTreeMap<u64, OpenOperation>,
}

struct OpenOperation {
    /// The number of the event that started the operation.
    start: u64,
    line: usize,
    name: String,
    key: Bytes,
    effect: Option<Effect>,
}

impl History {
    /// The key of the operation that a process is waiting for.
    pub(super) fn pending_key(&self, process: u64) -> Option<&Bytes> {
        self.open.get(&process).map(|operation| &operation.key)
    }

    /// Adds the next event.
    ///
    /// # Errors
    /// The event does not fit what its process did before.
    pub(super) fn add(
        &mut self,
        number: u64,
        event: &Event<'_>,
        moment: Moment,
    ) -> anyhow::Result<()> {
        let process = event.process;
        match moment {
            Moment::Start { key, effect } => {
                if let Some(OpenOperation { line, .. }) = self.open.get(&process) {
                    bail!(
                        "process {process} invokes an operation while its operation from line {line} is still pending"
                    );
                }
                let operation = OpenOperation {
                    start: number,
                    line: event.line,
                    name: event.operation.clone(),
                    key,
                    effect,
                };
                self.open.insert(process, operation);
            }
            Moment::End { key, outcome } => {
                let started = self
                    .open
                    .remove(&process)
                    .context("this response has no matching invocation from the same process")?;
                let line = started.line;
                ensure!(
                    started.name == event.operation && key.is_none_or(|key| key == started.key),
                    "this response does not match the operation that the process invoked on line {line}"
                );
                self.end(started, number, outcome);
            }
        }
        Ok(())
    }

    fn end(&mut self, operation: OpenOperation, number: u64, outcome: Outcome) {
        let (end, effect) = match (outcome, operation.effect) {
            (Outcome::Ok(effect), _) => (Some(number), effect),
            (Outcome::Unknown, Some(effect)) => (None, effect),
            _ => return,
        };
        let start = operation.start;
        self.calls
            .entry(operation.key)
            .or_default()
            .push(Call { start, end, effect });
    }

    /// Judges the history. Operations that have not ended may still take effect.
    pub(super) fn verdict(mut self) -> Linearizability {
        for operation in std::mem::take(&mut self.open).into_values() {
            self.end(operation, u64::MAX, Outcome::Unknown);
        }
        let mut verdict = Linearizability::Yes;
        for (key, calls) in self.calls {
            match judge_key(&key, &simplify(calls)) {
                Linearizability::Yes => {}
                Linearizability::Undecided => verdict = Linearizability::Undecided,
                no @ Linearizability::No { .. } => return no,
            }
        }
        verdict
    }
}

fn judge_key(key: &Bytes, calls: &[Call]) -> Linearizability {
    if calls.iter().any(Call::is_append)
        && let Some(verdict) = judge_appends(calls)
    {
        return verdict;
    }
    match search(LinearizabilityChecker::optimistic(), key, calls) {
        Linearizability::Undecided => search(LinearizabilityChecker::new(), key, calls),
        verdict => verdict,
    }
}

fn search(mut checker: LinearizabilityChecker, key: &Bytes, calls: &[Call]) -> Linearizability {
    let starts = calls.iter().map(|call| (call.start, call));
    let ends = calls.iter().filter_map(|call| Some((call.end?, call)));
    let mut moments: Vec<(u64, &Call)> = starts.chain(ends).collect();
    moments.sort_by_key(|(at, _)| *at);
    let spans = [KeySpan::key(key)];
    for (at, call) in moments {
        if at > call.start {
            checker.end(call.start, at, Outcome::Ok(call.effect.clone()));
            continue;
        }
        let effects = call.written().map(|_| call.effect.clone());
        checker.start(at, &spans, effects.into_iter().collect());
        if call.end.is_none() {
            // The checker need not wait for a response that never comes.
            checker.end(at, at, Outcome::Unknown);
        }
    }
    checker.verdict()
}
