//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use glassraft_world::SystemId;

use crate::check::RunObserver;
use crate::events::{Trace, TraceLimits};

impl Trace {
    /// An empty trace, like [`Self::of_system`], but for a [`SystemId`].
    #[must_use]
    pub fn new(system: SystemId, limits: TraceLimits) -> Self {
        Self::of_system(system.into(), limits)
    }

    /// The trace's system. Unlike [`Self::system_kind`], it counts the paper's Raft as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}

impl RunObserver {
    /// The observed run's system. Unlike [`Self::system_kind`], it counts the paper's Raft as etcd.
    #[must_use]
    pub fn system(&self) -> SystemId {
        self.system_kind().to_system_id()
    }
}
