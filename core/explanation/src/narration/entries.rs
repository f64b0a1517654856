//! Which entry of a log a sentence names, and what is said of it.

use glassraft_base::{Configuration, Micros, NodeId, Role};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use super::{Caption, Subject, Tally};

/// How many entries are searched for one that a sentence can name.
const MAX_NAMED_ENTRIES: u64 = 64;

/// How many entries a crash has removed from a log, or has reverted to the older entries that they had overwritten.
pub(super) fn lost_entries(was: &NodeFrame, is: &NodeFrame) -> u64 {
    let first = was.synced.min(is.last_index()) + 1;
    let is_lost = |index: &u64| was.entry(*index) != is.entry(*index);
    (first..=was.last_index()).filter(is_lost).count() as u64
}

/// The last entry of a range that writes a value, or else the last one.
pub(crate) fn last_written(node: &NodeFrame, first: u64, last: u64) -> Option<&LogEntry> {
    let first = first.max(last.saturating_sub(MAX_NAMED_ENTRIES));
    let entries = || {
        let entries = (first..=last).rev().filter_map(|index| node.entry(index));
        entries.filter(|entry| !is_placeholder(entry, node))
    };
    let writes = |entry: &&LogEntry| Subject::of_entry(entry).value().is_some();
    entries().find(writes).or_else(|| entries().next())
}

/// Whether an entry has no meaning: the raft crate puts an empty one in the place of a membership change that has to wait.
fn is_placeholder(entry: &LogEntry, node: &NodeFrame) -> bool {
    let before = node.entry(entry.index().saturating_sub(1));
    matches!(Subject::of_entry(entry), Subject::Empty(term) if before.is_some_and(|before| before.term() == term))
}

pub(super) fn narrate_append(
    first: &LogEntry,
    was: &NodeFrame,
    is: &NodeFrame,
    at: Micros,
) -> Option<Caption> {
    if first.index() <= was.last_index() {
        // ZooKeeper reports a truncation by repeating the last entry that it keeps.
        let kept = u64::from(was.entry(first.index()) == Some(first));
        let replaced = last_written(was, first.index() + kept, was.last_index())?;
        return Some(Caption::TruncatedLog {
            node: is.node,
            subject: Subject::of_entry(replaced),
        });
    }
    match is.role() {
        Some(Role::Leader) => narrate_proposal(first, is, at),
        _ => None,
    }
}

/// The sentence for an entry that a leader appends; `None` for a placeholder. Revoking an expired lease has a sentence of its own, because
/// the leader itself proposes that.
fn narrate_proposal(entry: &LogEntry, leader: &NodeFrame, now: Micros) -> Option<Caption> {
    let node = leader.node;
    if is_placeholder(entry, leader) {
        return None;
    }
    let subject = Subject::of_entry(entry);
    if let Subject::Revoke(lease) = subject
        && let Some(timer) = leader.lease_timers.get(lease)
        && timer.expires_at <= now
    {
        return Some(Caption::LeaseExpired { node, lease });
    }
    let configuration = &leader.configuration;
    Some(Caption::Proposed {
        node,
        subject,
        is_alone: configuration.voters.len() + configuration.learners.len() == 1,
    })
}

pub(super) fn narrate_sync(node: &NodeFrame, index: u64, after: &Frame) -> Option<Caption> {
    let entry = node.entry(index)?;
    if is_placeholder(entry, node) {
        return None;
    }
    let has_copy = |other: NodeId| {
        let other = after.node(other);
        other.is_some_and(|other| {
            // Where two nodes lead in one term, two entries can have the same number.
            let is_same = other.entry(index).is_none_or(|other| other == entry);
            is_same && other.has_on_disk(index, entry.term())
        })
    };
    let Configuration {
        voters, outgoing, ..
    } = &*node.configuration;
    let copies = Tally::of(voters, has_copy);
    let is_counted = outgoing.is_empty() && voters.contains(&node.node);
    // A leader never commits an entry from an earlier term by counting replicas.
    let unaware = after.leader().filter(|leader| {
        is_counted
            && copies.count >= copies.majority()
            && (leader.configuration == node.configuration || !node.configures_on_append())
            && leader.term == entry.term()
            && leader.commit < index
            && leader.node != node.node
    });
    Some(Caption::Persisted {
        node: node.node,
        subject: Subject::of_entry(entry),
        copies,
        is_counted,
        unaware: unaware.map(|leader| leader.node),
    })
}
