//! The column headers of nodes.

use glassraft_base::{NodeId, Role};
use yew::prelude::*;

use crate::model::DisplayState;

/// The header of a node's column, with a sign for its state.
pub(super) fn head(node: NodeId, state: DisplayState) -> Html {
    let (class, sign) = match state {
        DisplayState::Up(Role::Leader) => ("leader", "♛"),
        DisplayState::Up(_) => ("", ""),
        DisplayState::Learner | DisplayState::Waiting | DisplayState::Outside => ("", "□"),
        DisplayState::Paused(_) => ("", "⏸"),
        DisplayState::Crashed | DisplayState::Removed => ("down", "✕"),
    };
    html! {
        <th key={node.number()} scope="col" {class}><span aria-hidden="true">{ sign }</span>{ node.to_string() }</th>
    }
}
