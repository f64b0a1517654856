//! The condition or command that the run waits for.

use glassraft_base::{NodeId, shorten};
use glassraft_component::component;
use glassraft_run::{SEARCH_LIMIT_US, StepKind};
use yew::prelude::*;

use crate::browser;
use crate::model::UntilResult;
use crate::session::{SessionCommand, Store, View, WaitStatus, use_store, use_view};
use crate::texts::numbers::seconds;
use crate::texts::{self, Phrase, phrase};
use crate::ui::shared::widgets::Button;

use super::prompt::INPUT;

/// The maximum length of the command that is shown.
const MAX_LINE_CHARS: usize = 48;

/// Whether the panel shows the [`Status`], because there is something to say and the console is closed.
pub(crate) fn has_status_outside_console(view: &View) -> bool {
    // Outside lessons and tasks, the bar highlights Play or Next step, so a paused run needs no hint.
    let is_guided = view.throttled.lesson.is_some() || view.throttled.task.is_some();
    let has_status = match view.throttled.wait_status {
        WaitStatus::Until { .. } => true,
        WaitStatus::Idle
        | WaitStatus::Command {
            advances_time: false,
            ..
        } => is_guided && view.has_acted_in_pause(),
        _ => !view.playing,
    };
    has_status && view.drawer.is_none()
}

/// The condition or command that the run waits for, with buttons. If there is none, how to use
/// the console.
#[component]
pub(crate) fn Status() -> Html {
    let (waiting, playing) = use_view(|view| (view.throttled.wait_status.clone(), view.playing));
    let has_acted = use_view(View::has_acted_in_pause);
    let has_console = use_view(|view| view.drawer.is_some());
    let store = use_store();
    let stop = html! {
        <Button test_id="stop" label={texts::waiting::stop()} onclick={store.on_click(SessionCommand::Cancel)}>
            <kbd>{ texts::keys::escape() }</kbd>
        </Button>
    };
    let dismiss = html! {
        <Button test_id="read" label={texts::common::dismiss()} onclick={store.on_click(SessionCommand::DismissResult)} />
    };
    let (state, text, button) = match &waiting {
        WaitStatus::Until {
            condition,
            passed,
            limit,
        } => {
            let text = phrase!(
                texts::waiting::Until,
                condition = &**condition,
                passed = seconds(*passed, 1),
                limit = limit / 1_000_000
            )
            .text();
            let progress = html! {
                <progress max={limit.to_string()} value={passed.to_string()} aria-label={text.clone()} />
            };
            ("until", text, html! { <>{ progress }{ stop }</> })
        }
        WaitStatus::Ended(ended) if !playing => {
            let state = if ended.timed_out.is_some() {
                "timed-out"
            } else {
                "met"
            };
            (state, until_result(ended).text(), dismiss)
        }
        WaitStatus::NothingFollows(kind) if !playing => {
            ("nothing-follows", nothing_follows(*kind).text(), dismiss)
        }
        WaitStatus::Command {
            node,
            line,
            advances_time: true,
        } if !playing => (
            "running",
            phrase!(
                texts::waiting::CommandRunning,
                command = shorten(line, MAX_LINE_CHARS),
                node = *node
            )
            .text(),
            stop,
        ),
        WaitStatus::Idle if has_acted => paused(&store),
        // Only the open console shows the command that waits.
        WaitStatus::Command { .. } if has_acted && !has_console => paused(&store),
        WaitStatus::Command {
            node,
            line,
            advances_time: false,
        } if !playing => {
            let finish = store.on_click(SessionCommand::FinishCommands);
            let button = html! {
                <Button test_id="serve" title={texts::waiting::run_until_done_hint()} label={texts::waiting::run_until_done()}
                    onclick={finish} />
            };
            (
                "paused",
                phrase!(
                    texts::waiting::CommandPaused,
                    command = shorten(line, MAX_LINE_CHARS),
                    node = *node
                )
                .text(),
                button,
            )
        }
        WaitStatus::Idle
        | WaitStatus::Ended(_)
        | WaitStatus::NothingFollows(_)
        | WaitStatus::Command { .. } => return hint(&store),
    };
    html! {
        <div class={classes!("wait-status", state)} data-testid="wait-status" data-state={state}>
            <p role="status" title={text.clone()}>{ text }</p>
            { button }
        </div>
    }
}

/// The state, the text and the button for an action in a paused run.
fn paused(store: &Store) -> (&'static str, String, Html) {
    let play = html! {
        <Button test_id="resume" label={texts::playback::play()} onclick={store.on_click(SessionCommand::TogglePlay)} />
    };
    ("acted", texts::waiting::paused().to_owned(), play)
}

/// On a projector, which has neither a status line nor a panel, this says why nothing moves.
#[component]
pub(crate) fn WhyNothingMoves() -> Html {
    let told = use_view(|view| match view.throttled.wait_status {
        _ if view.playing => None,
        WaitStatus::NothingFollows(kind) => Some(nothing_follows(kind).text()),
        _ => None,
    });
    html! { if let Some(text) = told { <p class="last-step" role="status" data-testid="last-step">{ text }</p> } }
}

fn until_result(ended: &UntilResult) -> Phrase {
    match &ended.timed_out {
        None => {
            let last = ended.events.saturating_sub(1);
            phrase!(
                texts::waiting::Reached,
                condition = &ended.condition,
                seconds = seconds(ended.at, 3),
                event = last
            )
        }
        Some(reason) => texts::waiting::timed_out(reason),
    }
}

fn nothing_follows(kind: StepKind) -> Phrase {
    let limit = SEARCH_LIMIT_US / 1_000_000;
    match kind {
        StepKind::Change => texts::waiting::no_change(limit),
        StepKind::Event => texts::waiting::no_event(limit),
        StepKind::Message => texts::waiting::no_message(limit),
        StepKind::Role => texts::waiting::no_role(limit),
        StepKind::Commit => texts::waiting::no_commit(limit),
        StepKind::Request => texts::waiting::no_request(limit),
    }
}

/// The command that lists the others.
fn hint(store: &Store) -> Html {
    let store = store.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(node) = NodeId::new(1) {
            store.send(SessionCommand::SubmitLine(node, "help".to_owned()));
        }
        browser::focus_named(INPUT);
    });
    html! {
        <div class="console-hint">
            <button type="button" data-testid="console-help" title={texts::console::help_hint()} {onclick}><kbd>{ "help" }</kbd></button>
        </div>
    }
}
