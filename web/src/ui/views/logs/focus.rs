//! What matters in the logs at this moment: whose beliefs are marked, which cells the current step has compared, and
//! which indexes must therefore stay unfolded.

use std::rc::Rc;

use glassraft_core::base::{NodeId, Role};
use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, NodeFrame, RaftStep};
use glassraft_core::world::{MessageKind, PeerProgress};

use super::super::data::{first_conflict, first_difference};
use super::super::named::{Named, NamedEntries};
use super::columns::Wishes;

/// A log, or the part in which logs differ, is folded only if it is longer than this.
const MAX_UNFOLDED: u64 = 14;

/// How many entries of users are kept in sight among those that Kubernetes writes for itself.
const MAX_OF_USERS: usize = 3;

pub(super) struct Focus {
    /// The leader whose nextIndex and matchIndex are marked.
    pub(super) leader: Option<NodeId>,
    /// The cells that the current step has compared.
    pub(super) compared: Vec<(NodeId, u64)>,
    pub(super) named: NamedEntries,
}

impl Focus {
    pub(super) fn new(
        frame: &Frame,
        step: Option<&RaftStep>,
        named: &Named,
        selected: Option<NodeId>,
    ) -> Self {
        let chosen = leaders(frame).find(|leader| Some(leader.node) == selected);
        Self {
            leader: chosen.or(frame.leader()).map(|leader| leader.node),
            compared: step
                .and_then(|step| compared(frame, step))
                .unwrap_or_default(),
            named: NamedEntries::of(named, frame),
        }
    }

    /// What the selected leader believes about the log of another node.
    pub(super) fn progress(&self, frame: &Frame, node: NodeId) -> Option<PeerProgress> {
        frame.progress(self.leader.filter(|leader| *leader != node)?, node)
    }

    /// The indexes that deserve a column of their own.
    pub(super) fn wishes(&self, frame: &Frame) -> Wishes {
        let nodes = || frame.nodes.iter();
        let last = nodes().map(|node| node.last_index()).max().unwrap_or(0);
        let filled = nodes().filter(|node| !node.log.is_empty());
        let oldest = filled
            .map(|node| node.first_index)
            .min()
            .unwrap_or(last + 1);
        let difference = first_difference(frame);
        let progress = || nodes().filter_map(|node| self.progress(frame, node.node));
        let marked = self.compared.iter().map(|(_, index)| *index);
        // An entry that the text calls by its index needs a column, but can do without its value.
        let named = self.named.essential();
        let (by_value, by_index) = named.split_at(self.named.values.len().min(named.len()));
        let essential = by_index
            .iter()
            .copied()
            .chain(marked)
            .chain(difference)
            .chain([last])
            .chain(progress().map(|peer| peer.next_index()))
            .chain(progress().map(|peer| peer.match_index()));
        let reference = frame
            .leader()
            .or(nodes().max_by_key(|node| node.last_index()));
        let edges = nodes()
            .map(|node| node.last_index())
            .chain(difference.map(|index| index - 1))
            .chain(nodes().filter_map(|node| first_conflict(node, reference?)))
            .chain(nodes().map(|node| node.first_index - 1))
            .chain(nodes().map(|node| node.commit))
            .chain(nodes().filter_map(|node| lagging_applied(node)));
        let mut starts = [Some(oldest), difference].into_iter().flatten();
        let unfolded = starts.find(|start| last < start + MAX_UNFOLDED);
        let exists = |index: &u64| (1..=last).contains(index);
        Wishes {
            named: by_value.to_vec(),
            essential: essential.filter(exists).collect(),
            labelled: self
                .named
                .indexes
                .iter()
                .copied()
                .chain(of_users(frame))
                .collect(),
            useful: edges
                .filter(exists)
                .chain((unfolded.unwrap_or(last + 1)..=last).rev())
                .collect(),
            oldest,
            last,
        }
    }
}

/// The nodes that take themselves for the leader.
pub(super) fn leaders(frame: &Frame) -> impl Iterator<Item = &Rc<NodeFrame>> {
    let nodes = frame.nodes.iter();
    nodes.filter(|node| node.role() == Some(Role::Leader))
}

/// The lastApplied of a running node, if it is below its commitIndex.
pub(super) fn lagging_applied(node: &NodeFrame) -> Option<u64> {
    node.role()?;
    Some(node.applied_index()).filter(|applied| *applied < node.commit)
}

/// Whether the current leader has another entry at this index, or before it if its own log is shorter.
pub(super) fn is_contradicted(frame: &Frame, node: &NodeFrame, entry: &LogEntry) -> bool {
    // A leader that is older than the entry is not the current one.
    let leader = frame.leader().filter(|leader| leader.term >= entry.term());
    leader.is_some_and(|leader| {
        let index = entry.index().min(leader.last_index());
        let both = leader.entry(index).zip(node.entry(index));
        both.is_some_and(|(one, other)| one.term() != other.term())
    })
}

/// The newest entries that users have written, if Kubernetes would otherwise bury them under its own.
fn of_users(frame: &Frame) -> Vec<u64> {
    let longest = frame.nodes.iter().max_by_key(|node| node.last_index());
    let buried = longest.filter(|_| frame.has_kubernetes());
    let entries = buried.into_iter().flat_map(|node| node.newest_entries());
    let own = entries.filter(|entry| {
        let subject = Subject::of_entry(entry);
        subject.written_key().is_some() && !frame.is_background(&subject)
    });
    own.take(MAX_OF_USERS).map(LogEntry::index).collect()
}

/// The cells of the log check of AppendEntries, or the two last entries that a voter compares. `None` if the node did not
/// get as far as that check.
fn compared(frame: &Frame, step: &RaftStep) -> Option<Vec<(NodeId, u64)>> {
    let packet = step.received()?.packet;
    step.reply()?;
    let (before, term, index) = (
        &step.before,
        u64::from(packet.term),
        u64::from(packet.index),
    );
    let is_paper = before.has_paper_raft();
    let own = match packet.kind {
        // The raft crate trusts what it has committed without looking.
        MessageKind::Append if term >= before.term && (index >= before.commit || is_paper) => index,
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
    Some(cells.filter(|(_, at)| *at > 0).collect())
}
