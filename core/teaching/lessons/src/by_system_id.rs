//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use glassraft_world::SystemId;

use crate::scene::{Scene, SceneError};
use crate::task::Task;

impl Scene {
    /// The same as [`Self::parse_on`], for a [`SystemId`].
    ///
    /// # Errors
    /// The first line that a scene cannot have, or what is missing.
    pub fn parse_for(source: &str, system: Option<SystemId>) -> Result<Self, SceneError> {
        Self::parse_on(source, system.map(Into::into))
    }
}

impl Task {
    /// The same as [`Self::system_kind`], but the paper's Raft counts as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}
