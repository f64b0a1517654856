//! Samples of the nodes for the legend, each within 18 units of the origin.

use glassraft_base::Role;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::words::legend::Mark;

use super::head::small_head;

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

pub(crate) fn marks_of_nodes() -> Vec<(Mark, Html)> {
    Vec::from(NODES.map(|(mark, state)| (mark, small_head("", state, 32.0))))
}
