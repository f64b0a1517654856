//! "What happens if …": a few questions in the panel, and all of them in a dialog.

mod all;

pub(crate) use all::{KeyedQuestions, QuestionsDialog, ask_by_key, offers};

use glassraft_lessons::questions::{Arrangement, WhatIf};
use yew::prelude::*;

use crate::model::{FuturesCommand, Prompt};
use crate::session::{LectureCommand, SessionCommand, use_store, use_view};
use crate::ui::futures::name_and_key;
use crate::{browser, texts, words};

const MAX_IN_PANEL: usize = 4;

#[derive(PartialEq, Properties)]
pub(crate) struct QuestionsProps {
    /// Whether one line stands for all questions, because a story is under way.
    pub(crate) is_folded: bool,
    /// What is shown if there are no questions.
    #[prop_or_default]
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Questions(props: &QuestionsProps) -> Html {
    let store = use_store();
    let (offered, system) = use_view(|view| (offers(view).to_vec(), view.setup.system_kind()));
    // Other clients begin and end stories all the time, so the questions would come and go.
    let is_busy = use_view(|view| {
        view.playing
            && (view.frame.workload.clients > 0
                || view.throttled.cluster.is_some() && view.throttled.actions > 0)
    });
    let asked = use_view(|view| view.throttled.running_question);
    let (mut futures, is_at_stop) =
        use_view(|view| (view.throttled.futures.clone(), view.stop().is_some()));
    // Long after a write, its futures would only take the place of another question.
    futures.retain(|offer| match offer {
        FuturesCommand::Ask(question) => {
            !is_busy && (props.is_folded || is_at_stop || question.write().is_none())
        }
        _ => true,
    });
    let about_futures = futures.iter().map(|offer| {
        let (name, _) = name_and_key(offer);
        html! {
            <button key={name} type="button" class="futures-link" data-testid={format!("futures-{name}")}
                onclick={store.on_click(offer.clone())}>
                { words::futures::offer(offer) }
            </button>
        }
    });
    if offered.is_empty() && futures.is_empty() {
        return html! { <div class="no-offers">{ props.children.clone() }</div> };
    }
    let is_folded = props.is_folded || is_busy || asked.is_some();
    let show_all = store.on(|click: MouseEvent| {
        // The dialog would give the focus back to this button, and the space bar would then open it again.
        if click.detail() > 0 {
            browser::blur();
        }
        LectureCommand::Ask(Some(Prompt::WhatIf))
    });
    let button = |question: &WhatIf| {
        html! {
            <button key={question.name()} type="button" data-testid={format!("offer-{}", question.name())}
                onclick={store.on_click(SessionCommand::Arrange(Arrangement::Question(*question)))}>
                { words::questions::label(*question, system) }
            </button>
        }
    };
    html! {
        <div class="panel-offers" data-testid="questions" role="group" aria-label={texts::questions::title()}>
            <div class="futures-offers">{ for about_futures }</div>
            if !is_folded {
                <h2>{ texts::questions::title() }</h2>
                <div class="offer-list">{ for offered.iter().take(MAX_IN_PANEL - futures.len()).map(button) }</div>
            }
            <button type="button" class="more-offers" data-testid="more-questions" aria-haspopup="dialog" onclick={show_all}>
                { if is_folded { texts::questions::title() } else { texts::questions::more() } }
                if let Some(question) = asked { <span class="asked">{ " " }{ words::questions::label(question, system) }</span> }
            </button>
        </div>
    }
}
