//! Running work in the background.

use glassraft_run::{Branches, ReplayProgress, SearchProgress};

use crate::browser;
use crate::model::CommandError;
use crate::session::cluster::time::step_animation::GlideTarget;
use crate::session::state::{FIRST_BRANCH, Session};

use super::work::{Deferred, Work};

/// How long new work may block the app, in ms. Most of it is done by then, so that the app does not show it as running.
const FIRST_BUDGET_MS: f64 = 120.0;

impl Session {
    /// Starts work in place of the current work.
    pub(crate) fn start_work(&mut self, work: Work) -> Result<(), CommandError> {
        self.work = Some(work);
        let deadline_ms = browser::now_ms() + FIRST_BUDGET_MS;
        self.continue_work(|| browser::now_ms() >= deadline_ms)
    }

    /// Completes any work that opens a run or a branch, because a command for the run would otherwise replace that work.
    pub(crate) fn finish_opening(&mut self) -> Result<(), CommandError> {
        // Some of this work has several steps.
        while let Some(
            Work::ActivateBranch(_)
            | Work::Replay(..)
            | Work::Restore(_)
            | Work::Return(..)
            | Work::Scene(_),
        ) = self.work
        {
            self.continue_work(|| false)?;
        }
        Ok(())
    }

    /// Continues the work until it is done or `over_budget`.
    pub(crate) fn continue_work(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let Some(work) = self.work.take() else {
            return Ok(());
        };
        match work {
            Work::LookAhead(mut copy, by) => {
                let progress = copy.advance(over_budget).map_err(CommandError::Run)?;
                if !progress.done {
                    self.work = Some(Work::LookAhead(copy, by));
                    return Ok(());
                }
                return self
                    .take_step(|stepping, parts| Ok(stepping.finish_look_ahead(parts, copy, by)));
            }
            Work::Search(mut search, by) => {
                match search.advance(self.branches.run_mut(), &mut over_budget) {
                    SearchProgress::Found(id) => {
                        let target = GlideTarget::Forward(by, id);
                        return self
                            .take_step(|stepping, parts| Ok(stepping.start_glide(parts, target)));
                    }
                    SearchProgress::NotFound => self.catch_up(),
                    SearchProgress::Searching => {
                        self.work = Some(Work::Search(search, by));
                    }
                }
            }
            Work::ActivateBranch(deferred) => {
                let ReplayProgress { done, .. } = self.branches.advance(over_budget)?;
                if done {
                    return self.finish_activation(deferred);
                }
                self.work = Some(Work::ActivateBranch(deferred));
            }
            Work::Seek(mut replay) => {
                let progress = replay.advance(over_budget).map_err(CommandError::Run)?;
                if progress.done {
                    self.show_frame(replay.run().frame().clone(), None);
                } else {
                    self.work = Some(Work::Seek(replay));
                }
            }
            Work::Replay(mut replay, shown) => {
                let progress = replay.advance(over_budget).map_err(CommandError::Run)?;
                if !progress.done {
                    self.work = Some(Work::Replay(replay, shown));
                } else if let Some(run) = replay.into_run() {
                    self.set_branches(Branches::new(run, FIRST_BRANCH)?);
                    return self.show_opened(shown);
                }
            }
            Work::Scene(work) => return self.continue_lesson(work, over_budget),
            Work::Restore(work) => return self.continue_restoring(work, over_budget),
            Work::Return(replay, state) => {
                return self.continue_returning(replay, state, over_budget);
            }
            Work::Compare(work) => return self.continue_comparing(work, over_budget),
            Work::Futures => {
                self.work = self.futures.advance(over_budget)?.then_some(Work::Futures);
            }
            Work::Hash(work) => return self.continue_hashing(work, over_budget),
        }
        Ok(())
    }

    fn finish_activation(&mut self, deferred: Deferred) -> Result<(), CommandError> {
        self.console.abort_all();
        self.playback.drop_copy();
        self.finish_preparation();
        self.keep_outcome();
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
                self.announce_branch(&[], &line);
                self.submit_now(node, &line);
                Ok(())
            }
        }
    }

    /// Cancels the work in the background, and stops waiting for a condition or for commands.
    pub(crate) fn cancel(&mut self) {
        self.work = None;
        self.branches.cancel();
        self.playback.wait_mut().cancel();
        self.console.interrupt(self.branches.run_mut());
    }
}
