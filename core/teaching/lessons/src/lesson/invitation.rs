//! The `invite` lines of a lesson, which offer the command after them to the learner.
//!
//! The lesson plays that command as always. What it did decides what the picture offers at the pause before it, so the offer
//! cannot differ from what then happens.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Request;
use glassraft_world::Action;

/// What the learner can make happen at a pause, instead of pressing *Next*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Invitation {
    /// What happens.
    pub student_action: StudentAction,
    /// The node to which it happens, or the first of them.
    pub node: NodeId,
}

/// The kinds of commands to which a lesson can invite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StudentAction {
    /// The node crashes.
    Crash,
    /// All nodes crash.
    PowerFailure,
    /// The node restarts.
    Restart,
    /// A client sends the node a write.
    Write,
    /// A client sends the node a read.
    Read,
    /// The leader hands over to the node.
    HandOver,
}

pub(super) const NEEDS_PAUSE: &str = "`invite' lets the learner act at the pause before it, so it needs an earlier pause in the same run";

pub(super) const NEEDS_DEED: &str = "`invite' must be followed by `kill' of one node or all, `restart' of one node, `transfer', \
    `etcdctl put' or `etcdctl get'";

pub(super) const ONLY_ONE: &str = "a pause can invite the learner to only one command";

impl Invitation {
    /// The invitation to a command that has taken these actions in a cluster of so many nodes; `None` if the picture cannot offer it.
    pub(super) fn to(actions: &[&Action], nodes: usize) -> Option<Self> {
        let is_crash = |action: &&Action| matches!(action, Action::Crash { .. });
        let (student_action, node) = match actions {
            [Action::Crash { node }] => (StudentAction::Crash, node),
            [Action::Crash { node }, ..]
                if actions.len() == nodes && actions.iter().all(is_crash) =>
            {
                (StudentAction::PowerFailure, node)
            }
            [Action::Restart { node }] => (StudentAction::Restart, node),
            [Action::TransferLeader { to, .. }] => (StudentAction::HandOver, to),
            [
                Action::Request {
                    node,
                    request: Request::Put(_),
                    ..
                },
            ] => (StudentAction::Write, node),
            [
                Action::Request {
                    node,
                    request: Request::Range(_),
                    ..
                },
            ] => (StudentAction::Read, node),
            _ => return None,
        };
        Some(Self {
            student_action,
            node: *node,
        })
    }
}
