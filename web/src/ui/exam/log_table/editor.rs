//! The layout of the editor: the headline, the text, the grid and the buttons, with the storyboard below them.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{TableCommand, use_store};
use crate::texts::log_table;
use crate::ui::shared::widgets::{Alone, Button, phrase_html};
use crate::words;
use crate::words::log_table::StoryPanels;

use super::answers::AnswersPanel;
use super::controls::{Actions, sources};
use super::cursor::Cursor;
use super::field::{DraftProps, field, remarks};
use super::grid::Grid;
use super::legend::{legend, marked_figure};
use super::storyboard::Storyboard;
use super::tools::tools;

/// A storyboard with more rows than these is not shrunk to fit below the grid, since it could no longer be read.
const FEW_ROWS: usize = 5;

/// The editor and the answers alone, for a projector or a frame in another page.
#[component]
pub(crate) fn TableWithAnswers(props: &DraftProps) -> Html {
    html! {
        <Alone class="tabled">
            <TableEditor draft={Rc::clone(&props.draft)} />
            <section class="card panel"><div class="tab-content"><AnswersPanel /></div></section>
        </Alone>
    }
}

#[component]
pub(crate) fn TableEditor(props: &DraftProps) -> Html {
    let store = use_store();
    let draft = &props.draft;
    let chosen = use_state_eq(|| None::<Cursor>);
    let cursor = chosen.and_then(|cursor| cursor.within(draft.table()));
    let on_cursor = use_callback(chosen.setter(), |moved, set| set.set(moved));
    let figure = Rc::new(marked_figure(draft));
    let headline = words::log_table::headline(&draft.answered, draft.focus());
    html! {
        <div class="table-column">
            <section class={classes!("card", "table-editor", draft.error.is_some().then_some("stale"))}
                data-testid="table-editor" aria-label={log_table::title()}>
                <p class="table-headline" data-testid="table-headline" role="status">
                    { phrase_html(&words::log_table::labelled(draft, &headline)) }
                </p>
                <div class="table-text" onfocusin={on_cursor.reform(|_| None)}>
                    { field(&store, draft, &draft.text) }
                    { sources(&store) }
                </div>
                { remarks(&store, draft) }
                <Grid draft={Rc::clone(draft)} figure={Rc::clone(&figure)} {cursor} on_cursor={on_cursor.clone()} />
                <div class="table-tools">
                    { legend(&figure) }
                    { tools(&store, draft.table(), cursor) }
                </div>
                <Actions draft={Rc::clone(draft)} />
            </section>
            <ExampleCard draft={Rc::clone(draft)} />
        </div>
    }
}

/// The storyboard of the question in focus.
#[component]
fn ExampleCard(props: &DraftProps) -> Html {
    let store = use_store();
    let draft = &props.draft;
    let Some((asked, example)) = draft.example() else {
        return html! {};
    };
    let story = StoryPanels::of(&draft.answered, asked, &example).labelled(draft);
    let is_tall = draft.table().rows().len() > FEW_ROWS;
    let play = store.on_click(TableCommand::Play);
    html! {
        <section class={classes!("card", "example-card", is_tall.then_some("tall"), draft.error.is_some().then_some("stale"))}
            data-testid="example" aria-labelledby="example-title">
            <header>
                <h2 id="example-title">{ story.title.text() }</h2>
                <Button test_id="play-example" label={log_table::play()} onclick={play} />
            </header>
            <Storyboard key={format!("{asked:?}")} panels={Rc::<[_]>::from(story.panels)} />
        </section>
    }
}
