//! Duties that a node puts off. The paper does not say how soon a node carries them out, so a table may catch it
//! between two of them.

/// What a node is told to put off, in addition to what it already does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Deferral {
    /// The node applies nothing beyond this index.
    Applying(u64),
    /// As a leader, the node does not raise its commitIndex.
    Committing,
    /// As a leader, the node leaves a joint configuration only when it is told to.
    Finishing,
    /// From its next step on, the node puts off nothing.
    Nothing,
}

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
