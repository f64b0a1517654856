//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use glassraft_world::SystemId;

use crate::check::RunObserver;
use crate::events::{Trace, TraceLimits};

impl Trace {
    /// The same as [`Self::of_system`], for a [`SystemId`].
    #[must_use]
    pub fn new(system: SystemId, limits: TraceLimits) -> Self {
        Self::of_system(system.into(), limits)
    }

    /// The same as [`Self::system_kind`], but the paper's Raft counts as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}

impl RunObserver {
    /// The same as [`Self::system_kind`], but the paper's Raft counts as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}
