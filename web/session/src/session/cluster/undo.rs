//! Undo and redo. What is done to a live cluster cannot be taken back.
//!
//! Undo returns to a saved copy of the branches. It needs no branch of its own, but a branch can lose actions while it
//! keeps its id.

use std::rc::Rc;

use glassraft_base::etcd_api::Request;
use glassraft_explanation::stop::Stop;
use glassraft_run::{BranchId, Branches, RecordedAction, Replay, Run, RunPosition, SavedBranches};
use glassraft_share::Position;
use glassraft_world::{Action, EventId, SystemKind};

use crate::model::{CommandError, Notice, Undoable};
use crate::session::shared::work::Work;
use crate::session::state::Session;

use super::time::playback::{repeat, replay_target};
use super::undo_stack::{Begun, Checkpoint, Ending, States};

impl Session {
    /// Remembers the state before a command that may act. If `kind` is `None`, the undo step is named after the action that is taken.
    pub(crate) fn remember(&mut self, kind: Option<Undoable>) {
        self.finish_undo_step();
        self.undo.begun = self.remote.is_none().then(|| Begun {
            before: self.checkpoint(),
            kind,
            counts: self.counts(),
        });
    }

    /// Remembers the state before a command that acts on the shown moment. The command replaces the rest of a question's script, which
    /// needs no branch because the user has not been there.
    pub(crate) fn begin_undo_step(&mut self, kind: Option<Undoable>) -> Result<(), CommandError> {
        self.remember(kind);
        let shown = self.playback.frame().events;
        if !self.is_in_script() {
            return Ok(());
        }
        let mut replay = repeat(self.run(), replay_target(shown))?;
        replay.advance(|| false).map_err(CommandError::Run)?;
        let Some(run) = replay.into_run() else {
            return Ok(());
        };
        let kept = run.recording().actions.len();
        let mut is_noticeable = false;
        for dropped in &self.branches.run().recording().actions[kept..] {
            if let Action::Join { node } = dropped.action {
                self.newcomer = Some(node);
            } else if kind != Some(Undoable::Question) {
                is_noticeable = true;
            }
        }
        let saved = self.shortened(kept, RunPosition::of(&run));
        self.rewrite(&saved, run)?;
        self.undo.script = None;
        if is_noticeable {
            self.notice = Some(Notice::QuestionReplaced);
        }
        self.keep_outcome();
        self.show_newest();
        Ok(())
    }

    /// Whether all that follows the shown moment is the rest of a question's script.
    pub(crate) fn is_in_script(&self) -> bool {
        self.undo.script.as_ref().is_some_and(|script| {
            (script.branch, script.events.end) == (self.branch(), self.event_count())
                && script.events.contains(&self.playback.frame().events)
        })
    }

    /// Makes the last command a step of *Undo* once it has changed the run, and forgets it if it has ended without that.
    pub(crate) fn finish_undo_step(&mut self) {
        if self.undo.begun.is_none() || self.is_busy() {
            return;
        }
        let counts = self.counts();
        if let Some(begun) = self.undo.begun.take_if(|begun| begun.counts != counts) {
            let last = self.recording().actions.last();
            // A line such as `show` starts a branch without any action.
            let is_new = begun.counts.0 == counts.0 || last.is_some_and(|it| it.at == self.end());
            let named = if is_new {
                last.map(|it| Undoable::of(&it.action))
            } else {
                None
            };
            let kind = begun.kind.or(named).unwrap_or(Undoable::Other);
            self.undo.earlier.push(kind, begun.before);
            let replaced = self.undo.later.pop(self.lesson_pause());
            self.undo.other = self
                .undo
                .undone
                .take()
                .zip(replaced.map(|(_, state)| state));
            self.undo.later = States::default();
        } else if self.console.waiting_entry().is_none() {
            self.undo.begun = None;
        }
    }

    /// Takes back a command that has failed halfway.
    pub(crate) fn abandon_undo_step(&mut self) -> Result<(), CommandError> {
        match self.undo.begun.take() {
            Some(begun) => self.return_to(begun.before),
            None => {
                self.catch_up();
                Ok(())
            }
        }
    }

    /// What *Undo* would take back.
    pub(crate) fn undoable(&self) -> Option<Undoable> {
        if self.guidance().is_scripted() {
            return None;
        }
        self.undo
            .earlier
            .next(self.lesson_pause())
            .or_else(|| Some(self.last_recorded()?.0))
    }

    /// What *Redo* would repeat.
    pub(crate) fn redoable(&self) -> Option<Undoable> {
        self.undo.later.next(self.lesson_pause())
    }

    pub(crate) fn undo(&mut self) -> Result<(), CommandError> {
        self.finish_undo_step();
        if self.undoable().is_none() {
            return Ok(());
        }
        let remembered = self.undo.earlier.pop(self.lesson_pause());
        let Some((kind, state)) = remembered.or_else(|| self.before_last_recorded()) else {
            return Ok(());
        };
        self.undo.undone = self.ending();
        self.undo.other = None;
        self.undo.later.push(kind, self.checkpoint());
        self.return_to(state)
    }

    pub(crate) fn redo(&mut self) -> Result<(), CommandError> {
        self.finish_undo_step();
        let Some((kind, state)) = self.undo.later.pop(self.lesson_pause()) else {
            return Ok(());
        };
        self.undo.undone = None;
        self.undo.earlier.push(kind, self.checkpoint());
        self.return_to(state)
    }

    /// Exchanges the run with the one that its last action has replaced after an *Undo*.
    pub(crate) fn swap_endings(&mut self) -> Result<(), CommandError> {
        let Some((_, state)) = self.undo.other.take() else {
            return Ok(());
        };
        self.undo.other = self.ending().map(|own| (own, self.checkpoint()));
        self.return_to(state)
    }

    /// The ending to compare with, unless it belongs to another pause of a lesson.
    pub(crate) fn other_ending(&self) -> Option<Ending> {
        let (ending, state) = self.undo.other.as_ref()?;
        (state.pause == self.lesson_pause()
            && !self.guidance().is_scripted()
            && self.seen_by.is_none())
        .then(|| ending.clone())
    }

    fn ending(&self) -> Option<Ending> {
        let (_, receipt) = self
            .run()
            .action(self.run().action_count().checked_sub(1)?)?;
        let action = Rc::new(Stop::around(self.run(), EventId(receipt.events.start))?);
        Some(Ending {
            action,
            outcome: self
                .playback
                .holding_outcome(&self.branches, &self.directions()),
        })
    }

    fn return_to(&mut self, state: Checkpoint) -> Result<(), CommandError> {
        self.undo.begun = None;
        let replay = state.branches.replay()?;
        self.start_work(Work::Return(Box::new(replay), Box::new(state)))
    }

    pub(crate) fn continue_returning(
        &mut self,
        mut replay: Box<Replay>,
        state: Box<Checkpoint>,
        over_budget: impl FnMut() -> bool,
    ) -> Result<(), CommandError> {
        if !replay.advance(over_budget).map_err(CommandError::Run)?.done {
            self.work = Some(Work::Return(replay, state));
        } else if let Some(run) = replay.into_run() {
            self.rewrite(&state.branches, run)?;
            self.origin.hand_over_after(state.prepared);
            self.undo.script = state.script;
            self.show_opened(Some(state.shown))?;
        }
        Ok(())
    }

    fn rewrite(&mut self, saved: &SavedBranches, run: Run) -> Result<(), CommandError> {
        self.work = None;
        self.set_branches(Branches::from_saved(saved, run)?);
        self.undo.rewrites += 1;
        Ok(())
    }

    fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            branches: self.branches.save(),
            shown: self.playback.shown(),
            prepared: self.origin.prepared(),
            script: self.undo.script.clone(),
            pause: self.lesson_pause(),
        }
    }

    fn counts(&self) -> (Option<BranchId>, usize, u64) {
        (
            self.branches.list().last().map(|newest| newest.id),
            self.run().action_count(),
            self.undo.rewrites,
        )
    }

    fn lesson_pause(&self) -> Option<usize> {
        self.guidance().lesson_pause
    }

    /// After a reload or in a link, only the recording knows what was done. Returns its latest step up to the shown time, with the
    /// index of that step's first action.
    fn last_recorded(&self) -> Option<(Undoable, usize)> {
        let system = self.setup().system_kind();
        if self.remote.is_some() || self.lesson_pause().is_some() || system == SystemKind::Maelstrom
        {
            return None;
        }
        let actions = &self.recording().actions;
        let shown = &actions[..actions.partition_point(|it| it.at <= self.playback.now())];
        // A table or a backup is loaded at the very start.
        let last = shown.last().filter(|it| it.at > 0)?;
        let start = self.guidance().task_start.unwrap_or(0);
        let is_users = |index: &usize| {
            self.run()
                .action(*index)
                .is_some_and(|(_, receipt)| receipt.events.start >= start)
        };
        let boundary = shown
            .windows(2)
            .rposition(|pair| !is_one_command(&pair[0], &pair[1]));
        let first = boundary
            .map_or(0, |before| before + 1)
            .max(self.origin.prepared());
        let first = (first..shown.len()).find(is_users)?;
        let joins = shown[first..]
            .iter()
            .any(|it| matches!(it.action, Action::Join { .. }));
        let kind = if joins {
            Undoable::Members
        } else {
            Undoable::of(&last.action)
        };
        Some((kind, first))
    }

    fn before_last_recorded(&self) -> Option<(Undoable, Checkpoint)> {
        let (kind, index) = self.last_recorded()?;
        let (first, receipt) = self.run().action(index)?;
        let events = receipt.events.start;
        let step = first.step;
        let at = first.at;
        let state = Checkpoint {
            branches: self.shortened(index, RunPosition { events, step, at }),
            shown: Position { events, at },
            prepared: self.origin.prepared(),
            script: None,
            pause: None,
        };
        Some((kind, state))
    }

    /// All branches, of which the active one ends earlier and has only its first actions.
    fn shortened(&self, actions: usize, head: RunPosition) -> SavedBranches {
        let mut saved = self.branches.save();
        for each in &mut saved.branches {
            if each.branch.id == saved.active {
                each.actions.truncate(actions);
                each.branch.head = head;
            }
            if each.branch.id == saved.active || each.branch.parent == Some(saved.active) {
                each.branch.fork_point = each.branch.fork_point.min(head);
            }
        }
        saved
    }
}

/// Whether two successive actions belong together. The recording cannot tell `kill n2 n3` from two clicks in a pause, so in case of
/// doubt they do not, and *Undo* never takes back more than its label says.
fn is_one_command(earlier: &RecordedAction, later: &RecordedAction) -> bool {
    let is_same_instant = earlier.at == later.at;
    let is_setting = |action: &Action| Undoable::of(action) == Undoable::Setting;
    match (&earlier.action, &later.action) {
        // Otherwise etcd would keep a voter that has no machine and is not drawn.
        (
            Action::Request {
                request: Request::MemberAdd(_),
                ..
            },
            Action::Join { .. },
        ) => true,
        // One change is recorded for each link or node that it concerns.
        (Action::Join { .. } | Action::Link { .. }, Action::Link { .. }) => is_same_instant,
        (one, other) => is_same_instant && is_setting(one) && is_setting(other),
    }
}
