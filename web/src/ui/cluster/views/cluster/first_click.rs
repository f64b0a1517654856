//! The label that invites the user to the first click. The first crash removes it for good.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::PageView;
use crate::session::use_view;
use crate::ui::cluster::views::messages_in_flight::is_quiet;
use crate::{browser, texts, words};

use super::layout::Layout;
use super::meter::has_meter;
use super::node_hint::{FreePlaces, node_hint};

/// The key in local storage that says that a node was crashed before.
const DONE_KEY: &str = "glassraft.first-click";

/// Whether the user has never crashed a node, and could do so now.
#[hook]
fn use_first_click() -> bool {
    let is_done = use_state_eq(|| browser::stored(DONE_KEY).is_some());
    let has_crashed = use_view(|view| view.frame.nodes.iter().any(|node| node.role().is_none()));
    let is_possible = use_view(|view| {
        let throttled = &view.throttled;
        let is_explained = throttled.explanation.is_some();
        let is_guided = throttled.lesson.is_some()
            || throttled.task.is_some()
            || throttled.running_question.is_some()
            || view.why.answer().is_some()
            || view.can_skip();
        let is_free = !is_guided && view.report().is_none() && !is_explained;
        let has_room = !view.view_choice.has_enlarged_catalogs();
        is_free && has_room && view.page == PageView::Full && view.frame.leader().is_some()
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
    is_possible && !*is_done && !has_crashed
}

#[derive(PartialEq, Properties)]
pub(super) struct FirstClickProps {
    pub(super) layout: Rc<Layout>,
}

/// The label stands below the leader, or above it if its column is too small. It gives way to a meter, and there to messages.
#[component]
pub(super) fn FirstClick(props: &FirstClickProps) -> Html {
    let is_wanted = use_first_click();
    let idle = use_view(move |view| {
        let leader = view
            .frame
            .leader()
            .filter(|node| is_wanted && !has_meter(view, node))?;
        Some((leader.node.index(), view.setup.system, is_quiet(view)))
    });
    let label = idle.and_then(|(leader, system, has_free_band)| {
        let lines = [
            words::systems::first_click(system, browser::is_touch_screen()),
            texts::systems::it_crashes(),
        ];
        let free = FreePlaces {
            below: true,
            above: has_free_band,
        };
        node_hint(&props.layout, leader, lines, free)
    });
    html! {
        <g>if let Some(label) = label { <g class="first-click" data-testid="first-click">{ label }</g> }</g>
    }
}
