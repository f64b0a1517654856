//! The next step in the course: one primary button, and the buttons that start a quiz.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::{Destination, Item, Progress, QuizKind, parsed};
use crate::session::{LearnCommand, SessionCommand, Store, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::{Button, Weight, use_lost_focus};
use crate::words;

#[derive(PartialEq, Properties)]
pub(crate) struct StartHereProps {
    /// Whether this is the panel's main button, rather than a line below another one.
    pub(crate) is_primary: bool,
}

/// The way from the cluster into the course.
#[component]
pub(crate) fn StartHere(props: &StartHereProps) -> Html {
    let store = use_store();
    let progress = use_view(|view| Rc::clone(&view.progress));
    let open = |item| LearnCommand::Open(item).into();
    let (label, command) = match progress.next() {
        Some(item) if progress.is_empty() => (texts::learn::start_here(), open(item)),
        Some(item) => (texts::learn::resume_course(), open(item)),
        None => (
            texts::learn::to_path(),
            SessionCommand::Go(Destination::Learn),
        ),
    };
    let weight = if props.is_primary {
        Weight::Primary
    } else {
        Weight::Link
    };
    html! { <Button test_id="start-here" class="start-here" {weight} {label} onclick={store.on_click(command)} /> }
}

#[component]
pub(super) fn Next() -> Html {
    let store = use_store();
    let (progress, today) = use_view(|view| (Rc::clone(&view.progress), view.today));
    let place = use_lost_focus();
    let due = progress.due(today).len();
    let has_test = !progress.seen_questions().is_empty();
    let start = |kind| store.on_click(LearnCommand::StartQuiz(kind));
    html! {
        <section class="up-next" data-testid="up-next" ref={place} tabindex="-1">
            if let Some(item) = progress.next() {
                { next_item(&store, &progress, item) }
            } else {
                <p>{ texts::learn::all_done() }</p>
            }
            if due > 0 {
                <button type="button" class="button" data-testid="questions-again" data-count={due.to_string()}
                    onclick={start(QuizKind::Again)}>{ texts::learn::again(due).text() }</button>
            }
            if has_test { <Button test_id="test-yourself" label={texts::learn::test()} onclick={start(QuizKind::Test)} /> }
        </section>
    }
}

fn next_item(store: &Store, progress: &Progress, item: Item) -> Html {
    let (lead, label) = match progress.place(item) {
        Some(_) => (texts::learn::go_on(), texts::learn::resume()),
        None if progress.is_empty() => (texts::learn::new_here(), texts::learn::begin()),
        None => (texts::learn::up_next(), texts::learn::begin()),
    };
    html! {
        <>
            <p><small>{ lead }</small>{ " " }{ words::lessons::title(item) }</p>
            <button type="button" class="button primary" data-testid="continue" data-item={item.name()}
                onclick={store.on_click(LearnCommand::Open(item))}>
                { label }{ " " }<small>{ detail(progress, item) }</small>
            </button>
        </>
    }
}

/// What stands beside an item that is not done: where it was left, or how long it takes.
pub(super) fn detail(progress: &Progress, item: Item) -> String {
    let Item::Lesson(lesson) = item else {
        return texts::learn::task().to_owned();
    };
    let read = parsed(lesson);
    match progress.place(item) {
        Some(place) => {
            let steps = read.step_count();
            phrase!(texts::learn::Place, step = steps.min(place.step + 1), steps).text()
        }
        None => texts::learn::minutes(read.minutes()).text(),
    }
}
