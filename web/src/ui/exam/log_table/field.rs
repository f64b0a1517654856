//! The field into which a table is typed or pasted, and what is said about its text.

use std::rc::Rc;

use glassraft_lessons::timing::Timing;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::model::{FIRST_TABLE, TableDraft};
use crate::session::{Store, TableCommand};
use crate::texts::{exam, log_table, told};
use crate::ui::shared::widgets::{Button, Weight, readings};

/// The field grows with its text up to this many lines, and then scrolls.
const MAX_LINES: usize = 4;

/// How many characters are quoted on each side of a mistake.
const CONTEXT_CHARS: usize = 12;

#[derive(PartialEq, Properties)]
pub(crate) struct DraftProps {
    pub(crate) draft: Rc<TableDraft>,
}

pub(super) fn field(store: &Store, draft: &TableDraft, text: &str) -> Html {
    let oninput = store.on(|event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        TableCommand::Type(text)
    });
    let rows = text.split('\n').take(MAX_LINES).count();
    html! {
        <textarea class="growing" data-testid="table-text"
            rows={rows.to_string()} value={text.to_owned()} placeholder={FIRST_TABLE}
            aria-label={log_table::title()} aria-invalid={draft.error.is_some().to_string()} aria-describedby="table-remarks"
            spellcheck="false" autocomplete="off" autocapitalize="off" {oninput} />
    }
}

/// Why the text or a change in the grid was not accepted, or else how the text was read. Timeouts have their own page.
pub(super) fn remarks(store: &Store, draft: &TableDraft) -> Html {
    let content = match (&draft.refusal, &draft.error) {
        _ if Timing::is_meant_by(&draft.text) => html! {
            <Button weight={Weight::Primary} test_id="time-table" label={exam::open_timing()}
                onclick={store.on_click(TableCommand::Time(draft.text.clone()))} />
        },
        (Some(refusal), _) => html! { <p class="problem">{ told(refusal.wording()) }</p> },
        (None, Some(error)) => html! {
            <p>
                <span class="problem">{ told(error.wording()) }</span>{ " " }
                { error.place().and_then(|place| excerpt(&draft.text, place)) }{ " " }
                { log_table::stale() }
            </p>
        },
        (None, None) => html! {
            <>
                { readings(&draft.choices, true, &store.on(TableCommand::Replace)) }
                { for draft.remarks.iter().map(|remark| html! { <p>{ told(remark) }</p> }) }
            </>
        },
    };
    html! { <div id="table-remarks" class="table-remarks" data-testid="table-remarks" role="status">{ content }</div> }
}

/// The text around a line and a column, which count from 1, with a mark on that character.
fn excerpt(text: &str, (line, column): (usize, usize)) -> Option<Html> {
    let chars = text.lines().nth(line.checked_sub(1)?)?.chars();
    let place = column.checked_sub(1)?;
    let marked = chars.clone().nth(place)?;
    let start = place.saturating_sub(CONTEXT_CHARS);
    let before: String = chars.clone().take(place).skip(start).collect();
    let after: String = chars.skip(column).take(CONTEXT_CHARS).collect();
    Some(html! { <code>{ before }<mark>{ marked }</mark>{ after }</code> })
}
