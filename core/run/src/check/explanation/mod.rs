//! The few moments that explain why a student's program has broken a promise.
//!
//! Most often a client has heard that its write succeeded, and a later read misses the value. Then [`explain`] follows
//! the value through what the nodes have reported: which logs had it, which node dropped it, and who led afterwards.
//! What nobody has reported is left out. Of any other broken promise, the moments are those that the evidence names.
//!
//! - `moment.rs`: the moments, and what happens in them;
//! - `entry_reports.rs`: what the nodes have reported of a write.

mod entry_reports;
mod moment;

pub use moment::{Client, Heard, Moment, What};

use bytes::Bytes;

use crate::{Run, Trace};
use glassraft_base::etcd_api::{Request, RequestUnion};
use glassraft_world::promises::{Evidence, Promise, Verdict};
use glassraft_world::{EventId, EventKind, SystemKind};

use super::history::{ClientHistory, ClientOperation, EventTime, OperationOutcome};
use super::observer::RunObserver;
use entry_reports::{Candidate, Reported};

const MAX_MOMENTS: usize = 12;

/// Why a promise was broken.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub promise: Promise,
    /// When the promise was broken.
    pub at: EventTime,
    /// The lost write; `None` unless the violation is a write that a later read misses.
    pub lost: Option<LostWrite>,
    /// The moments that explain the violation, in chronological order.
    pub moments: Vec<Moment>,
    /// The index of the moment that matters most, if one does.
    pub decisive: Option<usize>,
}

/// A write that its client believes in, and the read that misses it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrite {
    pub writer: Client,
    pub written: Bytes,
    pub reader: Client,
    /// The value that the read returned; `None` if there was no such key.
    pub read: Option<Bytes>,
    /// Whether a majority of the logs still had the write at the time of the read, so that only the reader missed it.
    pub is_kept: bool,
}

/// The broken promise of a student's program that [`explain`] explains, and the event that broke it. `None` if all are
/// kept, and for other systems.
#[must_use]
pub fn to_explain(observer: &RunObserver) -> Option<(Promise, EventId)> {
    if observer.system() != SystemKind::Maelstrom {
        return None;
    }
    // What the clients have seen says most to a reader.
    match observer.verdict(Promise::Linearizability) {
        Verdict::Violated { at, .. } => Some((Promise::Linearizability, *at)),
        Verdict::Held => observer.first_violation(),
    }
}

/// Explains the promise that [`to_explain`] names. `None` if the event that broke it is no longer recorded.
#[must_use]
pub fn explain(run: &Run, observer: &RunObserver) -> Option<Explanation> {
    let (promise, at) = to_explain(observer)?;
    let trace = run.trace();
    let broken = EventTime {
        event: at,
        at: trace.get(at)?.at,
    };
    // A value that was invented before the first write needs no search for an order, and has no conflict to show.
    let has_conflict = matches!(
        observer.linearizability.verdict(),
        super::linearizability::Linearizability::No { .. }
    );
    if promise != Promise::Linearizability || !has_conflict {
        let Verdict::Violated { evidence, .. } = observer.verdict(promise) else {
            return None;
        };
        return Some(Explanation::of_evidence(trace, promise, broken, evidence));
    }
    let history = &observer.history;
    let conflict = observer.linearizability.find_conflict(history, at);
    let found = find_lost(history, &conflict, at);
    Some(match found {
        Some((write, read)) => explain_lost(run, observer, (write, read), broken),
        None => Explanation {
            promise,
            at: broken,
            lost: None,
            moments: operations(trace, &conflict, at),
            decisive: None,
        },
    })
}

impl Explanation {
    /// The events that the evidence names, and the one that broke the promise.
    fn of_evidence(trace: &Trace, promise: Promise, at: EventTime, evidence: &Evidence) -> Self {
        let mut events = evidence.events().to_vec();
        events.retain(|event| *event < at.event);
        events.sort();
        events.dedup();
        events.truncate(MAX_MOMENTS - 1);
        let named = events.into_iter().filter_map(|id| {
            let event = trace.get(id)?;
            let when = EventTime {
                event: id,
                at: event.at,
            };
            let what = entry_reports::state(event, promise).unwrap_or(What::Event);
            Some(Moment { when, what })
        });
        let broke = Moment {
            when: at,
            what: What::Broke(evidence.without_events().to_owned()),
        };
        let moments: Vec<Moment> = named.chain([broke]).collect();
        Self {
            promise,
            at,
            lost: None,
            decisive: moments.len().checked_sub(1),
            moments,
        }
    }
}

/// The operations that have no order, each with the moment of its response.
fn operations(trace: &Trace, conflict: &[&ClientOperation], at: EventId) -> Vec<Moment> {
    let ended = conflict.iter().filter_map(|operation| {
        let end = end_until(operation, at)?;
        let client = client_of(trace, operation);
        Some(Moment {
            when: end,
            what: What::Operation(client, Box::new((*operation).clone())),
        })
    });
    let mut moments: Vec<Moment> = ended.collect();
    moments.sort_by_key(|moment| moment.when.event);
    let left_out = moments.len().saturating_sub(MAX_MOMENTS);
    moments.split_off(left_out)
}

fn client_of(trace: &Trace, operation: &ClientOperation) -> Client {
    let id = trace.get(operation.start.event).and_then(|event| {
        let EventKind::Program { id, .. } = &event.kind else {
            return None;
        };
        Some(*id)
    });
    Client {
        id,
        node: operation.node,
    }
}

/// When a client heard that its operation had succeeded; `None` if that was not before the end of the event `at`.
fn end_until(operation: &ClientOperation, at: EventId) -> Option<EventTime> {
    let end = operation.end.as_ref()?;
    (end.outcome == OperationOutcome::Ok && end.when.event <= at).then_some(end.when)
}

/// The key and the value that an operation writes.
fn written(operation: &ClientOperation) -> Option<(&Bytes, &Bytes)> {
    let put = match &*operation.request {
        Request::Put(put) => put,
        // A write that depends on the present value.
        Request::Txn(txn) => match &txn.success.first()?.request {
            Some(RequestUnion::Put(put)) => put,
            _ => return None,
        },
        _ => return None,
    };
    Some((&put.key, &put.value))
}

/// Finds a lost write and the read that misses it. The write is the last one that succeeded before the read began, and that began
/// only after every write of the value that was read had ended.
fn find_lost<'a>(
    history: &'a ClientHistory,
    conflict: &[&'a ClientOperation],
    at: EventId,
) -> Option<(&'a ClientOperation, &'a ClientOperation)> {
    let reads = conflict.iter().rev().filter_map(|operation| {
        let Request::Range(range) = &*operation.request else {
            return None;
        };
        end_until(operation, at)?;
        Some((*operation, &range.key, value_read(operation)))
    });
    let mut found = reads.filter_map(|(read, key, value)| {
        let writes = || {
            let all = history.operations();
            all.filter_map(|operation| Some((operation, written(operation)?)))
                .filter(move |(_, (written_to, _))| *written_to == key)
        };
        let is_after = |operation: &ClientOperation, moment: EventId| match &operation.end {
            Some(end) if end.outcome == OperationOutcome::Failed => false,
            Some(end) if end.outcome == OperationOutcome::Ok => end.when.event > moment,
            _ => true,
        };
        let sources: Vec<&ClientOperation> = writes()
            .filter(|(operation, (_, written))| {
                operation.start.event < at && Some(*written) == value
            })
            .map(|(source, _)| source)
            .collect();
        let contradicted = writes().filter(|(write, (_, written))| {
            let is_before = end_until(write, at).is_some_and(|end| end.event < read.start.event);
            is_before
                && Some(*written) != value
                && sources
                    .iter()
                    .all(|source| !is_after(source, write.start.event))
        });
        let last = contradicted.max_by_key(|(write, _)| end_until(write, at).map(|end| end.event));
        last.map(|(write, _)| (write, read))
    });
    found.next()
}

fn value_read(operation: &ClientOperation) -> Option<&Bytes> {
    operation.kvs()?.first().map(|kv| &kv.value)
}

fn explain_lost(
    run: &Run,
    observer: &RunObserver,
    (write, read): (&ClientOperation, &ClientOperation),
    at: EventTime,
) -> Explanation {
    let trace = run.trace();
    let writer = client_of(trace, write);
    let reader = client_of(trace, read);
    let value = written(write).map_or_else(Bytes::new, |(_, value)| value.clone());
    let seen = value_read(read).cloned();
    let ended = |operation| end_until(operation, at.event).unwrap_or(write.start);
    let confirmed = ended(write);
    let contradicted = ended(read);
    let candidate = candidate(&observer.history, write, &value, contradicted.event);
    let nodes = usize::from(run.setup().nodes);
    let reported = Reported::read(trace, &candidate, contradicted.event, nodes);
    let is_kept = reported.copies() > nodes / 2;
    let mut moments = reported.moments(write.start.event);
    let between = write.start.event..contradicted.event;
    if let Some(broke) =
        first_broken(trace, observer).filter(|moment| between.contains(&moment.when.event))
    {
        // The first violation says more than a list of leaders.
        moments.retain(|moment| !matches!(moment.what, What::Led { .. }));
        moments.push(broke);
    }
    moments.push(Moment {
        when: confirmed,
        what: What::Confirmed(writer),
    });
    moments.push(Moment {
        when: contradicted,
        what: What::Read {
            client: reader,
            value: seen.clone(),
        },
    });
    moments.sort_by_key(|moment| moment.when.event);
    let place =
        |is_one: &dyn Fn(&What) -> bool| moments.iter().position(|moment| is_one(&moment.what));
    let decisive = place(&|what| matches!(what, What::Dropped { .. })).or_else(|| {
        place(&|what| match what {
            What::Led { leaders, without } => without.is_some() || leaders.len() > 1,
            what => matches!(what, What::Broke(_)),
        })
    });
    Explanation {
        promise: Promise::Linearizability,
        at,
        lost: Some(LostWrite {
            writer,
            written: value,
            reader,
            read: seen,
            is_kept,
        }),
        moments,
        decisive,
    }
}

/// Where the entry of a write can be found.
fn candidate<'a>(
    history: &ClientHistory,
    write: &ClientOperation,
    value: &'a Bytes,
    until: EventId,
) -> Candidate<'a> {
    let same = history.operations().filter(|other| {
        other.id != write.id && written(other).is_some_and(|(_, other)| other == value)
    });
    let mut is_unique = true;
    let mut until = until;
    for other in same {
        let has_ended = other
            .end
            .as_ref()
            .is_some_and(|end| end.when.event < write.start.event);
        if end_until(write, until).is_some_and(|end| other.start.event > end.event) {
            until = until.min(other.start.event);
        } else if !has_ended {
            // Two writes of the same value at the same time have entries that cannot be told apart.
            is_unique = false;
        }
    }
    Candidate {
        value: is_unique.then_some(value),
        from: write.start.event,
        until,
    }
}

/// The moment in which a promise of the nodes was broken first.
fn first_broken(trace: &Trace, observer: &RunObserver) -> Option<Moment> {
    let (promise, event) = observer.first_violation()?;
    let Verdict::Violated { evidence, .. } = observer.verdict(promise) else {
        return None;
    };
    let at = trace.get(event)?.at;
    // The other moments give the details.
    (promise != Promise::Linearizability).then(|| Moment {
        when: EventTime { event, at },
        what: What::Broke(evidence.claim().to_owned()),
    })
}
