//! What the stores of all systems need in order to say which keys have changed, and which entries wrote them.

use bytes::Bytes;
use imbl::OrdMap;

use crate::promises::changed_keys;

/// The maximum number of stretches in [`EntryIndexes`]. The numbers of older ones have no known index.
const MAX_STRETCHES: usize = 10_000;

/// The keys in which a map differs from an earlier state of itself, or all of its keys if there is none.
pub fn keys_changed<K: Ord, V: PartialEq>(
    earlier: Option<&OrdMap<K, V>>,
    now: &OrdMap<K, V>,
    bytes: fn(&K) -> &[u8],
) -> Vec<Bytes> {
    let copy = |key| Bytes::copy_from_slice(bytes(key));
    match earlier {
        Some(before) => changed_keys(before, now).map(copy).collect(),
        None => now.keys().map(copy).collect(),
    }
}

/// The index in the log for each number that a store gives its changes, such as a revision or a zxid.
///
/// Both usually rise together, so only the first pair of each such stretch is kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EntryIndexes(OrdMap<u64, u64>);

impl EntryIndexes {
    /// The index for a number that has been recorded.
    #[must_use]
    pub fn get(&self, number: u64) -> Option<u64> {
        let (first, index) = self.0.get_prev(&number)?;
        Some(index + (number - first))
    }

    /// Records the index for a number. If that contradicts what was recorded, all higher numbers are forgotten.
    pub fn record(&mut self, number: u64, index: u64) {
        if self.get(number) == Some(index) {
            return;
        }
        while let Some(&(later, _)) = self.0.get_max().filter(|(first, _)| *first > number) {
            self.0.remove(&later);
        }
        self.0.insert(number, index);
        if self.0.len() > MAX_STRETCHES {
            self.0 = self.0.without_min().1;
        }
    }
}
