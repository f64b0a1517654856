//! What the user has typed into the client's form, but not yet sent.
//!
//! It changes with every key, which is too often for the note in the history, so the tab's storage keeps it.

use crate::browser;
use crate::model::Draft;
use crate::session::view::View;
use crate::storage::DRAFT_KEY;

use super::shelf::RunKey;

pub(super) fn keep(view: &View) {
    let draft = &view.lecture.form().draft;
    let note = if *draft == Draft::default() {
        String::new()
    } else {
        serde_json::to_string(&(view.run_key, draft)).expect("a draft is plain data")
    };
    if browser::stored_in_tab(DRAFT_KEY).unwrap_or_default() != note {
        browser::store_in_tab(DRAFT_KEY, &note);
    }
}

/// The draft that the previous page of this tab has left for a run.
pub(super) fn kept_for(run: RunKey) -> Option<Draft> {
    let (key, draft): (RunKey, Draft) =
        serde_json::from_str(&browser::stored_in_tab(DRAFT_KEY)?).ok()?;
    (key == run).then_some(draft)
}
