//! Where the user was when the browser was closed.
//!
//! A reload finds its way back from three things: the address, the note in its entry of the history, and the notes in the tab's storage.
//! Closing the browser destroys all three, so the tab in which the user works keeps a copy of them in local storage. A new tab at the
//! app's plain address puts them back, and then starts as it would after a reload. Whatever survives a reload therefore survives a
//! restart, too.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::browser;
use crate::model::SavedAt;

use super::tab::{
    CONSOLE_LINE_KEY, DRAFT_KEY, LECTURE_CLOCK_KEY, LECTURE_KEY, OWN_RUN_KEY, SESSION_KEY,
};

/// The key of a tab's own bookmark in its storage, and of the latest one of any tab in local storage.
const KEY: &str = "glassraft.bookmark";

/// The notes of a tab that outlast it. The token of a live cluster and a name that a student has not confirmed end with their tab.
const NOTES: [&str; 6] = [
    SESSION_KEY,
    OWN_RUN_KEY,
    DRAFT_KEY,
    CONSOLE_LINE_KEY,
    LECTURE_KEY,
    LECTURE_CLOCK_KEY,
];

/// How long after its last change a presentation is taken up again, in ms. Next week's lecture should not begin at the end of this one.
const MAX_PRESENTATION_AGE_MS: u64 = 4 * 60 * 60 * 1_000;

/// For how long a screen comes back after its tab has been closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Lifetime {
    /// The screen has no work of the user, or it has data that must not be stored.
    Tab,
    /// The screen comes back for [`MAX_PRESENTATION_AGE_MS`].
    Presentation,
    /// The screen comes back until the user works on something else.
    UntilReplaced,
}

/// All that a reload of a tab would find. The browser stores this with its field names, so they must not change.
#[derive(PartialEq, Serialize, Deserialize)]
pub(crate) struct Bookmark {
    /// The newest fragment of the address, which the address bar may not show yet.
    pub(super) fragment: String,
    /// The note in the entry of the history.
    history: String,
    /// The notes in the tab's storage, by their keys.
    notes: BTreeMap<String, String>,
    lifetime: Lifetime,
}

impl Bookmark {
    /// Notes where this tab is, unless that is known already.
    pub(crate) fn leave(fragment: String, history: String, lifetime: Lifetime) {
        let note = |key: &&str| Some(((*key).to_owned(), browser::stored_in_tab(key)?));
        let bookmark = Self {
            fragment,
            history,
            notes: NOTES.iter().filter_map(note).collect(),
            lifetime,
        };
        let before = Self::of_this_tab();
        if before.as_ref() == Some(&bookmark) {
            return;
        }
        browser::store_in_tab(KEY, &to_json(&bookmark));
        if lifetime != Lifetime::Tab {
            let dated = (SavedAt(browser::epoch_ms()), bookmark);
            // An outdated bookmark would lead past the sessions that have been saved since.
            if !browser::store(KEY, &to_json(&dated)) {
                browser::store(KEY, "");
            }
        } else if Self::latest().is_some_and(|(_, latest)| Some(latest) == before) {
            // The user has left what they were working on. A bookmark of another tab stays.
            browser::store(KEY, "");
        }
    }

    /// The bookmark that the previous page of this tab has left.
    pub(super) fn of_this_tab() -> Option<Self> {
        serde_json::from_str(&browser::stored_in_tab(KEY)?).ok()
    }

    fn latest() -> Option<(SavedAt, Self)> {
        serde_json::from_str(&browser::stored(KEY)?).ok()
    }

    /// Makes this tab continue the one in which the user worked last, and returns when that was. It does nothing if that tab still holds
    /// one of the locks.
    pub(super) fn take_over(locked_ids: &[String]) -> Option<SavedAt> {
        let (saved_at, bookmark) = Self::latest()?;
        let age_ms = browser::epoch_ms().saturating_sub(saved_at.0);
        let has_expired =
            bookmark.lifetime == Lifetime::Presentation && age_ms > MAX_PRESENTATION_AGE_MS;
        let session = bookmark.notes.get(SESSION_KEY);
        if has_expired || session.is_some_and(|id| locked_ids.contains(id)) {
            return None;
        }
        for (key, note) in &bookmark.notes {
            browser::store_in_tab(key, note);
        }
        browser::store_in_tab(KEY, &to_json(&bookmark));
        browser::set_fragment(&bookmark.fragment, &bookmark.history);
        Some(saved_at)
    }
}

fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("a bookmark is plain data")
}
