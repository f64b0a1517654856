//! The user's own run while another screen is shown. The tab notes where it is, so that it survives a reload there.

use serde::{Deserialize, Serialize};

use crate::browser;

use super::tab::OWN_RUN_KEY;

#[derive(Serialize, Deserialize)]
pub(crate) struct OwnRunNote {
    /// What identifies the run in the browser's history.
    pub(crate) key: u64,
    /// The id under which the run is saved with all its branches, if the user has changed it.
    pub(crate) id: Option<String>,
    /// Whether another tab may write to that id, so that this tab only reads it.
    #[serde(default)]
    pub(crate) is_copy: bool,
    /// The link to the shown moment and its view, which also serves if the database fails. It has no run if that is too long for a link,
    /// or was still being restored.
    pub(crate) link: String,
    /// How many of the first actions are the app's own.
    pub(crate) prepared: u64,
    pub(crate) playing: bool,
}

impl OwnRunNote {
    pub(crate) fn read() -> Option<Self> {
        serde_json::from_str(&browser::stored_in_tab(OWN_RUN_KEY)?).ok()
    }

    /// Stores a note, or removes it because the run is on the screen again.
    pub(crate) fn write(note: Option<&Self>) {
        browser::store_in_tab(
            OWN_RUN_KEY,
            &serde_json::to_string(&note).expect("a note is plain data"),
        );
    }
}
