//! Whether something else is shown in place of the run, which waits meanwhile.

use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_lessons::lesson::LessonSource;

use crate::model::{Exercise, Mistake, Query, Screen};
use crate::session::view::View;

impl View {
    /// The changed rule whose page covers the run.
    pub fn shown_change(&self) -> Option<Mistake> {
        match self.screen {
            Screen::Change(mistake) => Some(mistake),
            _ => None,
        }
    }

    /// The user's work on the assignment to which the open task belongs.
    pub fn work_of_task(&self) -> Option<&Work> {
        self.progress
            .work_with(self.throttled.task.as_ref()?.variant?)
    }

    /// What the form of the search holds. Its handlers read it here, because a key can come before the next render.
    pub fn query(&self) -> Rc<Query> {
        match &self.screen {
            Screen::Explore(query) => Rc::clone(query),
            _ => Rc::default(),
        }
    }

    /// The fragment under which `glassraft` serves the open trace, if it does.
    pub(crate) fn served_trace(&self) -> Option<&str> {
        self.trace.as_ref()?.source.served_as.as_deref()
    }

    pub fn side_by_side(&self) -> Option<&Rc<LessonSource>> {
        match &self.screen {
            Screen::SideBySide(source) => Some(source),
            _ => None,
        }
    }

    pub fn exercise(&self) -> Option<&Rc<Exercise>> {
        match &self.screen {
            Screen::Practice(exercise) => Some(exercise),
            _ => None,
        }
    }

    /// Whether the run is covered by something other than a lesson.
    pub fn is_covered(&self) -> bool {
        !self.screen.shows_run() && self.side_by_side().is_none()
    }
}
