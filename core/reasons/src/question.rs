//! What can be asked, and about which moment.

use bytes::Bytes;
use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{Frame, NodeFrame, NodeState, Run, Trace};
use glassraft_world::{EventId, Setup, SystemKind};

/// The subject of a question that begins with "why".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Question {
    /// Why this node leads, or why none does.
    Leader,
    /// Why a node has voted, refused or kept silent in the latest election.
    Vote(NodeId),
    /// Why an entry is committed, why not yet, or why it was deleted. Without a term, it is the entry of the most up-to-date log.
    Entry { index: u64, term: Option<u64> },
    /// Why the election timer of a node is running out.
    Timer(NodeId),
    /// Why the write at this index of the working leader's log has survived the change of leader.
    Survival(u64),
    /// Why the client that has sent a request in this event is waiting, or why it got its answer.
    Request(EventId),
    /// Why a node has its value of a key, or why it is behind.
    Value { key: Bytes, node: NodeId },
}

/// The thing that a question is about does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnknownSubject {
    /// The cluster has no such node.
    Node(NodeId),
    /// No log has an entry at this index, or has recently had one.
    Entry(u64),
    /// No request was sent in this event.
    Request(EventId),
}

/// A moment of a run.
#[derive(Clone, Copy)]
pub struct Moment<'a> {
    /// The state of the cluster, which may be one of the past.
    pub frame: &'a Frame,
    /// The events of the run. Only those that the frame has applied are read.
    pub trace: &'a Trace,
    pub setup: &'a Setup,
    /// The time, which is not before the frame's last event.
    pub now: Micros,
}

impl<'a> Moment<'a> {
    /// The present moment of a run.
    #[must_use]
    pub fn of(run: &'a Run) -> Self {
        Self {
            frame: run.frame(),
            trace: run.trace(),
            setup: run.setup(),
            now: run.now(),
        }
    }

    pub(crate) fn system(self) -> SystemKind {
        self.setup.system
    }

    pub(crate) fn node(self, node: NodeId) -> Option<&'a NodeFrame> {
        self.frame.node(node).map(AsRef::as_ref)
    }

    pub(crate) fn nodes(self) -> impl DoubleEndedIterator<Item = &'a NodeFrame> + Clone {
        self.frame.nodes.iter().map(AsRef::as_ref)
    }

    /// The nodes that are neither down nor paused.
    pub(crate) fn running(self) -> impl Iterator<Item = &'a NodeFrame> + Clone {
        self.nodes()
            .filter(|own| matches!(own.state, NodeState::Up(_)))
    }

    /// The nodes that take themselves for leaders, whether or not they are paused or have been replaced.
    pub(crate) fn leaders(self) -> impl Iterator<Item = &'a NodeFrame> {
        self.nodes().filter(|own| own.role() == Some(Role::Leader))
    }

    /// The term and the index of a node's last entry, by which Raft decides which log is more up-to-date.
    pub(crate) fn end_of_log(self, node: &NodeFrame) -> (u64, u64) {
        end_of_log(self.frame, node)
    }
}

/// The term and the index of a node's last entry, even if a snapshot has replaced that entry.
pub(crate) fn end_of_log(frame: &Frame, node: &NodeFrame) -> (u64, u64) {
    let last = node.last_index();
    let term = node.term_at(last).or_else(|| frame.committed_term(last));
    (term.unwrap_or(0), last)
}
