//! The election timer around a follower.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use yew::prelude::*;

use crate::session::{Clock, View, use_clock, use_view};
use crate::ui::cluster::views::timer_arc::{arc, passed};
use crate::ui::shared::widgets::px;

use super::layout::Layout;
use super::measures::Measures;
use super::status::is_first_to_time_out;

/// Below this radius, a node has no space for its timer.
const SMALLEST_PX: f64 = 11.0;

/// The thickness of the ring, in radii of the node.
const THICKNESS_RADII: f64 = 0.22;

/// The width of a follower's outline, which the ring must not cover.
const OUTLINE_PX: f64 = 1.2;

#[derive(PartialEq, Properties)]
pub(super) struct ElectionTimerProps {
    pub(super) node: NodeId,
    pub(super) layout: Rc<Layout>,
}

#[component]
pub(super) fn ElectionTimer(props: &ElectionTimerProps) -> Html {
    let ElectionTimerProps { node, layout } = props;
    let id = *node;
    let of_timeout = use_clock(move |view, clock| passed_at_follower(view, clock, id));
    let is_first = use_view(move |view| is_first_to_time_out(view, id));
    let Some(center) = layout.center(id.index()) else {
        return html! { <g /> };
    };
    let (radius, thickness) = ring(&layout.measures);
    let passed = if layout.measures.radius >= SMALLEST_PX {
        of_timeout
    } else {
        None
    };
    let arc = passed.map(|part| arc(radius, part));
    html! {
        <g class={classes!("at-node", "ring", is_first.then_some("first"))} stroke-width={px(thickness)}
            transform={format!("translate({:.1} {:.1})", center.x, center.y)}>{ arc }</g>
    }
}

/// The radius and the thickness of the ring, which lies just inside the circle of a follower.
pub(super) fn ring(measures: &Measures) -> (f64, f64) {
    let thickness = THICKNESS_RADII * measures.radius;
    (measures.radius - (thickness + OUTLINE_PX) / 2.0, thickness)
}

/// The part of a node's timeout that has passed. Only the circle of a follower has room for a ring.
fn passed_at_follower(view: &View, clock: &Clock, node: NodeId) -> Option<f64> {
    if view.frame.node(node)?.role() != Some(Role::Follower) {
        return None;
    }
    passed(view, clock, node)
}
