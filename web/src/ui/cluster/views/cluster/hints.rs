//! The hints of the Cluster view. One invites the user to the first click, and takes that click too. The first crash removes it for good.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use yew::prelude::*;

use crate::model::PageView;
use crate::session::{SessionCommand, use_store, use_traffic, use_view};
use crate::ui::cluster::views::hints::{
    ClickCue, FreePlaces, HintRoom, InvitationLabel, node_hint, shown_invitation,
};
use crate::ui::cluster::views::messages_in_flight::is_quiet;
use crate::{browser, texts, words};

use super::layout::Layout;
use super::meter::has_meter;

/// The key in local storage that says that a node was crashed before.
const DONE_KEY: &str = "glassraft.first-click";

/// The leader, if the user has never crashed a node and could do so now.
#[hook]
fn use_hinted_leader() -> Option<NodeId> {
    let is_done = use_state_eq(|| browser::stored(DONE_KEY).is_some());
    let has_crashed = use_view(|view| view.frame.nodes.iter().any(|node| node.role().is_none()));
    let leader = use_view(|view| {
        let throttled = &view.throttled;
        let is_explained = throttled.explanation.is_some();
        let is_guided = throttled.lesson.is_some()
            || throttled.task.is_some()
            || throttled.running_question.is_some()
            || view.why.answer().is_some()
            || view.can_skip();
        let is_free = !is_guided && view.report().is_none() && !is_explained;
        let has_room = !view.view_choice.has_enlarged_catalogs();
        let is_possible =
            is_free && has_room && view.page == PageView::Full && view.seen_by().is_none();
        let leader = view.frame.leader()?;
        (is_possible && !has_meter(view, leader)).then_some(leader.node)
    });
    {
        let is_done = is_done.clone();
        use_effect_with(has_crashed, move |has_crashed| {
            if *has_crashed && !*is_done {
                browser::store(DONE_KEY, "yes");
                is_done.set(true);
            }
        });
    }
    if *is_done || has_crashed {
        None
    } else {
        leader
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct HintsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) room: HintRoom,
}

/// The first hint stands below the leader, or above it if its column is too small. It gives way to a meter, and there to messages.
#[component]
pub(super) fn Hints(props: &HintsProps) -> Html {
    let store = use_store();
    let leader = use_hinted_leader();
    let idle =
        use_traffic(move |view, clock| Some((leader?, view.setup.system, is_quiet(view, clock))));
    let label = idle.and_then(|(leader, system, has_free_band)| {
        let lines = [
            words::systems::first_click(system, browser::is_touch_screen()),
            texts::systems::it_crashes(),
        ];
        let free = FreePlaces {
            below: props.layout.meter_area(leader.index()),
            above: has_free_band,
        };
        let hint = node_hint(&props.room, leader, lines, free)?;
        let onclick = store.on_click(SessionCommand::ToggleNode(leader));
        Some(html! { <g class="first-click" data-testid="first-click" {onclick}>{ hint }</g> })
    });
    let invited = use_view(|view| {
        let node = view.frame.node(shown_invitation(view)?.node)?;
        (!has_meter(view, node)).then_some(node.node)
    });
    html! {
        <>
            <g>{ label }</g>
            <InvitationLabel room={props.room.clone()} below={invited.and_then(|node| props.layout.meter_area(node.index()))} />
            <ClickCue room={props.room.clone()} hinted={leader} />
        </>
    }
}
