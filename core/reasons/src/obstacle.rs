//! What stops a round trip between two nodes, or slows it down.

use glassraft_base::{Micros, NodeId, NodeOptions, RequestId};
use glassraft_raft::Order;
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::{
    Action, ClockChange, DiskChange, DiskSetup, DurationRange, EventId, Latency, LinkChange,
    MessageFault, NetworkSetup, Packet, ProgramAction, TimeoutRange,
};

use crate::question::Moment;

/// A link loses every message at this rate.
const ALL_PPM: u32 = 1_000_000;

/// A link with less bandwidth than this, in bytes per second, counts as slow.
const NARROW_BYTES_PER_S: u32 = 100_000;

/// Something that keeps a node from doing its part, until the user repairs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The node has been removed from the cluster, which cannot be repaired.
    Removed(NodeId),
    /// The node has crashed or halted.
    Down(NodeId),
    /// The node's process is paused.
    Paused(NodeId),
    /// This direction of a link is cut. `both_ways` says whether the other one is, too.
    Cut {
        from: NodeId,
        to: NodeId,
        both_ways: bool,
    },
    /// The node halts as soon as it has to write.
    FullDisk(NodeId),
    /// This direction of a link loses some of its messages, or all of them.
    Lossy {
        from: NodeId,
        to: NodeId,
        loses_all: bool,
    },
    /// The user holds the message that was sent in this event.
    Held {
        from: NodeId,
        to: NodeId,
        sent: EventId,
    },
    /// This direction of a link has a high latency or little bandwidth.
    SlowLink { from: NodeId, to: NodeId },
    /// The node's syncs take longer than usual.
    SlowDisk(NodeId),
    /// The node's clock runs fast, so it times out early.
    FastClock(NodeId),
    /// The node's clock runs slow, so it times out late.
    SlowClock(NodeId),
    /// The user has given the node other election timeouts.
    ChangedTimeout(NodeId),
    /// This leader of the paper's Raft has no entry of its own term, and appends none unless a client writes.
    NoOwnEntry(NodeId),
    /// The process of this client program is paused.
    PausedClient(RequestId),
}

impl Obstacle {
    /// Whether the obstacle stops its node for as long as it remains. The others only make it late.
    #[must_use]
    pub fn is_lasting(self) -> bool {
        match self {
            Self::Removed(_)
            | Self::Down(_)
            | Self::Paused(_)
            | Self::Cut { .. }
            | Self::FullDisk(_)
            | Self::NoOwnEntry(_)
            | Self::PausedClient(_) => true,
            Self::Lossy { loses_all, .. } => loses_all,
            Self::Held { .. }
            | Self::SlowLink { .. }
            | Self::SlowDisk(_)
            | Self::FastClock(_)
            | Self::SlowClock(_)
            | Self::ChangedTimeout(_) => false,
        }
    }

    /// Whether the obstacle stops even messages that need no disk write, such as heartbeats.
    pub(crate) fn stops_messages(self) -> bool {
        self.is_lasting() && !matches!(self, Self::FullDisk(_))
    }

    /// The sender and the receiver, if the obstacle is on a link.
    pub(crate) fn wire(self) -> Option<(NodeId, NodeId)> {
        match self {
            Self::Cut { from, to, .. }
            | Self::Lossy { from, to, .. }
            | Self::Held { from, to, .. }
            | Self::SlowLink { from, to } => Some((from, to)),
            _ => None,
        }
    }

    /// The actions that remove the obstacle; none if that is impossible.
    pub(crate) fn remedy(self, moment: Moment<'_>) -> Vec<Action> {
        let link = |from, to, change| Action::Link { from, to, change };
        let disk = |node, change| Action::Disk { node, change };
        vec![match self {
            Self::Removed(_) => return Vec::new(),
            Self::Down(node) => Action::Restart { node },
            Self::Paused(node) => Action::Resume { node },
            Self::Cut { from, to, .. } => link(from, to, LinkChange::Cut(false)),
            Self::FullDisk(node) => disk(node, DiskChange::Full(false)),
            Self::Lossy { from, to, .. } => link(from, to, LinkChange::Loss(0)),
            Self::Held { sent, .. } => Action::Message {
                sent,
                fault: MessageFault::Release,
            },
            Self::SlowLink { from, to } => {
                return vec![
                    link(from, to, LinkChange::Latency(usual_latency(moment))),
                    link(from, to, LinkChange::Bandwidth(0)),
                ];
            }
            Self::SlowDisk(node) => disk(node, DiskChange::Sync(usual_sync(moment))),
            Self::FastClock(node) | Self::SlowClock(node) => Action::Clock {
                node,
                change: ClockChange::Rate(0),
            },
            Self::ChangedTimeout(node) => {
                // Other options would take a restart, so a node with those gets the usual timeouts explicitly.
                let has_options = moment
                    .node(node)
                    .is_some_and(|own| own.next_options.is_some());
                let usual = TimeoutRange {
                    node: Some(node),
                    range: has_options.then(|| timeouts_of(&moment.setup.options)),
                };
                usual.action()
            }
            Self::NoOwnEntry(leader) => Order::Propose { count: 1 }.at(leader),
            Self::PausedClient(program) => Action::Program {
                program,
                input: ProgramAction::Resume,
            },
        }]
    }
}

/// The faults of a moment, as they are or as they would be after some repairs.
#[derive(Clone, Copy)]
pub(crate) struct Faults<'a> {
    pub(crate) moment: Moment<'a>,
    pub(crate) repaired: &'a [Obstacle],
}

impl<'a> Faults<'a> {
    pub(crate) fn of(moment: Moment<'a>) -> Self {
        Self {
            moment,
            repaired: &[],
        }
    }

    /// What keeps a peer from receiving a request of `sender`, storing it and replying, the lasting obstacles first. The obstacles of
    /// the sender itself are those of its round trip with itself.
    pub(crate) fn round_trip(self, sender: NodeId, peer: NodeId) -> Vec<Obstacle> {
        let mut obstacles = self.at_node(peer);
        if sender != peer {
            obstacles.extend(self.on_link(sender, peer));
            obstacles.extend(self.on_link(peer, sender));
        }
        obstacles.retain(|obstacle| !self.repaired.contains(obstacle));
        obstacles.sort_by_key(|obstacle| !obstacle.is_lasting());
        obstacles
    }

    /// Whether a peer can store a request of `sender` and reply, however late.
    pub(crate) fn can_store(self, sender: NodeId, peer: NodeId) -> bool {
        let obstacles = self.round_trip(sender, peer);
        !obstacles.iter().any(|obstacle| obstacle.is_lasting())
    }

    /// Whether a peer can reply to a heartbeat of `sender`, however late.
    pub(crate) fn can_reply(self, sender: NodeId, peer: NodeId) -> bool {
        let obstacles = self.round_trip(sender, peer);
        !obstacles.iter().any(|obstacle| obstacle.stops_messages())
    }

    /// Whether messages get from one node to another. Neither has to be running.
    pub(crate) fn is_open(self, from: NodeId, to: NodeId) -> bool {
        let mut obstacles = self.on_link(from, to).into_iter();
        from == to || obstacles.all(|it| !it.is_lasting() || self.repaired.contains(&it))
    }

    fn at_node(self, node: NodeId) -> Vec<Obstacle> {
        let Some(own) = self.moment.node(node) else {
            return vec![Obstacle::Removed(node)];
        };
        if own.state == NodeState::Removed {
            return vec![Obstacle::Removed(node)];
        }
        let mut obstacles = Vec::from_iter(absence(own));
        if own.machine.disk_full {
            obstacles.push(Obstacle::FullDisk(node));
        }
        let sync = own.machine.sync_latency;
        let sync = sync.unwrap_or(self.moment.setup.disk.sync);
        if self.is_slow(sync.max_us, usual_sync(self.moment).max_us) {
            obstacles.push(Obstacle::SlowDisk(node));
        }
        obstacles
    }

    /// The obstacles in one direction of a link.
    pub(crate) fn on_link(self, from: NodeId, to: NodeId) -> Vec<Obstacle> {
        let links = &self.moment.frame.links;
        let link = links.get(from, to);
        let network = &self.moment.setup.network;
        let mut obstacles = Vec::new();
        if link.cut {
            let both_ways = links.get(to, from).cut;
            obstacles.push(Obstacle::Cut {
                from,
                to,
                both_ways,
            });
        }
        let loss_ppm = link.loss_ppm.unwrap_or(network.loss_ppm);
        if loss_ppm > 0 {
            let loses_all = loss_ppm >= ALL_PPM;
            obstacles.push(Obstacle::Lossy {
                from,
                to,
                loses_all,
            });
        }
        let latency = link.latency.unwrap_or(network.latency);
        let bandwidth = link.bandwidth_bytes_per_s;
        let bandwidth = bandwidth.unwrap_or(network.bandwidth_bytes_per_s);
        if self.is_slow(latency.max_us, usual_latency(self.moment).max_us)
            || (1..NARROW_BYTES_PER_S).contains(&bandwidth)
        {
            obstacles.push(Obstacle::SlowLink { from, to });
        }
        obstacles
    }

    /// Whether a duration is longer than usual, and long enough to matter beside a heartbeat interval.
    fn is_slow(self, longest_us: Micros, usual_us: Micros) -> bool {
        longest_us > usual_us && longest_us >= self.moment.setup.options.tick_us
    }
}

/// Why a node handles no messages at all.
pub(crate) fn absence(node: &NodeFrame) -> Option<Obstacle> {
    match node.state {
        NodeState::Up(_) => None,
        NodeState::Paused(_) => Some(Obstacle::Paused(node.node)),
        NodeState::Down => Some(Obstacle::Down(node.node)),
        NodeState::Removed => Some(Obstacle::Removed(node.node)),
    }
}

/// What makes a node time out earlier or later than usual.
pub(crate) fn of_timer(moment: Moment<'_>, node: &NodeFrame) -> Vec<Obstacle> {
    let clock = match node.machine.clock_ppm {
        0 => None,
        1.. => Some(Obstacle::FastClock(node.node)),
        _ => Some(Obstacle::SlowClock(node.node)),
    };
    let given = moment.frame.given_timeouts(node.node);
    let own = given.or(node.next_options.as_deref().map(timeouts_of));
    let is_changed = own.is_some_and(|range| range != timeouts_of(&moment.setup.options));
    let timeout = is_changed.then_some(Obstacle::ChangedTimeout(node.node));
    timeout.into_iter().chain(clock).collect()
}

fn timeouts_of(options: &NodeOptions) -> DurationRange {
    let min_us = options.election_timeout_us();
    DurationRange {
        min_us,
        max_us: 2 * min_us,
    }
}

/// The messages between two nodes that the user holds, of those that are `wanted`.
pub(crate) fn held_between(
    moment: Moment<'_>,
    one: NodeId,
    other: NodeId,
    wanted: impl Fn(&Packet) -> bool,
) -> Vec<Obstacle> {
    let held = moment.frame.in_flight.iter().filter(|flight| {
        let ends = (flight.packet.from, flight.packet.to);
        // A message that has been released to a paused node looks the same, but only waits for that node.
        let is_paused = |node| {
            moment
                .node(node)
                .is_some_and(|own| matches!(own.state, NodeState::Paused(_)))
        };
        flight.arrives_at.is_none()
            && !is_paused(flight.packet.to)
            && (ends == (one, other) || ends == (other, one))
            && wanted(&flight.packet)
    });
    let obstacles = held.map(|flight| Obstacle::Held {
        from: flight.packet.from,
        to: flight.packet.to,
        sent: flight.sent,
    });
    obstacles.collect()
}

/// The latency of the setup, or the default if a round trip of the setup may outlast an election timeout.
fn usual_latency(moment: Moment<'_>) -> Latency {
    let own = moment.setup.network.latency;
    if 2 * own.max_us < moment.setup.options.election_timeout_us() {
        own
    } else {
        NetworkSetup::default().latency
    }
}

/// The duration of a sync in the setup, or the default if the two syncs of a vote may outlast an election timeout.
fn usual_sync(moment: Moment<'_>) -> DurationRange {
    let own = moment.setup.disk.sync;
    if 2 * own.max_us < moment.setup.options.election_timeout_us() {
        own
    } else {
        DiskSetup::default().sync
    }
}
