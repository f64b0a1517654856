//! How far a run may grow.
//!
//! A run knows nothing of files and links. Whoever is going to save it gives it an [`Allowance`], which the run consults at the only two
//! places where it grows: when the world takes a step, and when an action is recorded.

use glassraft_base::Micros;
use glassraft_world::ActionError;

use super::recording::RecordedAction;

/// What a run may still add to its recording.
pub trait Allowance {
    /// The number of steps at which the run ends.
    fn last_step(&self) -> u64;

    /// The time at which the run ends.
    fn last_at(&self) -> Micros;

    /// Counts an action that is about to be recorded.
    ///
    /// # Errors
    /// The action does not fit, and has not been counted.
    fn admit(&mut self, action: &RecordedAction) -> Result<(), ActionError>;
}

/// The part of its [`Allowance`] that has held a run back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunLimit {
    /// The run has ended, so no time passes and no action is taken.
    Length,
    /// There was no room for an action.
    Size,
}
