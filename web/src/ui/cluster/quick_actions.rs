//! The client's form and the buttons for acting on the run. They end the panel of a wide window. Where that panel is missing or full, a
//! row of buttons below the view opens the form on request. The presenter mode has keys for the same.

use glassraft_component::component;
use glassraft_lessons::lesson::ViewKind;
use glassraft_world::{Exercise, SystemKind};
use yew::prelude::*;

use crate::browser;
use crate::model::Tab;
use crate::session::{SessionCommand, Store, TableCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::cluster::actions::{
    OPEN_FORM, cut_or_heal, is_cut, kill_leader, on_click, step_through_write, write_value,
};
use crate::ui::cluster::client::ClientForm;
use crate::ui::cluster::in_place_of_view::{InspectionButtons, inspected, use_inspection};
use crate::ui::cluster::paper_raft::ask_for_message;
use crate::ui::cluster::playback::RoutineSwitch;
use crate::ui::cluster::prompt::Prompted;
use crate::ui::cluster::undo::UndoButtons;
use crate::ui::cluster::views::{Views, is_mesh};
use crate::ui::shared::share::save_as_svg;
use crate::ui::shared::widgets::{Button, terms_html};

const FIRST_NUMBER: u64 = 10_000_000;

/// Whether the actions stand in the panel, rather than below the view.
#[hook]
pub(crate) fn use_actions_in_panel() -> bool {
    let is_desk = browser::use_desk();
    let has_room = use_view(|view| {
        let is_guided = view.throttled.lesson.is_some() || view.throttled.task.is_some();
        !is_guided && view.drawer.is_none_or(|tab| tab == Tab::Console)
    });
    is_desk && has_room
}

/// Whether the nodes take the requests of the client's form. In a cluster with Kubernetes, `kubectl` does the writing, and a student's
/// program that is drawn as a network may have neither writes nor a leader.
fn takes_requests(view: &View) -> bool {
    !is_mesh(view) && !view.throttled.frame.has_kubernetes()
}

/// The view of the whole page, with the actions below it unless the panel has them.
#[component]
pub(crate) fn ViewsWithActions() -> Html {
    let shows_all = use_view(|view| view.shows_all);
    let has_lesson = use_view(|view| view.throttled.lesson.is_some());
    let is_in_panel = use_actions_in_panel();
    let has_form = use_view(takes_requests) && is_in_panel;
    let store = use_store();
    let inspection = use_inspection();
    if let Some(other) = inspected(&store, inspection) {
        return other;
    }
    html! {
        <Views {shows_all}>
            <Prompted {has_form} />
            if !has_lesson && !is_in_panel { <QuickActions /> }
        </Views>
    }
}

/// Broadcasts a number at the first node that runs. The number includes the event count so that it is new each time, and lies far above
/// those that a test broadcasts.
fn broadcast(view: &View) -> Option<SessionCommand> {
    let node = view.frame.nodes.iter().find(|node| node.role().is_some())?;
    let line = format!("broadcast {}", FIRST_NUMBER + view.frame.events);
    Some(SessionCommand::RunLine(node.node, line))
}

#[component]
pub(crate) fn QuickActions() -> Html {
    let store = use_store();
    let (is_cut, nodes) = use_view(|view| {
        (
            is_cut(&view.frame) && view.seen_by().is_none(),
            view.frame.nodes.len(),
        )
    });
    let has_task = use_view(|view| view.throttled.task.is_some());
    let is_mesh = use_view(is_mesh);
    let picture = use_view(|view| view.picture);
    let has_broadcasts = use_view(|view| {
        let test = view.throttled.frame.last_test.as_ref();
        test.is_some_and(|last| last.exercise == Some(Exercise::Broadcast))
    });
    let takes_messages = use_view(|view| {
        view.setup.system == SystemKind::Raft && view.nodes() > 1 && view.allows("hand")
    });
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let is_live = use_view(|view| {
        view.throttled
            .cluster
            .as_ref()
            .is_some_and(|cluster| cluster.may_act)
    });
    let sees_all = use_view(|view| view.seen_by().is_none());
    let is_in_panel = use_actions_in_panel();
    // The panel has this hint in its welcome.
    let may_drag = sees_all
        && picture == ViewKind::Cluster
        && nodes > 1
        && !is_mesh
        && !has_task
        && !is_in_panel;
    let write = |command: fn(&Store) -> Option<SessionCommand>| {
        let writing = store.clone();
        on_click(&store, move |_| command(&writing))
    };
    let act = |command: fn(&View) -> Option<SessionCommand>| on_click(&store, command);
    let is_desk = browser::use_desk();
    let is_asking = use_view(View::asks_for_request);
    html! {
        <div class="quick-actions" role="group" aria-label={texts::quick_actions::label()}>
            if is_mesh {
                if has_broadcasts {
                    <Button test_id="try-broadcast" label={texts::workloads::broadcast_number()} onclick={act(broadcast)} />
                }
            } else if has_kubernetes {
                <Button test_id="try-kill" label={texts::quick_actions::crash_leader()} onclick={act(kill_leader)} />
            } else if is_in_panel {
                <ClientForm />
            } else if !is_asking {
                <Button test_id="try-put" label={texts::quick_actions::write()} onclick={write(write_value)} />
                <Button test_id="step-write" label={texts::quick_actions::step_through()} onclick={write(step_through_write)} />
                <Button test_id="open-form" label={texts::ask::open()} onclick={store.on_click(OPEN_FORM)} />
            }
            if takes_messages { <Button test_id="try-hand" label={texts::paper::hand()} onclick={act(ask_for_message)} /> }
            if picture == ViewKind::Logs {
                <Button test_id="edit-logs" label={texts::log_table::edit()} onclick={store.on_click(TableCommand::EditLogs)} />
            }
            if picture == ViewKind::Sequence {
                <Button test_id="save-sequence" label={texts::sequence::save()} onclick={save_as_svg(&store)} />
                <RoutineSwitch />
            }
            <InspectionButtons />
            <p hidden={is_cut || is_in_panel && !is_live}>
                <span>
                    if is_live { { texts::quick_actions::live_note() } } else if may_drag { { terms_html(texts::quick_actions::note()) } }
                </span>
            </p>
            if is_cut { <Button test_id="try-heal" label={texts::quick_actions::heal()} onclick={act(cut_or_heal)} /> }
            if !is_desk { <UndoButtons /> }
        </div>
    }
}
