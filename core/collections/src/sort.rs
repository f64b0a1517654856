//! One copy of the standard library's sorting for all types: it sorts positions, and then the items follow.

use std::cmp::Ordering;

use smallvec::SmallVec;

/// For each position, the one whose item belongs there. Lists of nodes need no allocation.
type Sources = SmallVec<[usize; 32]>;

/// Stable sorting that compares through a trait object.
pub trait DynSort<T> {
    /// Like [`slice::sort`].
    fn sort_dyn(&mut self)
    where
        T: Ord;

    /// Like [`slice::sort_by`].
    fn sort_dyn_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_key`].
    fn sort_dyn_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);

    /// Like [`slice::sort_by_cached_key`].
    fn sort_dyn_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> DynSort<T> for [T] {
    fn sort_dyn(&mut self)
    where
        T: Ord,
    {
        sort(self, &mut T::cmp);
    }

    fn sort_dyn_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        sort(self, &mut compare);
    }

    fn sort_dyn_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        sort(self, &mut |one, other| key(one).cmp(&key(other)));
    }

    fn sort_dyn_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys = Vec::from_iter(self.iter().map(key));
        let sources = sources(self.len(), &mut |one, other| keys[one].cmp(&keys[other]));
        arrange(sources, &mut |one, other| self.swap(one, other));
    }
}

fn sort<T>(items: &mut [T], compare: &mut dyn FnMut(&T, &T) -> Ordering) {
    let sources = sources(items.len(), &mut |one, other| {
        compare(&items[one], &items[other])
    });
    arrange(sources, &mut |one, other| items.swap(one, other));
}

fn sources(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Sources {
    let mut sources = Sources::from_iter(0..count);
    sources.sort_by(|one, other| compare(*one, *other));
    sources
}

/// Follows each cycle of the permutation, and marks the positions that are done as their own source.
fn arrange(mut sources: Sources, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut position = start;
        while sources[position] != start {
            let source = std::mem::replace(&mut sources[position], position);
            swap(position, source);
            position = source;
        }
        sources[position] = position;
    }
}
