//! The fragment of the address that names each screen.

use glassraft_practice::LessonForm;

use crate::model::{Screen, WayBack};
use crate::session::exam::timing_fragment;
use crate::session::view::View;

use super::Store;

impl Store {
    /// The fragment of the screen, unless that of its run stands for it.
    pub(super) fn cover_fragment(&self, view: &View) -> Option<String> {
        match &view.screen {
            Screen::OwnRun
            | Screen::Lesson
            | Screen::Task
            | Screen::Slide
            | Screen::Example(_)
            | Screen::Trial(_)
            | Screen::TableExample
            | Screen::ChangeLesson(_)
            | Screen::ExploreLesson(_) => None,
            Screen::Table | Screen::TableVote => self.exam().table_fragment(&view.screen),
            Screen::Timing(text) => Some(timing_fragment(text)),
            Screen::Explore(query) => Some(query.to_fragment()),
            Screen::Experiment(experiment) => Some(experiment.to_fragment()),
            Screen::Change(mistake) => Some(self.exam().change_fragment(*mistake)),
            Screen::Practice(exercise) => {
                (exercise.lesson != Some(LessonForm::Watch)).then(|| exercise.to_fragment())
            }
            Screen::Assignment(open) => open.to_fragment(),
            Screen::SideBySide(source) => source.to_fragment(),
            Screen::Trace if view.served_trace().is_some() => {
                view.served_trace().map(str::to_owned)
            }
            Screen::Learn | Screen::Exam | Screen::Teach | Screen::Changes | Screen::Trace => {
                view.screen.name().map(str::to_owned)
            }
        }
    }

    /// The fragment of the lecture's place while that is shown, or else that of a screen without a run.
    pub(super) fn screen_fragment(&self, view: &View) -> Option<String> {
        let place = self
            .lecture()
            .followed_plan(view)
            .map(|plan| plan.place.add_to(&plan.fragment));
        place.or_else(|| self.cover_fragment(view))
    }

    /// The way back to the present screen from a run that is opened on it.
    pub(super) fn way_back(&self, view: &View) -> WayBack {
        let fragment = match &view.screen {
            Screen::Example(back) => return (**back).clone(),
            Screen::Trial(trial) => Some(trial.experiment.to_fragment()),
            _ => self.cover_fragment(view),
        };
        WayBack {
            destination: view.screen.destination(),
            fragment,
        }
    }
}
