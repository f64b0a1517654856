//! The buttons below the view: write a value, cut the network, ask what if. The presenter mode has keys for the same.

use glassraft_core::scene::Picture;
use glassraft_core::world::{Exercise, SystemKind};
use yew::prelude::*;

use crate::model::Prompt;
use crate::session::{LectureCommand, SessionCommand, TableCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::actions::{ask_for_value, cut_or_heal, is_cut, kill_leader, write_value};
use crate::ui::inspected::{InspectionButtons, inspected, use_inspection};
use crate::ui::kept::use_kept_state;
use crate::ui::lecture::Prompted;
use crate::ui::paper::ask_for_message;
use crate::ui::share::save_as_svg;
use crate::ui::views::{Views, hidden_messages, is_mesh};
use crate::ui::widgets::Button;

const FIRST_NUMBER: u64 = 10_000_000;

/// The view of the whole page, with the buttons below it.
#[component]
pub(crate) fn ViewsWithActions() -> Html {
    let shows_all = use_kept_state("all messages", false);
    let set = shows_all.setter();
    let on_show = use_callback((), move |all: bool, ()| set.set(all));
    let has_scene = use_view(|view| view.throttled.scene.is_some());
    let (store, inspection) = (use_store(), use_inspection());
    if let Some(other) = inspected(&store, inspection) {
        return other;
    }
    html! {
        <Views shows_all={*shows_all && !has_scene}>
            <Prompted />
            if !has_scene { <QuickActions shows_all={*shows_all} {on_show} /> }
        </Views>
    }
}

/// Asks for a value. A second click ends the question.
fn own_value(view: &View) -> Option<SessionCommand> {
    let close = SessionCommand::Lecture(LectureCommand::Ask(None));
    Some(view.draft().map_or_else(|| ask_for_value(view), |_| close))
}

/// Broadcasts a number at the first node that runs. The number of events makes it a new one, far above those of a test.
fn broadcast(view: &View) -> Option<SessionCommand> {
    let node = view.frame.nodes.iter().find(|node| node.role().is_some())?;
    let line = format!("broadcast {}", FIRST_NUMBER + view.frame.events);
    Some(SessionCommand::RunLine(node.node, line))
}

/// Shows the questions, or hides them again.
fn what_if(view: &View) -> Option<SessionCommand> {
    let prompt = Some(Prompt::WhatIf).filter(|asked| view.prompt.as_deref() != Some(asked));
    Some(SessionCommand::Lecture(LectureCommand::Ask(prompt)))
}

#[derive(PartialEq, Properties)]
struct QuickActionsProps {
    shows_all: bool,
    on_show: Callback<bool>,
}

#[component]
fn QuickActions(props: &QuickActionsProps) -> Html {
    let store = use_store();
    let (is_cut, nodes) = use_view(|view| (is_cut(&view.frame), view.frame.nodes.len()));
    let is_mesh = use_view(is_mesh);
    let is_sequence = use_view(|view| view.picture == Picture::Sequence);
    let is_logs = use_view(|view| view.picture == Picture::Logs);
    let has_broadcasts = use_view(|view| {
        let test = view.throttled.frame.last_test.as_ref();
        test.is_some_and(|last| last.exercise == Some(Exercise::Broadcast))
    });
    let takes_messages = use_view(|view| {
        view.setup.system_kind() == SystemKind::Raft
            && view.picture == Picture::Logs
            && view.nodes() > 1
            && view.allows("hand")
    });
    // Then `kubectl` writes.
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let act = |command: fn(&View) -> Option<SessionCommand>| {
        let store = store.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(command) = command(&store.view()) {
                store.send(command);
            }
        })
    };
    html! {
        <div class="quick-actions" role="group" aria-label={texts::quick_actions::label()}>
            if is_mesh {
                // Such a program need not know a write, or a leader.
                if has_broadcasts { <Button test_id="try-broadcast" label={texts::workloads::broadcast_number()} onclick={act(broadcast)} /> }
            } else if has_kubernetes {
                <Button test_id="try-kill" label={texts::quick_actions::crash_leader()} onclick={act(kill_leader)} />
            } else {
                <Button test_id="try-put" label={texts::quick_actions::write()} onclick={act(write_value)} />
                if takes_messages {
                    <Button test_id="try-hand" label={texts::paper::hand()} onclick={act(ask_for_message)} />
                } else {
                    <Button test_id="try-own" label={texts::quick_actions::own_value()} onclick={act(own_value)} />
                }
            }
            if nodes > 1 {
                <Button test_id="try-cut" label={if is_cut { texts::quick_actions::heal() } else { texts::quick_actions::cut() }} onclick={act(cut_or_heal)} />
            }
            if !is_mesh { <Button test_id="try-what-if" label={texts::lecture::suppose()} onclick={act(what_if)} /> }
            if is_logs { <Button test_id="edit-logs" label={texts::what_if::edit()} onclick={store.on_click(SessionCommand::Table(TableCommand::EditLogs))} /> }
            if is_sequence { <Button test_id="save-sequence" label={texts::sequence::save()} onclick={save_as_svg(&store)} /> }
            <InspectionButtons />
            <Hidden shows_all={props.shows_all} on_show={props.on_show.clone()} />
        </div>
    }
}

/// How many messages are not drawn at a pause, and the button that shows them.
#[component]
fn Hidden(props: &QuickActionsProps) -> Html {
    let count = use_view(|view| {
        if view.playing || is_mesh(view) {
            0
        } else {
            hidden_messages(view)
        }
    });
    let is_live = use_view(|view| {
        let cluster = view.throttled.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.may_act)
    });
    let is_sequence = use_view(|view| view.picture == Picture::Sequence);
    let toggle = |shows_all: bool| props.on_show.reform(move |_: MouseEvent| shows_all);
    let (text, action) = match (props.shows_all, count) {
        (true, _) => (
            texts::quick_actions::all_shown().to_owned(),
            Some((texts::quick_actions::hide(), toggle(false))),
        ),
        (false, _) if is_sequence => (
            texts::sequence::hidden().to_owned(),
            Some((texts::quick_actions::show(), toggle(true))),
        ),
        (false, 0) if is_live => (texts::quick_actions::live_note().to_owned(), None),
        (false, 0) => (texts::quick_actions::note().to_owned(), None),
        (false, count) => (
            texts::quick_actions::hidden(count).text(),
            Some((texts::quick_actions::show(), toggle(true))),
        ),
    };
    let button = action.map(|(label, onclick)| {
        html! { <button type="button" class="plain" data-testid="show-messages" {onclick}>{ label }</button> }
    });
    html! { <p><span>{ text }</span>{ " " }{ for button }</p> }
}
