//! The user's own run while another screen is shown. The tab notes where it is, so that it survives a reload there.

use serde::{Deserialize, Serialize};

use crate::browser;

/// The key of the note in the tab's storage.
const KEY: &str = "glassraft.own-run";

#[derive(Serialize, Deserialize)]
pub(crate) struct OwnRunNote {
    /// What identifies the run in the browser's history.
    pub(crate) key: u64,
    /// The id under which the run is saved with all its branches, if the user has changed it.
    pub(crate) id: Option<String>,
    /// The link to the shown moment and its view, which also serves if the database fails.
    pub(crate) link: String,
    /// How many of the first actions are the app's own.
    pub(crate) prepared: u64,
    pub(crate) playing: bool,
}

impl OwnRunNote {
    pub(super) fn read() -> Option<Self> {
        serde_json::from_str(&browser::stored_in_tab(KEY)?).ok()
    }

    /// Stores a note, or removes it because the run is on the screen again.
    pub(crate) fn write(note: Option<&Self>) {
        browser::store_in_tab(
            KEY,
            &serde_json::to_string(&note).expect("a note is plain data"),
        );
    }
}
