//! The panel "What can happen from here?": a card for each question, and the buttons for a class.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::{Asked, Query, TableDraft, TableTopic};
use crate::session::{ExploreCommand, Store, TableCommand, View, use_store, use_view};
use crate::texts::{explore, log_table};
use crate::ui::shared::widgets::{Button, Weight};
use crate::words::log_table::Card;
use crate::{browser, words};

use super::handout::PrintButton;

#[component]
pub(crate) fn AnswersPanel() -> Html {
    let store = use_store();
    let Some(draft) = use_view(View::edited_table) else {
        return html! {};
    };
    let shown = draft.example().map(|(asked, _)| asked);
    let cards = Vec::from_iter(
        words::log_table::cards(&draft)
            .into_iter()
            .map(|card| card.labelled(&draft)),
    );
    // Each card has a place of its own. A list that changes its length moves its elements, which takes their focus.
    let card = |id: &str| {
        let found = cards.iter().find(|card| card.id == id);
        found.map_or_else(Html::default, |card| draw_card(&store, &draft, card, shown))
    };
    let has_entries = draft.answered.longest() > 0 && !draft.answered.is_impossible()
        || !draft.covered.is_empty();
    let has_vote = !words::log_table::vote_topics(&draft.answered).is_empty();
    let (label, covered) = if draft.covered.is_empty() {
        (log_table::cover(), TableTopic::ALL.to_vec())
    } else {
        (log_table::reveal_all(), Vec::new())
    };
    let search =
        ExploreCommand::Show(Query::of_table(draft.table(), draft.variants.broken()).into());
    html! {
        <div class={classes!("table-answers", draft.error.is_some().then_some("stale"))} data-testid="table-answers">
            <h2>{ log_table::heading() }</h2>
            { card(TableTopic::Reach.id()) }
            { card(TableTopic::Leaders.id()) }
            { card(Card::ACKNOWLEDGEMENTS) }
            { card(Card::APPLICATIONS) }
            { card(TableTopic::Survival.id()) }
            { card(Card::ENTRY) }
            { card(Card::COMMIT) }
            { card(Card::REPAIR) }
            { card(Card::RANKING) }
            <p class="note">if has_entries { { log_table::ask_entry() } }</p>
            <div class="class-buttons">
                <Button test_id="cover-answers" {label} onclick={store.on_click(TableCommand::Cover(covered))} />
                <Button test_id="ask-class" label={log_table::ask_class()} is_disabled={!has_vote}
                    onclick={store.on_click(TableCommand::AskClass)} />
                <Button test_id="explore-from-table" label={explore::title()} title={explore::from_table()}
                    onclick={store.on_click(search)} />
                <PrintButton draft={Rc::clone(&draft)} />
            </div>
        </div>
    }
}

/// A handler that shows an example and scrolls to its storyboard, which is out of sight in a single column or below a large table.
fn show_example(store: &Store, asked: Asked) -> Callback<MouseEvent> {
    let store = store.clone();
    Callback::from(move |_| {
        store.send(TableCommand::Ask(asked).into());
        browser::scroll_to_named_once_drawn("example");
    })
}

/// Draws the card of one answer. `shown` is the question of the storyboard.
fn draw_card(store: &Store, draft: &TableDraft, card: &Card, shown: Option<Asked>) -> Html {
    let example = |(number, (label, asked)): (usize, &(String, Asked))| {
        html! {
            <Button test_id={format!("show-{}-{number}", card.id)} label={label.clone()} weight={Weight::Link}
                is_pressed={shown == Some(*asked)}
                title={matches!(asked, Asked::Leader(_)).then(log_table::show_how)} onclick={show_example(store, *asked)} />
        }
    };
    let notes: Html = card
        .notes
        .iter()
        .map(|note| html! { <p>{ note.text() }</p> })
        .collect();
    let is_shown = draft.shows(card.topic);
    let mut others = draft.covered.clone();
    others.retain(|topic| *topic != card.topic);
    html! {
        <section class="answer-card" data-testid={format!("card-{}", card.id)}>
            // A screen reader says the question again with each new answer.
            <div aria-live="polite" aria-atomic="true">
                <h3>{ card.question.text() }</h3>
                if is_shown {
                    <p class="verdict">{ card.answer.text() }</p>
                    if card.id == Card::RANKING { <details><summary>{ log_table::why() }</summary>{ notes }</details> } else { { notes } }
                }
            </div>
            if !is_shown {
                <Button test_id={format!("reveal-{}", card.id)} label={log_table::reveal()} class="reveal"
                    onclick={store.on_click(TableCommand::Cover(others))} />
            } else if card.id == Card::REPAIR {
                <div class="examples">
                    <Button test_id="play-repair" label={log_table::play()} onclick={store.on_click(TableCommand::PlayRepair)} />
                </div>
            } else if !card.examples.is_empty() {
                <div class="examples">{ for (1..).zip(&card.examples).map(example) }</div>
            }
        </section>
    }
}
