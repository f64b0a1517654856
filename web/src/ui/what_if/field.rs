//! The field into which a table is typed or pasted, and what is said about its text.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::model::{FIRST_TABLE, TableDraft};
use crate::session::{SessionCommand, TableCommand, use_store};
use crate::texts::{told, what_if};

/// The field grows with its text up to this many lines, and then scrolls.
const MAX_LINES: usize = 4;

/// How many characters are quoted on each side of a mistake.
const CONTEXT_CHARS: usize = 12;

#[derive(PartialEq, Properties)]
pub(super) struct FieldProps {
    pub(super) text: String,
    pub(super) is_invalid: bool,
}

#[component]
pub(super) fn Field(props: &FieldProps) -> Html {
    let store = use_store();
    let oninput = Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        store.send(SessionCommand::Table(TableCommand::Type(text)));
    });
    let rows = props.text.split('\n').take(MAX_LINES).count();
    html! {
        <textarea data-testid="table-text" rows={rows.to_string()} value={props.text.clone()} placeholder={FIRST_TABLE}
            aria-label={what_if::field()} aria-invalid={props.is_invalid.to_string()} aria-describedby="table-remarks"
            spellcheck="false" autocomplete="off" autocapitalize="off" {oninput} />
    }
}

/// Why the text or a change in the grid was not accepted, or else how the text was read.
pub(super) fn remarks(draft: &TableDraft) -> Html {
    let content = match (&draft.refusal, &draft.error) {
        (Some(refusal), _) => html! { <p class="problem">{ told(refusal.wording()) }</p> },
        (None, Some(error)) => html! {
            <p>
                <span class="problem">{ told(error.wording()) }</span>{ " " }
                { error.place().and_then(|place| excerpt(&draft.text, place)) }{ " " }
                { what_if::stale() }
            </p>
        },
        (None, None) => draft
            .remarks
            .iter()
            .map(|remark| html! { <p>{ told(remark) }</p> })
            .collect(),
    };
    html! { <div id="table-remarks" class="table-remarks" data-testid="table-remarks" role="status">{ content }</div> }
}

/// The text around a line and a column, which count from 1, with a mark on that character.
fn excerpt(text: &str, (line, column): (usize, usize)) -> Option<Html> {
    let (chars, place) = (
        text.lines().nth(line.checked_sub(1)?)?.chars(),
        column.checked_sub(1)?,
    );
    let marked = chars.clone().nth(place)?;
    let before: String = chars
        .clone()
        .take(place)
        .skip(place.saturating_sub(CONTEXT_CHARS))
        .collect();
    let after: String = chars.skip(column).take(CONTEXT_CHARS).collect();
    Some(html! { <code>{ before }<mark>{ marked }</mark>{ after }</code> })
}
