//! What matters in the logs at this moment: whose beliefs are marked, which cells the current step has compared, and
//! which indexes must therefore stay unfolded.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Subject;
use glassraft_lessons::paper::{configuration_entries, undiscarded};
use glassraft_lessons::visible_data::{
    NamedEntries, compared, first_conflict, first_difference, lagging_applied, leaders, of_users,
};
use glassraft_run::{Frame, RaftStep};
use glassraft_world::PeerProgress;
use glassraft_world::raft_log::LogEntry;

use super::super::lesson_focus::Named;
use super::columns::Wishes;
use super::exchange::Exchange;

/// A log, or the part in which logs differ, is folded only if it is longer than this.
const MAX_UNFOLDED: u64 = 14;

pub(super) struct Focus {
    /// The leader whose nextIndex and matchIndex are marked.
    pub(super) leader: Option<NodeId>,
    /// The cells that the current step has compared.
    pub(super) compared: Vec<(NodeId, u64)>,
    pub(super) named: NamedEntries,
    exchange: Option<Exchange>,
}

impl Focus {
    pub(super) fn new(
        frame: &Frame,
        step: Option<&RaftStep>,
        named: &Named,
        selected: Option<NodeId>,
        exchange: Option<Exchange>,
    ) -> Self {
        let chosen = leaders(frame).find(|leader| Some(leader.node) == selected);
        Self {
            leader: chosen.or(frame.leader()).map(|leader| leader.node),
            compared: step
                .and_then(|step| compared(frame, step))
                .unwrap_or_default(),
            named: NamedEntries::of(named, frame),
            exchange,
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
            .chain(self.exchange.iter().flat_map(Exchange::indexes))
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
            .chain(nodes().filter_map(|node| undiscarded(node)))
            .chain(nodes().map(|node| node.commit))
            .chain(nodes().filter_map(|node| lagging_applied(node)));
        let mut starts = [Some(oldest), difference].into_iter().flatten();
        let unfolded = starts.find(|start| last < start + MAX_UNFOLDED);
        let exists = |index: &u64| (1..=last).contains(index);
        let mut configured: Vec<u64> = nodes()
            .flat_map(|node| configuration_entries(node).take(2))
            .map(|(index, _)| index)
            .collect();
        configured.sort_by(|one, other| other.cmp(one));
        configured.dedup();
        Wishes {
            named: by_value.to_vec(),
            essential: essential.filter(exists).collect(),
            labelled: repeated(frame)
                .into_iter()
                .chain(self.named.indexes.iter().copied())
                .chain(of_users(frame))
                .chain(configured)
                .collect(),
            useful: edges
                .filter(exists)
                .chain((unfolded.unwrap_or(last + 1)..=last).rev())
                .collect(),
            differing: difference
                .filter(|start| last < start + MAX_UNFOLDED)
                .map_or_else(Vec::new, |start| Vec::from_iter(start..=last)),
            oldest,
            last,
        }
    }
}

/// The newest entries of the paper's Raft whose command is in the log more than once, as after a client's retry. A duplicate
/// can only be recognised if the original has its label too.
fn repeated(frame: &Frame) -> Vec<u64> {
    let longest = frame.nodes.iter().max_by_key(|node| node.last_index());
    // Under a workload, the labels would come and go all the time.
    let Some(node) = longest.filter(|own| own.has_paper_raft() && frame.workload.clients == 0)
    else {
        return Vec::new();
    };
    let newest = node.last_index().saturating_sub(MAX_UNFOLDED) + 1..=node.last_index();
    let entries = || newest.clone().filter_map(|index| node.entry(index));
    let is_repeated = |entry: &&LogEntry| {
        entries()
            .filter(|other| other.as_command() == entry.as_command())
            .count()
            > 1
            && matches!(Subject::of_entry(entry), Subject::Command(_))
    };
    entries().filter(is_repeated).map(LogEntry::index).collect()
}
