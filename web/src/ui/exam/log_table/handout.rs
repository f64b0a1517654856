//! The table on paper, with its answers and its storyboard. Covered answers leave room for the students' own.

use std::rc::Rc;

use glassraft_component::component;
use gloo::events::EventListener;
use gloo::utils::{body, window};
use yew::prelude::*;

use crate::model::TableDraft;
use crate::texts::{self, log_table};
use crate::ui::cluster::views::figure_svg;
use crate::ui::shared::widgets::Button;
use crate::words::log_table::{Card, StoryPanels};
use crate::{browser, words};

use super::field::DraftProps;
use super::legend::{legend, marked_figure};
use super::storyboard::Storyboard;

/// The button that prints the table. The sheet exists only while it is printed, so typing does not have to keep it up to date.
#[component]
pub(super) fn PrintButton(props: &DraftProps) -> Html {
    let is_printing = use_state_eq(|| false);
    let set = is_printing.setter();
    use_effect_with(*is_printing, move |is_printing| {
        let listener = EventListener::new(&window(), "afterprint", move |_| set.set(false));
        if *is_printing {
            browser::print();
        }
        move || drop(listener)
    });
    let printed = is_printing.then(|| create_portal(sheet(&props.draft), body().into()));
    let onclick = Callback::from(move |_: MouseEvent| is_printing.set(true));
    html! { <><Button test_id="print-table" label={texts::handout::print()} {onclick} />{ printed }</> }
}

/// The table as a drawing, with the marks of those answers that are not covered.
pub(crate) fn table_picture(draft: &TableDraft) -> Html {
    figure_svg(&marked_figure(draft), 0, None, &draft.table().to_string())
}

fn sheet(draft: &TableDraft) -> Html {
    let answered = &draft.answered;
    let figure = marked_figure(draft);
    let text = draft.table().to_string();
    let card = |card: &Card| {
        html! {
            <section class={classes!((!draft.shows(card.topic)).then_some("open"))}>
                <h4>{ card.question.text() }</h4>
                if draft.shows(card.topic) {
                    <p>{ card.notes.iter().cloned().fold(card.answer.clone(), words::Phrase::then).text() }</p>
                }
            </section>
        }
    };
    let story = draft
        .example()
        .map(|(asked, example)| StoryPanels::of(answered, asked, &example).labelled(draft));
    html! {
        <div class="printed" data-testid="table-handout">
            <div class="handout table-handout">
                <header><h3>{ log_table::heading() }</h3><code>{ &text }</code></header>
                <div class="picture">{ table_picture(draft) }</div>
                { legend(&figure) }
                { for words::log_table::cards(draft).into_iter().map(|plain| card(&plain.labelled(draft))) }
                if let Some(story) = story {
                    <h4>{ story.title.text() }</h4>
                    <Storyboard panels={Rc::<[_]>::from(story.panels)} />
                }
            </div>
        </div>
    }
}
