//! Hashes, sets and sorted sets whose copies share what does not change.

use bytes::Bytes;
use imbl::OrdMap;

use glassraft_world::promises::maps_stay_equal;

/// Fields with their values, in the order in which they were added.
pub(crate) type Hash = Table<Bytes>;

/// Members, in the order in which they were added.
pub(crate) type Set = Table<()>;

/// Members with their scores, lowest first.
pub(crate) type SortedSet = Table<f64>;

/// What a table holds for each name.
pub(crate) trait Ranked: Clone + PartialEq {
    /// Where the name belongs, unless the order of arrival decides that.
    fn rank(&self) -> Option<u64> {
        None
    }
}

impl Ranked for Bytes {}

impl Ranked for () {}

impl Ranked for f64 {
    /// The bits, rearranged so that they are ordered as by [`f64::total_cmp`].
    fn rank(&self) -> Option<u64> {
        Some(if self.is_sign_negative() {
            !self.to_bits()
        } else {
            self.to_bits() | (1 << 63)
        })
    }
}

/// Names with their values, ordered by rank and then by name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Table<V> {
    rows: OrdMap<(u64, Bytes), V>,
    /// The rank of each name in `rows`.
    ranks: OrdMap<Bytes, u64>,
}

impl<V: Ranked> Table<V> {
    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = (&Bytes, &V)> {
        self.rows.iter().map(|((_, name), value)| (name, value))
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &Bytes> {
        self.iter().map(|(name, _)| name)
    }

    pub(crate) fn contains(&self, name: &Bytes) -> bool {
        self.ranks.contains_key(name)
    }

    pub(crate) fn get(&self, name: &Bytes) -> Option<&V> {
        self.rows.get(&(*self.ranks.get(name)?, name.clone()))
    }

    /// Sets the value of a name. Returns whether the name is new.
    pub(crate) fn insert(&mut self, name: &Bytes, value: V) -> bool {
        let old = self.ranks.get(name).copied();
        let next = self.rows.get_max().map_or(0, |((last, _), _)| last + 1);
        let rank = value.rank().or(old).unwrap_or(next);
        if old != Some(rank) {
            self.remove(name);
            self.ranks.insert(name.clone(), rank);
        }
        self.rows.insert((rank, name.clone()), value);
        old.is_none()
    }

    /// Removes names. Returns how many of them were there.
    pub(crate) fn remove_all<'a>(&mut self, names: impl IntoIterator<Item = &'a Bytes>) -> usize {
        names
            .into_iter()
            .filter_map(|name| self.remove(name))
            .count()
    }

    fn remove(&mut self, name: &Bytes) -> Option<V> {
        let rank = self.ranks.remove(name)?;
        self.rows.remove(&(rank, name.clone()))
    }

    /// Whether two equal tables have undergone the same changes.
    pub(super) fn change_alike(before: [&Self; 2], now: [&Self; 2]) -> bool {
        maps_stay_equal(before, now, |table| &table.rows)
    }
}

impl<V: Ranked> PartialEq for Table<V> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<'a> FromIterator<&'a Bytes> for Set {
    fn from_iter<I: IntoIterator<Item = &'a Bytes>>(members: I) -> Self {
        let mut set = Self::default();
        for member in members {
            set.insert(member, ());
        }
        set
    }
}
