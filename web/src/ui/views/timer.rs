//! The election timer of a node: an arc that fills.

use std::f64::consts::TAU;
use std::rc::Rc;

use glassraft_core::base::NodeId;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::ui::widgets::px;

use super::layout::Layout;

/// The number of steps of the arc, and the same if the user prefers less motion.
const STEPS: f64 = 120.0;

const FEW_STEPS: f64 = 8.0;

/// Below this radius, a node has no space for its timer.
const SMALLEST_PX: f64 = 24.0;

#[derive(PartialEq, Properties)]
pub(super) struct TimerProps {
    pub(super) node: NodeId,
    pub(super) layout: Rc<Layout>,
    pub(super) lift: f64,
}

#[component]
pub(super) fn Timer(props: &TimerProps) -> Html {
    let TimerProps { node, layout, lift } = props;
    let id = *node;
    let of_timeout = use_view(move |view| passed(view, id));
    let Some(center) = layout.center(id.index(), *lift) else {
        return html! { <g /> };
    };
    let radius = layout.measures.timer_radius();
    let passed = of_timeout.filter(|_| layout.measures.radius >= SMALLEST_PX && *lift == 0.0);
    let arc = passed.map(|part| arc(radius, part));
    html! {
        <g class="at-node" transform={format!("translate({:.1} {:.1})", center.x, center.y)}>{ arc }</g>
    }
}

/// A circle around the origin, of which this part is filled.
pub(super) fn arc(radius: f64, part: f64) -> Html {
    let whole = TAU * radius;
    html! {
        <>
            <circle class="timer-track" r={px(radius)} />
            <circle class="timer" r={px(radius)} transform="rotate(-90)"
                stroke-dasharray={format!("{} {}", px(whole * part), px(whole))} />
        </>
    }
}

/// The part of a node's election timeout that has passed.
pub(super) fn passed(view: &View, node: NodeId) -> Option<f64> {
    let timer = view.frame.node(node)?.election_timer?;
    let steps = if view.reduced_motion {
        FEW_STEPS
    } else {
        STEPS
    };
    Some((timer.progress(view.now) * steps).floor() / steps)
}
