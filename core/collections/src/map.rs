//! A map as a sorted list that is cut into short chunks, so that an insertion moves few entries.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::iter::{Flatten, Map};
use std::ops::{Bound, Index, RangeBounds};
use std::{fmt, mem, slice, vec};

use serde::de::{MapAccess, Visitor};
use serde::ser::SerializeMap as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::iter::{Iter, Position};

/// The most entries of a chunk.
const MAX_CHUNK: usize = 64;

/// The entries of a map, with values that can be changed.
type IterMut<'a, K, V> =
    Map<Flatten<slice::IterMut<'a, Vec<(K, V)>>>, fn(&'a mut (K, V)) -> (&'a K, &'a mut V)>;

/// A map that keeps its keys in order, like `BTreeMap`.
#[derive(Clone)]
pub struct SortedMap<K, V> {
    /// None of them is empty, and the keys ascend through all of them.
    chunks: Vec<Vec<(K, V)>>,
    len: usize,
}

impl<K, V> SortedMap<K, V> {
    /// An empty map.
    pub const fn new() -> Self {
        Self {
            chunks: Vec::new(),
            len: 0,
        }
    }

    /// The number of entries.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there is no entry.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Removes all entries.
    pub fn clear(&mut self) {
        *self = Self::new();
    }

    /// The entries in order.
    pub fn iter(&self) -> Iter<'_, K, V, (&K, &V)> {
        self.parts(|(key, value)| (key, value))
    }

    /// The keys in order.
    pub fn keys(&self) -> Iter<'_, K, V, &K> {
        self.parts(|(key, _)| key)
    }

    /// The values in the order of their keys.
    pub fn values(&self) -> Iter<'_, K, V, &V> {
        self.parts(|(_, value)| value)
    }

    /// The entries in order, with values that can be changed.
    pub fn iter_mut(&mut self) -> IterMut<'_, K, V> {
        let entries = self.chunks.iter_mut().flatten();
        entries.map(|(key, value)| (&*key, value))
    }

    /// The values in the order of their keys, which can be changed.
    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> {
        self.chunks.iter_mut().flatten().map(|(_, value)| value)
    }

    /// Takes the keys in order.
    pub fn into_keys(self) -> impl DoubleEndedIterator<Item = K> {
        self.into_iter().map(|(key, _)| key)
    }

    /// Takes the values in the order of their keys.
    pub fn into_values(self) -> impl DoubleEndedIterator<Item = V> {
        self.into_iter().map(|(_, value)| value)
    }

    /// The entry with the least key.
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }

    /// The entry with the greatest key.
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.iter().next_back()
    }

    /// Removes the entry with the least key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        if self.is_empty() {
            return None;
        }
        Some(self.remove_at(Position::default()))
    }

    /// Removes the entry with the greatest key.
    pub fn pop_last(&mut self) -> Option<(K, V)> {
        let index = self.chunks.last()?.len() - 1;
        let chunk = self.chunks.len() - 1;
        Some(self.remove_at(Position { chunk, index }))
    }

    /// Keeps the entries that pass a test, which sees them in order.
    pub fn retain(&mut self, mut keeps: impl FnMut(&K, &mut V) -> bool) {
        self.retain_dyn(&mut keeps);
    }

    /// Removes the entries whose values pass a test, and returns those values in order.
    pub fn take_values_if(&mut self, mut is_taken: impl FnMut(&V) -> bool) -> Vec<V> {
        let mut taken = Vec::new();
        self.chunks.retain_mut(|chunk| {
            let entries = chunk.extract_if(.., |(_, value)| is_taken(value));
            taken.extend(entries.map(|(_, value)| value));
            !chunk.is_empty()
        });
        self.len -= taken.len();
        taken
    }

    fn retain_dyn(&mut self, keeps: &mut dyn FnMut(&K, &mut V) -> bool) {
        self.len = 0;
        self.chunks.retain_mut(|chunk| {
            chunk.retain_mut(|(key, value)| keeps(key, value));
            self.len += chunk.len();
            !chunk.is_empty()
        });
    }

    fn parts<'a, T>(&'a self, part: fn(&'a (K, V)) -> T) -> Iter<'a, K, V, T> {
        Iter {
            chunks: &self.chunks,
            front: Position::default(),
            back: Position::start_of(self.chunks.len()),
            part,
        }
    }

    fn at(&mut self, position: Position) -> &mut V {
        &mut self.chunks[position.chunk][position.index].1
    }

    /// Inserts an entry before the one at a position, and returns its value.
    fn insert_at(&mut self, mut position: Position, entry: (K, V)) -> &mut V {
        let Position { chunk, index } = &mut position;
        // Keys often ascend, and then every chunk becomes full.
        if *index == 0 && *chunk > 0 && self.chunks[*chunk - 1].len() < MAX_CHUNK {
            *chunk -= 1;
            *index = self.chunks[*chunk].len();
        } else if *chunk == self.chunks.len() {
            self.chunks.push(Vec::new());
        } else if self.chunks[*chunk].len() == MAX_CHUNK {
            let half = self.chunks[*chunk].split_off(MAX_CHUNK / 2);
            self.chunks.insert(*chunk + 1, half);
            *chunk += *index / (MAX_CHUNK / 2);
            *index %= MAX_CHUNK / 2;
        }
        self.chunks[*chunk].insert(*index, entry);
        self.len += 1;
        self.at(position)
    }

    fn remove_at(&mut self, position: Position) -> (K, V) {
        let chunk = &mut self.chunks[position.chunk];
        let entry = chunk.remove(position.index);
        if chunk.is_empty() {
            self.chunks.remove(position.chunk);
        }
        self.len -= 1;
        entry
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The entry of a key.
    pub fn get_key_value<Q: Ord + ?Sized>(&self, key: &Q) -> Option<(&K, &V)>
    where
        K: Borrow<Q>,
    {
        let Position { chunk, index } = self.find(key).ok()?;
        let (found, value) = &self.chunks[chunk][index];
        Some((found, value))
    }

    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let Ok(Position { chunk, index }) = self.find(key) else {
            return None;
        };
        Some(&self.chunks[chunk][index].1)
    }

    /// The value of a key, which can be changed.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let position = self.find(key).ok()?;
        Some(self.at(position))
    }

    /// Whether a key has a value.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// Sets the value of a key, and returns the one that it had.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok(position) => Some(mem::replace(self.at(position), value)),
            Err(position) => {
                self.insert_at(position, (key, value));
                None
            }
        }
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let position = self.find(key).ok()?;
        Some(self.remove_at(position).1)
    }

    /// The place of a key, where a value can be put if there is none.
    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        let found = self.find(&key);
        Entry {
            map: self,
            key,
            found,
        }
    }

    /// The entries whose keys are in a range. One that ends before it starts is empty.
    pub fn range<Q: Ord + ?Sized>(&self, range: impl RangeBounds<Q>) -> Iter<'_, K, V, (&K, &V)>
    where
        K: Borrow<Q>,
    {
        self.narrow(self.iter(), range.start_bound(), range.end_bound())
    }

    /// Removes and returns the entries from a key on.
    pub fn split_off<Q: Ord + ?Sized>(&mut self, key: &Q) -> Self
    where
        K: Borrow<Q>,
    {
        let Position { chunk, index } = self.first_from(key);
        let mut chunks = self.chunks.split_off(chunk);
        if index > 0 {
            let later = chunks[0].split_off(index);
            self.chunks.push(mem::replace(&mut chunks[0], later));
        }
        let len = chunks.iter().map(Vec::len).sum();
        self.len -= len;
        Self { chunks, len }
    }

    pub(crate) fn narrow<'a, Q: Ord + ?Sized, T>(
        &self,
        mut all: Iter<'a, K, V, T>,
        start: Bound<&Q>,
        end: Bound<&Q>,
    ) -> Iter<'a, K, V, T>
    where
        K: Borrow<Q>,
    {
        all.front = match start {
            Bound::Included(key) => self.first_from(key),
            Bound::Excluded(key) => self.first_after(key),
            Bound::Unbounded => all.front,
        };
        let back = match end {
            Bound::Included(key) => self.first_after(key),
            Bound::Excluded(key) => self.first_from(key),
            Bound::Unbounded => all.back,
        };
        all.back = back.max(all.front);
        all
    }

    fn first_from<Q: Ord + ?Sized>(&self, key: &Q) -> Position
    where
        K: Borrow<Q>,
    {
        let (Ok(position) | Err(position)) = self.find(key);
        position
    }

    fn first_after<Q: Ord + ?Sized>(&self, key: &Q) -> Position
    where
        K: Borrow<Q>,
    {
        match self.find(key) {
            Ok(position) => position.next(self.chunks[position.chunk].len()),
            Err(position) => position,
        }
    }

    /// The position of a key, or else that of the next greater one.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<Position, Position>
    where
        K: Borrow<Q>,
    {
        let ends_before =
            |entries: &Vec<(K, V)>| entries[entries.len() - 1].0.borrow().cmp(key).is_lt();
        let chunk = self.chunks.partition_point(ends_before);
        if chunk == self.chunks.len() {
            return Err(Position::start_of(chunk));
        }
        match self.chunks[chunk].binary_search_by(|(other, _)| other.borrow().cmp(key)) {
            Ok(index) => Ok(Position { chunk, index }),
            Err(index) => Err(Position { chunk, index }),
        }
    }
}

/// The place of a key in a map.
pub struct Entry<'a, K, V> {
    map: &'a mut SortedMap<K, V>,
    key: K,
    found: Result<Position, Position>,
}

impl<'a, K, V> Entry<'a, K, V> {
    /// Changes the value of the key if there is one.
    pub fn and_modify(self, change: impl FnOnce(&mut V)) -> Self {
        if let Ok(position) = self.found {
            change(self.map.at(position));
        }
        self
    }

    /// The value of the key, which is made from the key if there is none.
    pub fn or_insert_with_key(self, make: impl FnOnce(&K) -> V) -> &'a mut V {
        match self.found {
            Ok(position) => self.map.at(position),
            Err(position) => {
                let value = make(&self.key);
                self.map.insert_at(position, (self.key, value))
            }
        }
    }

    /// The value of the key, which is made first if there is none.
    pub fn or_insert_with(self, make: impl FnOnce() -> V) -> &'a mut V {
        self.or_insert_with_key(|_| make())
    }

    /// The value of the key, or else this one.
    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }

    /// The value of the key, or else the default.
    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self).finish()
    }
}

/// Equal maps may be cut differently, so this and the following traits go by the entries.
impl<K: PartialEq, V: PartialEq> PartialEq for SortedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other)
    }
}

impl<K: Eq, V: Eq> Eq for SortedMap<K, V> {}

impl<K: Ord, V: Ord> PartialOrd for SortedMap<K, V> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<K: Ord, V: Ord> Ord for SortedMap<K, V> {
    fn cmp(&self, other: &Self) -> Ordering {
        self.iter().cmp(other)
    }
}

impl<K: Hash, V: Hash> Hash for SortedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len.hash(state);
        for entry in self {
            entry.hash(state);
        }
    }
}

impl<K: Serialize, V: Serialize> Serialize for SortedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // Some formats need the length first, which the iterator does not know.
        let mut map = serializer.serialize_map(Some(self.len))?;
        for (key, value) in self {
            map.serialize_entry(key, value)?;
        }
        map.end()
    }
}

impl<'de, K: Ord + Deserialize<'de>, V: Deserialize<'de>> Deserialize<'de> for SortedMap<K, V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Filling(Self::new()))
    }
}

/// A map that is being read.
struct Filling<K, V>(SortedMap<K, V>);

impl<'de, K: Ord + Deserialize<'de>, V: Deserialize<'de>> Visitor<'de> for Filling<K, V> {
    type Value = SortedMap<K, V>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a map")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut entries: A) -> Result<Self::Value, A::Error> {
        while let Some((key, value)) = entries.next_entry()? {
            self.0.insert(key, value);
        }
        Ok(self.0)
    }
}

impl<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V> Index<&Q> for SortedMap<K, V> {
    type Output = V;

    #[track_caller]
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the map has the key")
    }
}

impl<K: Ord, V> Extend<(K, V)> for SortedMap<K, V> {
    fn extend<I: IntoIterator<Item = (K, V)>>(&mut self, entries: I) {
        for (key, value) in entries {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Self::new();
        map.extend(entries);
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        Self::from_iter(entries)
    }
}

impl<K, V> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = Flatten<vec::IntoIter<Vec<(K, V)>>>;

    fn into_iter(self) -> Self::IntoIter {
        self.chunks.into_iter().flatten()
    }
}

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V, Self::Item>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a, K, V> IntoIterator for &'a mut SortedMap<K, V> {
    type Item = (&'a K, &'a mut V);
    type IntoIter = IterMut<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter_mut()
    }
}
