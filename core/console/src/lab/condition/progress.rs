//! A leader's nextIndex and matchIndex for a peer, as conditions name them.

use glassraft_base::{NodeId, Wording, wording};
use glassraft_run::Frame;

/// One of the two indexes that a leader keeps for each peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IndexKind {
    Next,
    Match,
}

impl IndexKind {
    pub(super) const ALL: [Self; 2] = [Self::Next, Self::Match];

    /// The name of the index as it is typed.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Next => "next-index",
            Self::Match => "match-index",
        }
    }
}

/// An index that a certain leader keeps for a certain peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PeerIndex {
    pub(super) kind: IndexKind,
    pub(super) peer: NodeId,
    /// The leader that keeps the index; `None` for the one with the highest term at the time of the evaluation.
    pub(super) leader: Option<NodeId>,
}

impl PeerIndex {
    fn leader_in(self, frame: &Frame) -> Option<NodeId> {
        self.leader.or_else(|| Some(frame.leader()?.node))
    }

    /// The value of the index; `None` unless the leader leads and the peer is a member of its configuration.
    pub(super) fn value(self, frame: &Frame) -> Option<u64> {
        let progress = frame.progress(self.leader_in(frame)?, self.peer)?;
        Some(match self.kind {
            IndexKind::Next => progress.next_index(),
            IndexKind::Match => progress.match_index(),
        })
    }

    /// Says what the index is, or why there is none.
    pub(super) fn seen(self, frame: &Frame) -> Wording {
        let name = Wording::from(self.kind.name());
        let peer = self.peer;
        match (self.leader_in(frame), self.value(frame)) {
            (None, _) => wording!("there is no leader"),
            (Some(node), None) => wording!(
                "{node} keeps no {metric} for {peer}",
                node = node,
                metric = name,
                peer = peer
            ),
            (Some(node), Some(value)) => wording!(
                "{node} has {metric} {value} for {peer}",
                node = node,
                metric = name,
                value = value,
                peer = peer
            ),
        }
    }
}
