//! The links: one for each direction between two nodes, with its faults.
//!
//! A link without faults keeps the order of its messages, like a TCP connection. On a faulty
//! link, a message meets the faults in this order:
//!
//! 1. A cut link loses it when it is sent. (One that is in flight when the link is cut is lost
//!    when it would arrive.)
//! 2. It is lost if too many bytes wait for the link's bandwidth. Otherwise it waits for the
//!    messages before it.
//! 3. It may be duplicated. The copy takes a latency of its own, and is not lost.
//! 4. It may be lost, half-way.
//! 5. It arrives after the messages before it, unless it is reordered.
//!
//! Each sender has one random stream for each kind of fault, and draws nothing for a fault of
//! probability 0.

use crate::random::{RandomPurpose, RandomStream};
use crate::{Latency, LatencyShape, LinkChange, LossReason, Packet, Setup};
use glassraft_base::{MAX_PROGRAM_NODES, Micros, NodeId};

const NODES: usize = MAX_PROGRAM_NODES as usize;

/// The number of possible links.
pub(super) const LINKS: usize = NODES * NODES;

/// The limit of bytes that wait for the bandwidth of a link. A single message may be larger,
/// as snapshots are.
const MAX_QUEUED_BYTES: u64 = 16 << 20;

const US_PER_S: u64 = 1_000_000;

/// One direction of a link.
#[derive(Clone, Copy, Debug)]
struct Link {
    latency: Latency,
    /// How many more messages may arrive at the same time as the one before them. Others follow it by 1 µs.
    ties_left: u16,
    loss_ppm: u32,
    duplicate_ppm: u32,
    reorder_ppm: u32,
    /// The link's bandwidth; 0 for unlimited.
    bandwidth_bytes_per_s: u32,
    is_cut: bool,
    /// The result of [`Self::has_no_faults`], because it is needed for each message.
    is_undisturbed: bool,
    /// The arrival of the last message in order.
    last_arrival_at: Micros,
    /// The time at which the bandwidth is free again.
    busy_until: Micros,
}

impl Link {
    /// Whether the link has no faults and a uniform latency, like nearly all links.
    fn has_no_faults(&self) -> bool {
        !self.is_cut
            && self.loss_ppm == 0
            && self.duplicate_ppm == 0
            && self.reorder_ppm == 0
            && self.bandwidth_bytes_per_s == 0
            && self.latency.shape == LatencyShape::Even
    }

    /// Delays an arrival until after that of the message before it.
    fn in_order(&mut self, arrives_at: Micros) -> Micros {
        if arrives_at == self.last_arrival_at && self.ties_left > 0 {
            self.ties_left -= 1;
        } else {
            self.last_arrival_at = arrives_at.max(self.last_arrival_at + 1);
        }
        self.last_arrival_at
    }

    /// Reserves bandwidth for a message. Returns the time until its last byte is sent, or
    /// `None` if too many bytes are waiting.
    fn reserve_bandwidth(&mut self, now: Micros, bytes: u64) -> Option<Micros> {
        if self.bandwidth_bytes_per_s == 0 {
            return Some(0);
        }
        let bandwidth = u64::from(self.bandwidth_bytes_per_s);
        let wait_us = self.busy_until.saturating_sub(now);
        let queued_bytes = u128::from(wait_us) * u128::from(bandwidth) / u128::from(US_PER_S);
        if queued_bytes > u128::from(MAX_QUEUED_BYTES) {
            return None;
        }
        let transfer_us = bytes.saturating_mul(US_PER_S).div_ceil(bandwidth);
        self.busy_until = now + wait_us + transfer_us;
        Some(wait_us + transfer_us)
    }
}

/// The random streams of one sender.
#[derive(Clone, Debug)]
struct SenderRandomness {
    latency: RandomStream,
    loss: RandomStream,
    duplicate: RandomStream,
    reorder: RandomStream,
}

impl SenderRandomness {
    fn new(seed: u64, node: NodeId) -> Self {
        let stream = |purpose| RandomStream::new(seed, purpose, node);
        Self {
            latency: stream(RandomPurpose::Latency),
            loss: stream(RandomPurpose::Loss),
            duplicate: stream(RandomPurpose::Duplicate),
            reorder: stream(RandomPurpose::Reorder),
        }
    }
}

/// The result of sending a message over a link.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Transmission {
    /// The time of arrival, unless the message is lost.
    pub(crate) arrives_at: Micros,
    /// The arrival of a duplicate, if there is one.
    pub(crate) copy_arrives_at: Option<Micros>,
    pub(crate) outcome: TransmissionOutcome,
}

impl Transmission {
    /// The transmission of a message without faults.
    pub(crate) fn undisturbed(arrives_at: Micros) -> Self {
        Self {
            arrives_at,
            copy_arrives_at: None,
            outcome: TransmissionOutcome::Arrives,
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum TransmissionOutcome {
    Arrives,
    LostAt(Micros),
    LostAtSend(LossReason),
}

/// All links, those of nodes that may still join included.
#[derive(Clone, Debug)]
pub struct Links {
    /// The links, by sender and then by receiver.
    links: Vec<Link>,
    randomness: Vec<SenderRandomness>,
    /// By sender: the set of receivers to which the link is cut, one bit for each. Every
    /// arrival looks here, and the whole array fits two cache lines.
    cuts: [u32; NODES],
    /// When each link was last healed, by sender and then by receiver.
    healed_at: Vec<Micros>,
}

impl Links {
    pub(crate) fn new(setup: &Setup, seed: u64) -> Self {
        let network = &setup.network;
        let mut link = Link {
            latency: network.latency,
            ties_left: 0,
            loss_ppm: network.loss_ppm,
            duplicate_ppm: network.duplicate_ppm,
            reorder_ppm: network.reorder_ppm,
            bandwidth_bytes_per_s: network.bandwidth_bytes_per_s,
            is_cut: false,
            is_undisturbed: false,
            last_arrival_at: 0,
            busy_until: 0,
        };
        link.is_undisturbed = link.has_no_faults();
        let senders = NodeId::first(setup.system.max_nodes());
        Self {
            links: vec![link; LINKS],
            randomness: senders
                .map(|node| SenderRandomness::new(seed, node))
                .collect(),
            cuts: [0; NODES],
            healed_at: vec![0; LINKS],
        }
    }

    pub(crate) fn reseed(&mut self, seed: u64) {
        for (node, random) in NodeId::first(u8::MAX).zip(&mut self.randomness) {
            *random = SenderRandomness::new(seed, node);
        }
    }

    /// Sends a message if its link has no faults, and returns the time of its arrival.
    /// Otherwise nothing happens, and [`Links::send`] has to send it.
    #[inline]
    pub(crate) fn send_undisturbed(&mut self, now: Micros, packet: &Packet) -> Option<Micros> {
        let link = &mut self.links[index(packet.from, packet.to)];
        if !link.is_undisturbed {
            return None;
        }
        let random = &mut self.randomness[packet.from.index()];
        let arrives_at = now + random.latency.draw_latency(link.latency);
        Some(link.in_order(arrives_at))
    }

    /// The time at which a message arrives that no fault disturbs.
    pub(crate) fn arrival(&mut self, now: Micros, packet: &Packet) -> Micros {
        let link = &mut self.links[index(packet.from, packet.to)];
        let random = &mut self.randomness[packet.from.index()];
        link.in_order(now + random.latency.draw_latency(link.latency))
    }

    /// Sends a message of `bytes` over a faulty link. On a connection it overtakes no other.
    #[cold]
    pub(crate) fn send(
        &mut self,
        now: Micros,
        packet: &Packet,
        bytes: u64,
        is_connection: bool,
    ) -> Transmission {
        let link = &mut self.links[index(packet.from, packet.to)];
        let random = &mut self.randomness[packet.from.index()];
        let arrives_at = now + random.latency.draw_latency(link.latency);
        let lost_at_send = |reason| Transmission {
            arrives_at,
            copy_arrives_at: None,
            outcome: TransmissionOutcome::LostAtSend(reason),
        };
        if link.is_cut {
            return lost_at_send(LossReason::Cut);
        }
        let Some(wait_us) = link.reserve_bandwidth(now, bytes) else {
            return lost_at_send(LossReason::NetworkFull);
        };
        let leaves_at = now + wait_us;
        let arrives_at = arrives_at + wait_us;
        let is_duplicated = random.duplicate.happens(link.duplicate_ppm);
        if random.loss.happens(link.loss_ppm) {
            return Transmission {
                arrives_at,
                copy_arrives_at: None,
                outcome: TransmissionOutcome::LostAt(leaves_at + (arrives_at - leaves_at) / 2),
            };
        }
        let arrives_at = if !is_connection && random.reorder.happens(link.reorder_ppm) {
            arrives_at
        } else {
            link.in_order(arrives_at)
        };
        let copy_arrives_at = is_duplicated.then(|| {
            let latency_us = random.latency.draw_latency(link.latency);
            link.in_order(leaves_at + latency_us)
        });
        Transmission {
            arrives_at,
            copy_arrives_at,
            outcome: TransmissionOutcome::Arrives,
        }
    }

    /// Lets messages on one link arrive at the same time, so that a fixed latency is exact. Their number is limited, because
    /// an endless exchange over a link without latency would otherwise stop the time.
    pub fn allow_simultaneous_arrivals(&mut self) {
        for link in &mut self.links {
            link.ties_left = u16::MAX;
        }
    }

    /// The latency of the link from one node to another.
    pub fn latency(&self, from: NodeId, to: NodeId) -> Latency {
        self.links[index(from, to)].latency
    }

    /// Whether this direction of the link is cut.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts[from.index()] >> to.index() & 1 == 1
    }

    /// The time since which the link between two nodes has been up in both directions; `None`
    /// while one direction is cut.
    pub fn connected_since(&self, a: NodeId, b: NodeId) -> Option<Micros> {
        let is_cut = self.is_cut(a, b) || self.is_cut(b, a);
        (!is_cut).then(|| self.healed_at[index(a, b)].max(self.healed_at[index(b, a)]))
    }

    pub(crate) fn change(&mut self, now: Micros, from: NodeId, to: NodeId, change: LinkChange) {
        let link = &mut self.links[index(from, to)];
        match change {
            LinkChange::Cut(cut) => return self.cut(now, from, to, cut),
            LinkChange::Latency(latency) => link.latency = latency,
            LinkChange::Loss(ppm) => link.loss_ppm = ppm,
            LinkChange::Duplicate(ppm) => link.duplicate_ppm = ppm,
            LinkChange::Reorder(ppm) => link.reorder_ppm = ppm,
            LinkChange::Bandwidth(bytes_per_s) => {
                link.bandwidth_bytes_per_s = bytes_per_s;
                // The messages that wait keep the times of the old bandwidth.
                link.busy_until = 0;
            }
        }
        link.is_undisturbed = link.has_no_faults();
    }

    /// Cuts or heals a link.
    pub(crate) fn cut(&mut self, now: Micros, from: NodeId, to: NodeId, cut: bool) {
        let bit = 1 << to.index();
        if self.is_cut(from, to) && !cut {
            self.healed_at[index(from, to)] = now;
        }
        if cut {
            self.cuts[from.index()] |= bit;
        } else {
            self.cuts[from.index()] &= !bit;
        }
        let link = &mut self.links[index(from, to)];
        link.is_cut = cut;
        link.is_undisturbed = link.has_no_faults();
    }
}

/// The index of a link in a list of all [`LINKS`].
#[inline]
pub(super) fn index(from: NodeId, to: NodeId) -> usize {
    from.index() * NODES + to.index()
}
