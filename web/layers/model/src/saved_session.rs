//! Sessions in the browser's database, as lists and messages show them.

use std::rc::Rc;

use glassraft_lessons::lesson::LessonSource;
use glassraft_share::{SessionError, scenario};
use serde::{Deserialize, Serialize};

use super::Speed;
use super::path::Item;
use super::task::{TaskOwner, TaskToOpen};

/// The maximum number of sessions with a name.
pub const MAX_NAMED: usize = 50;

/// The maximum number of runs without a name; the oldest is deleted first.
pub const MAX_UNNAMED: usize = 8;

/// The maximum size of a session: that of a file, so that each can be exported.
pub const MAX_BYTES: usize = scenario::MAX_FILE_BYTES;

/// The maximum length of a session's name.
pub const MAX_SESSION_NAME_CHARS: usize = 40;

/// When a session was saved, in ms since the Unix epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct SavedAt(pub u64);

/// A saved session in a list. Its field names are stored in the database, so they must not change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionSummary {
    /// The session's key in the database.
    pub id: String,
    /// The name that the user gave it; `None` if it was saved automatically.
    pub name: Option<String>,
    /// When the session was saved.
    pub saved_at: SavedAt,
    /// The number of nodes at the start of the session's run.
    pub nodes: u64,
    /// The number of events in the session's active branch.
    pub events: u64,
    /// The number of branches.
    pub branches: u64,
    /// The number of user actions in the session's active branch.
    pub actions: u64,
    /// How many of the actions the app has taken itself, before the user did anything.
    #[serde(default)]
    pub prepared: u64,
    /// The fragment of the app's address.
    pub fragment: String,
    /// Whose run it is, if the fragment names a task.
    #[serde(default)]
    pub task_owner: TaskOwner,
    /// Whether the run belongs to a lesson or is an example, so that a new page does not take it for the user's own.
    #[serde(default)]
    pub is_borrowed: bool,
    /// Whether the run was playing.
    pub playing: bool,
    /// The playback speed, by its name.
    pub speed: String,
}

impl SessionSummary {
    /// The summary of a session that was saved at this time, still without id and name.
    pub fn new(session: &glassraft_share::Session, saved_at: SavedAt) -> Self {
        let active = session.branches.active_branch();
        Self {
            saved_at,
            nodes: u64::from(session.branches.setup.nodes),
            events: active.map_or(0, |active| active.branch.head.events),
            branches: session.branches.branches.len() as u64,
            actions: active.map_or(0, |active| active.actions.len() as u64),
            ..Self::default()
        }
    }

    /// Whether the session is a screen without a run, such as a table of logs. Its text is then the link to that screen.
    pub fn is_link(&self) -> bool {
        self.branches == 0
    }

    /// Whether the user did anything in it. If not, it may be overwritten.
    pub fn has_changes(&self) -> bool {
        self.actions > self.prepared || self.branches > 1
    }

    /// The task that was open.
    pub fn task(&self) -> Option<TaskToOpen> {
        TaskToOpen::of(&self.fragment, self.task_owner)
    }

    /// The built-in lesson or task to which the run belongs.
    pub fn item(&self) -> Option<Item> {
        match LessonSource::from_fragment(&self.fragment) {
            Some(lesson) => Item::of_lesson(&lesson.ok()?.0),
            None => Item::of_task(&self.task()?.source),
        }
    }

    /// The playback speed; `None` if this version does not know it.
    pub fn speed(&self) -> Option<Speed> {
        let mut speeds = Speed::ALL.into_iter();
        speeds.find(|speed| speed.name() == self.speed)
    }
}

/// All saved sessions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SessionList {
    /// The summaries of the sessions, newest first.
    pub sessions: Vec<SessionSummary>,
    /// The number of entries that cannot be read. They stay in the database.
    pub damaged: usize,
}

/// A saved session that is to be opened.
#[derive(Clone, Debug, PartialEq)]
pub struct SessionToOpen {
    /// The content of the saved session.
    pub session: glassraft_share::Session,
    /// The link to the lesson or the task in which the run was made.
    pub material: Option<String>,
    /// The id under which the session is saved from now on; `None` for a new id.
    pub id: Option<String>,
    /// Whether the run plays once it is open.
    pub playing: bool,
    /// The playback speed; `None` for the current one.
    pub speed: Option<Speed>,
    /// How many of the first actions the app has taken itself.
    pub prepared: u64,
    pub task: Option<TaskToOpen>,
}

impl SessionToOpen {
    /// A session from a file becomes a new one. It plays unless the file names a moment.
    pub fn new(session: glassraft_share::Session, material: Option<String>) -> Self {
        Self {
            playing: session.shown.is_none(),
            // As with a link, the attempt in a file may be somebody else's.
            task: material
                .as_ref()
                .and_then(|fragment| TaskToOpen::of(fragment, TaskOwner::Other)),
            session,
            material,
            id: None,
            speed: None,
            prepared: 0,
        }
    }
}

/// The outcome of the last operation in the dialog of saved sessions.
#[derive(Clone, Debug, PartialEq)]
pub enum SessionMessage {
    /// The session was saved under this name.
    Saved(String),

    /// A session of this name exists, and can be replaced.
    Exists(SessionSummary),
    /// A session was deleted. Its text is kept for an undo.
    Deleted(SessionSummary, Rc<str>),
    /// The operation failed.
    Failed(StorageError),
}

/// Why a session cannot be saved or read. What the database holds stays unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StorageError {
    /// The browser has no database for this page: a private window, or blocked storage.
    Unavailable,
    /// The browser's storage quota is used up.
    Full,
    /// The session has this many bytes, more than [`MAX_BYTES`].
    TooLarge(usize),
    /// The session exceeds a limit of session files.
    ExceedsLimits(SessionError),
    /// There are [`MAX_NAMED`] sessions already.
    TooMany,
    /// Another session has this name.
    NameTaken(String),
    /// The session was deleted meanwhile.
    NotFound,
    /// The saved text is no valid session.
    Damaged(SessionError),
    /// The saved value is not a text.
    NotText,

    /// Any other error of the database, in its own words.
    Browser(String),
}
