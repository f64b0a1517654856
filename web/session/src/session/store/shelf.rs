//! Whose run is open, and the runs that have made way for it and to which the user can return.

use std::rc::Rc;

use crate::browser;
use crate::model::{Draft, Quiz, Screen, ViewChoice};
use crate::session::state::Session;

/// Identifies a run in the browser's history, also after a reload.
pub(super) type RunKey = u64;

/// A run with the screen that owns it, and with all that is shown again along with it.
pub(super) struct KeptRun {
    pub(super) key: RunKey,
    pub(super) session: Session,
    pub(super) screen: Screen,
    /// The id under which the run is saved, if the user has changed the run.
    pub(super) id: Option<String>,
    pub(super) playing: bool,
    /// The views that were chosen; `None` for a new run, which goes on with the present choice.
    pub(super) view_choice: Option<ViewChoice>,
    pub(super) quiz: Option<Rc<Quiz>>,
    /// What the user has typed into the client's form.
    pub(super) draft: Draft,
}

impl KeptRun {
    /// A run that has not been shown yet.
    pub(super) fn new(session: impl Into<Session>, screen: Screen) -> Self {
        Self {
            key: browser::random(),
            session: session.into(),
            screen,
            id: None,
            playing: true,
            view_choice: None,
            quiz: None,
            draft: Draft::default(),
        }
    }

    /// A run that has not been shown yet, and that belongs to its lesson or task, or else to `otherwise`.
    pub(super) fn opened(session: Session, otherwise: Screen) -> Self {
        let screen = match &session.coursework {
            open if open.has_lesson() => Screen::Lesson,
            open if open.task().is_some() => Screen::Task,
            _ => otherwise,
        };
        Self::new(session, screen)
    }
}

pub(super) struct Shelf {
    /// The runs that are set aside. There are at most six: `own`, `replaced`, `former`, `covered`, the latest task and the latest run.
    runs: Vec<KeptRun>,
    /// The run that is open, and therefore not on the shelf.
    pub(super) current: RunKey,
    /// The screen to which the open run belongs, even while another one covers it.
    pub(super) owner: Screen,
    /// The user's own run, which may be the open one.
    pub(super) own: Option<RunKey>,
    /// The run that was the user's own before that one.
    pub(super) replaced: Option<RunKey>,
    /// The run from which the user has turned to the open one, if either of them is not their own.
    pub(super) former: Option<RunKey>,
    /// The run that waited behind the screen from which the open one was opened.
    pub(super) covered: Option<RunKey>,
}

impl Shelf {
    /// An empty shelf beside this open run.
    pub(super) fn new(current: RunKey, owner: Screen) -> Self {
        Self {
            runs: Vec::new(),
            current,
            own: (owner == Screen::OwnRun).then_some(current),
            owner,
            replaced: None,
            former: None,
            covered: None,
        }
    }

    pub(super) fn put(&mut self, run: KeptRun) {
        let task = self.latest_task().map(|kept| kept.key);
        let needed = [self.own, self.replaced, self.former, self.covered, task];
        self.runs.retain(|kept| needed.contains(&Some(kept.key)));
        // The cluster of a process keeps running, so its session cannot be kept.
        if run.session.remote.is_none() {
            self.runs.push(run);
        }
    }

    pub(super) fn take(&mut self, is_wanted: impl Fn(&KeptRun) -> bool) -> Option<KeptRun> {
        let index = self.runs.iter().position(is_wanted)?;
        Some(self.runs.remove(index))
    }

    pub(super) fn latest_task(&self) -> Option<&KeptRun> {
        self.runs.iter().rfind(|run| run.screen == Screen::Task)
    }

    pub(super) fn get(&self, key: Option<RunKey>) -> Option<&KeptRun> {
        self.runs.iter().find(|run| Some(run.key) == key)
    }

    /// The run that *Previous run* brings back.
    pub(super) fn previous(&self) -> Option<RunKey> {
        let candidates = if self.owner == Screen::OwnRun {
            [self.replaced, self.former]
        } else {
            [self.former, self.own]
        };
        candidates
            .into_iter()
            .find_map(|key| Some(self.get(key)?.key))
    }
}
