//! Duties that a node puts off. The paper does not say how soon a node carries them out, so a table may catch it
//! between two of them.

use glassraft_world::orders::Deferral;

/// All that a node puts off.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Deferred {
    pub(crate) applying_after: Option<u64>,
    pub(crate) committing: bool,
    pub(crate) finishing: bool,
}

impl Deferred {
    pub(crate) fn add(&mut self, deferral: Deferral) {
        match deferral {
            Deferral::Applying(index) => self.applying_after = Some(index),
            Deferral::Committing => self.committing = true,
            Deferral::Finishing => self.finishing = true,
            Deferral::Nothing => *self = Self::default(),
        }
    }
}
