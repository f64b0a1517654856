//! The election timer of a head.

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use yew::prelude::*;

use crate::session::{use_clock, use_view};
use crate::ui::cluster::views::timer_arc::{arc, passed};
use crate::ui::shared::widgets::px;

use super::place::HeadPlace;

/// Below this radius, a node has no space for its timer.
const SMALLEST_PX: f64 = 9.0;

/// The thickness of the ring, in radii of the node.
const THICKNESS_RADII: f64 = 0.22;

/// The width of a follower's outline, which the ring must not cover.
const OUTLINE_PX: f64 = 1.2;

/// The radius of the ring around a candidate's diamond, in radii of the node.
const AROUND_RADII: f64 = 1.16;

#[derive(PartialEq, Properties)]
pub(crate) struct TimerRingProps {
    pub(crate) node: NodeId,
    pub(crate) place: HeadPlace,
    /// Whether the timer expires before all others.
    #[prop_or_default]
    pub(crate) is_first: bool,
    /// Whether a label tells the time that a candidate has left, so that it needs no ring.
    #[prop_or_default]
    pub(crate) has_label: bool,
}

#[component]
pub(crate) fn TimerRing(props: &TimerRingProps) -> Html {
    let TimerRingProps {
        node,
        place,
        is_first,
        has_label,
    } = *props;
    let is_follower = use_view(move |view| {
        view.frame
            .node(node)
            .is_some_and(|own| own.role() == Some(Role::Follower))
    });
    let of_timeout = use_clock(move |view, clock| passed(view, clock, node));
    let (inside, thickness) = ring(place.radius);
    let radius = if is_follower {
        inside
    } else {
        AROUND_RADII * place.radius
    };
    let is_drawn = place.radius >= SMALLEST_PX && (is_follower || !has_label);
    html! {
        <g class={classes!("at-node", "ring", is_first.then_some("first"), (!is_follower).then_some("around"))}
            stroke-width={px(if is_follower { thickness } else { thickness / 2.0 })}
            transform={format!("translate({:.1} {:.1})", place.center.x, place.center.y)}>
            if is_drawn && let Some(part) = of_timeout { { arc(radius, part) } }
        </g>
    }
}

/// The radius and the thickness of the ring that lies just inside a follower's circle of this radius.
pub(crate) fn ring(radius: f64) -> (f64, f64) {
    let thickness = THICKNESS_RADII * radius;
    (radius - (thickness + OUTLINE_PX) / 2.0, thickness)
}
