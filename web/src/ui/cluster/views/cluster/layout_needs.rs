//! Which parts the Cluster view has at the shown moment.

use glassraft_base::NodeId;
use glassraft_lessons::sides::Sides;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::text_width::text_em;

use super::content::has_data;
use super::layout::{Base, Needs};

/// What needs room in the view. A lesson has no catalogs until something is written or its step names them.
#[hook]
pub(in crate::ui::cluster::views) fn use_needs() -> Needs {
    let named = use_named();
    use_view(move |view| {
        let is_lesson = view.throttled.lesson.is_some() && !view.asks_for_request();
        Needs {
            nodes: view.frame.nodes.len(),
            sides: Sides::of(&view.frame),
            base: match view.setup.system {
                SystemKind::Maelstrom => Base::ProgramEnds,
                _ if view.view_choice.has_enlarged_catalogs() && view.report().is_none() => {
                    Base::EnlargedCatalogs
                }
                _ if is_lesson && !named.has_catalogs && !has_data(&view.frame) => Base::Nothing,
                _ => Base::Catalogs,
            },
            hides_logs: named.hides_logs,
            is_modified: !view.modifications().is_empty(),
            has_two_majorities: view
                .frame
                .nodes
                .iter()
                .any(|node| node.role().is_some() && !node.configuration.outgoing.is_empty()),
            key_em: named
                .keys
                .iter()
                .map(|key| text_em(key))
                .fold(0.0, f64::max),
            ..Needs::default()
        }
    })
}

/// What needs room in the view, with the sides of a partition where the user has dragged them in this run. The callback takes
/// the nodes from left to right.
#[hook]
pub(in crate::ui::cluster::views) fn use_ordered_needs() -> (Needs, Callback<Vec<NodeId>>) {
    let mut needs = use_needs();
    let run = use_view(|view| view.runs);
    let dragged = use_state_eq(|| (run, Vec::<NodeId>::new()));
    if dragged.0 == run {
        let place = |side: &Vec<NodeId>| {
            dragged
                .1
                .iter()
                .position(|node| side.contains(node))
                .unwrap_or(usize::MAX)
        };
        needs.sides.groups.sort_by_key(place);
    }
    let set = dragged.setter();
    let on_order = use_callback(run, move |order, of| set.set((*of, order)));
    (needs, on_order)
}
