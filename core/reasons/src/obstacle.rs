//! What stops a round trip between two nodes, or slows it down.

use glassraft_base::{Micros, NodeId, NodeOptions, RequestId};
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::orders::Order;
use glassraft_world::{
    Action, ClockChange, DiskChange, DiskSetup, DurationRange, EventId, Latency, LinkChange,
    MessageFault, NetworkSetup, Packet, ProgramAction, TimeoutRange,
};

use crate::question::Moment;
use crate::quorum::{ALL_PPM, is_open, reaches};

/// A link with less bandwidth than this, in bytes per second, counts as slow.
const NARROW_BYTES_PER_S: u32 = 100_000;

/// Something that keeps a node from doing its part, until the user repairs it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The node has been removed from the cluster, which cannot be repaired.
    Removed(NodeId),
    /// The node has crashed or halted.
    Down(NodeId),
    /// The node has been added as a member, but has never been started.
    NeverStarted(NodeId),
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
            | Self::NeverStarted(_)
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
            Self::NeverStarted(node) => Action::Join { node },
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
                Action::TimeoutRange(usual)
            }
            Self::NoOwnEntry(leader) => Order::Propose { count: 1 }.at(leader),
            Self::PausedClient(program) => Action::Program {
                program,
                input: ProgramAction::Resume,
            },
        }]
    }
}

/// What keeps a peer from receiving a request of `sender`, storing it and replying, the lasting obstacles first. The obstacles of the
/// sender itself are those of its round trip with itself.
pub(crate) fn round_trip(moment: Moment<'_>, sender: NodeId, peer: NodeId) -> Vec<Obstacle> {
    let mut obstacles = at_node(moment, peer);
    if sender != peer {
        obstacles.extend(on_link(moment, sender, peer));
        obstacles.extend(on_link(moment, peer, sender));
    }
    obstacles.sort_by_key(|obstacle| !obstacle.is_lasting());
    obstacles
}

/// Whether a peer can store a request of `sender` and reply, however late.
pub(crate) fn can_store(moment: Moment<'_>, sender: NodeId, peer: NodeId) -> bool {
    reaches(moment.frame, sender, peer)
        && moment.node(peer).is_some_and(|own| !own.machine.disk_full)
}

/// The obstacles of all nodes, links and messages.
pub(crate) fn all_obstacles(moment: Moment<'_>) -> Vec<Obstacle> {
    let mut all = Vec::new();
    for own in moment.nodes().filter(|own| own.state != NodeState::Removed) {
        all.extend(at_node(moment, own.node));
        all.extend(of_timer(moment, own));
        all.extend(never_started(moment, own).map(Obstacle::NeverStarted));
        for other in moment.nodes().filter(|it| it.node != own.node) {
            all.extend(on_link(moment, own.node, other.node));
        }
    }
    all.extend(held(moment, |_| true));
    all.sort_by_key(|obstacle| !obstacle.is_lasting());
    all
}

/// The voters in a node's configuration that do not exist yet.
pub(crate) fn never_started<'a>(
    moment: Moment<'a>,
    node: &'a NodeFrame,
) -> impl Iterator<Item = NodeId> + 'a {
    let voters = node.configuration.voters.iter().copied();
    voters.filter(move |voter| moment.node(*voter).is_none())
}

fn at_node(moment: Moment<'_>, node: NodeId) -> Vec<Obstacle> {
    let Some(own) = moment.node(node) else {
        return vec![Obstacle::NeverStarted(node)];
    };
    if own.state == NodeState::Removed {
        return vec![Obstacle::Removed(node)];
    }
    let mut obstacles = Vec::from_iter(absence(own));
    if own.machine.disk_full {
        obstacles.push(Obstacle::FullDisk(node));
    }
    let sync = own.machine.sync_latency.unwrap_or(moment.setup.disk.sync);
    if is_slow(moment, sync.max_us, usual_sync(moment).max_us) {
        obstacles.push(Obstacle::SlowDisk(node));
    }
    obstacles
}

/// The obstacles in one direction of a link.
pub(crate) fn on_link(moment: Moment<'_>, from: NodeId, to: NodeId) -> Vec<Obstacle> {
    let links = &moment.frame.links;
    let link = links.get(from, to);
    let network = &moment.setup.network;
    let mut obstacles = Vec::new();
    if link.cut {
        let both_ways = links.get(to, from).cut;
        obstacles.push(Obstacle::Cut {
            from,
            to,
            both_ways,
        });
    }
    if link.loss_ppm.unwrap_or(network.loss_ppm) > 0 {
        let loses_all = link.loss_ppm == Some(ALL_PPM);
        obstacles.push(Obstacle::Lossy {
            from,
            to,
            loses_all,
        });
    }
    let latency = link.latency.unwrap_or(network.latency);
    let bandwidth = link.bandwidth_bytes_per_s;
    let bandwidth = bandwidth.unwrap_or(network.bandwidth_bytes_per_s);
    if is_slow(moment, latency.max_us, usual_latency(moment).max_us)
        || (1..NARROW_BYTES_PER_S).contains(&bandwidth)
    {
        obstacles.push(Obstacle::SlowLink { from, to });
    }
    obstacles
}

/// Whether a duration is longer than usual, and long enough to matter beside a heartbeat interval.
fn is_slow(moment: Moment<'_>, longest_us: Micros, usual_us: Micros) -> bool {
    longest_us > usual_us && longest_us >= moment.setup.options.tick_us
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
    held(moment, |packet| {
        let ends = (packet.from, packet.to);
        (ends == (one, other) || ends == (other, one)) && wanted(packet)
    })
}

fn held(moment: Moment<'_>, wanted: impl Fn(&Packet) -> bool) -> Vec<Obstacle> {
    let held = moment.frame.in_flight.iter().filter(|flight| {
        let Packet { from, to, .. } = flight.packet;
        // A message looks the same if it waits for a paused node, or if TCP keeps it until a link works again.
        let is_paused = moment
            .node(to)
            .is_some_and(|own| matches!(own.state, NodeState::Paused(_)));
        flight.arrives_at.is_none()
            && !is_paused
            && is_open(moment.frame, from, to)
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
