//! A list whose copies share what does not change.

use std::ops::Range;

use bytes::Bytes;
use imbl::OrdMap;

use glassraft_world::promises::maps_stay_equal;

/// The number of a new list's first item, which leaves room on both sides.
const MIDDLE: u64 = u64::MAX / 2;

/// Items under consecutive numbers. Unlike a persistent vector, a map can tell how two of its versions differ.
#[derive(Clone, Debug, Default)]
pub(crate) struct List(OrdMap<u64, Bytes>);

impl List {
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Bytes> {
        self.0.values()
    }

    pub(crate) fn get(&self, place: usize) -> Option<&Bytes> {
        self.0.get(&self.number(place))
    }

    pub(crate) fn range(&self, places: Range<usize>) -> impl Iterator<Item = &Bytes> {
        places.filter_map(|place| self.get(place))
    }

    /// The places that hold an item, in ascending order.
    pub(crate) fn places_of(&self, item: &Bytes) -> Vec<usize> {
        let found = self.iter().enumerate().filter(|(_, known)| *known == item);
        found.map(|(place, _)| place).collect()
    }

    /// Replaces an item, or adds one if `place` is the length.
    pub(crate) fn set(&mut self, place: usize, item: Bytes) {
        self.0.insert(self.number(place), item);
    }

    pub(crate) fn push_front(&mut self, item: Bytes) {
        self.0.insert(self.number(0) - 1, item);
    }

    pub(crate) fn push_back(&mut self, item: Bytes) {
        self.set(self.len(), item);
    }

    pub(crate) fn pop_front(&mut self) -> Option<Bytes> {
        self.0.remove(&self.number(0))
    }

    pub(crate) fn pop_back(&mut self) -> Option<Bytes> {
        self.0.remove(&self.number(self.len().checked_sub(1)?))
    }

    /// Whether two equal lists have undergone the same changes.
    pub(super) fn change_alike(before: [&Self; 2], now: [&Self; 2]) -> bool {
        before[0].number(0) == before[1].number(0) && maps_stay_equal(before, now, |list| &list.0)
    }

    fn number(&self, place: usize) -> u64 {
        self.0.get_min().map_or(MIDDLE, |(first, _)| *first) + place as u64
    }
}

impl PartialEq for List {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl FromIterator<Bytes> for List {
    fn from_iter<I: IntoIterator<Item = Bytes>>(items: I) -> Self {
        Self((MIDDLE..).zip(items).collect())
    }
}
