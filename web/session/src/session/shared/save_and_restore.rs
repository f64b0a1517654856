//! Saving, restoring and exporting the session.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_run::{BranchUpdate, Branches, Recording, Replay, ReplayTarget, Run};
use glassraft_share::scenario::{self, Scenario};
use glassraft_share::{Position, RunStart, session};

use crate::model::{CommandError, Notice, SessionToOpen};
use crate::session::state::Session;

use super::work::{RestoreStep, RestoreWork, Work};

impl Session {
    /// Opens a recorded run at a moment, or else at its start. It is replayed first, which may take
    /// some animation frames.
    pub(crate) fn open(
        recording: Recording,
        shown: Option<Position>,
    ) -> Result<Self, CommandError> {
        Self::open_recorded(recording, shown, false)
    }

    /// Opens a recorded run as [`Self::open`] does. `is_older` says that an earlier version has recorded the run, so that it can take
    /// another course now.
    pub(crate) fn open_recorded(
        recording: Recording,
        shown: Option<Position>,
        is_older: bool,
    ) -> Result<Self, CommandError> {
        let start = RunStart::new(&recording.setup, recording.seed);
        let mut session = Self::new(start, recording.setup.clone())?;
        let last_action_at = recording.actions.last().map_or(0, |action| action.at);
        let target = match shown {
            Some(Position { at, .. }) if at > last_action_at => ReplayTarget::Time(at),
            _ => ReplayTarget::LastAction,
        };
        if !recording.actions.is_empty() || shown.is_some() {
            let replay = Replay::new(Rc::new(recording), target)
                .map_err(CommandError::Run)?
                .of_older_version(is_older);
            session.start_work(Work::Replay(Box::new(replay), shown))?;
        }
        Ok(session)
    }

    /// Shows a moment of a run that was replayed, or its start.
    pub(crate) fn show_opened(&mut self, shown: Option<Position>) -> Result<(), CommandError> {
        let Some(Position { events, at }) = shown else {
            return self.go_to(0);
        };
        let fits = is_moment(self.run(), events, at);
        if at >= self.end() && (events >= self.event_count() || !fits) {
            self.show_newest();
            return Ok(());
        }
        if !fits {
            return self.seek(at);
        }
        match self.run().frame_after(events) {
            Ok(frame) => {
                let at = at.clamp(frame.at, self.end());
                self.show_frame(frame, Some(at));
                Ok(())
            }
            // The moment is no longer recorded: `go_to` replays the run to it.
            Err(_) => self.go_to(events),
        }
    }

    /// The whole session as plain data.
    pub(crate) fn to_saved(&self, name: String) -> glassraft_share::Session {
        let typed = self
            .console
            .history()
            .iter()
            .filter(|line| line.len() <= session::MAX_TYPED_BYTES);
        glassraft_share::Session {
            name,
            created_by: env!("CARGO_PKG_VERSION").to_owned(),
            notes: String::new(),
            branches: self.branches.save(),
            shown: Some(self.playback.shown()),
            typed: typed.take(session::MAX_TYPED).cloned().collect(),
        }
    }

    /// Restores a saved session. It is replayed first, which may take some animation frames.
    pub(crate) fn restore(saved: &SessionToOpen) -> Result<Self, CommandError> {
        let mut session = Self::restore_branches(saved.session.clone())?;
        let prepared = usize::try_from(saved.prepared).unwrap_or(0);
        session.origin.hand_over_after(prepared);
        if let Some(task) = &saved.task
            && let Err(error) = session.restore_task(task, &saved.session.branches.recording())
        {
            // The task has changed since. The run is still worth having.
            session.notice = Some(Notice::CommandFailed(error));
        }
        Ok(session)
    }

    fn restore_branches(saved: glassraft_share::Session) -> Result<Self, CommandError> {
        let active = saved.branches.active_branch();
        let was_replayed = active.is_some_and(|active| active.branch.head.events > 0);
        if saved.shown.is_none() || !was_replayed {
            let is_older = saved.may_differ();
            return Self::open_recorded(saved.branches.recording(), saved.shown, is_older);
        }
        let start = RunStart::new(&saved.branches.setup, saved.branches.seed);
        let replay = if saved.may_differ() {
            BranchUpdate::new(saved.branches.clone())
                .map(|update| RestoreStep::Update(Box::new(update)))
        } else {
            saved
                .branches
                .replay()
                .map(|replay| RestoreStep::Replay(Box::new(replay)))
        }
        .map_err(CommandError::SavedSession)?;
        let mut session = Self::new(start, saved.branches.setup.clone())?;
        for line in &saved.typed {
            session.console.add_to_history(line);
        }
        session.origin.begin_restoring();
        let work = RestoreWork { replay, saved };
        session.start_work(Work::Restore(Box::new(work)))?;
        Ok(session)
    }

    pub(crate) fn continue_restoring(
        &mut self,
        mut work: Box<RestoreWork>,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        let is_done = match &mut work.replay {
            RestoreStep::Update(update) => {
                let updated = update.advance(over_budget);
                if let Some(branches) = updated.map_err(CommandError::SavedSession)? {
                    let replay = branches.replay().map_err(CommandError::SavedSession)?;
                    work.replay = RestoreStep::Replay(Box::new(replay));
                    work.saved.branches = branches;
                }
                false
            }
            RestoreStep::Replay(replay) => {
                let progress = replay
                    .advance(over_budget)
                    .map_err(|error| CommandError::SavedSession(error.into()))?;
                progress.done
            }
        };
        if !is_done {
            self.work = Some(Work::Restore(work));
            return Ok(());
        }
        let RestoreWork {
            replay: RestoreStep::Replay(replay),
            saved,
        } = *work
        else {
            return Ok(());
        };
        let Some(run) = replay.into_run() else {
            return Ok(());
        };
        let branches = Branches::from_saved(&saved.branches, run);
        self.set_branches(branches.map_err(CommandError::SavedSession)?);
        self.origin.finish_restoring();
        self.show_opened(saved.shown)
    }

    /// The active branch as a scenario file.
    pub fn scenario(&self) -> String {
        let scenario = Scenario {
            title: None,
            description: None,
            recording: self.recording().clone(),
        };
        let mut text = String::new();
        // Writing to a string cannot fail.
        let _infallible = scenario::write(&mut text, &scenario);
        text
    }
}

/// Whether the run has this number of events at a time. A run of an earlier version can take another course now. If
/// the events of that time are no longer recorded, this is taken for granted.
fn is_moment(run: &Run, events: u64, at: Micros) -> bool {
    let count = |time| run.event_count_at(time);
    match (at.checked_sub(1).map_or(Ok(0), count), count(at)) {
        (Ok(before), Ok(after)) => (before..=after).contains(&events),
        _ => true,
    }
}
