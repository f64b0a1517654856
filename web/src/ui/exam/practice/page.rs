//! The layout of the practice.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::PageView;
use crate::session::{View, use_view};
use crate::ui::shared::widgets::Alone;

use super::panel::PracticePanel;
use super::question::QuestionCard;

/// The open question beside its panel. A projector and a frame in another page show the question alone.
#[component]
pub(crate) fn Practice() -> Html {
    let (page, shown) = use_view(|view: &View| (view.page, view.open_exercise()));
    let id = shown.as_ref().map(|exercise| exercise.question.id());
    // In a single column, the page has scrolled down to the feedback on the previous question.
    use_effect_with(id, |_| browser::scroll_to_top());
    let Some(exercise) = shown else {
        return html! {};
    };
    let key = exercise.question.id().to_string();
    let card = html! { <><QuestionCard {key} exercise={exercise.clone()} /></> };
    html! {
        if page == PageView::Full {
            <main class="practice">{ card }<PracticePanel {exercise} /></main>
        } else {
            <Alone class="practice alone">{ card }</Alone>
        }
    }
}
