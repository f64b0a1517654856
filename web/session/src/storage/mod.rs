//! Sessions that outlive the page, in the browser's IndexedDB.
//!
//! A saved session has two parts in the [`database`]: a summary for lists, and the whole
//! session as the text of a session file (`glassraft_share::session`).
//!
//! Named sessions stay until the user deletes them. The current session is also saved
//! automatically ([`autosave`]): soon after each change, at most once a second, and when the
//! page is hidden or left. Each tab saves under an id of its own, which it stores in the tab
//! and locks ([`tab`]). So no two tabs write the same session, a reloaded page finds its own
//! again, and an unlocked session belongs to a tab that was closed or has crashed.
//!
//! [`startup`] decides which session a new page opens, and [`catching_up`] adds what only its address has. The [`bookmark`] makes a
//! restart of the browser work like a reload. Without a database (in a private window, for example) the page works, and saves no
//! sessions.

mod autosave;
mod bookmark;
mod catching_up;
mod database;
mod own_run;
mod progress;
mod sessions;
mod startup;
mod tab;

pub use autosave::{Autosave, Fingerprint};
pub use progress::is_stored;
pub use sessions::{SessionStorage, to_text};
pub use startup::{StartupState, load_startup};

pub(crate) use bookmark::{Bookmark, Lifetime};
pub(crate) use own_run::OwnRunNote;
pub(crate) use progress::{latest_progress, store_advance, stored_progress};
pub(crate) use tab::{CONSOLE_LINE_KEY, DRAFT_KEY, LECTURE_CLOCK_KEY, LECTURE_KEY};
