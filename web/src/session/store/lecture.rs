//! Commands of a lecturer, and the clean start that can be taken back.

use std::rc::Rc;

use glassraft_core::share::RunStart;

use crate::browser;
use crate::model::CommandError;
use crate::session::command::LectureCommand;
use crate::session::state::Session;
use crate::session::view::View;

use super::Store;
use super::initial::setup_of;

/// The maximum number of keys and values that can be recalled.
const MAX_WRITTEN: usize = 20;

impl Store {
    pub(super) fn lecture(&self, command: LectureCommand, view: &mut View) {
        match command {
            LectureCommand::Ask(prompt) => view.prompt = prompt.map(Rc::new),
            LectureCommand::Remember(draft) => {
                let written = Rc::make_mut(&mut view.written);
                written.retain(|earlier| *earlier != draft);
                written.insert(0, draft);
                written.truncate(MAX_WRITTEN);
            }
            LectureCommand::SwapRuns => self.swap_runs(view),
            LectureCommand::VerdictsShown(are_shown) => view.shows_verdicts = are_shown,
            LectureCommand::ShowSpeaker(is_open) => view.has_speaker = is_open,
        }
    }

    /// Starts a run of the same system with the default settings and a new seed, and keeps the present one.
    pub(super) fn start_fresh(&self, view: &mut View) -> Result<(), CommandError> {
        // A scene can begin with a single node.
        let nodes = match view.throttled.scene {
            Some(_) => RunStart::default().nodes,
            None => view.nodes(),
        };
        let start = RunStart {
            seed: browser::random_seed(),
            nodes,
            ..view.start
        };
        let session = Session::fresh(start, setup_of(start))?;
        if view.is_fresh() {
            // The key was pressed twice, and the run before both is the one to keep.
            self.replace_session(session, None, view);
        } else {
            self.keep_and_replace(session, view);
        }
        view.fresh_run = Some(view.runs);
        Ok(())
    }

    fn swap_runs(&self, view: &mut View) {
        let current = self.shelf().current;
        let former = self.shelf().former.replace(current);
        if self.return_to(former, view) {
            view.playing = false;
        }
    }
}
