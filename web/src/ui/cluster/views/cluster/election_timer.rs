//! The election timer around a follower.

use std::rc::Rc;

use glassraft_base::NodeId;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::cluster::views::timer_arc::{arc, passed};
use crate::ui::shared::widgets::px;

use super::layout::Layout;
use super::status::is_first_to_time_out;

/// Below this radius, a node has no space for its timer.
const SMALLEST_PX: f64 = 16.0;

#[derive(PartialEq, Properties)]
pub(super) struct ElectionTimerProps {
    pub(super) node: NodeId,
    pub(super) layout: Rc<Layout>,
    pub(super) lift: f64,
}

#[component]
pub(super) fn ElectionTimer(props: &ElectionTimerProps) -> Html {
    let ElectionTimerProps { node, layout, lift } = props;
    let id = *node;
    let (of_timeout, is_first) =
        use_view(move |view| (passed(view, id), is_first_to_time_out(view, id)));
    let Some(center) = layout.center(id.index(), *lift) else {
        return html! { <g /> };
    };
    let outer = layout
        .measures
        .timer_radius()
        .min(layout.columns[id.index()].width / 2.0 + 1.5);
    let thickness = (outer - layout.measures.radius - 1.0).max(1.0);
    let radius = outer - thickness / 2.0;
    let passed = of_timeout.filter(|_| layout.measures.radius >= SMALLEST_PX && *lift == 0.0);
    let arc = passed.map(|part| arc(radius, part));
    html! {
        <g class={classes!("at-node", "ring", is_first.then_some("first"))} stroke-width={px(thickness)}
            transform={format!("translate({:.1} {:.1})", center.x, center.y)}>{ arc }</g>
    }
}
