//! The states to which *Undo* and *Redo* return.
//!
//! Each is a copy of all branches as plain data. Undoing therefore needs no branch of its own, and removes one that the
//! action has started.

use std::ops::Range;
use std::rc::Rc;

use glassraft_explanation::outcome::Outcome;
use glassraft_explanation::stop::Stop;
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_run::{BranchId, SavedBranches};
use glassraft_share::Position;

use crate::model::Undoable;

/// The maximum number of states in either direction. The oldest are dropped.
const MAX_STATES: usize = 100;

/// The maximum number of actions in these states, although the newest one is always kept.
const MAX_KEPT_ACTIONS: usize = 200_000;

/// The events of a branch that a question has recorded ahead of the moment that it shows.
#[derive(Clone, Debug)]
pub(crate) struct Script {
    pub(crate) branch: BranchId,
    pub(crate) events: Range<u64>,
    pub(crate) arrangement: Arrangement,
}

impl Script {
    /// The question that the script answers; `None` for a change of members.
    pub(super) fn question(&self) -> Option<WhatIf> {
        match self.arrangement {
            Arrangement::Question(asked) => Some(asked),
            _ => None,
        }
    }
}

/// A state of the run.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoint {
    pub(crate) branches: SavedBranches,
    pub(crate) shown: Position,
    pub(crate) prepared: usize,
    pub(crate) script: Option<Script>,
    /// The pause of the open lesson. At another one, the lesson may have another run.
    pub(crate) pause: Option<usize>,
}

/// A command that may not have acted yet: a line can wait, and so can a new branch.
pub(crate) struct Begun {
    pub(crate) before: Checkpoint,
    /// The kind of command that followed the checkpoint; `None` if its action is to name it.
    pub(crate) kind: Option<Undoable>,
    /// The newest branch, and the numbers of actions and of rewrites, before the command.
    pub(crate) counts: (Option<BranchId>, usize, u64),
}

/// States, each with what lies between it and the present one. The nearest is the last.
#[derive(Default)]
pub(crate) struct States(Vec<(Undoable, Checkpoint)>);

impl States {
    pub(crate) fn push(&mut self, kind: Undoable, state: Checkpoint) {
        self.0.push((kind, state));
        while self.0.len() > MAX_STATES || self.0.len() > 1 && self.actions() > MAX_KEPT_ACTIONS {
            self.0.remove(0);
        }
    }

    /// What leads to the nearest state, if that belongs to this pause of a lesson.
    pub(crate) fn next(&self, pause: Option<usize>) -> Option<Undoable> {
        let (kind, state) = self.0.last()?;
        (state.pause == pause).then_some(*kind)
    }

    pub(crate) fn pop(&mut self, pause: Option<usize>) -> Option<(Undoable, Checkpoint)> {
        self.0.pop_if(|(_, state)| state.pause == pause)
    }

    fn actions(&self) -> usize {
        let branches = self
            .0
            .iter()
            .flat_map(|(_, state)| &state.branches.branches);
        branches.map(|branch| branch.actions.len()).sum()
    }
}

/// An action, and what had come of it when the user took it back.
#[derive(Clone, Debug)]
pub struct Ending {
    pub(crate) action: Rc<Stop>,
    pub(crate) outcome: Option<Rc<Outcome>>,
}
