//! The fewest operations that have no order, to show why a history is not linearizable.

use super::checker::{Linearizability, LinearizabilityChecker};
use super::effect::{Effect, Outcome};
use super::keys::KeySpan;

/// An operation that has ended.
#[derive(Clone, Debug, PartialEq)]
pub struct Operation {
    /// When the operation started. This time also identifies it.
    pub start: u64,
    /// When the operation ended.
    pub end: u64,
    /// The keys that the operation can read and write.
    pub spans: Vec<KeySpan>,
    /// What the client knows of the operation's result.
    pub outcome: Outcome,
    /// The effects that the operation can have had, if the client does not know.
    pub effects: Vec<Effect>,
}

impl Operation {
    /// A copy of the operation with its outcome set to unknown; `None` for a read.
    fn relaxed(&self) -> Option<Self> {
        let effects = match &self.outcome {
            Outcome::Ok(effect) => vec![effect.clone()],
            Outcome::Failed | Outcome::Unknown => self.effects.clone(),
        };
        let writes = effects
            .iter()
            .any(|effect| effect.written().next().is_some());
        writes.then(|| Self {
            outcome: Outcome::Unknown,
            effects,
            ..self.clone()
        })
    }
}

/// Finds the fewest operations that no order explains. Returns their starts; none, if there is an
/// order.
///
/// Whatever came before may have left any contents. Every operation in the result is needed: if it
/// were left open whether it took effect, there would be an order.
#[must_use]
pub fn smallest_conflict(history: &[Operation]) -> Vec<u64> {
    let mut operations = latest_conflict(history);
    // Many operations at once first, because most are not needed.
    let mut size = operations.len();
    while size > 0 {
        let mut from = 0;
        while from < operations.len() {
            let to = (from + size).min(operations.len());
            let relaxed: Vec<Operation> = operations[from..to]
                .iter()
                .filter_map(Operation::relaxed)
                .collect();
            let next = from + relaxed.len();
            let fewer = [&operations[..from], &relaxed, &operations[to..]].concat();
            if has_no_order(&fewer) {
                operations = fewer;
                from = next;
            } else {
                from = to;
            }
        }
        size /= 2;
    }
    let needed = operations
        .iter()
        .filter(|operation| matches!(operation.outcome, Outcome::Ok(_)));
    needed.map(|operation| operation.start).collect()
}

/// The operations after the latest moment from which on there is no order.
fn latest_conflict(history: &[Operation]) -> Vec<Operation> {
    let mut moments: Vec<u64> = history.iter().map(|operation| operation.end).collect();
    moments.sort();
    let has_no_order_after = |moment: &u64| has_no_order(&after(history, *moment));
    match moments.partition_point(has_no_order_after) {
        0 if !has_no_order(history) => Vec::new(),
        0 => history.to_vec(),
        count => after(history, moments[count - 1]),
    }
}

/// The operations that ended after a moment. One that started before it may have taken effect before
/// it, too.
fn after(history: &[Operation], moment: u64) -> Vec<Operation> {
    let later = history
        .iter()
        .filter(|operation| operation.end > moment)
        .filter_map(|operation| {
            if operation.start < moment {
                operation.relaxed()
            } else {
                Some(operation.clone())
            }
        });
    later.collect()
}

/// Whether no order explains the operations, whatever the contents were before.
fn has_no_order(operations: &[Operation]) -> bool {
    let mut checker = LinearizabilityChecker::with_unknown_start();
    let starts = operations
        .iter()
        .map(|operation| (operation.start, true, operation));
    let ends = operations
        .iter()
        .map(|operation| (operation.end, false, operation));
    let mut moments: Vec<(u64, bool, &Operation)> = starts.chain(ends).collect();
    moments.sort_by_key(|(moment, ..)| *moment);
    for (_, is_start, operation) in moments {
        if is_start {
            checker.start(operation.start, &operation.spans, operation.effects.clone());
        } else {
            checker.end(operation.start, operation.end, operation.outcome.clone());
        }
    }
    matches!(checker.verdict(), Linearizability::No { .. })
}
