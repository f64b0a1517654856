//! Which server of Redis counts as the primary. The servers need no quorum, but the sentinels that replace them do.

use glassraft_base::{NodeId, Role};
use glassraft_redis::{RedisContents, SentinelContents, ServerContents};
use glassraft_run::{Frame, NodeFrame, NodeState};

use crate::quorum::{is_open, is_up, reaches};

/// What a node of Redis holds.
#[must_use]
pub fn contents(node: &NodeFrame) -> Option<&RedisContents> {
    node.contents.as_ref()?.get()
}

/// What the server on a node holds, unless a client has shut it down.
#[must_use]
pub fn server(node: &NodeFrame) -> Option<&ServerContents> {
    contents(node)?.server.as_ref()
}

/// The running sentinels that have working links to a node. A sentinel outlives a server that a client has shut down.
fn sentinels_around(
    frame: &Frame,
    node: NodeId,
) -> impl Iterator<Item = (NodeId, &SentinelContents)> {
    frame.nodes.iter().filter_map(move |other| {
        let own = contents(other)?;
        let runs = is_up(frame, other.node) || own.server.is_none();
        (runs && is_open(frame, node, other.node) && is_open(frame, other.node, node))
            .then_some((other.node, &own.sentinel))
    })
}

/// Whether any sentinel reaches a majority, without which there is no failover.
#[must_use]
pub fn can_fail_over(frame: &Frame) -> bool {
    frame.nodes.iter().any(|own| {
        let around = || sentinels_around(frame, own.node);
        around().any(|(node, _)| node == own.node) && 2 * around().count() > frame.nodes.len()
    })
}

/// The running primary that the sentinels are not about to replace: either half of them reach it and name it, or they cannot act.
#[must_use]
pub fn working_primary(frame: &Frame) -> Option<&NodeFrame> {
    let is_backed = |node: NodeId| {
        2 * sentinels_around(frame, node)
            .filter(|(_, own)| own.primary == node)
            .count()
            >= frame.nodes.len()
    };
    let primaries = frame
        .nodes
        .iter()
        .map(|own| &**own)
        .filter(|own| own.state == NodeState::Up(Role::Leader));
    primaries
        .filter(|own| is_backed(own.node) || !can_fail_over(frame))
        .max_by_key(|own| own.term)
}

/// Whether a node is a connected replica with all of a primary's writes.
#[must_use]
pub fn is_level(primary: &NodeFrame, node: &NodeFrame) -> bool {
    let history = |of| server(of).map(|own| own.history);
    node.leader == Some(primary.node)
        && history(node) == history(primary)
        && node.last_index() == primary.last_index()
}

/// Whether the sentinels and servers that a primary reaches have nothing left to do.
#[must_use]
pub fn has_settled(frame: &Frame, primary: &NodeFrame) -> bool {
    let Some(named) = contents(primary).map(|own| own.sentinel.primary) else {
        return false;
    };
    let will_follow = |own: &NodeFrame| {
        named == primary.node || server(own).is_some_and(|it| it.primary == Some(primary.node))
    };
    sentinels_around(frame, primary.node)
        .all(|(_, own)| own.primary == named && own.failover.is_none())
        && frame.nodes.iter().all(|own| {
            !reaches(frame, primary.node, own.node) || !will_follow(own) || is_level(primary, own)
        })
}
