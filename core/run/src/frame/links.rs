//! Links whose settings differ from the setup.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_world::{Latency, LinkChange, share_group};

/// The settings of one direction of a link that a user changed. `None` means as in the setup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkOverride {
    /// Whether the link is cut.
    pub cut: bool,
    /// The latency of a message.
    pub latency: Option<Latency>,
    /// Lost messages per million.
    pub loss_ppm: Option<u32>,
    /// Duplicated messages per million.
    pub duplicate_ppm: Option<u32>,
    /// Messages per million that may overtake others.
    pub reorder_ppm: Option<u32>,
    /// The bandwidth; 0 is unlimited.
    pub bandwidth_bytes_per_s: Option<u32>,
}

/// The links that a user changed, by sender and receiver. A link that is as in the setup again has no entry, so equal
/// networks have equal overrides.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkOverrides(BTreeMap<(NodeId, NodeId), LinkOverride>);

impl LinkOverrides {
    /// The changed settings of a link.
    #[must_use]
    pub fn get(&self, from: NodeId, to: NodeId) -> LinkOverride {
        self.0.get(&(from, to)).copied().unwrap_or_default()
    }

    /// Every changed link as sender, receiver and settings.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, NodeId, &LinkOverride)> {
        let links = self.0.iter();
        links.map(|(&(from, to), link)| (from, to, link))
    }

    pub(super) fn change(&mut self, from: NodeId, to: NodeId, change: LinkChange) {
        let link = self.0.entry((from, to)).or_default();
        match change {
            LinkChange::Cut(cut) => link.cut = cut,
            LinkChange::Latency(latency) => link.latency = Some(latency),
            LinkChange::Loss(ppm) => link.loss_ppm = Some(ppm),
            LinkChange::Duplicate(ppm) => link.duplicate_ppm = Some(ppm),
            LinkChange::Reorder(ppm) => link.reorder_ppm = Some(ppm),
            LinkChange::Bandwidth(bytes_per_s) => link.bandwidth_bytes_per_s = Some(bytes_per_s),
        }
        if *link == LinkOverride::default() {
            self.0.remove(&(from, to));
        }
    }

    /// Cuts the links between nodes that share no group, and heals the others.
    pub(super) fn partition(&mut self, nodes: &[NodeId], groups: &[Vec<NodeId>]) {
        for from in nodes {
            for to in nodes.iter().filter(|to| *to != from) {
                let cut = !share_group(groups, *from, *to);
                self.change(*from, *to, LinkChange::Cut(cut));
            }
        }
    }

    /// Heals every cut link.
    pub(super) fn heal(&mut self) {
        self.0.retain(|_, link| {
            link.cut = false;
            *link != LinkOverride::default()
        });
    }
}
