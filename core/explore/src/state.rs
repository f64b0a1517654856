//! A state of the cluster as a few numbers.

use crate::question::Bounds;
use crate::symmetry::{Id, NONE};

pub(crate) const MAX_NODES: usize = Bounds::MAX.nodes as usize;

/// The bits for each message in a [`Delayed`].
const BITS: u32 = u64::BITS / Bounds::MAX.messages as u32;

/// The number of different inputs at which a search stops, well before their numbers outgrow those bits.
pub(crate) const MAX_INPUTS: usize = 1 << (BITS - 1);

/// A state without its delayed messages: the state of each node, and then the past. The rest is [`NONE`].
pub(crate) type Cluster = [Id; MAX_NODES + 1];

pub(crate) fn cluster_of(words: &[Id]) -> Cluster {
    std::array::from_fn(|at| words.get(at).copied().unwrap_or(NONE))
}

/// A set of delayed messages, each with the number of the input in which it arrives. Smaller sets sort first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Delayed(u64);

impl Delayed {
    pub(crate) const EMPTY: Self = Self(0);
    const MASK: u64 = (1 << BITS) - 1;

    #[inline]
    pub(crate) fn count(self) -> u32 {
        (u64::BITS - self.0.leading_zeros()).div_ceil(BITS)
    }

    #[inline]
    pub(crate) fn iter(self) -> impl Iterator<Item = Id> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let lowest = Id::try_from(rest & Self::MASK).ok()?;
            rest >>= BITS;
            lowest.checked_sub(1)
        })
    }

    /// This set with `message` added, for which it must have room. The highest number is in the lowest bits.
    #[inline]
    pub(crate) fn with(self, message: Id) -> Self {
        let field = u64::from(message) + 1;
        let mut shift = 0;
        while (self.0 >> shift) & Self::MASK > field {
            shift += BITS;
        }
        let lower = self.0 >> shift;
        let higher = self.0 & ((1 << shift) - 1);
        if lower & Self::MASK == field {
            return self;
        }
        Self((((lower << BITS) | field) << shift) | higher)
    }

    #[inline]
    pub(crate) fn without(self, message: Id) -> Self {
        self.iter()
            .filter(|other| *other != message)
            .fold(Self::EMPTY, Self::with)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct State {
    pub(crate) cluster: Cluster,
    pub(crate) delayed: Delayed,
}

/// A hash that is the same on every machine. Its factor is 2⁶⁴ divided by the golden ratio.
#[inline]
pub(crate) fn hash(words: &[Id]) -> u64 {
    words.iter().fold(1, |sum: u64, word| {
        let product = (sum ^ u64::from(*word)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        product ^ (product >> 32)
    })
}

/// Whether one list begins with the other. `==` would call `memcmp`, which is slower for so few words.
#[inline]
pub(crate) fn agree(one: &[Id], other: &[Id]) -> bool {
    one.iter().zip(other).all(|(left, right)| left == right)
}
