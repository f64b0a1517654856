//! The runs that have made way for another, and to which the user can return.

use std::rc::Rc;

use crate::browser;
use crate::model::{PictureChoice, Quiz, Screen};
use crate::session::state::Session;

/// Identifies a run in the browser's history, also after a reload.
pub(super) type RunKey = u64;

pub(super) struct KeptRun {
    pub(super) key: RunKey,
    pub(super) session: Session,
    /// The id under which the run is saved, if the user has changed the run.
    pub(super) id: Option<String>,
    pub(super) playing: bool,
    pub(super) picture_choice: PictureChoice,
    pub(super) screen: Screen,
    pub(super) quiz: Option<Rc<Quiz>>,
}

#[derive(Default)]
pub(super) struct Shelf {
    /// The runs that are set aside. There are at most five: `own`, `former`, `covered`, the latest task and the latest run.
    runs: Vec<KeptRun>,
    /// The run that is open, and therefore not on the shelf.
    pub(super) current: RunKey,
    /// The latest run that was no lesson or task, to which *Cluster* leads.
    pub(super) own: Option<RunKey>,
    /// The run that *Previous run* brings back.
    pub(super) former: Option<RunKey>,
    /// The run that waited behind the screen from which the current one was opened.
    pub(super) covered: Option<RunKey>,
}

impl Shelf {
    pub(super) fn put(&mut self, run: KeptRun) {
        let task = self.latest_task().map(|kept| kept.key);
        let needed = [self.own, self.former, self.covered, task];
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
        self.runs
            .iter()
            .rfind(|run| run.session.coursework.task().is_some())
    }

    pub(super) fn get(&self, key: Option<RunKey>) -> Option<&KeptRun> {
        self.runs.iter().find(|run| Some(run.key) == key)
    }
}

/// The suffix of a run's key in the history if the run is the user's attempt at a task. The link alone would open it as someone else's.
pub(super) const OWN_TASK: &str = " own task";

/// The run that was open when the user left this entry of the history.
pub(super) fn key_in_history() -> Option<RunKey> {
    browser::history_state()?
        .trim_end_matches(OWN_TASK)
        .parse()
        .ok()
}
