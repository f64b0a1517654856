//! The panel of a task. While the task is open, it has no dark button: the next action is on the stage.

use std::rc::Rc;

use glassraft_core::scene::Text;
use web_sys::Element;
use yew::prelude::*;

use crate::browser;
use crate::model::{Item, TaskOwner};
use crate::session::{
    EarlierAttempt, LearnCommand, SessionCommand, Store, TaskView, use_store, use_view,
};
use crate::texts::{self, phrase};
use crate::ui::rules_on_request::use_rules_on_request;
use crate::ui::scenes::{paragraphs, text_html};
use crate::ui::widgets::{Button, use_lost_focus};
use crate::words;

use super::goals::goals;
use super::solved::{SolvedButtons, why};

#[derive(PartialEq, Properties)]
pub(crate) struct TaskPanelProps {
    pub(crate) task: Rc<TaskView>,
}

#[component]
pub(crate) fn TaskPanel(props: &TaskPanelProps) -> Html {
    let rules = use_rules_on_request();
    let store = use_store();
    let place = use_lost_focus();
    let task = &props.task;
    let prepared = &task.prepared;
    let progress = use_view(|view| Rc::clone(&view.progress));
    let hints = progress
        .hints(&prepared.title.original())
        .min(prepared.hints.len());
    let holding = task.goals.iter().filter(|goal| goal.holds).count();
    let kind = match (task.owner, task.item().and_then(Item::topic)) {
        (TaskOwner::Other, _) => texts::tasks::from_link().to_owned(),
        (TaskOwner::User, Some(topic)) => texts::tasks::in_topic(words::learn::topic(topic)).text(),
        (TaskOwner::User, None) => texts::tasks::own().to_owned(),
    };
    let heading = match &task.solved {
        Some(solved) => texts::tasks::solved(solved.actions).text(),
        None => prepared.title.to_string(),
    };
    let learn = |command| store.on_click(SessionCommand::Learn(command));
    // In a small window the buttons move when the console loses the focus, so it keeps it until the click is complete.
    let stay_in_console = |event: MouseEvent| {
        if is_while_typing(&event) {
            event.prevent_default();
        }
    };
    let leave_console = |event: MouseEvent| {
        if is_while_typing(&event) {
            browser::blur();
        }
    };
    html! {
        <section class="scene task" data-testid="task" data-solved={task.solved.is_some().to_string()} ref={place} tabindex="-1"
            onmousedown={stay_in_console} onclick={leave_console}>
            <header>
                <p>{ kind }</p>
                <span>{ phrase!(texts::tasks::Holding, goals = task.goals.len(), count = holding).text() }</span>
            </header>
            <div class="task-body scroller" tabindex="0">
                <h2 aria-live="polite">{ heading }</h2>
                <div class="order">if task.solved.is_none() { { paragraphs(&prepared.intro) } }</div>
                { goals(&store, task) }
                if let Some(solved) = &task.solved {
                    { why(&store, task, solved) }
                } else {
                    if task.is_too_long { <p class="problem" role="alert">{ texts::tasks::too_long() }</p> }
                    <div aria-live="polite">{ for prepared.hints[..hints].iter().map(hint) }</div>
                }
                { attempts(&store, &task.attempts) }
                { rules }
            </div>
            if task.owner == TaskOwner::Other {
                <div class="scene-buttons">
                    <button type="button" class="primary" data-testid="try-yourself"
                        onclick={learn(LearnCommand::OpenTask(Rc::clone(&task.source)))}>{ texts::tasks::try_yourself() }</button>
                </div>
            } else if task.solved.is_some() {
                <SolvedButtons task={Rc::clone(task)} />
            } else {
                <div class="scene-buttons">
                    <Button test_id="start-again" label={texts::tasks::start_again()} onclick={learn(LearnCommand::RestartTask)} />
                    { hint_button(&store, hints, prepared.hints.len()) }
                </div>
            }
        </section>
    }
}

/// Whether the event is on one of the task's buttons while the console has the focus.
fn is_while_typing(event: &MouseEvent) -> bool {
    let buttons = ".whole:has(> .console:focus-within) .scene-buttons";
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|pressed| matches!(pressed.closest(buttons), Ok(Some(_))))
}

fn hint(text: &Text) -> Html {
    html! { <p class="task-hint" data-testid="hint"><strong>{ texts::tasks::hint() }</strong>{ " " }{ text_html(text) }</p> }
}

/// It keeps the focus when there are no more hints.
fn hint_button(store: &Store, shown: usize, all: usize) -> Html {
    let label = if shown == all {
        texts::tasks::no_more_hints()
    } else if shown == 0 {
        texts::tasks::show_hint()
    } else {
        texts::tasks::another_hint()
    };
    let onclick =
        (shown < all).then(|| store.on_click(SessionCommand::Learn(LearnCommand::ShowHint)));
    html! {
        if all > 0 {
            <button type="button" data-testid="show-hint" aria-disabled={(shown == all).to_string()} {onclick}>{ label }</button>
        }
    }
}

fn attempts(store: &Store, attempts: &[EarlierAttempt]) -> Html {
    let row = |attempt: &EarlierAttempt| {
        let deeds = texts::list(attempt.deeds.iter().map(String::as_str)).text();
        html! {
            <li key={attempt.branch.0}>
                <span title={deeds.clone()}>{ deeds }</span>
                <button type="button" class="plain" data-testid="attempt" onclick={store.on_click(SessionCommand::SwitchBranch(attempt.branch))}>{ texts::tasks::go_back() }</button>
            </li>
        }
    };
    html! {
        if !attempts.is_empty() {
            <section class="attempts">
                <h3>{ texts::tasks::tried() }</h3>
                <ol>{ for attempts.iter().map(row) }</ol>
            </section>
        }
    }
}
