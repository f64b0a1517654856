//! Undo and redo. What is done to a live cluster cannot be taken back.
//!
//! Undo returns to a saved copy of the branches. It needs no branch of its own, but a branch can lose actions while it
//! keeps its id.

use std::rc::Rc;

use glassraft_explanation::stop::Stop;
use glassraft_run::BranchId;
use glassraft_world::EventId;

use crate::model::{CommandError, Undoable};

use super::player::Player;
use super::undo_in_recording::{before_last_recorded, last_recorded};
use super::undo_stack::{Begun, Checkpoint, Ending, Script, States};

#[derive(Default)]
pub(crate) struct Undo {
    /// What the last *Undo* has taken back.
    undone: Option<Ending>,
    /// The ending that *Undo* has taken back, with its state, once another action has taken its place. The action after that drops it.
    other: Option<(Ending, Checkpoint)>,
    earlier: States,
    later: States,
    begun: Option<Begun>,
    /// The script of the latest question, which each state keeps along with its branches.
    pub(super) script: Option<Script>,
}

impl Undo {
    /// Remembers the state before a command that may act. If `kind` is `None`, the undo step is named after the action that is taken.
    pub(crate) fn remember(&mut self, player: &Player, kind: Option<Undoable>) {
        self.finish_step(player);
        self.begun = player.followed.is_none().then(|| Begun {
            before: self.checkpoint(player),
            kind,
            counts: counts(player),
        });
    }

    /// Makes the last command a step of *Undo* once it has changed the run, and forgets it if it has ended without that.
    pub(crate) fn finish_step(&mut self, player: &Player) {
        if self.begun.is_none() || player.is_busy() {
            return;
        }
        let counts = counts(player);
        if let Some(begun) = self.begun.take_if(|begun| begun.counts != counts) {
            let last = player.recording().actions.last();
            // A line such as `show` starts a branch without any action.
            let is_new = begun.counts.0 == counts.0 || last.is_some_and(|it| it.at == player.end());
            let named = if is_new {
                last.map(|it| Undoable::of(&it.action))
            } else {
                None
            };
            let kind = begun.kind.or(named).unwrap_or(Undoable::Other);
            self.earlier.push(kind, begun.before);
            let replaced = self.later.pop(player.guidance.lesson_pause());
            self.other = self.undone.take().zip(replaced.map(|(_, state)| state));
            self.later = States::default();
        } else if player.console.waiting_entry().is_none() {
            self.begun = None;
        }
    }

    /// Takes back a command that has failed halfway.
    pub(super) fn abandon_step(&mut self, player: &mut Player) -> Result<(), CommandError> {
        match self.begun.take() {
            Some(begun) => self.return_to(player, begun.before),
            None => {
                player.catch_up();
                Ok(())
            }
        }
    }

    /// What *Undo* would take back.
    pub(crate) fn undoable(&self, player: &Player) -> Option<Undoable> {
        if player.script().is_some() {
            return None;
        }
        self.earlier
            .next(player.guidance.lesson_pause())
            .or_else(|| Some(last_recorded(player)?.0))
    }

    /// What *Redo* would repeat.
    pub(crate) fn redoable(&self, player: &Player) -> Option<Undoable> {
        self.later.next(player.guidance.lesson_pause())
    }

    pub(crate) fn undo(&mut self, player: &mut Player) -> Result<(), CommandError> {
        self.finish_step(player);
        if self.undoable(player).is_none() {
            return Ok(());
        }
        let remembered = self.earlier.pop(player.guidance.lesson_pause());
        let Some((kind, state)) = remembered.or_else(|| before_last_recorded(player)) else {
            return Ok(());
        };
        self.undone = ending(player);
        self.other = None;
        self.later.push(kind, self.checkpoint(player));
        self.return_to(player, state)
    }

    pub(crate) fn redo(&mut self, player: &mut Player) -> Result<(), CommandError> {
        self.finish_step(player);
        let Some((kind, state)) = self.later.pop(player.guidance.lesson_pause()) else {
            return Ok(());
        };
        self.undone = None;
        self.earlier.push(kind, self.checkpoint(player));
        self.return_to(player, state)
    }

    /// Exchanges the run with the one that its last action has replaced after an *Undo*.
    pub(crate) fn swap_endings(&mut self, player: &mut Player) -> Result<(), CommandError> {
        let Some((_, state)) = self.other.take() else {
            return Ok(());
        };
        self.other = ending(player).map(|own| (own, self.checkpoint(player)));
        self.return_to(player, state)
    }

    /// The ending to compare with, unless it belongs to another pause of a lesson.
    pub(crate) fn other_ending(&self, player: &Player) -> Option<Ending> {
        let (ending, state) = self.other.as_ref()?;
        (state.pause == player.guidance.lesson_pause()
            && player.script().is_none()
            && player.seen_by.is_none())
        .then(|| ending.clone())
    }

    fn return_to(&mut self, player: &mut Player, state: Checkpoint) -> Result<(), CommandError> {
        self.begun = None;
        self.script = state.script;
        player.origin.hand_over_after(state.prepared);
        player.return_to(state.branches, state.shown)
    }

    fn checkpoint(&self, player: &Player) -> Checkpoint {
        Checkpoint {
            branches: player.branches.save(),
            shown: player.playback.shown(),
            prepared: player.origin.prepared(),
            script: self.script.clone(),
            pause: player.guidance.lesson_pause(),
        }
    }
}

fn ending(player: &Player) -> Option<Ending> {
    let run = player.run();
    let (_, receipt) = run.action(run.action_count().checked_sub(1)?)?;
    Some(Ending {
        action: Rc::new(Stop::around(run, EventId(receipt.events.start))?),
        outcome: player
            .playback
            .holding_outcome(&player.branches, &player.directions()),
    })
}

fn counts(player: &Player) -> (Option<BranchId>, usize, u64) {
    (
        player.branches.list().last().map(|newest| newest.id),
        player.run().action_count(),
        player.rewrites(),
    )
}
