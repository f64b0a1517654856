//! The numbers of changes and of sessions.

use std::fmt;

/// The number of a change: the epoch of its leader in the upper half, and a counter in the lower one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Zxid(pub u64);

impl Zxid {
    /// The number before the first change of an epoch. A new leader has it.
    #[must_use]
    pub fn start_of(epoch: u64) -> Self {
        Self(epoch << 32)
    }

    /// The epoch of the leader that proposed the change.
    #[must_use]
    pub fn epoch(self) -> u64 {
        self.0 >> 32
    }

    /// The number within the epoch, from 1.
    #[must_use]
    pub fn counter(self) -> u64 {
        self.0 & 0xffff_ffff
    }

    /// The number of the change that follows.
    #[must_use]
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}

/// The number of a session; 0 for no session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct SessionId(pub u64);

impl SessionId {
    /// The first session of a server that begins to serve clients: the server's number is in the upper
    /// byte, and the time follows.
    pub(super) fn first_at(server: u8, now_ms: u64) -> Self {
        Self(u64::from(server) << 56 | (now_ms << 24) >> 8)
    }
}

impl fmt::Display for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}
