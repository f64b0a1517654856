//! The layout of the practice.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser;
use crate::model::PageView;
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts;

use super::panel::PracticePanel;
use super::question::QuestionCard;

/// A projector and a frame in another page show the question alone.
#[component]
pub(crate) fn Practice() -> Html {
    let store = use_store();
    let (page, shown) = use_view(|view: &View| (view.page, view.open_exercise()));
    let id = shown.as_ref().map(|exercise| exercise.question.id());
    // In a single column, the page has scrolled down to the feedback on the previous question.
    use_effect_with(id, |_| browser::scroll_to_top());
    let Some(exercise) = shown else {
        return html! {};
    };
    let stop = texts::header::stop_presenting();
    let class = classes!(
        "practice",
        (page != PageView::Full).then_some("alone"),
        (page == PageView::Presenting).then_some("projected-practice"),
    );
    html! {
        <main {class}>
            if page != PageView::Full { <h1 class="unseen">{ texts::header::name() }</h1> }
            <><QuestionCard key={exercise.question.id().to_string()} exercise={Rc::clone(&exercise)} /></>
            if page == PageView::Full { <PracticePanel kind={exercise.chosen_kind()} /> }
            if page == PageView::Presenting {
                <button type="button" class="leave" data-testid="stop-presenting" title={stop} aria-label={stop}
                    onclick={store.on_click(SessionCommand::ShowPage(PageView::Full))}>{ "✕" }</button>
            }
        </main>
    }
}
