//! Asking about the futures of the shown moment, and opening one of them.

use std::mem::discriminant;
use std::rc::Rc;

use glassraft_futures::FuturesQuestion;
use glassraft_world::EventId;

use crate::model::{CommandError, Forecast, FuturesCommand, Undoable};
use crate::session::shared::work::{Deferred, Work};
use crate::session::state::Session;
use crate::words;

use super::captions::stop_and_story::Insight;
use super::futures_state::{Example, FuturesState, Opening, pass_time};

impl Session {
    /// The commands about futures that are offered now. In a task, futures would do the student's work, and a live cluster does not wait
    /// for them.
    pub(crate) fn futures_offered(&self, insight: &Insight) -> Vec<FuturesCommand> {
        if self.guidance().has_task() || self.follows() && self.playback.is_live() {
            return Vec::new();
        }
        let is_example = self.futures.has_example_on(self.branch());
        let questions =
            FuturesQuestion::offered(self.run(), self.playback.frame(), insight.story.as_ref());
        let asked = questions.into_iter().map(FuturesCommand::Ask);
        asked
            .chain(is_example.then_some(FuturesCommand::Return))
            .collect()
    }

    /// The tally of the futures that have been run so far, while the moment from which they start is shown.
    pub(crate) fn forecast(&self) -> Option<Rc<Forecast>> {
        let shown = (self.branch(), self.playback.shown());
        self.futures.forecast(shown).map(Rc::new)
    }

    pub(crate) fn drop_stale_futures(&mut self) {
        let shown = (self.branch(), self.playback.shown());
        let is_running = matches!(self.work, Some(Work::Futures));
        self.futures
            .drop_if_stale(&self.branches, shown, is_running);
    }

    pub(crate) fn futures(&mut self, command: FuturesCommand) -> Result<(), CommandError> {
        match command {
            FuturesCommand::Ask(question) => self.ask_futures(&question)?,
            FuturesCommand::Open(number) => self.open_future(number)?,
            FuturesCommand::Return => {
                if let Some((branch, shown)) = self.futures.moment() {
                    self.switch_branch(branch)?;
                    self.finish_opening()?;
                    self.show_opened(Some(shown))?;
                }
            }
            FuturesCommand::Close => self.futures = FuturesState::default(),
        }
        Ok(())
    }

    fn ask_futures(&mut self, wanted: &FuturesQuestion) -> Result<(), CommandError> {
        self.finish_step();
        // No action can come between the events of one step of the world.
        let seen = self.playback.frame().events;
        let unseen = self.run().trace().since(EventId(seen));
        if let Some((last, _)) = unseen.take_while(|(_, it)| !it.is_first_of_step()).last() {
            self.go_to(last.0 + 1)?;
        }
        // The run may have played on since the question was offered.
        let insight = self.insight();
        let offered =
            FuturesQuestion::offered(self.run(), self.playback.frame(), insight.story.as_ref());
        let Some(question) = offered
            .into_iter()
            .find(|it| discriminant(it) == discriminant(wanted))
        else {
            return Ok(());
        };
        self.playback.wait_mut().cancel();
        self.playback.wait_mut().hold_commands(true);
        let shown = self.playback.shown();
        let is_newest =
            (shown.events, shown.at) == (self.event_count(), self.end()) && !self.follows();
        let points = insight.no_return.clone();
        let moment = (self.branch(), shown);
        self.futures = FuturesState::ask(question, points, self.run(), moment, is_newest)?;
        self.start_work(Work::Futures)
    }

    /// Records a future up to its outcome, and shows its beginning.
    fn open_future(&mut self, number: u32) -> Result<(), CommandError> {
        let (future, target, at, actions) =
            match self.futures.opening(number, &self.branches, self.branch()) {
                None => return Ok(()),
                Some(Opening::Known(example)) => {
                    return self.show_branch_at(example.branch, example.events);
                }
                Some(Opening::New {
                    future,
                    target,
                    at,
                    actions,
                }) => (future, target, at, actions),
            };
        self.remember(Some(Undoable::Question));
        self.branches.fork(target, None)?;
        self.start_work(Work::ActivateBranch(Deferred::Nothing))?;
        self.finish_opening()?;
        self.announce_branch(&[], &words::futures::outcome(future.outcome).text());
        // The notice about the new branch is not needed, because the panel of futures has its own way back to the original run.
        self.notice = None;
        pass_time(self.branches.run_mut(), at);
        self.act_now(actions)?;
        let example = Example {
            number,
            branch: self.branch(),
            events: self.event_count(),
            actions: self.run().action_count(),
        };
        self.futures.add_example(example);
        let end = self.end() + future.span_us;
        self.branches.run_mut().advance(end);
        self.run_checks();
        self.stepping.begin(&mut self.playback);
        self.go_to(example.events)
    }
}
