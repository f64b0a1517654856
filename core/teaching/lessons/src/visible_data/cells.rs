//! The cells of the logs that matter at a moment, because a step compares them or a leader contradicts them.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame, RaftStep};
use glassraft_world::MessageKind;
use glassraft_world::raft_log::LogEntry;

/// How many entries of users are kept in sight among those that Kubernetes writes for itself.
const MAX_OF_USERS: usize = 3;

/// The nodes that take themselves for the leader.
pub fn leaders(frame: &Frame) -> impl Iterator<Item = &Rc<NodeFrame>> {
    let nodes = frame.nodes.iter();
    nodes.filter(|node| node.role() == Some(Role::Leader))
}

/// The lastApplied of a running node, if it is below its commitIndex.
#[must_use]
pub fn lagging_applied(node: &NodeFrame) -> Option<u64> {
    node.role()?;
    Some(node.applied_index()).filter(|applied| *applied < node.commit)
}

/// Whether the current leader has another entry at this index, or before it if its own log is shorter.
#[must_use]
pub fn is_contradicted(frame: &Frame, node: &NodeFrame, entry: &LogEntry) -> bool {
    // A leader that is older than the entry is not the current one.
    let leader = frame.leader().filter(|leader| leader.term >= entry.term());
    leader.is_some_and(|leader| {
        let index = entry.index().min(leader.last_index());
        let both = leader.entry(index).zip(node.entry(index));
        both.is_some_and(|(one, other)| one.term() != other.term())
    })
}

/// The newest entries that users have written, if Kubernetes would otherwise bury them under its own.
#[must_use]
pub fn of_users(frame: &Frame) -> Vec<u64> {
    let longest = frame.nodes.iter().max_by_key(|node| node.last_index());
    let buried = if frame.has_kubernetes() {
        longest
    } else {
        None
    };
    let entries = buried.into_iter().flat_map(|node| node.newest_entries());
    let own = entries.filter(|entry| {
        let subject = Subject::of_entry(entry);
        subject.written_key().is_some() && !frame.is_background(&subject)
    });
    own.take(MAX_OF_USERS).map(LogEntry::index).collect()
}

/// The cells of the log check of AppendEntries, or the two last entries that a voter compares. `None` if the node did not
/// get as far as that check.
#[must_use]
pub fn compared(frame: &Frame, step: &RaftStep) -> Option<Vec<(NodeId, u64)>> {
    let packet = step.received()?.packet;
    step.reply()?;
    let before = &step.before;
    let term = u64::from(packet.term);
    let index = u64::from(packet.index);
    let is_paper = before.has_paper_raft();
    let own = match packet.kind {
        // What a snapshot has replaced cannot be compared.
        MessageKind::Append if is_paper && index < before.snapshot_index => return None,
        // The raft crate trusts what it has committed without looking.
        MessageKind::Append if term >= before.term && (index >= before.commit || is_paper) => index,
        MessageKind::Snapshot
            if is_paper && term >= before.term && index > before.snapshot_index =>
        {
            index
        }
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => {
            let is_free = before.vote.is_none() && (before.leader.is_none() || is_paper);
            let may_vote = is_free || before.vote == Some(packet.from);
            (term > before.term || term == before.term && may_vote).then(|| before.last_index())?
        }
        _ => return None,
    };
    // A hand-made message can name an entry that its sender does not have.
    let named = frame.node(packet.from)?.entry(index);
    let is_senders = !is_paper || named.is_some_and(|it| it.term() == u64::from(packet.log_term));
    let senders = is_senders.then_some((packet.from, index));
    let cells = senders.into_iter().chain([(packet.to, own)]);
    let is_in_log =
        |node, at| !is_paper || frame.node(node).is_some_and(|row| at >= row.first_index);
    Some(
        cells
            .filter(|(node, at)| *at > 0 && is_in_log(*node, *at))
            .collect(),
    )
}
