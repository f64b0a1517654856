//! Work that takes longer than an animation frame. It continues in the next frames, and the run is paused until it is done.

use crate::browser;
use crate::model::CommandError;
use crate::session::cluster::time::playback::StepEnd;

use super::Player;
use super::work::{Deferred, Work};

impl Player {
    /// Whether work goes on in the background.
    pub(crate) fn is_busy(&self) -> bool {
        self.work.is_some()
    }

    /// Starts work in place of the current work.
    pub(super) fn start_work(&mut self, work: Work) -> Result<(), CommandError> {
        self.work = Some(work);
        self.continue_work(browser::first_budget())
    }

    /// Completes any work that opens a run or a branch, because a command for the run would otherwise replace that work.
    pub(crate) fn finish_opening(&mut self) -> Result<(), CommandError> {
        // Some of this work has several steps.
        while let Some(Work::ActivateBranch(_) | Work::Restore(_)) = self.work {
            self.continue_work(|| false)?;
        }
        Ok(())
    }

    /// Continues the work until it is done or `over_budget`.
    pub(crate) fn continue_work(
        &mut self,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        match self.work.take() {
            None => {}
            Some(Work::Step(search)) => match self
                .drive(|playback, source| playback.continue_search(source, search, over_budget))?
            {
                StepEnd::Search(rest) => self.work = Some(Work::Step(rest)),
                end => return self.end_step(end),
            },
            Some(Work::ActivateBranch(deferred)) => {
                if self.branches.advance(over_budget)?.done {
                    return self.finish_activation(deferred);
                }
                self.work = Some(Work::ActivateBranch(deferred));
            }
            Some(Work::Seek(mut replay)) => {
                if replay.advance(over_budget).map_err(CommandError::Run)?.done {
                    self.show_frame(replay.run().frame().clone(), None);
                } else {
                    self.work = Some(Work::Seek(replay));
                }
            }
            Some(Work::Restore(restoring)) => {
                return self.continue_restoring(restoring, over_budget);
            }
            Some(Work::Examine(mut examination)) => {
                let has_ended =
                    self.findings
                        .examine(&mut examination, &self.branches, over_budget)?;
                self.work = (!has_ended).then_some(Work::Examine(examination));
            }
        }
        Ok(())
    }

    fn finish_activation(&mut self, deferred: Deferred) -> Result<(), CommandError> {
        self.measure_room();
        self.console.abort_all();
        self.playback.drop_copy();
        // Time may pass after the last event of a task's preparation.
        if let Some(start) = self
            .guidance
            .task_start
            .filter(|start| self.end() < start.at)
        {
            self.branches.run_mut().advance(start.at);
        }
        self.playback.keep_outcome(self.branches.run_mut());
        self.show_newest();
        self.run_checks();
        self.origin.enter_branch(self.branches.run().recording());
        match deferred {
            Deferred::Nothing => Ok(()),
            Deferred::GoTo(events) => self.go_to(events),
            Deferred::Act(actions) => {
                self.announce_branch(&actions, "");
                self.act_now(actions)
            }
            Deferred::Submit(node, line) => {
                self.announce_branch(&[], &line.text);
                self.submit_now(node, &line);
                Ok(())
            }
        }
    }

    /// Drops the work in the background.
    pub(crate) fn drop_work(&mut self) {
        self.work = None;
        self.branches.cancel();
    }

    /// Drops the work in the background, and stops waiting for a condition or for commands.
    pub(crate) fn cancel(&mut self) {
        self.drop_work();
        self.playback.wait_mut().cancel();
        self.console.interrupt(self.branches.run_mut());
    }
}
