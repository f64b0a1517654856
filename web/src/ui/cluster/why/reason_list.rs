//! The reasons of the nodes as a list, for the views and the columns that have no room for them.

use glassraft_component::component;
use glassraft_reasons::{Mark, NodeReason};
use yew::prelude::*;

use crate::words;

use super::answer::use_answer;

/// The class that gives a reason its colour.
pub(crate) fn mark_class(mark: Mark) -> &'static str {
    match mark {
        Mark::For => "helps",
        Mark::Pending => "pending",
        Mark::Against => "hinders",
        Mark::Neutral => "neutral",
    }
}

#[component]
pub(crate) fn ReasonList() -> Html {
    let rows = use_answer().map_or_else(Vec::new, |answer| answer.nodes.iter().map(row).collect());
    html! { <ul class="reason-list" data-testid="reason-list" hidden={rows.is_empty()}>{ for rows }</ul> }
}

fn row(reason: &NodeReason) -> Html {
    html! {
        <li key={reason.node.number()}>
            <b>{ reason.node.to_string() }</b>
            <span class={classes!("reason-label", mark_class(reason.mark()))}>{ words::why::label(reason) }</span>
        </li>
    }
}
