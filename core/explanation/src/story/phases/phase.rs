//! What a phase is, as data.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, InFlightMessage};
use glassraft_world::{EventId, Milestone};

use crate::narration::{Situation, Subject, Tally};
use crate::quorum::is_up;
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
    /// When the phase's movement will probably end. The pace aims at this time, but no caption depends on it.
    pub expected_end: Option<Micros>,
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
    Sentence,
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
    /// No node that could win an election hears from a leader.
    Timers { silence: Silence, is_random: bool },
    /// The sentinels of Redis or the followers of ZooKeeper wait this long for a silent leader.
    Patience(Micros),
    /// What a node of Redis, ZooKeeper or Consul has decided.
    Milestone(NodeId, Milestone),
    /// A second node stands in the same term.
    Rival { node: NodeId, term: u64 },
    /// The voters have answered the candidates.
    Votes(Ballots),
    /// The state of a cluster in which nothing is under way.
    Rest(Situation),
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

/// How the voters have answered the candidates of one term.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ballots {
    /// For each candidate, the other nodes that have voted for it.
    pub granted: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// For each candidate, the nodes that have refused it because their own logs are more up-to-date.
    pub refused: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// The candidates, if they have split the votes so that none can win.
    pub split: Option<Vec<NodeId>>,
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
            expected_end: None,
            event: None,
        }
    }

    /// Whether the phase has begun at a time, after this many events.
    #[must_use]
    pub fn has_begun(&self, events: u64, now: Micros) -> bool {
        self.events <= events && self.at <= now
    }
}

/// The messages that will arrive in the usual way, each with the time of its arrival.
pub(super) fn arriving(frame: &Frame) -> impl Iterator<Item = (Micros, &InFlightMessage)> {
    frame.in_flight.iter().filter_map(|flight| {
        let packet = &flight.packet;
        let is_unhindered = !flight.is_delayed
            && is_up(frame, packet.to)
            && !frame.links.get(packet.from, packet.to).cut;
        Some((flight.arrives_at.filter(|_| is_unhindered)?, flight))
    })
}
