//! The editor for a table and a practice question cover the run. A lesson that they open takes its place for a while.

use glassraft_core::scene::SceneSource;

use crate::model::CommandError;
use crate::session::state::Session;
use crate::session::view::View;
use crate::session::work::SceneOpening;

use super::Store;
use super::covered_run::CoveredRun;

impl Store {
    /// Opens a lesson, and keeps the run to return to.
    pub(super) fn cover_run(
        &self,
        lesson: String,
        opening: SceneOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let opened = Session::open_scene(SceneSource::Text(lesson), opening)?;
        self.save_now();
        let (id, playing, picture_choice) =
            (self.0.autosave.own_id(), view.playing, view.picture_choice);
        let session = self.replace_session(opened, None, view);
        // The cluster of a process goes on meanwhile, so its session cannot be kept.
        self.0
            .covered_run
            .replace(session.remote.is_none().then_some(CoveredRun {
                session,
                id,
                playing,
                picture_choice,
            }));
        view.picture_choice.choose(None);
        Ok(())
    }

    /// Ends such a lesson, if one is open.
    pub(super) fn uncover_run(&self, view: &mut View) {
        if let Some(covered) = self.0.covered_run.take() {
            self.replace_session(covered.session, covered.id, view);
            (view.playing, view.picture_choice) = (covered.playing, covered.picture_choice);
        } else if view.table_mode.is_lesson() || view.has_practice_lesson() {
            self.0.session.borrow_mut().lesson.leave_scene();
        }
    }
}
