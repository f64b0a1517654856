//! The forms of this crate's methods that name a system by a [`SystemId`], which older programs call.

use crate::promises::Promise;
use crate::system_id::SystemId;

impl Promise {
    /// The promises of a system, like [`Self::of_system`], but for a [`SystemId`].
    #[must_use]
    pub fn of(system: SystemId) -> &'static [Self] {
        Self::of_system(system.into())
    }

    /// Whether a system makes this promise, like [`Self::is_promised_by`], but for a [`SystemId`].
    #[must_use]
    pub fn is_made_by(self, system: SystemId) -> bool {
        self.is_promised_by(system.into())
    }
}
