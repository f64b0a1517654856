//! What the user has typed into the client's form or the console, but not yet sent.
//!
//! It changes with every key, which is too often for the note in the history, so the tab's storage keeps it.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::browser;
use crate::model::Draft;
use crate::session::view::View;
use crate::storage::{CONSOLE_LINE_KEY, DRAFT_KEY};

use super::shelf::RunKey;

/// The longest line of the console that is kept, in bytes. A pasted file must not fill the storage that the sessions need.
const MAX_LINE_BYTES: usize = 64 * 1024;

pub(super) fn keep_console_line(run: RunKey, line: &str) {
    let is_kept = (1..=MAX_LINE_BYTES).contains(&line.len());
    write(CONSOLE_LINE_KEY, run, is_kept.then_some(line));
}

pub(super) fn console_line_for(run: RunKey) -> Option<String> {
    read(CONSOLE_LINE_KEY, run)
}

pub(super) fn keep(view: &View) {
    let draft = &view.form.draft;
    let typed = (*draft != Draft::default()).then_some(draft);
    write(DRAFT_KEY, view.run_key, typed);
}

/// The draft that the previous page of this tab has left for a run.
pub(super) fn kept_for(run: RunKey) -> Option<Draft> {
    read(DRAFT_KEY, run)
}

fn write(key: &str, run: RunKey, typed: Option<impl Serialize>) {
    let to_json = |input| serde_json::to_string(&(run, input)).expect("a draft is plain data");
    let note = typed.map(to_json).unwrap_or_default();
    if browser::stored_in_tab(key).unwrap_or_default() != note {
        browser::store_in_tab(key, &note);
    }
}

fn read<T: DeserializeOwned>(key: &str, run: RunKey) -> Option<T> {
    let (owner, typed): (RunKey, T) = serde_json::from_str(&browser::stored_in_tab(key)?).ok()?;
    (owner == run).then_some(typed)
}
