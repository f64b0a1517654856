//! The words of each obstacle: below its node, and in a sentence.

use glassraft_base::{NodeId, Wording, wording};

use crate::obstacle::Obstacle;

/// An obstacle as it stands below a node.
pub(super) fn label(obstacle: Obstacle, node: NodeId) -> Wording {
    match obstacle {
        Obstacle::Removed(_) => wording!("was removed"),
        Obstacle::Down(_) => wording!("is down"),
        Obstacle::NeverStarted(_) => wording!("was never started"),
        Obstacle::Paused(_) => wording!("is paused"),
        Obstacle::Cut {
            from,
            to,
            both_ways: true,
        } => wording!(
            "cut off from {node}",
            node = if from == node { to } else { from }
        ),
        Obstacle::Cut { from, .. } if from == node => wording!("reply is cut off"),
        Obstacle::Cut { from, .. } => wording!("cannot hear {node}", node = from),
        Obstacle::FullDisk(_) => wording!("disk is full"),
        Obstacle::Lossy { .. } => wording!("link loses messages"),
        Obstacle::Held { .. } => wording!("message is held"),
        Obstacle::SlowLink { .. } => wording!("link is slow"),
        Obstacle::SlowDisk(_) => wording!("disk is slow"),
        Obstacle::FastClock(_) => wording!("clock is fast"),
        Obstacle::SlowClock(_) => wording!("clock is slow"),
        Obstacle::ChangedTimeout(_) => wording!("timeout is changed"),
        Obstacle::NoOwnEntry(_) => wording!("no entry of its term"),
        Obstacle::PausedClient(_) => wording!("client is paused"),
    }
}

/// An obstacle as a clause.
pub(super) fn clause(obstacle: Obstacle) -> Wording {
    match obstacle {
        Obstacle::Removed(node) => {
            wording!("{node} has been removed from the cluster", node = node)
        }
        Obstacle::Down(node) => wording!("{node} is down", node = node),
        Obstacle::NeverStarted(node) => wording!(
            "{node} counts as a voter, but has never been started",
            node = node
        ),
        Obstacle::Paused(node) => wording!("{node} is paused", node = node),
        Obstacle::Cut {
            from,
            to,
            both_ways: true,
        } => wording!(
            "the link between {from} and {to} is cut",
            from = from,
            to = to
        ),
        Obstacle::Cut { from, to, .. } => {
            wording!("the link from {from} to {to} is cut", from = from, to = to)
        }
        Obstacle::FullDisk(node) => wording!("the disk of {node} is full", node = node),
        Obstacle::Lossy { from, to, .. } => {
            wording!(
                "the link from {from} to {to} loses messages",
                from = from,
                to = to
            )
        }
        Obstacle::Held { from, to, .. } => wording!(
            "a message from {from} to {to} is held",
            from = from,
            to = to
        ),
        Obstacle::SlowLink { from, to } => {
            wording!("the link from {from} to {to} is slow", from = from, to = to)
        }
        Obstacle::SlowDisk(node) => wording!("the disk of {node} is slow", node = node),
        Obstacle::FastClock(node) => wording!("the clock of {node} runs fast", node = node),
        Obstacle::SlowClock(node) => wording!("the clock of {node} runs slow", node = node),
        Obstacle::ChangedTimeout(node) => wording!(
            "the election timeout of {node} has been changed",
            node = node
        ),
        Obstacle::NoOwnEntry(node) => wording!("{node} has no entry of its own term", node = node),
        Obstacle::PausedClient(_) => wording!("its process is paused"),
    }
}
