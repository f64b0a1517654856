//! The table on the page *Exam practice*. It shares its text with the editor, and answers once that text is the user's.

use glassraft_component::component;
use glassraft_lessons::timing::Timing;
use gloo::events::EventListener;
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use crate::browser;
use crate::model::{Asked, FIRST_TABLE, Figure};
use crate::session::{TableCommand, use_store};
use crate::texts::exam;
use crate::ui::cluster::views::figure_svg;
use crate::ui::shared::widgets::{Button, Tile, phrase_html};
use crate::words::log_table::{headline, labelled};

use super::field::{DraftProps, field, remarks};

#[component]
pub(crate) fn TableTile(props: &DraftProps) -> Html {
    let store = use_store();
    let draft = &props.draft;
    use_effect_with((), |()| {
        let listener = EventListener::new(&document(), "keydown", type_in_field);
        move || drop(listener)
    });
    // The first table is only a placeholder here, so that typing or pasting replaces it.
    let is_own = draft.can_undo() || draft.text != FIRST_TABLE;
    let focus = if is_own && draft.error.is_none() && !Timing::is_meant_by(&draft.text) {
        draft.focus()
    } else {
        None
    };
    let figure = Figure::of(&draft.answered, |_| false, focus.and_then(Asked::cell));
    html! {
        <Tile title={exam::tables()} note={exam::tables_note()}>
            <div class="picture" tabindex="0">{ figure_svg(&figure, 0, None, &figure.to_text()) }</div>
            <div class="table-text">{ field(&store, draft, if is_own { &draft.text } else { "" }) }</div>
            { remarks(&store, draft) }
            <p data-testid="table-headline" role="status">
                if focus.is_some() { { phrase_html(&labelled(draft, &headline(&draft.answered, focus))) } }
            </p>
            <Button test_id="open-table" label={exam::open_table()} onclick={store.on_click(TableCommand::Open)} />
        </Tile>
    }
}

/// Selects the text of the field, which the browser then replaces with what is typed or pasted.
fn type_in_field(event: &Event) {
    let pressed: &KeyboardEvent = event.unchecked_ref();
    let is_input = match pressed.key().as_bytes() {
        key if pressed.ctrl_key() || pressed.meta_key() => key == b"v",
        [key] => key.is_ascii_graphic() && !b"/?".contains(key),
        _ => false,
    };
    let is_free = |target: Element| target.closest("input, textarea, select, dialog") == Ok(None);
    if is_input && event.target_dyn_into().is_some_and(is_free) {
        browser::focus_named("table-text");
        if let Some(Ok(area)) = document().active_element().map(JsCast::dyn_into) {
            HtmlTextAreaElement::select(&area);
        }
    }
}
