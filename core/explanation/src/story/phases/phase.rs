//! What a phase is, as data.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, InFlightMessage, NodeFrame};
use glassraft_world::{EventId, Milestone};

use crate::narration::{Situation, Subject, Tally};
use crate::quorum::{is_open, is_up};
use crate::story::stage::Stage;

/// A part of a story with one caption and one movement.
#[derive(Clone, Debug, PartialEq)]
pub struct Phase {
    pub stage: Stage,
    pub content: Content,
    pub rank: Rank,
    /// The number of events at the phase's beginning.
    pub events: u64,
    /// The time of the phase's beginning, which may lie between two events.
    pub at: Micros,
    /// The event that the phase is about, if there is one.
    pub event: Option<EventId>,
}

/// How much a phase matters, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A sample of what the simulated clients do. Playback never waits for it.
    Traffic,
    /// A step on the way, which the faster speeds leave out.
    Detail,
    /// What a story leads to, such as a commit or a response.
    Result,
    /// A node gains or loses the leadership.
    Election,
    /// What the user has done.
    Action,
}

/// What the caption of a phase says.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// The caption says what a step would say at the phase's event.
    Stop,
    /// The caption is only the narrator's sentence about the phase's event.
    Caption,
    /// The leader receives a client's write, and appends it.
    Request { leader: NodeId, subject: Subject },
    /// The entry is on its way to the followers.
    Copies { leader: NodeId, subject: Subject },
    /// The followers send their acknowledgements. `quorum` is `None` during joint consensus.
    Acknowledgements {
        leader: NodeId,
        quorum: Option<Tally>,
    },
    /// The leader commits a write, and its client receives OK at once.
    Success(Subject),
    /// The followers learn of the commit.
    Catalogs(Subject),
    /// The client has its OK, while the message that tells the first follower of the commit is under way.
    News(Subject),
    /// The message that makes a follower delete an entry is about to arrive.
    Conflict(Conflict),
    /// A leader's snapshot is on its way to a follower.
    Snapshot { leader: NodeId, node: NodeId },
    /// Two nodes take themselves for the leader, of which only the new one can commit.
    TwoLeaders { old: NodeId, new: NodeId },
    /// Further writes follow, each as soon as the last one has succeeded.
    Series,
    /// No node that could win an election hears from a leader.
    Timers { silence: Silence, is_random: bool },
    /// The sentinels of Redis or the followers of ZooKeeper wait this long for a silent leader.
    Patience(Micros),
    /// What a node of Redis, ZooKeeper or Consul has decided.
    Milestone(NodeId, Milestone),
    /// A second node stands in the same term.
    Rival { node: NodeId, term: u64 },
    /// The voters answer a candidate. `quorum` is `None` during joint consensus.
    Votes {
        candidate: NodeId,
        quorum: Option<Tally>,
    },
    /// A voter refuses a candidate, because its own log is more up-to-date.
    Refusal { voter: NodeId, candidate: NodeId },
    /// The votes of a term are split, so that no candidate can win.
    Split(Ballots),
    /// After an election has failed, further ones fail too.
    Retries,
    /// A candidate that cannot reach a majority stands again, so the caption about its earlier term no longer holds.
    StandsInVain(NodeId),
    /// The state of a cluster in which nothing is under way.
    Rest(Situation),
}

/// Two entries with the same index and different terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub index: u64,
    pub node: NodeId,
    /// The term of the node's entry.
    pub term: u64,
    pub leader: NodeId,
    /// The term of the leader's entry.
    pub leaders_term: u64,
}

/// Why the followers get no heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// The followers know of no leader.
    NoLeader,
    /// The leader has stopped sending heartbeats.
    Stopped,
    /// The leader still sends heartbeats, but they do not get through.
    CutOff,
}

/// How the votes of one term are split.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballots {
    /// Each candidate, with the other nodes that have voted for it.
    pub granted: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// The node that has just split the votes by standing, and its term.
    pub latecomer: Option<(NodeId, u64)>,
}

impl Phase {
    /// A phase that begins at a time after a frame, unless an event comes first.
    pub(super) fn scheduled(stage: Stage, content: Content, at: Micros, frame: &Frame) -> Self {
        Self {
            stage,
            content,
            rank: Rank::Detail,
            events: frame.events,
            at: at.max(frame.at + 1),
            event: None,
        }
    }

    /// Whether the phase leads on to something, unlike rest and the samples of what simulated clients do.
    #[must_use]
    pub fn is_part_of_story(&self) -> bool {
        self.stage != Stage::Rest && self.rank != Rank::Traffic
    }

    /// Whether the phase has begun at a time, after this many events.
    #[must_use]
    pub fn has_begun(&self, events: u64, now: Micros) -> bool {
        self.events <= events && self.at <= now
    }
}

/// The majority that a node needs; `None` during joint consensus, when it needs two.
pub(super) fn quorum_of(node: &NodeFrame) -> Option<Tally> {
    let of = node.configuration.voters.len();
    let count = of / 2 + 1;
    let is_joint = !node.configuration.outgoing.is_empty();
    (!is_joint).then_some(Tally { count, of })
}

/// The messages that will arrive in the usual way, each with the time of its arrival.
pub(super) fn arriving(frame: &Frame) -> impl Iterator<Item = (Micros, &InFlightMessage)> {
    frame.in_flight.iter().filter_map(|flight| {
        let packet = &flight.packet;
        let is_unhindered =
            !flight.is_delayed && is_up(frame, packet.to) && is_open(frame, packet.from, packet.to);
        if !is_unhindered {
            return None;
        }
        Some((flight.arrives_at?, flight))
    })
}
