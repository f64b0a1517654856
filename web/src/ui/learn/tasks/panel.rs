//! The panel of a task. While the task is open, it has no primary button, because the student's next action is in the view.

use std::rc::Rc;

use glassraft_assignments::{Part, Work};
use glassraft_component::component;
use glassraft_lessons::lesson::Text;
use web_sys::Element;
use yew::prelude::*;

use crate::model::{Item, TaskOwner, TaskToOpen};
use crate::session::{EarlierAttempt, LearnCommand, SessionCommand, Store, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::learn::lessons::{paragraphs, text_html};
use crate::ui::learn::rules_on_request::use_rules_on_request;
use crate::ui::shared::widgets::{Button, Weight, use_lost_focus};
use crate::{browser, words};

use super::goals::goals;
use super::hand_in::{TaskProps, student_actions};
use super::solved_task::{SolvedButtons, why};

const NEWEST_HINT: &str = "newest-hint";

#[component]
pub(crate) fn TaskPanel(props: &TaskProps) -> Html {
    let rules = use_rules_on_request();
    let store = use_store();
    let place = use_lost_focus();
    let task = &props.task;
    let prepared = &task.prepared;
    let progress = use_view(|view| Rc::clone(&view.progress));
    let work = task.variant.and_then(|variant| progress.work_with(variant));
    let assigned = use_memo((task.variant, work.is_some()), |_| {
        part_of(work?, task.variant?)
    });
    let limit = (*assigned).as_ref().and_then(|part| part.hints);
    let is_to_explain = (*assigned)
        .as_ref()
        .is_some_and(|part| part.explain.is_some());
    let all_hints = prepared.hints.len().min(limit.unwrap_or(usize::MAX));
    let hints = progress.hints(&prepared.title.original()).min(all_hints);
    let hints_before = use_mut_ref(|| hints);
    use_effect_with(hints, move |shown| {
        if hints_before.replace(*shown) < *shown {
            browser::scroll_to_named_once_drawn(NEWEST_HINT);
        }
    });
    // The user's own variant counts for its assignment, however it was opened.
    let owner = if work.is_some() {
        TaskOwner::User
    } else {
        task.owner
    };
    let again = TaskToOpen {
        variant: task.variant,
        ..(*task.source).clone().into()
    };
    let forbidden = words::course::forbidden(prepared);
    let holding = task.goals.iter().filter(|goal| goal.holds).count();
    let kind = match (owner, task.item().and_then(Item::topic)) {
        (TaskOwner::Other, _) => texts::tasks::from_link().to_owned(),
        (TaskOwner::Model, _) => texts::tasks::model().to_owned(),
        (TaskOwner::User, Some(topic)) => {
            texts::tasks::in_topic(words::course::topic(topic)).text()
        }
        (TaskOwner::User, None) => texts::tasks::own().to_owned(),
    };
    let heading = match &task.solved {
        Some(solved) => texts::tasks::solved(solved.actions).text(),
        None => prepared.title.to_string(),
    };
    // On a phone, the news would otherwise arrive below the edge of the window.
    use_effect_with(task.solved.is_some(), |is_solved| {
        if *is_solved {
            browser::scroll_to_named_once_drawn("task-heading");
        }
    });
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
        <section class="lesson task" data-testid="task" data-solved={task.solved.is_some().to_string()} ref={place} tabindex="-1"
            onmousedown={stay_in_console} onclick={leave_console}>
            <header>
                <p>{ kind }</p>
                <span>{ phrase!(texts::tasks::Holding, goals = task.goals.len(), count = holding).text() }</span>
            </header>
            <div class="task-body scroller" tabindex="0">
                <h2 aria-live="polite" data-testid="task-heading">{ heading }</h2>
                <div class="order">if task.solved.is_none() { { paragraphs(&prepared.intro) } }</div>
                { goals(&store, task) }
                if task.variant.is_some() && work.is_none() { <p class="task-hint">{ texts::assignment::foreign() }</p> }
                if owner != TaskOwner::User { { student_actions(task) } }
                if let Some(solved) = &task.solved {
                    if !is_to_explain { { why(&store, task, solved) } }
                } else {
                    if task.lost_goals.contains(&true) {
                        <p class="problem" role="alert" data-testid="task-lost">{ texts::tasks::lost() }</p>
                    }
                    if task.is_too_long { <p class="problem" role="alert">{ texts::tasks::too_long() }</p> }
                    <div aria-live="polite">
                        for (number, text) in (1..).zip(&prepared.hints[..hints]) {
                            <div key={number} data-testid={(number == hints).then_some(NEWEST_HINT)}>{ hint(text) }</div>
                        }
                    </div>
                    if !forbidden.is_empty() {
                        <p class="task-remark" data-testid="forbidden">
                            { texts::tasks::forbidden(texts::list(forbidden)).text() }
                        </p>
                    }
                }
                { attempts(&store, &task.attempts) }
                { rules }
            </div>
            if owner != TaskOwner::User {
                <div class="lesson-buttons">
                    <Button test_id="try-yourself" label={texts::tasks::try_yourself()} weight={Weight::Primary}
                        onclick={store.on_click(LearnCommand::OpenTask(again))} />
                </div>
            } else if task.solved.is_some() && task.variant.is_none() {
                <SolvedButtons task={Rc::clone(task)} />
            } else {
                <div class="lesson-buttons">
                    <Button test_id="start-again" label={texts::tasks::start_again()} onclick={store.on_click(LearnCommand::RestartTask)} />
                    if task.solved.is_none() {
                        { hint_button(&store, hints, all_hints, task.item().is_some() && task.variant.is_none()) }
                    } else if work.is_some() {
                        <Button test_id="back-to-assignment" label={texts::assignment::back()} weight={Weight::Primary}
                            onclick={store.on_click(LearnCommand::LeaveTask)} />
                    }
                </div>
            }
        </section>
    }
}

/// The part of an assignment that has this variant.
fn part_of(work: &Work, variant: u64) -> Option<Part> {
    let assignment = work.assignment().ok()?;
    let mut parts = assignment.parts.iter();
    parts
        .find(|part| assignment.variant(work.student(), part) == variant)
        .cloned()
}

/// Whether the event is on one of the task's buttons while the console has the focus.
fn is_while_typing(event: &MouseEvent) -> bool {
    let buttons = ".whole:has(.console:focus-within) .lesson-buttons";
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|pressed| matches!(pressed.closest(buttons), Ok(Some(_))))
}

fn hint(text: &Text) -> Html {
    html! { <p class="task-hint" data-testid="hint"><strong>{ texts::tasks::hint() }</strong>{ " " }{ text_html(text) }</p> }
}

/// The button for the next hint. After the last hint it keeps the focus, and offers the solution if the student may watch it.
fn hint_button(store: &Store, shown: usize, all: usize, has_solution: bool) -> Html {
    let (test_id, command) = if shown == all && has_solution {
        ("watch-solution", Some(LearnCommand::WatchSolution))
    } else {
        ("show-hint", (shown < all).then_some(LearnCommand::ShowHint))
    };
    let label = match command {
        Some(LearnCommand::WatchSolution) => texts::tasks::watch(),
        None => texts::tasks::no_more_hints(),
        _ if shown == 0 => texts::tasks::show_hint(),
        _ => texts::tasks::another_hint(),
    };
    let is_idle = command.is_none();
    let onclick = command.map(|learn| store.on_click(learn));
    html! {
        if all > 0 {
            <button type="button" data-testid={test_id} aria-disabled={is_idle.to_string()} {onclick}>{ label }</button>
        }
    }
}

fn attempts(store: &Store, attempts: &[EarlierAttempt]) -> Html {
    let row = |attempt: &EarlierAttempt| {
        let student_actions =
            texts::list(attempt.student_actions.iter().map(String::as_str)).text();
        html! {
            <li key={attempt.branch.0}>
                <span title={student_actions.clone()}>{ student_actions }</span>
                <Button test_id="attempt" label={texts::tasks::go_back()} weight={Weight::Link}
                    onclick={store.on_click(SessionCommand::SwitchBranch(attempt.branch))} />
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
