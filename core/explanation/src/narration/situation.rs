//! The state of the cluster in a few words.

use std::rc::Rc;

use bytes::Bytes;

use glassraft_base::kubernetes::{self, Head};
use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;

use super::{Tally, recent_keys};
use crate::quorum::{is_up, shortfall};

/// What is most worth knowing about the cluster at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Situation {
    /// Too few voters run to elect a leader or to commit anything.
    NoMajority {
        /// The running voters.
        up: Tally,
        /// Whether all nodes are voters.
        all_vote: bool,
    },
    /// The leader is paused.
    PausedLeader { leader: NodeId },
    /// The leader is cut off, or too many others are. It may not know it yet.
    Unheard { leader: NodeId },
    /// A leader has not heard that another one leads a higher term.
    OldLeader {
        /// The leader of the lower term.
        old: NodeId,
        /// The leader of the highest term, which a majority follows.
        new: NodeId,
    },
    /// There is no leader.
    NoLeader,
    /// Running nodes have an older catalog than others.
    Behind {
        /// The nodes with an older catalog.
        nodes: Vec<NodeId>,
        /// The value that all of them have of the key that was written last; `None` if they differ, have none, or if a
        /// reader sees no difference.
        value: Option<Bytes>,
    },
    /// All running nodes have the same catalog.
    Same {
        leader: NodeId,
        /// The nodes that run.
        up: usize,
        /// The total number of nodes.
        of: usize,
        /// Whether the catalogs are empty.
        is_empty: bool,
    },
}

impl Situation {
    /// The state of the cluster in a frame.
    #[must_use]
    pub fn of_system(frame: &Frame, system: SystemKind) -> Self {
        let leader = frame.leader();
        let needs_majority = match system {
            // A Redis primary accepts writes without its replicas.
            SystemKind::Redis => false,
            // A program without terms does not need the others.
            SystemKind::Maelstrom => has_terms(frame),
            _ => true,
        };
        let newest = frame.nodes.iter().max_by_key(|node| node.applied_index());
        let known = leader.or(newest);
        // A node with an older configuration could still win an election.
        let is_stuck = || running(frame).all(|node| missing_majority(frame, node).is_some());
        if needs_majority
            && let Some(up) = known.and_then(|node| missing_majority(frame, node))
            && is_stuck()
        {
            let all_vote = up.of == frame.nodes.len();
            return Self::NoMajority { up, all_vote };
        }
        let Some(leader) = leader else {
            return Self::NoLeader;
        };
        if needs_majority && frame.followed_leader().is_none() {
            let is_paused = matches!(leader.state, NodeState::Paused(_));
            let leader = leader.node;
            return if is_paused {
                Self::PausedLeader { leader }
            } else {
                Self::Unheard { leader }
            };
        }
        let is_old =
            |node: &&Rc<NodeFrame>| node.role() == Some(Role::Leader) && node.node != leader.node;
        if let Some(old) = frame.nodes.iter().find(is_old) {
            return Self::OldLeader {
                old: old.node,
                new: leader.node,
            };
        }
        let keys = recent_keys(frame, 1);
        let most_recent = match system {
            // Replicas will have the primary's data, even if they have more of their own.
            SystemKind::Redis => Some(leader),
            _ => running(frame).max_by_key(|node| node.applied_index()),
        };
        let behind = most_recent.and_then(|node| Self::behind(frame, node, keys.first()));
        behind.unwrap_or(Self::Same {
            leader: leader.node,
            up: running(frame).count(),
            of: frame.nodes.len(),
            is_empty: keys.is_empty(),
        })
    }

    /// The nodes that lack what the newest one has. `key` was written last.
    fn behind(frame: &Frame, newest: &NodeFrame, key: Option<&Bytes>) -> Option<Self> {
        let value = |node: &NodeFrame| {
            let value = node.held(key?)?;
            Some(Bytes::copy_from_slice(&value))
        };
        let truth = value(newest);
        let is_behind =
            |node: &&Rc<NodeFrame>| node.revision != newest.revision || value(node) != truth;
        let behind: Vec<_> = running(frame).filter(is_behind).collect();
        let is_old = |old: &Bytes| {
            behind.iter().all(|node| value(node).as_ref() == Some(old))
                && truth
                    .as_ref()
                    .is_none_or(|new| old != new && differ(old, new))
        };
        Some(Self::Behind {
            nodes: behind.iter().map(|node| node.node).collect(),
            value: value(behind.first()?).filter(is_old),
        })
    }
}

fn running(frame: &Frame) -> impl Iterator<Item = &Rc<NodeFrame>> {
    frame.nodes.iter().filter(|node| node.role().is_some())
}

/// The running voters, if they are no majority in the configuration of a node.
fn missing_majority(frame: &Frame, node: &NodeFrame) -> Option<Tally> {
    let configuration = &node.configuration;
    shortfall(configuration, |voter| is_up(frame, voter))?;
    let mut all = configuration.voters.clone();
    all.extend(
        configuration
            .outgoing
            .iter()
            .filter(|it| !configuration.voters.contains(it)),
    );
    Some(Tally::of(&all, |voter| is_up(frame, voter)))
}

/// Whether two values look different. Of an object of Kubernetes, only one fact is shown.
fn differ(old: &[u8], new: &[u8]) -> bool {
    Head::read(b"", old).is_none() || kubernetes::fact(old) != kubernetes::fact(new)
}

/// Whether any node has reported a term.
#[must_use]
pub fn has_terms(frame: &Frame) -> bool {
    frame.nodes.iter().any(|node| node.term > 0)
}
