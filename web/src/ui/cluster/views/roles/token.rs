//! A node in the Roles view. It travels along the arrow that it takes, and a click crashes or restarts it.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::sides::{SideVoters, Sides};
use glassraft_run::Frame;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::browser::set_style;
use crate::model::MenuTarget;
use crate::session::use_view;
use crate::texts;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::head::{Head, HeadPlace, TimerRing};
use crate::ui::cluster::views::shapes::cross;

#[derive(PartialEq, Properties)]
pub(super) struct TokenProps {
    pub(super) node: NodeId,
    pub(super) place: HeadPlace,
    /// The event of the node's last transition, and the points of that arrow if it is drawn.
    pub(super) event: Option<EventId>,
    pub(super) way: Option<[Point; 4]>,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Token(props: &TokenProps) -> Html {
    let TokenProps {
        node,
        place,
        event,
        way,
        ..
    } = *props;
    let body = use_node_ref();
    let is_cut_off =
        use_view(move |view| has_majority_on_its_side(&view.throttled.frame, node) == Some(false));
    let is_named = use_view(move |view| view.named_nodes().contains(&node));
    let at = place.area.middle();
    let (was_at, previous) = use_mut_ref(|| (at, event)).replace((at, event));
    let journeys = use_mut_ref(|| 0_usize);
    let moving = body.clone();
    use_effect_with(event, move |_| {
        if previous < event
            && let Some(points) = way
        {
            let corners = [was_at]
                .into_iter()
                .chain(points)
                .chain([at])
                .map(|it| format!("{:.1} {:.1}", it.x - at.x, it.y - at.y));
            set_style(
                &moving,
                "offset-path",
                &format!("path('M{}')", Vec::from_iter(corners).join("L")),
            );
            // An animation with another name starts afresh, and the head keeps the focus.
            *journeys.borrow_mut() += 1;
            set_style(
                &moving,
                "animation-name",
                ["travel", "travel-again"][*journeys.borrow() % 2],
            );
        }
    });
    html! {
        <g class={classes!("token", is_named.then_some("named"))} ref={body}>
            <Head {node} {place} open_menu={&props.open_menu} />
            <TimerRing {node} {place} />
            if is_cut_off {
                <g class="cut-off" transform={format!("translate({:.1} {:.1})", place.area.x + 2.0, place.area.y + 2.0)}>
                    <title>{ texts::roles::cut_off() }</title>{ cross(place.least / 14.0) }
                </g>
            }
        </g>
    }
}

/// Whether a node's side of a partition has a majority; `None` unless the node is on a side.
fn has_majority_on_its_side(frame: &Frame, node: NodeId) -> Option<bool> {
    let Sides { groups, bridge } = Sides::of(frame);
    let side = groups.iter().find(|group| group.contains(&node))?;
    Some(SideVoters::of(frame, side, bridge).is_majority)
}
