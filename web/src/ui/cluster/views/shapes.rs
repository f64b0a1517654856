//! The shapes of nodes, which differ without colour too, and a few signs that the views share.

use glassraft_base::Role;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::shared::widgets::px;

use super::geometry::{diamond, hexagon};

/// The distance from the centre of a diamond to its corners.
const DIAMOND_RADII: f64 = 1.11;

/// The shape of a node around the origin. A leader wears its crown above its name.
pub(super) fn node_shape(state: DisplayState, r: f64) -> Html {
    match state {
        DisplayState::Up(Role::Leader) => html! {
            <>
                <polygon class="body leader" points={hexagon(r * 1.1)} />
                <path class="crown" d={crown(r)} />
            </>
        },
        DisplayState::Up(Role::Candidate) => html! {
            <polygon class="body candidate" points={diamond(r * DIAMOND_RADII)} />
        },
        DisplayState::Up(Role::PreCandidate) => html! {
            <polygon class="body pre-candidate" points={diamond(r * DIAMOND_RADII)} />
        },
        DisplayState::Up(Role::Follower) => html! { <circle class="body follower" r={px(r)} /> },
        DisplayState::Learner => html! { <>{ body_square("learner", r) }</> },
        DisplayState::Waiting | DisplayState::Outside => {
            html! { <>{ body_square("waiting", r) }</> }
        }
        DisplayState::Paused(role) => html! {
            <>
                { node_shape(DisplayState::Up(role), r) }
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

fn crown(r: f64) -> String {
    let point = |x: f64, y: f64| format!("{} {}", px(x * r), px(y * r));
    let corners: Vec<_> = [
        (-0.29, -0.24),
        (-0.34, -0.63),
        (-0.14, -0.46),
        (0.0, -0.72),
        (0.14, -0.46),
        (0.34, -0.63),
        (0.29, -0.24),
    ]
    .into_iter()
    .map(|(x, y)| point(x, y))
    .collect();
    format!("M{}Z", corners.join("L"))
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
