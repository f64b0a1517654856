//! Samples of the messages for the legend, each within 18 units of the origin.

use yew::prelude::*;

use crate::model::MessageFlag;
use crate::words::legend::Mark;

use super::label::Look;
use super::shape::{Shape, arrowhead};

pub(crate) fn marks_of_messages() -> Vec<(Mark, Html)> {
    let request = |look, text| arrow(look, false, text, None, "");
    let reply = |look, text| arrow(look, true, text, None, "");
    let heartbeat = |class: &'static str| html! { <g class={classes!(Look::Heartbeat.class(), class)}>{ arrowhead(1.2) }</g> };
    let mut marks = vec![
        (Mark::Heartbeat, heartbeat("")),
        (Mark::Heartbeat, heartbeat("reply")),
        (Mark::Append, request(Look::Entries(Some(1)), "#4")),
        (Mark::Acknowledgement, reply(Look::Acknowledgement, "✓")),
        (Mark::CommitNotice, request(Look::Commit, "")),
        (Mark::VoteRequest, request(Look::Vote, "?")),
        (Mark::VoteRequest, reply(Look::Vote, "✓")),
        (Mark::Refusal, reply(Look::Refusal, "✕")),
        (Mark::Proposal, request(Look::Proposal, "")),
        (Mark::ReadIndex, request(Look::Question, "?")),
        (Mark::ReadIndex, reply(Look::Question, "#4")),
        (
            Mark::Lost,
            arrow(Look::Entries(Some(1)), false, "#4", None, "lost"),
        ),
        (Mark::Queue, request(Look::Entries(Some(1)), "✉2")),
    ];
    for flag in [MessageFlag::Held, MessageFlag::Delayed, MessageFlag::Copy] {
        marks.push((
            Mark::Flagged,
            arrow(Look::Entries(Some(1)), false, "", Some(flag), ""),
        ));
    }
    marks
}

fn arrow(
    look: Look,
    is_reply: bool,
    text: &str,
    flag: Option<MessageFlag>,
    class: &'static str,
) -> Html {
    let shape = Shape {
        look,
        is_reply,
        heads_right: !is_reply,
        text: text.to_owned(),
        flag,
        width: 33.0,
        height: 18.0,
        font: 12.0,
    };
    html! { <g class={classes!(shape.classes(), class)}>{ shape.draw() }</g> }
}
