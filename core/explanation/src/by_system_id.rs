//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use glassraft_run::Frame;
use glassraft_world::SystemId;

use crate::narration::Situation;

impl Situation {
    /// Calls [`Self::of_system`] for the system that a [`SystemId`] names.
    #[must_use]
    pub fn of(frame: &Frame, system: SystemId) -> Self {
        Self::of_system(frame, system.into())
    }
}
