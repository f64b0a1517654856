//! The identifiers of servers, sentinels and replication histories.

use std::fmt;

use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

/// An identifier of 40 hexadecimal digits, as Redis draws them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LongId(pub(super) u64);

impl LongId {
    /// The identifier that stands for none.
    pub const NONE: Self = Self(0);
}

impl fmt::Display for LongId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::NONE {
            return write!(f, "{:040}", 0);
        }
        let mut digits = Pcg32::seed_from_u64(self.0);
        (0..5).try_for_each(|_| write!(f, "{:08x}", digits.r#gen::<u32>()))
    }
}
