//! Faults of links, and partitions of the network.

use crate::action_error::{ensure, ensure_valid};
use crate::setup::DURATIONS_ALLOWED;
use crate::simulation::{System, World};
use crate::{ActionError, LinkChange, MAX_NODES, share_group};
use glassraft_base::NodeId;

impl<S: System> World<S> {
    pub(crate) fn check_link_change(
        &self,
        from: NodeId,
        to: NodeId,
        change: LinkChange,
    ) -> Result<(), ActionError> {
        self.member(from)?;
        self.member(to)?;
        ensure(from != to, ActionError::LinkToItself(from))?;
        let chance = |ppm: u32, what| ensure_valid(ppm <= 1_000_000, what, "0 to 1000000");
        match change {
            LinkChange::Latency(latency) => ensure_valid(
                latency.range().is_valid((!S::CAN_BE_INSTANT).into()),
                "link.latency",
                DURATIONS_ALLOWED,
            ),
            LinkChange::Loss(ppm) => chance(ppm, "link.loss_ppm"),
            LinkChange::Duplicate(ppm) => chance(ppm, "link.duplicate_ppm"),
            LinkChange::Reorder(ppm) => chance(ppm, "link.reorder_ppm"),
            LinkChange::Cut(_) | LinkChange::Bandwidth(_) => Ok(()),
        }
    }

    pub(crate) fn check_partition(&self, groups: &[Vec<NodeId>]) -> Result<(), ActionError> {
        let most = self.setup.system.max_nodes();
        let fits = |length: usize| length <= most.into();
        ensure_valid(
            fits(groups.len()) && groups.iter().all(|group| fits(group.len())),
            "a partition",
            if most == MAX_NODES {
                "limited to 15 groups of at most 15 nodes each"
            } else {
                "limited to 25 groups of at most 25 nodes each"
            },
        )?;
        let mut nodes = groups.iter().flatten();
        nodes.try_for_each(|node| self.member(*node).map(|_| ()))
    }

    pub(crate) fn partition(&mut self, groups: &[Vec<NodeId>]) {
        self.cut_links_where(|from, to| !share_group(groups, from, to));
    }

    pub(crate) fn heal(&mut self) {
        self.cut_links_where(|_, _| false);
    }

    /// Cuts the links for which `is_cut` holds, and heals all others.
    fn cut_links_where(&mut self, is_cut: impl Fn(NodeId, NodeId) -> bool) {
        let count = u8::try_from(self.members.len()).unwrap_or(MAX_NODES);
        let now = self.environment.now;
        let links = &mut self.environment.network.links;
        for from in NodeId::first(count) {
            for to in NodeId::first(count).filter(|to| *to != from) {
                links.cut(now, from, to, is_cut(from, to));
            }
        }
    }
}
