//! Checks the order in which a node hands commands and snapshots to its state machine.

use super::state::Judge;
use crate::entries::{CommandId, Index, Term};
use crate::rule::Rule;
use crate::trace::What;

/// A tester that refuses a command ends the test within this time.
const MAX_ABORT_US: u64 = 100_000;

impl Judge<'_> {
    pub(super) fn apply_snapshot(&mut self, node: usize, index: Index) {
        let own = &mut self.nodes[node];
        let earlier = own.applied_snapshot.replace((index, self.line));
        if let Some(reached) = earlier
            .map(|(end, _)| end)
            .or(own.applied)
            .filter(|reached| index < *reached)
        {
            let text = format!(
                "Node {node} applied a snapshot through index {index}, although it had already applied up to index {reached}, so its state machine went backwards."
            );
            self.blame(node, Rule::ApplyInOrder, Some("install-old-snapshot"), text);
        }
    }

    pub(super) fn check_order(&mut self, node: usize, index: Index) {
        let own = &mut self.nodes[node];
        let applied = own.applied;
        let snapshot = own.applied_snapshot;
        own.applied_snapshot.take_if(|(end, _)| *end < index);
        let next = snapshot.map(|(end, _)| end).or(applied).unwrap_or(0) + 1;
        let is_allowed = match snapshot {
            // With CondInstallSnapshot, covered commands may already be under way, and the tester ignores them.
            Some(_) => index == next || index < next && !self.ends_test(node),
            None => self.may_follow(node, index),
        };
        if is_allowed || index > next && self.skips_no_ops(node, next, index) {
            return;
        }
        let before = match (snapshot, applied) {
            (Some((end, line)), _) => {
                format!("after a snapshot through index {end} (trace line {line})")
            }
            (None, Some(last)) => format!("directly after index {last}"),
            (None, None) => "as its first entry".to_owned(),
        };
        // If no-op entries have no index for the tester, a snapshot's index in the log is higher than its last command's.
        let shifted = if self.scope.skips_entries {
            self.nodes[node].snapshots.range(index..).next()
        } else {
            None
        };
        let missing = if index > next {
            self
            .overtaken(node, index)
            .or(shifted.map(|(_, call)| *call))
            .map(|call| {
                format!(
                    ", without first applying the snapshot that was sent to it in trace line {}",
                    self.test.calls[call].line
                )
            })
        } else {
            None
        };
        let text = format!(
            "Node {node} applied index {index} {before}{}.",
            missing.unwrap_or_default()
        );
        self.blame(
            node,
            Rule::ApplyInOrder,
            (index < next).then_some("apply-twice"),
            text,
        );
    }

    /// Whether a test that has not passed breaks off at the node's present apply.
    fn ends_test(&self, node: usize) -> bool {
        let events = &self.test.events;
        let mut later = events[events.partition_point(|event| event.line <= self.line)..].iter();
        self.test.end.is_none_or(|end| end.has_failed)
            && later.all(|event| {
                event.at_us.saturating_sub(self.at_us) < MAX_ABORT_US
                    && !(event.node == node && matches!(event.what, What::Apply { .. }))
            })
    }

    /// Whether an index may come next without a recorded snapshot.
    fn may_follow(&self, node: usize, index: Index) -> bool {
        let own = &self.nodes[node];
        let shows_snapshots = self.test.version >= 2;
        let is_obscure = own.is_obscure || !self.scope.majorities;
        let may_have_jumped = !shows_snapshots && (!own.snapshots.is_empty() || is_obscure);
        match own.applied {
            // A restart begins at the node's own snapshot, which the tester may load by itself.
            None if own.life > 0 => {
                !shows_snapshots || is_obscure || !self.scope.logs || index <= own.restorable + 1
            }
            // A dummy entry may be applied at index 0.
            None => index <= 1 || may_have_jumped,
            Some(last) => {
                index == last + 1
                    || may_have_jumped && (is_obscure || index <= own.snapshot_end() + 1)
            }
        }
    }

    /// Whether a gap in the applied indexes may be no-op entries, which a lab may keep from its state machine.
    fn skips_no_ops(&mut self, node: usize, first: Index, index: Index) -> bool {
        let mut skipped = self.committed.range(first..index).peekable();
        let is_known = skipped.peek().is_some();
        let may_skip = self.applied.range(first..index).next().is_none()
            && self.overtaken(node, index).is_none()
            && skipped.all(|(at, entry)| self.may_be_no_op(*at, *entry));
        if may_skip && is_known {
            self.skipped_no_op.get_or_insert(self.line);
        }
        may_skip
    }

    /// Whether a committed entry may be a no-op, which is always the first entry of its term. A positive number is taken for a
    /// command of the tester, unless the leader's first request already reached its index.
    fn may_be_no_op(&self, index: Index, (term, command): (Term, CommandId)) -> bool {
        let is_number = self
            .test
            .command(command)
            .parse::<u64>()
            .is_ok_and(|number| number > 0);
        let opening = self
            .leader_of(term)
            .and_then(|leader| self.leaderships.get(&(term, leader))?.opened_with);
        let is_clients = is_number && opening.is_some_and(|end| end < index);
        !is_clients
            && self
                .committed
                .get(&(index - 1))
                .is_none_or(|(before, _)| *before != term)
    }

    /// The request with the snapshot that had to come before this index.
    fn overtaken(&self, node: usize, index: Index) -> Option<usize> {
        self.nodes[node].snapshots.get(&(index - 1)).copied()
    }
}
