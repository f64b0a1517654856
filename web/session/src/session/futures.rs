//! Asking about the futures of the shown moment, and opening one of them.

use std::mem::discriminant;
use std::rc::Rc;

use glassraft_experiments::Sample;
use glassraft_futures::{FUTURES, Question};
use glassraft_run::ReplayTarget;
use glassraft_world::EventId;

use crate::model::{CommandError, Forecast, FuturesCommand, Undoable};
use crate::{browser, words};

use super::insight::Insight;
use super::playback::repeat;
use super::playing::replay_target;
use super::sampling::{Example, Sampling, pass_time};
use super::state::Session;
use super::work::{Deferred, Work};

/// The least time that is spent on futures in an animation frame, in ms. Only their count moves meanwhile.
const SLICE_MS: f64 = 30.0;

impl Session {
    /// In a task, futures would do the student's work, and a live cluster does not wait for them.
    pub(super) fn futures_offered(&self, insight: &Insight) -> Vec<FuturesCommand> {
        if self.lesson.task().is_some() || self.follows() && self.playback.is_live() {
            return Vec::new();
        }
        let is_example = self
            .sampling
            .as_ref()
            .is_some_and(|it| it.has_example_on(self.branch()));
        let questions =
            Question::offered(self.run(), self.playback.frame(), insight.story.as_ref());
        let asked = questions.into_iter().map(FuturesCommand::Ask);
        asked
            .chain(is_example.then_some(FuturesCommand::Return))
            .collect()
    }

    /// The count, while its moment is shown.
    pub(super) fn forecast(&self) -> Option<Rc<Forecast>> {
        let sampling = self.sampling.as_ref()?;
        (sampling.moment == (self.branch(), self.playback.shown()))
            .then(|| Rc::new(sampling.forecast()))
    }

    /// Forgets the futures once the user has cancelled them, or has left both their moment and their examples.
    pub(super) fn drop_stale_futures(&mut self) {
        let (branch, shown) = (self.branch(), self.playback.shown());
        let is_running = matches!(self.work, Some(Work::Futures));
        self.sampling.take_if(|it| {
            let is_near = it.moment == (branch, shown)
                || it.has_example_on(branch) && self.branches.get(it.moment.0).is_some();
            !(is_near && (is_running || it.sample.is_complete()))
        });
    }

    pub(super) fn futures(&mut self, command: FuturesCommand) -> Result<(), CommandError> {
        match command {
            FuturesCommand::Ask(question) => self.ask_futures(&question)?,
            FuturesCommand::Open(number) => self.open_future(number)?,
            FuturesCommand::Return => {
                if let Some((branch, shown)) = self.sampling.as_ref().map(|it| it.moment) {
                    self.switch_branch(branch)?;
                    self.finish_opening()?;
                    self.show_opened(Some(shown))?;
                }
            }
            FuturesCommand::Close => self.sampling = None,
        }
        Ok(())
    }

    fn ask_futures(&mut self, wanted: &Question) -> Result<(), CommandError> {
        self.finish_step();
        // No action can come between the events of one step of the world.
        let seen = self.playback.frame().events;
        let unseen = self.run().trace().since(EventId(seen));
        if let Some((last, _)) = unseen.take_while(|(_, it)| !it.is_first_of_step()).last() {
            self.go_to(last.0 + 1)?;
        }
        // The run may have played on since the question was offered.
        let insight =
            self.caches
                .insight(&self.branches, &self.playback, self.scripted().is_some());
        let offered = Question::offered(self.run(), self.playback.frame(), insight.story.as_ref());
        let Some(question) = offered
            .into_iter()
            .find(|it| discriminant(it) == discriminant(wanted))
        else {
            return Ok(());
        };
        self.playback.wait_mut().cancel();
        self.playback.wait_mut().hold_commands(true);
        let (run, shown) = (self.run(), self.playback.shown());
        let mut sampling = Sampling {
            question,
            moment: (self.branch(), shown),
            target: replay_target(shown.events),
            replay: None,
            points: insight.no_return.clone(),
            futures: None,
            safety: None,
            sample: Sample::new(FUTURES),
            examples: Vec::new(),
        };
        if (shown.events, shown.at) == (self.event_count(), self.end()) && !self.follows() {
            sampling.target = ReplayTarget::End {
                step: run.steps(),
                at: run.now(),
            };
            sampling.start_from(run);
        } else {
            sampling.replay = Some(repeat(run, sampling.target)?);
        }
        self.sampling = Some(sampling);
        self.start_work(Work::Futures)
    }

    pub(super) fn continue_futures(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let Some(sampling) = &mut self.sampling else {
            return Ok(());
        };
        let deadline_ms = browser::now_ms() + SLICE_MS;
        let mut should_pause = || browser::now_ms() >= deadline_ms && over_budget();
        if let Some(replay) = &mut sampling.replay
            && replay
                .advance(&mut should_pause)
                .map_err(CommandError::Run)?
                .done
            && let Some(mut run) = sampling.replay.take().and_then(|it| it.into_run())
        {
            pass_time(&mut run, sampling.moment.1.at);
            sampling.start_from(&run);
        }
        if let Some(futures) = &sampling.futures {
            sampling.sample.advance(futures, should_pause);
        }
        if sampling.replay.is_some() || sampling.futures.is_some() && !sampling.sample.is_complete()
        {
            self.work = Some(Work::Futures);
        }
        Ok(())
    }

    /// Records a future up to its outcome, and shows its beginning.
    fn open_future(&mut self, number: u32) -> Result<(), CommandError> {
        let Some(sampling) = self
            .sampling
            .as_ref()
            .filter(|it| it.moment.0 == self.branch())
        else {
            return Ok(());
        };
        let is_intact = |example: &&Example| {
            let recording = || self.branches.recording(example.branch);
            example.number == number
                && recording().is_some_and(|it| it.actions.len() == example.actions)
        };
        if let Some(&Example { branch, events, .. }) = sampling.examples.iter().find(is_intact) {
            return self.show_branch_at(branch, events);
        }
        let (Some(futures), Some(&future)) = (
            &sampling.futures,
            sampling.sample.measures().get(number as usize),
        ) else {
            return Ok(());
        };
        let (actions, target, at) = (
            futures.actions(number),
            sampling.target,
            sampling.moment.1.at,
        );
        self.remember(Some(Undoable::Question));
        self.branches.fork(target, None)?;
        self.start_work(Work::ActivateBranch(Deferred::Nothing))?;
        self.finish_opening()?;
        self.announce_branch(&[], &words::futures::outcome(future.outcome).text());
        // The panel has its own way back.
        self.notice = None;
        pass_time(self.branches.run_mut(), at);
        self.act_now(actions)?;
        let example = Example {
            number,
            branch: self.branch(),
            events: self.event_count(),
            actions: self.run().action_count(),
        };
        if let Some(kept) = &mut self.sampling {
            kept.examples.push(example);
        }
        let end = self.end() + future.span_us;
        self.branches.run_mut().advance(end);
        self.run_checks();
        self.playback.begin_step();
        self.go_to(example.events)
    }
}
