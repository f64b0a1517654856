//! The first questions in the side panel, and the button that opens the dialog with all of them.

use glassraft_component::component;
use glassraft_lessons::questions::{Arrangement, WhatIf};
use icondata_lu::LuChevronRight;
use yew::prelude::*;

use crate::model::{FuturesCommand, Prompt};
use crate::session::{SessionCommand, Store, use_store, use_view};
use crate::ui::shared::widgets::{Button, icon};
use crate::{browser, texts, words};

use super::dialog::offers;

const MAX_IN_PANEL: usize = 3;

/// The questions in the panel of a run in which the user has yet to act.
#[component]
pub(crate) fn FirstQuestions() -> Html {
    let store = use_store();
    let (offered, system) = use_view(|view| (offers(view).to_vec(), view.setup.system));
    if offered.is_empty() {
        return html! { <div /> };
    }
    let button = |question: &WhatIf| {
        html! {
            <button key={question.name()} type="button" data-testid={format!("offer-{}", question.name())}
                onclick={store.on_click(SessionCommand::Arrange(Arrangement::Question(*question)))}>
                { words::what_happens_if::label(*question, system) }{ icon(LuChevronRight) }
            </button>
        }
    };
    html! {
        <div data-testid="questions" role="group" aria-label={texts::what_happens_if::title()}>
            <h2>{ texts::what_happens_if::title() }</h2>
            <div class="offer-list">{ for offered.iter().take(MAX_IN_PANEL).map(button) }</div>
            <Button test_id="more-questions" class="more-offers" opens_dialog=true label={texts::what_happens_if::more()}
                onclick={show_all(&store)} />
        </div>
    }
}

/// The button below a story that opens the dialog. In an example of a future, the way back stands beside it.
#[component]
pub(crate) fn AllQuestions() -> Html {
    let store = use_store();
    let (asked, is_empty, back) = use_view(|view| {
        let futures = &view.throttled.futures;
        let system = view.setup.system;
        (
            view.throttled
                .running_question
                .map(|question| words::what_happens_if::label(question, system)),
            offers(view).is_empty() && futures.is_empty(),
            futures
                .iter()
                .find(|offer| !matches!(offer, FuturesCommand::Ask(_)))
                .cloned(),
        )
    });
    html! {
        <div class="all-questions" data-testid="questions">
            <button type="button" data-testid="more-questions" aria-haspopup="dialog" disabled={is_empty} onclick={show_all(&store)}>
                <span>{ texts::what_happens_if::title() }if let Some(question) = asked { { " " }<b>{ question }</b> }</span>
                { icon(LuChevronRight) }
            </button>
            if let Some(offer) = back {
                <Button test_id="futures-return" class="futures-link" label={words::futures::offer(&offer)}
                    onclick={store.on_click(offer.clone())} />
            }
        </div>
    }
}

fn show_all(store: &Store) -> Callback<MouseEvent> {
    store.on(|click: MouseEvent| {
        // The dialog would give the focus back to this button, and the space bar would then open it again.
        if click.detail() > 0 {
            browser::blur();
        }
        SessionCommand::Ask(Some(Prompt::WhatIf))
    })
}
