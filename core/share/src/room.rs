//! The room that is left in the file of a session.
//!
//! A run that has outgrown its file is lost with the next reload, so the app does not wait until it saves. It gives the active branch a
//! [`Room`], which refuses whatever [`super::session::read`] would refuse later.

use glassraft_base::Micros;
use glassraft_run::{Allowance, Branches, RecordedAction};
use glassraft_world::ActionError;

use super::limits::{LimitChecker, MAX_ACTIONS, MAX_AT_US};
use super::link;
use super::run_log::action_line;
use super::scenario::MAX_FILE_BYTES;
use super::session::MAX_TYPED_JSON_BYTES;

/// The bytes of a session's file that are kept free for its names and for the setup of each branch, which takes about 1 KiB.
const HEADINGS_BYTES: usize = 128 * 1024;

/// The maximum size of the actions of all branches, as a file has them: 7 MiB.
const MAX_ACTIONS_BYTES: usize =
    MAX_FILE_BYTES - MAX_TYPED_JSON_BYTES - link::MAX_CHARS - HEADINGS_BYTES;

/// What the active branch of a run may add, so that all branches together can still be saved.
#[derive(Debug)]
pub struct Room {
    /// Has seen all actions of the active branch.
    checker: LimitChecker,
    /// The number of actions in the active branch.
    actions: usize,
    /// The size of the actions of all branches. A file repeats those that branches have in common.
    bytes: usize,
}

impl Room {
    /// The room that these branches leave.
    #[must_use]
    pub fn of(branches: &Branches) -> Self {
        let active = branches.run().recording();
        let mut checker = LimitChecker::new(Some(&active.setup));
        for action in &active.actions {
            // A run that was made without these limits stays as it is.
            let _reported_by_saving = checker.check(action);
        }
        let all = branches.list().filter_map(|own| branches.recording(own.id));
        Self {
            checker,
            actions: active.actions.len(),
            bytes: all.map(|own| file_bytes(&own.actions)).sum(),
        }
    }

    /// Whether there is room for a further branch that begins with these actions.
    #[must_use]
    pub fn fits<'a>(&self, actions: impl IntoIterator<Item = &'a RecordedAction>) -> bool {
        self.bytes + file_bytes(actions) <= MAX_ACTIONS_BYTES
    }
}

impl Allowance for Room {
    fn last_step(&self) -> u64 {
        self.checker.last_step()
    }

    fn last_at(&self) -> Micros {
        MAX_AT_US
    }

    fn admit(&mut self, action: &RecordedAction) -> Result<(), ActionError> {
        let bytes = self.bytes + file_bytes([action]);
        if self.actions >= MAX_ACTIONS || bytes > MAX_ACTIONS_BYTES {
            return Err(ActionError::TooLargeToSave);
        }
        let mut checker = self.checker.clone();
        checker
            .check(action)
            .map_err(|(what, allowed)| ActionError::OutOfBounds { what, allowed })?;
        self.checker = checker;
        self.actions += 1;
        self.bytes = bytes;
        Ok(())
    }
}

/// The size of actions in a scenario, with what separates them.
fn file_bytes<'a>(actions: impl IntoIterator<Item = &'a RecordedAction>) -> usize {
    let line_bytes = |action| action_line(action).len() + ",\n    ".len();
    actions.into_iter().map(line_bytes).sum()
}
