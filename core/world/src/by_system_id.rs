//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use crate::promises::Promise;
use crate::system_id::SystemId;

impl Promise {
    /// The same as [`Self::of_system`], for a [`SystemId`].
    #[must_use]
    pub fn of(system: SystemId) -> &'static [Self] {
        Self::of_system(system.into())
    }

    /// The same as [`Self::is_promised_by`], for a [`SystemId`].
    #[must_use]
    pub fn is_made_by(self, system: SystemId) -> bool {
        self.is_promised_by(system.into())
    }
}
