//! What is certain about a write, and what it would take to lose it.

use glassraft_base::NodeId;
use glassraft_explanation::survival::NoReturn;
use glassraft_raft::has_majority;
use glassraft_run::Run;
use glassraft_world::orders::Order;
use glassraft_world::{Action, DiskChange, founded_cluster};

use super::question::Write;

/// How far Raft protects a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Safety {
    /// No leader has appended the write.
    InNoLog,
    /// These nodes do not have the write on disk, and are enough to elect a leader.
    Exposed(Vec<NodeId>),
    /// Every majority has a replica, so only a log that ends in a later term could win without the write.
    Contestable,
    /// The write is not committed, but no node can win without it.
    PastNoReturn,
    /// The write is committed.
    Committed,
    /// Raft's assumptions do not hold, so it guarantees nothing.
    Unprotected,
}

impl Safety {
    /// The safety of a write at the newest moment of a run. Only the paper's Raft has `points` of no return.
    #[must_use]
    pub fn of(write: &Write, run: &Run, points: &[NoReturn]) -> Self {
        let frame = run.frame();
        if breaks_assumptions(write, run) {
            return Self::Unprotected;
        }
        let Some(entry) = &write.entry else {
            return Self::InNoLog;
        };
        if write.is_committed {
            return Self::Committed;
        }
        let newest = frame
            .nodes
            .iter()
            .max_by_key(|node| (node.term, node.last_index()));
        let Some(members) = frame.leader().or(newest).map(|node| &node.configuration) else {
            return Self::InNoLog;
        };
        let index = entry.index();
        let term = entry.term();
        let storing = |node| {
            frame
                .node(node)
                .filter(|it| it.synced >= index && it.entry(index) == Some(entry))
        };
        let has_passed =
            |it: &NoReturn| (it.index, it.term) == (index, term) && it.events <= frame.events;
        // Once a majority has stored an entry in its own term, the commit only lacks the acknowledgements.
        if points.iter().any(has_passed)
            || has_majority(members, |node| {
                storing(node).is_some_and(|it| it.term == term)
            })
        {
            Self::PastNoReturn
        } else if has_majority(members, |node| storing(node).is_none()) {
            let votes =
                |node: &NodeId| members.voters.contains(node) || members.outgoing.contains(node);
            let voters = frame.nodes.iter().map(|it| it.node).filter(votes);
            Self::Exposed(voters.filter(|node| storing(*node).is_none()).collect())
        } else {
            Self::Contestable
        }
    }

    /// Whether no future can lose the write.
    #[must_use]
    pub fn is_safe(&self) -> bool {
        matches!(self, Self::PastNoReturn | Self::Committed)
    }
}

fn breaks_assumptions(write: &Write, run: &Run) -> bool {
    let recording = run.recording();
    recording.breaks_rules()
        || recording.actions.iter().any(|taken| match &taken.action {
            Action::Disk { change, .. } => *change == DiskChange::Lies(true),
            action
                if matches!(action, Action::Wipe { .. }) || founded_cluster(action).is_some() =>
            {
                taken.at >= write.began_at
            }
            action => matches!(action.order(), Some(Order::Hand { .. })),
        })
}
