//! A lesson or a task sets the user's own run aside, so that the user can return to it.

use std::rc::Rc;

use crate::model::Notice;
use crate::session::state::Session;
use crate::session::view::View;

use super::Store;

impl Store {
    /// Opens a lesson or a task. After several of them in a row, the run that is kept is still the one before the first.
    pub(super) fn open_guided(&self, session: Session, view: &mut View) {
        let run = &view.throttled;
        let is_guided = run.scene.is_some()
            || run.task.is_some()
            || self.0.left_lesson.get() == Some((view.runs, run.actions));
        let is_changed = run.actions > run.prepared || run.branches.len() > 1;
        if is_guided || view.has_former && !is_changed {
            self.replace_session(session, None, view);
        } else {
            self.keep_and_replace(session, None, view);
            view.notice = (is_changed && view.has_former).then(|| Rc::new(Notice::RunReplaced));
        }
    }

    /// Notes that the run so far is a lesson's, and not the user's own.
    pub(super) fn note_left_lesson(&self, view: &View) {
        let actions = self.query(|session| session.recording().actions.len());
        self.0.left_lesson.set(Some((view.runs, actions)));
    }
}
