//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use glassraft_world::SystemId;

use crate::scene::{Scene, SceneError};
use crate::task::Task;

impl Scene {
    /// Reads a lesson like [`Self::parse_on`], but takes the system as a [`SystemId`].
    ///
    /// # Errors
    /// The first line that a lesson cannot have, or what is missing.
    pub fn parse_for(source: &str, system: Option<SystemId>) -> Result<Self, SceneError> {
        Self::parse_on(source, system.map(Into::into))
    }
}

impl Task {
    /// The system that the task plays on. Unlike in [`Self::system_kind`], the paper's Raft counts as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}
