//! A search in short slices, between which the app draws and takes input.

use std::cell::Cell;
use std::rc::Rc;

use glassraft_base::Wording;
use glassraft_component::component;
use glassraft_explore::{Budget, Search, SearchProblem};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::model::Searched;
use crate::texts::{explore, numbers, phrase};

/// The most memory that the states may take, because a browser ends a tab that asks for too much.
const MAX_BYTES: u64 = 500_000_000;

/// How long the search runs before it lets the app respond, in ms.
const SLICE_MS: f64 = 25.0;

/// How long the search runs at a time in a hidden tab, in ms. The timers of such a tab fire at most once a second.
const HIDDEN_SLICE_MS: f64 = 400.0;

/// How often the progress is renewed, in ms.
const PROGRESS_MS: f64 = 250.0;

#[derive(PartialEq, Properties)]
pub(super) struct RunningProps {
    pub(super) question: SearchProblem,
    /// Called with the outcome, or with the reason why the search cannot start.
    pub(super) on_end: Callback<Result<Searched, Wording>>,
}

/// Searches for as long as it is shown, so removing it cancels the search and frees its states.
#[component]
pub(super) fn Running(props: &RunningProps) -> Html {
    let progress = use_state(String::new);
    let on_end = props.on_end.clone();
    let shown = progress.setter();
    use_effect_with(props.question.clone(), move |asked| {
        let cancel = Rc::new(Cell::new(false));
        let question = asked.clone();
        let is_cancelled = Rc::clone(&cancel);
        spawn_local(async move {
            if let Some(result) = search(question, &is_cancelled, &shown).await.transpose() {
                on_end.emit(result);
            }
        });
        move || cancel.set(true)
    });
    html! { <p data-testid="explore-progress">{ progress.as_str() }</p> }
}

/// Runs the search; `None` if it is cancelled.
async fn search(
    question: SearchProblem,
    is_cancelled: &Cell<bool>,
    shown: &UseStateSetter<String>,
) -> Result<Option<Searched>, Wording> {
    let budget = Budget {
        bytes: MAX_BYTES,
        ..Budget::default()
    };
    let mut search = Search::new(&question, budget).map_err(|error| error.wording().clone())?;
    let mut shown_at_ms = browser::now_ms();
    while !is_cancelled.get() {
        let end_ms = browser::now_ms()
            + if browser::is_hidden() {
                HIDDEN_SLICE_MS
            } else {
                SLICE_MS
            };
        while browser::now_ms() < end_ms {
            if let Some(outcome) = search.advance(Search::SLICE) {
                return Ok(Some(Searched { question, outcome }));
            }
        }
        if end_ms - shown_at_ms >= PROGRESS_MS {
            shown_at_ms = end_ms;
            let progress = search.progress();
            let states = numbers::grouped(progress.states);
            let waiting = numbers::grouped(progress.waiting);
            shown.set(phrase!(explore::Progress, states, waiting).text());
        }
        browser::sleep(0).await;
    }
    Ok(None)
}
