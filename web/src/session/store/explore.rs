//! The page for an exhaustive search. It covers the run, and so does the lesson that plays a finding.

use std::rc::Rc;

use crate::model::{CommandError, Screen};
use crate::session::command::ExploreCommand;
use crate::session::view::View;
use crate::session::work::SceneOpening;

use super::Store;

impl Store {
    pub(super) fn explore(
        &self,
        command: ExploreCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        match command {
            ExploreCommand::Show(query) => self.show_screen(Screen::Explore(query), view),
            ExploreCommand::Keep(searched) => view.searched = Some(searched),
            ExploreCommand::Play(lesson) => {
                if let Screen::Explore(query) = &view.screen {
                    let screen = Screen::ExploreLesson(Rc::clone(query));
                    self.open_lesson_as(lesson, screen, SceneOpening::Start, view)?;
                }
            }
        }
        Ok(())
    }
}
