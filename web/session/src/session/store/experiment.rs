//! From the chart of an experiment to one of its trials, and back.

use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::ViewKind;
use glassraft_share::Position;

use crate::model::{CommandError, Notice, PageView, Screen, TrialId, WatchedTrial};
use crate::session::cluster::player::Player;
use crate::session::command::ExperimentCommand;
use crate::session::teach::lecture::{LectureCommand, PlanCommand};
use crate::session::view::View;

use super::Store;
use super::shelf::KeptRun;

impl Store {
    pub(super) fn experiment(
        &self,
        command: ExperimentCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        match command {
            ExperimentCommand::Show(experiment) => {
                self.show_screen(Screen::Experiment(experiment), view);
            }
            ExperimentCommand::Watch(experiment, id) => self.watch_trial(experiment, id, view)?,
            ExperimentCommand::Return => self.return_to_chart(view)?,
        }
        Ok(())
    }

    /// Opens the experiment that a fragment names, and returns whether it names one.
    pub(super) fn open_linked_experiment(&self, fragment: &str, view: &mut View) -> bool {
        match Experiment::from_fragment(fragment) {
            None => return false,
            Some(Ok(experiment)) => {
                view.notice
                    .take_if(|notice| matches!(**notice, Notice::BadExperiment(_)));
                self.show_screen(Screen::Experiment(experiment.into()), view);
            }
            Some(Err(reason)) => {
                self.show_screen(Screen::Learn, view);
                view.notice = Some(Rc::new(Notice::BadExperiment(reason)));
            }
        }
        true
    }

    /// Shows the moment at which the measured time begins. The rest is recorded ahead, so that the timeline has it.
    fn watch_trial(
        &self,
        experiment: Rc<Experiment>,
        id: TrialId,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let series = experiment.series().swap_remove(id.series);
        let opened = series.open(id.number);
        let mut run = opened.run;
        let measure = opened.measure;
        let end_us = opened.end_us;
        let start = Position {
            events: run.trace().len(),
            at: run.now(),
        };
        let aftermath_us = if measure.needless_elections > 0 {
            series.watch_us()
        } else {
            0
        };
        run.advance(end_us + aftermath_us);

        let mut player = Player::of(run);
        player.origin.hand_over_after(player.run().action_count());
        player.show_opened(Some(start))?;

        let lesson = view.screen.shows_run().then(|| self.shelf().current);
        let trial = WatchedTrial {
            experiment,
            id,
            series,
            measure,
            end_us,
            lesson,
        };
        self.show_run(KeptRun::new(player, Screen::Trial(Rc::new(trial))), view);
        view.view_choice.choose(Some(ViewKind::Cluster));
        view.playing = false;
        view.drawer = None;
        Ok(())
    }

    fn return_to_chart(&self, view: &mut View) -> Result<(), CommandError> {
        let Screen::Trial(trial) = view.screen.clone() else {
            return Ok(());
        };
        if trial.lesson.is_some()
            && self.lecture().plan().is_some()
            && view.page == PageView::Presenting
        {
            return self.execute_lecture(LectureCommand::Plan(PlanCommand::Return), view);
        }
        if !self.return_to(trial.lesson, view) {
            self.show_screen(Screen::Experiment(Rc::clone(&trial.experiment)), view);
        }
        Ok(())
    }
}
