//! Samples of the nodes and messages for the legend, each within 18 units of the origin.

use glassraft_base::{NodeId, Role};
use glassraft_world::{MessageKind, Packet, SystemKind};
use yew::prelude::*;

use crate::model::{DisplayState, MessageFlag};
use crate::words::legend::Mark;

use super::node_and_message_shapes::{cross, cut_mark, flag_shape, message_shape, node_shape};

const NODES: [(Mark, DisplayState); 10] = [
    (Mark::Leader, DisplayState::Up(Role::Leader)),
    (Mark::Follower, DisplayState::Up(Role::Follower)),
    (Mark::Primary, DisplayState::Up(Role::Leader)),
    (Mark::RedisReplica, DisplayState::Up(Role::Follower)),
    (Mark::Looking, DisplayState::Up(Role::Candidate)),
    (Mark::Candidate, DisplayState::Up(Role::Candidate)),
    (Mark::PreVote, DisplayState::Up(Role::PreCandidate)),
    (Mark::Learner, DisplayState::Learner),
    (Mark::Paused, DisplayState::Paused(Role::Follower)),
    (Mark::Crashed, DisplayState::Crashed),
];

const MESSAGES: [(Mark, MessageKind); 10] = [
    (Mark::VoteRequest, MessageKind::VoteRequest),
    (Mark::VoteRequest, MessageKind::VoteResponse),
    (Mark::Append, MessageKind::Append),
    (Mark::Acknowledgement, MessageKind::AppendResponse),
    (Mark::Heartbeat, MessageKind::Heartbeat),
    (Mark::Heartbeat, MessageKind::HeartbeatResponse),
    (Mark::Proposal, MessageKind::Proposal),
    (Mark::ReadIndex, MessageKind::ReadIndex),
    (Mark::ReadIndex, MessageKind::LeaseRequest),
    (Mark::ReadIndex, MessageKind::ReadIndexResponse),
];

pub(crate) fn marks_of_nodes() -> Vec<(Mark, Html)> {
    Vec::from(NODES.map(|(mark, state)| (mark, node_shape(state, 11.0))))
}

/// The small shapes that messages have in the Logs view.
pub(crate) fn marks_of_message_shapes(system: SystemKind) -> Vec<(Mark, Html)> {
    let message = |kind| {
        example(kind)
            .map(|packet| message_shape(&packet, 1.0))
            .unwrap_or_default()
    };
    let mut samples = Vec::new();
    // The messages of Consul's own protocols borrow these shapes.
    if matches!(system, SystemKind::Etcd | SystemKind::Raft) {
        samples.extend(MESSAGES.map(|(mark, kind)| (mark, message(kind))));
    }
    for flag in [MessageFlag::Held, MessageFlag::Delayed, MessageFlag::Copy] {
        samples.push((
            Mark::Flagged,
            html! { <>{ message(MessageKind::Append) }{ flag_shape(flag, 1.0) }</> },
        ));
    }
    samples.extend([
        (Mark::Lost, cross(1.0)),
        (
            Mark::CutLink,
            html! { <><path class="link cut" d="M-17 0H17" />{ cut_mark() }</> },
        ),
    ]);
    samples
}

/// An example of a message, for its shape.
fn example(kind: MessageKind) -> Option<Packet> {
    Some(Packet {
        kind,
        from: NodeId::new(1)?,
        to: NodeId::new(2)?,
        term: 1,
        index: 0,
        log_term: 0,
        label: 0,
        commit: 0,
        entries: 1,
        reject: false,
    })
}
