//! What is observed in the run of a question.

use glassraft_base::{Micros, NodeId, Wording, wording};
use glassraft_world::Packet;

/// The time for which a node leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    /// The leader.
    pub node: NodeId,
    /// The leader's term.
    pub term: u64,
    /// When the leader wins; 0 if the table names it.
    pub from_us: Micros,
    /// When the leader steps down or crashes, if it does.
    pub until_us: Option<Micros>,
    /// Whether the reign ends with a crash.
    pub has_crashed: bool,
}

/// Two inputs that reach a node at the same time, and whose order changes what it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tie {
    /// When both inputs arrive, in µs from the start of the question.
    pub at_us: Micros,
    /// The node that has to take one of the inputs first.
    pub node: NodeId,
    /// The sender of the message that the run takes first; `None` for the node's election timer.
    pub first: Option<NodeId>,
    /// The sender of the message that the run takes second; `None` for the node's election timer.
    pub second: Option<NodeId>,
    /// A victory that only another order brings, if one was found.
    pub otherwise: Option<Reign>,
}

/// A message of an election, or the first that a leader sends to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The message.
    pub packet: Packet,
    /// The event that sends the message, and its time.
    pub sent: (u64, Micros),
    /// The event that delivers the message, and its time; `None` if it is lost.
    pub arrival: Option<(u64, Micros)>,
}

/// Something that a node does in an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The event that makes the node act.
    pub event: u64,
    /// The time of the step's event.
    pub at_us: Micros,
    /// The node.
    pub node: NodeId,
    /// The node's term after the step.
    pub term: u64,
    /// What the node does.
    pub kind: StepKind,
}

/// What a node does, and whose message makes it do so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// The node times out, and becomes a candidate.
    Stands,
    /// The node grants its vote.
    Grants(NodeId),
    /// The node refuses its vote, because its own log is more up-to-date.
    RefusesLog(NodeId),
    /// The node refuses its vote, because it has already voted.
    RefusesVoted(NodeId),
    /// The node refuses its vote, because it is in a later term.
    RefusesTerm(NodeId),
    /// The node receives a vote, but has no majority yet.
    Counts(NodeId),
    /// The node receives a vote for a term that it has left.
    Discards(NodeId),
    /// The node receives the vote that completes its majority.
    Wins(NodeId),
    /// The node hears from the leader of its term for the first time.
    Follows(NodeId),
    /// A leader or a candidate becomes a follower.
    StepsDown,
    /// The node disregards a RequestVote, because it knows of a working leader (§6).
    Ignores(NodeId),
    /// The node crashes at the time that the question gives.
    Crashes,
}

impl Step {
    /// The step as a sentence, without its time.
    #[must_use]
    pub fn wording(&self) -> Wording {
        let Self { node, term, .. } = *self;
        match self.kind {
            StepKind::Stands => wording!(
                "{node} times out and becomes a candidate in term {term}.",
                node = node,
                term = term
            ),
            StepKind::Grants(peer) => wording!(
                "{node} votes for {peer} and restarts its timer.",
                node = node,
                peer = peer
            ),
            StepKind::RefusesLog(peer) => wording!(
                "{node} refuses {peer}, whose log is less up-to-date.",
                node = node,
                peer = peer
            ),
            StepKind::RefusesVoted(peer) => wording!(
                "Having already voted in this term, {node} refuses {peer}.",
                node = node,
                peer = peer
            ),
            StepKind::RefusesTerm(peer) => wording!(
                "{node} refuses {peer}, whose request is from an earlier term.",
                node = node,
                peer = peer
            ),
            StepKind::Counts(peer) => wording!(
                "{node} receives the vote of {peer}, but needs more.",
                node = node,
                peer = peer
            ),
            StepKind::Discards(peer) => wording!(
                "The vote of {peer} comes too late, because {node} is in a later term.",
                node = node,
                peer = peer
            ),
            StepKind::Wins(peer) => wording!(
                "With the vote of {peer}, {node} has a majority and becomes leader.",
                node = node,
                peer = peer
            ),
            StepKind::Follows(peer) => wording!(
                "{node} hears from the leader {peer} and restarts its timer.",
                node = node,
                peer = peer
            ),
            StepKind::Ignores(peer) => wording!(
                "{node} ignores the request of {peer}, because it has known a working leader within the minimum election timeout (§6).",
                node = node,
                peer = peer
            ),
            StepKind::Crashes => wording!("{node} crashes.", node = node),
            StepKind::StepsDown => wording!(
                "{node} steps down and is a follower in term {term}.",
                node = node,
                term = term
            ),
        }
    }
}
