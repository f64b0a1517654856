//! The election timer around a follower.

use std::rc::Rc;

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::views::timer::{arc, passed};

use super::layout::Layout;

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
