//! Slow, full and lying disks. [`crate::nodes`] simulates them.

use crate::action_error::ensure_valid;
use crate::setup::DURATIONS_ALLOWED;
use crate::simulation::{System, World};
use crate::{ActionError, DiskChange};
use glassraft_base::NodeId;

impl<S: System> World<S> {
    pub(crate) fn check_disk_change(
        &self,
        node: NodeId,
        change: DiskChange,
    ) -> Result<(), ActionError> {
        self.member(node)?;
        match change {
            DiskChange::Sync(sync) => ensure_valid(
                sync.is_valid((!S::CAN_BE_INSTANT).into()),
                "disk.sync",
                DURATIONS_ALLOWED,
            ),
            DiskChange::Full(_) | DiskChange::Lies(_) => Ok(()),
        }
    }
}
