//! The shapes of nodes and messages. They differ without colour, too.

use glassraft_base::Role;
use glassraft_run::systems::is_of_program;
use glassraft_world::{MessageKind, Packet};
use yew::prelude::*;

use crate::model::{DisplayState, MessageFlag};
use crate::ui::shared::widgets::px;

use super::geometry::{diamond, hexagon, triangle};

/// Where a leader wears its crown.
#[derive(Clone, Copy)]
pub(super) enum Crown {
    OnTop,
    /// Above the name, in a shape that is large enough for both.
    Inside,
}

/// The shape of a node around the origin.
pub(crate) fn node_shape(state: DisplayState, r: f64) -> Html {
    crowned_shape(state, r, Crown::OnTop)
}

pub(super) fn crowned_shape(state: DisplayState, r: f64, place: Crown) -> Html {
    match state {
        DisplayState::Up(Role::Leader) => html! {
            <>
                <polygon class="body leader" points={hexagon(r * 1.1)} />
                <path class="crown" d={crown(r, place)} />
            </>
        },
        DisplayState::Up(Role::Candidate) => html! {
            <polygon class="body candidate" points={diamond(r * 1.22)} />
        },
        DisplayState::Up(Role::PreCandidate) => html! {
            <polygon class="body pre-candidate" points={diamond(r * 1.22)} />
        },
        DisplayState::Up(Role::Follower) => html! { <circle class="body follower" r={px(r)} /> },
        DisplayState::Learner => html! { <>{ body_square("learner", r) }</> },
        DisplayState::Waiting | DisplayState::Outside => {
            html! { <>{ body_square("waiting", r) }</> }
        }
        DisplayState::Paused(role) => html! {
            <>
                { crowned_shape(DisplayState::Up(role), r, place) }
                <circle class="stopped" r={px(r * 0.98)} />
                <g class="pause" transform={format!("translate({:.1} {:.1}) scale({:.2})", r * 1.08, r * 0.95, r / 52.0)}>
                    <circle r="18" /><path d="M-5-7V7M5-7V7" />
                </g>
            </>
        },
        DisplayState::Crashed => html! { <circle class="body crashed" r={px(r)} /> },
        DisplayState::Removed => html! { <circle class="body removed" r={px(r)} /> },
    }
}

fn body_square(name: &'static str, r: f64) -> Html {
    let from = px(-0.92 * r);
    let whole = px(1.84 * r);
    html! {
        <rect class={classes!("body", name)} x={from.clone()} y={from} width={whole.clone()}
            height={whole} rx="5" />
    }
}

fn crown(r: f64, place: Crown) -> String {
    let (scale, lowered) = match place {
        Crown::OnTop => (1.0, 0.0),
        Crown::Inside => (0.85, 0.56),
    };
    let point = |x: f64, y: f64| format!("{} {}", px(scale * x * r), px((scale * y + lowered) * r));
    let corners: Vec<_> = [
        (-0.34, -0.94),
        (-0.40, -1.40),
        (-0.17, -1.20),
        (0.0, -1.50),
        (0.17, -1.20),
        (0.40, -1.40),
        (0.34, -0.94),
    ]
    .into_iter()
    .map(|(x, y)| point(x, y))
    .collect();
    format!("M{}Z", corners.join("L"))
}

/// The small shape of a message in the Logs view, around the origin.
pub(crate) fn message_shape(packet: &Packet, view_scale: f64) -> Html {
    let s = view_scale.max(0.8);
    let Packet {
        kind,
        entries,
        reject,
        ..
    } = *packet;
    if is_of_program(packet) {
        // A request is a dot, and an answer a ring.
        let class = match kind {
            MessageKind::ReadIndexResponse => "ring",
            _ => "dot",
        };
        return html! { <g class={classes!("message-shape", class)}>{ circle(7.0 * s) }</g> };
    }
    let (class, shape) = match kind {
        MessageKind::Append | MessageKind::Snapshot => ("append", circle(9.0 * s)),
        MessageKind::AppendResponse => ("answer", circle(6.5 * s)),
        MessageKind::Heartbeat => ("heartbeat", circle(3.4 * s)),
        MessageKind::HeartbeatResponse => ("heartbeat-answer", circle(2.2 * s)),
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => {
            ("vote", polygon(diamond(10.5 * s)))
        }
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => ("vote", square(8.0 * s)),
        MessageKind::Proposal => ("proposal", triangle_shape(9.5 * s)),
        MessageKind::ReadIndex
        | MessageKind::ReadIndexResponse
        | MessageKind::LeaseRequest
        | MessageKind::LeaseResponse => ("read", polygon(hexagon(8.5 * s))),
        MessageKind::TimeoutNow | MessageKind::TransferLeader => ("vote", triangle_shape(9.5 * s)),
    };
    let is_pre = matches!(
        kind,
        MessageKind::PreVoteRequest | MessageKind::PreVoteResponse
    );
    let class = classes!(
        "message-shape",
        class,
        reject.then_some("no"),
        is_pre.then_some("pre")
    );
    html! {
        <g {class}>
            { shape }
            { inside(kind, entries, reject, s) }
        </g>
    }
}

/// The mark of a flag, over the shape of the message.
pub(crate) fn flag_shape(flag: MessageFlag, view_scale: f64) -> Html {
    html! {
        <g class={classes!("flag", flag.name())} transform={format!("scale({:.2})", view_scale.max(0.8))}>
            <circle class="flag-ring" r="12.5" />
            <g transform="translate(10 -10)">{ flag_sign(flag) }</g>
        </g>
    }
}

/// The round sign of a flag, which has a radius of 6 around the origin.
pub(super) fn flag_sign(flag: MessageFlag) -> Html {
    let d = match flag {
        MessageFlag::Held => "M-1.8-2.4v5M1.8-2.4v5",
        MessageFlag::Doomed => "M-2.4-2.4l4.8 4.8M2.4-2.4l-4.8 4.8",
        MessageFlag::Delayed => "M0-3v3.4l2.4 1.6",
        MessageFlag::Copy => "M0-3v6M-3 0h6",
    };
    html! { <><circle class="flag-body" r="6" /><path class="flag-line" {d} /></> }
}

fn circle(r: f64) -> Html {
    html! { <circle class="mark" r={px(r)} /> }
}

fn polygon(points: String) -> Html {
    html! { <polygon class="mark" {points} /> }
}

fn square(half: f64) -> Html {
    let from = px(-half);
    let whole = px(2.0 * half);
    html! { <rect class="mark" x={from.clone()} y={from} width={whole.clone()} height={whole} rx="2" /> }
}

fn triangle_shape(r: f64) -> Html {
    polygon(triangle(r))
}

/// The symbol inside the shape of a message.
fn inside(kind: MessageKind, entries: u16, reject: bool, s: f64) -> Html {
    match kind {
        MessageKind::Append if entries == 0 => {
            html! { <circle class="hole" r={px(3.2 * s)} /> }
        }
        MessageKind::Append => letter(&entries.to_string(), s),
        MessageKind::Snapshot => letter("S", s),
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => letter("?", s),
        MessageKind::ReadIndex => letter("R", s),
        MessageKind::LeaseRequest => letter("L", s),
        MessageKind::TimeoutNow | MessageKind::TransferLeader => letter("!", s),
        MessageKind::VoteResponse
        | MessageKind::PreVoteResponse
        | MessageKind::AppendResponse
        | MessageKind::LeaseResponse
            if reject =>
        {
            stroke(s, "M-3-3 3 3M3-3-3 3")
        }
        MessageKind::VoteResponse
        | MessageKind::PreVoteResponse
        | MessageKind::AppendResponse
        | MessageKind::LeaseResponse
        | MessageKind::ReadIndexResponse => stroke(s, "M-3.4.2-1 2.8 3.4-2.6"),
        MessageKind::Proposal | MessageKind::Heartbeat | MessageKind::HeartbeatResponse => html! {},
    }
}

fn letter(text: &str, s: f64) -> Html {
    html! { <text class="glyph" font-size={px(11.0 * s)} dy="0.36em">{ text }</text> }
}

fn stroke(s: f64, d: &'static str) -> Html {
    html! { <path class="glyph-line" {d} transform={format!("scale({s:.2})")} /> }
}

/// The end of a message that does not arrive.
pub(super) fn cross(scale: f64) -> Html {
    html! {
        <g class="cross" transform={format!("scale({:.2})", scale.max(0.7))}>
            <circle r="8.5" />
            <path d="M-4-4 4 4M4-4-4 4" />
        </g>
    }
}

/// The break in a link that is cut.
pub(super) fn cut_mark() -> Html {
    html! { <g class="cut-mark"><path d="M-6 7-1-7M1 7 6-7" /></g> }
}

/// The pattern of entries that are not on disk.
pub(crate) fn hatch() -> Html {
    html! {
        <defs>
            <pattern id="hatch" width="4" height="4" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)">
                <line class="hatch" x1="1" y1="0" x2="1" y2="4" />
            </pattern>
        </defs>
    }
}
