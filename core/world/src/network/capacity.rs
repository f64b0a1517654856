//! How many messages the links can hold.
//!
//! Messages pile up in front of a paused process, and on a TCP connection whose link is cut. Each link therefore has a limit of
//! its own, which depends on the number of nodes and never on the traffic of other links. Larger clusters have far more links,
//! so each of them gets less, and the whole network fits in a browser's memory.

use crate::{Packet, Setup};
use glassraft_base::{Change, NodeId};

use super::links::{LINKS, index};

/// The number of messages that is divided evenly among the links of a cluster.
const MAX_MESSAGES: usize = 200_000;

/// The number of messages that a link holds however many links there are.
const MIN_MESSAGES_PER_LINK: usize = 1_000;

/// The limit that all links share in runs without [`Change::LimitPerLink`].
const MAX_SHARED_MESSAGES: usize = 100_000;

/// Counts the messages in flight against their limits.
#[derive(Clone, Debug)]
pub(crate) struct Capacity {
    /// The number of messages in each counter. Each link has a counter, unless all share the first.
    counts: Vec<usize>,
    /// The number of messages at which a link is full.
    limit: usize,
    is_shared: bool,
}

impl Capacity {
    pub(super) fn new(setup: &Setup) -> Self {
        let mut capacity = Self {
            counts: vec![0; LINKS],
            limit: MAX_SHARED_MESSAGES,
            is_shared: !setup.behaviour.has(Change::LimitPerLink),
        };
        capacity.divide_among(setup.nodes.into());
        capacity
    }

    /// Sets the limit for a cluster of this many nodes. A link that now exceeds it keeps its messages.
    pub(crate) fn divide_among(&mut self, nodes: usize) {
        if !self.is_shared {
            let links = nodes * nodes.saturating_sub(1);
            self.limit = (MAX_MESSAGES / links.max(1)).max(MIN_MESSAGES_PER_LINK);
        }
    }

    /// The number of messages at which a link is full.
    pub(crate) fn limit(&self) -> usize {
        self.limit
    }

    /// How many more messages the link from one node to another can take.
    #[inline]
    pub(crate) fn room(&self, from: NodeId, to: NodeId) -> usize {
        self.limit
            .saturating_sub(self.counts[self.counter(from, to)])
    }

    #[inline]
    pub(super) fn add(&mut self, packet: &Packet) {
        let counter = self.counter(packet.from, packet.to);
        self.counts[counter] += 1;
    }

    #[inline]
    pub(super) fn remove(&mut self, packet: &Packet) {
        let counter = self.counter(packet.from, packet.to);
        self.counts[counter] -= 1;
    }

    #[inline]
    fn counter(&self, from: NodeId, to: NodeId) -> usize {
        if self.is_shared { 0 } else { index(from, to) }
    }
}
