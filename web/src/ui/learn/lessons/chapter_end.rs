//! The end of the first chapter: what the learner now knows, and where to go next.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::{Destination, Item};
use crate::session::{LearnCommand, SessionCommand, use_store, use_view};
use crate::texts::lesson_texts;
use crate::ui::shared::widgets::{Button, Weight, terms_html};
use crate::words;

#[derive(PartialEq, Properties)]
pub(super) struct ChapterEndProps {
    /// What follows in the course.
    pub(super) next: Option<Item>,
    pub(super) on_back: Callback<MouseEvent>,
}

#[component]
pub(super) fn ChapterEnd(props: &ChapterEndProps) -> Html {
    let store = use_store();
    let _language = use_view(|view| view.language);
    use_effect_with((), |()| browser::focus_named_in_place("chapter-end"));
    let learned = [
        lesson_texts::learned_order(),
        lesson_texts::learned_commit(),
        lesson_texts::learned_election(),
        lesson_texts::learned_read(),
    ];
    html! {
        <section class="lesson for-beginners chapter-end">
            <div class="lesson-body">
                <div class="lesson-text scroller" tabindex="0" data-testid="chapter-end">
                    <h2>{ lesson_texts::chapter_done() }</h2>
                    <ul>for point in learned { <li><p>{ terms_html(point) }</p></li> }</ul>
                </div>
                <Button test_id="try-yourself" label={lesson_texts::try_yourself()}
                    onclick={store.on_click(SessionCommand::Go(Destination::Cluster))} />
            </div>
            <div class="lesson-buttons">
                <Button test_id="lesson-back" label={lesson_texts::back()} onclick={props.on_back.clone()} />
                if let Some(next) = props.next {
                    <Button test_id="lesson-next" label={words::course::next(next)} weight={Weight::Primary}
                        onclick={store.on_click(LearnCommand::Open(next))}>
                        { " " }<small>{ words::lessons::title(next) }</small>
                    </Button>
                }
            </div>
        </section>
    }
}
