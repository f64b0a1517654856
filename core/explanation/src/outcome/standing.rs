//! Where things stand at one moment: who leads, whether the catalogs agree, and what has become of the latest requests.

use glassraft_base::{NodeId, Role, Wording};
use glassraft_reasons::{Claim, Moment, Question, Status, has_electable_node, why};
use glassraft_run::{Frame, KeyIndex, NodeFrame, NodeState};

use super::ledger::RequestRow;
use crate::quorum::reaches;

/// The state of the cluster and of the user's latest requests. Unlike an outcome, it exists at every moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Standing {
    pub leader: Leader,
    /// The nodes that regard themselves as leaders, apart from the working one.
    pub claimants: Vec<NodeId>,
    /// `None` if there are no keys to compare, or if other clients change them all the time.
    pub catalogs: Option<Catalogs>,
    /// The latest requests about single keys, in the order of the log.
    pub requests: Vec<RequestRow>,
}

/// Whether the cluster has a working leader.
#[derive(Clone, Debug, PartialEq)]
pub enum Leader {
    /// This leader reaches a quorum, or is the primary that the sentinels of Redis back.
    Working {
        node: NodeId,
        term: u64,
        /// The members that are down, paused or cut off from the leader.
        unreached: Vec<NodeId>,
        /// The other nodes that have been removed from the cluster or, in the paper's Raft, have not joined it.
        non_members: Vec<NodeId>,
    },
    /// No leader works, but some node could be elected.
    Missing,
    /// No leader works and no node can be elected, for the reason in this sentence.
    Blocked(Wording),
    /// The rules have been changed, so a leader may work without a majority.
    Unknown,
}

/// How the nodes' catalogs compare. A node that has no catalog at the moment does not count.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Catalogs {
    /// These nodes have the same keys and values.
    Identical(Vec<NodeId>),
    /// The catalogs of these nodes differ from the newest one, which is named after the leader if that has it.
    Differ { nodes: Vec<NodeId>, newest: NodeId },
}

impl Leader {
    /// The leader at a moment of a run whose rules are unchanged.
    pub(super) fn of(moment: Moment<'_>) -> Self {
        let Ok(answer) = why(moment, &Question::Leader) else {
            return Self::Unknown;
        };
        let (Claim::Leads(leader) | Claim::IsPrimary(leader)) = answer.claim else {
            return match (answer.status, answer.sentences().into_iter().next()) {
                (Status::Obstructed, Some(reason))
                    if answer.claim != Claim::NoPrimary && !has_electable_node(moment) =>
                {
                    Self::Blocked(reason)
                }
                _ => Self::Missing,
            };
        };
        let frame = moment.frame;
        let leading = &frame.nodes[leader.index()];
        let mut unreached = Vec::new();
        let mut non_members = Vec::new();
        for other in frame.nodes.iter().filter(|own| own.node != leader) {
            // In the paper's Raft, a node keeps running after its removal.
            let is_left_out =
                leading.has_paper_raft() && !leading.configuration.is_voter(other.node);
            if is_left_out || other.state == NodeState::Removed {
                non_members.push(other.node);
            } else if !reaches(frame, leader, other.node) {
                unreached.push(other.node);
            }
        }
        Self::Working {
            node: leader,
            term: leading.term,
            unreached,
            non_members,
        }
    }

    /// The other nodes that regard themselves as leaders.
    pub(super) fn claimants(&self, frame: &Frame) -> Vec<NodeId> {
        let leaders = frame
            .nodes
            .iter()
            .filter(|own| own.role() == Some(Role::Leader));
        let is_working =
            |claimant: &NodeId| matches!(self, Self::Working { node, .. } if node == claimant);
        leaders
            .map(|own| own.node)
            .filter(|node| !is_working(node))
            .collect()
    }
}

impl Catalogs {
    /// Compares the catalogs in a frame. `keys` may be the index of any other frame, and moves on to this one.
    pub(super) fn of(frame: &Frame, leader: &Leader, keys: &mut KeyIndex) -> Option<Self> {
        if frame.workload.clients > 0 || frame.has_kubernetes() {
            return None;
        }
        keys.update(frame);
        let newest = frame.newest_catalog()?;
        let holders = Vec::from_iter(frame.nodes.iter().filter(|own| own.has_catalog()));
        if keys.all().is_empty() || holders.len() < 2 {
            return None;
        }
        let differs = |own: &NodeFrame| {
            keys.differing()
                .iter()
                .any(|key| own.held(key) != newest.held(key))
        };
        let nodes = Vec::from_iter(
            holders
                .iter()
                .filter(|own| differs(own))
                .map(|own| own.node),
        );
        if !nodes.is_empty() {
            let newest = match leader {
                Leader::Working { node, .. } if !nodes.contains(node) => *node,
                _ => newest.node,
            };
            return Some(Self::Differ { nodes, newest });
        }
        // Consul's catalogs also hold services, which the index does not compare.
        if newest.has_consul()
            && holders
                .iter()
                .any(|own| own.applied_index() != newest.applied_index())
        {
            return None;
        }
        Some(Self::Identical(
            holders.iter().map(|own| own.node).collect(),
        ))
    }
}
