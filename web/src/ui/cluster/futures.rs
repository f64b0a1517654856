//! The futures of the shown moment: the questions, the count of the outcomes, and the way into an example of each.

use std::iter::repeat_n;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_futures::{FUTURES, FuturesQuestion, Group, Outcome};
use yew::prelude::*;

use crate::model::{Forecast, FuturesCommand, PageView};
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::phrase_html;
use crate::words::futures as words;

/// The name of an offer's button.
pub(crate) fn offer_name(offer: &FuturesCommand) -> &'static str {
    match offer {
        FuturesCommand::Ask(FuturesQuestion::Survival(_)) => "survival",
        FuturesCommand::Ask(FuturesQuestion::Winner) => "winner",
        _ => "return",
    }
}

/// The command for a key while the count is shown. Escape closes the count, and in the presenter mode a letter opens an example, as it
/// would answer a question.
pub(crate) fn futures_key(key: &str, view: &View) -> Option<SessionCommand> {
    let forecast = view.throttled.forecast.as_ref()?;
    if key == "Escape" {
        return Some(FuturesCommand::Close.into());
    }
    let pressed = key.parse::<char>().ok()?.to_ascii_uppercase();
    let (_, group) = ('A'..)
        .zip(&forecast.groups)
        .find(|(letter, _)| *letter == pressed)?;
    (view.page == PageView::Presenting && forecast.is_complete())
        .then(|| FuturesCommand::Open(group.number).into())
}

/// The mark of an outcome. Marks differ in shape or by a number, and not only in colour.
fn mark(outcome: Outcome) -> Html {
    let kind = match outcome {
        Outcome::Survived => "survived",
        Outcome::Resent => "resent",
        Outcome::Held => "held",
        Outcome::Doomed => "doomed",
        Outcome::Lost => "lost",
        Outcome::Undecided => "undecided",
        Outcome::Won(node) => {
            return html! { <i data-outcome="won" data-winner={node.number().to_string()} aria-hidden="true" /> };
        }
    };
    html! { <i data-outcome={kind} /> }
}

#[derive(PartialEq, Properties)]
pub(crate) struct FuturesProps {
    pub(crate) forecast: Rc<Forecast>,
}

#[component]
pub(crate) fn FuturesCount(props: &FuturesProps) -> Html {
    let store = use_store();
    let forecast = &*props.forecast;
    let is_presented = use_view(|view| view.page == PageView::Presenting);
    let is_done = forecast.is_complete();
    let counted = forecast
        .groups
        .iter()
        .flat_map(|it| repeat_n(mark(it.example.outcome), it.count));
    let marks = counted.chain(repeat_n(
        html! { <i /> },
        FUTURES as usize - forecast.total(),
    ));
    let example = |(letter, group): (char, &Group)| {
        html! {
            <button type="button" data-testid="open-future" data-count={group.count.to_string()}
                onclick={store.on_click(FuturesCommand::Open(group.number))}>
                if is_presented { <kbd>{ letter }</kbd> }
                { mark(group.example.outcome) }
                <span>
                    <b>{ words::outcome(group.example.outcome).text() }</b>
                    if let Some(course) = words::example(&group.example) { <small>{ course.text() }</small> }
                </span>
                <b>{ group.count }</b>
            </button>
        }
    };
    html! {
        <div class="futures" data-testid="futures" data-done={is_done.to_string()}>
            <h2>{ phrase_html(&words::heading(&forecast.question)) }</h2>
            <p class="futures-summary" role="status" data-testid="futures-summary">{ words::summary(forecast).text() }</p>
            <div class="futures-marks" aria-hidden="true">{ for marks }</div>
            if is_done {
                if let Some(safety) = words::safety(forecast) { <p data-testid="futures-safety">{ safety.text() }</p> }
                <h3>{ texts::futures::show() }</h3>
                <div class="offer-list">{ for ('A'..).zip(&forecast.groups).map(example) }</div>
                if let Some(client) = words::client(forecast) { <p class="futures-note">{ client.text() }</p> }
            }
            <button type="button" class="as-link futures-link" data-testid="close-futures" onclick={store.on_click(FuturesCommand::Close)}>
                if is_presented { <kbd>{ texts::keys::escape() }</kbd> }
                { words::offer(&FuturesCommand::Close) }
            </button>
        </div>
    }
}
