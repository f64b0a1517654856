//! The times at which sessions end, kept so that an event does not have to visit all of them.

use std::any::TypeId;
use std::cell::OnceCell;
use std::fmt;

use imbl::ordmap::DiffItem;
use imbl::{OrdMap, OrdSet};

use glassraft_base::{Contents, Fact, KeyStore, LocalTime, Micros, NodeContents};

/// A time for each key, in ms on a node's clock.
#[derive(Clone, Debug)]
pub struct Deadlines<K: Ord> {
    by_key: OrdMap<K, u64>,
    by_time: OrdSet<(u64, K)>,
}

impl<K: Ord> Default for Deadlines<K> {
    fn default() -> Self {
        Self {
            by_key: OrdMap::new(),
            by_time: OrdSet::new(),
        }
    }
}

impl<K: Ord + Clone> Deadlines<K> {
    /// Whether the key has a deadline.
    pub fn contains(&self, key: &K) -> bool {
        self.by_key.contains_key(key)
    }

    /// Sets or moves the deadline of a key.
    pub fn insert(&mut self, key: K, at_ms: u64) {
        if let Some(old_ms) = self.by_key.insert(key.clone(), at_ms) {
            self.by_time.remove(&(old_ms, key.clone()));
        }
        self.by_time.insert((at_ms, key));
    }

    /// Removes the deadline of a key, if it has one.
    pub fn remove(&mut self, key: &K) {
        if let Some(at_ms) = self.by_key.remove(key) {
            self.by_time.remove(&(at_ms, key.clone()));
        }
    }

    /// The earliest deadline.
    pub fn next_ms(&self) -> Option<u64> {
        self.by_time.get_min().map(|(at_ms, _)| *at_ms)
    }

    /// The keys whose deadlines have been reached, in ascending order.
    pub fn due(&self, now_ms: u64) -> Vec<K> {
        let due = self.by_time.iter().take_while(|(at, _)| *at <= now_ms);
        let mut keys: Vec<K> = due.map(|(_, key)| key.clone()).collect();
        keys.sort();
        keys
    }
}

impl<K: Ord + Clone> FromIterator<(K, u64)> for Deadlines<K> {
    fn from_iter<I: IntoIterator<Item = (K, u64)>>(pairs: I) -> Self {
        let mut deadlines = Self::default();
        for (key, at_ms) in pairs {
            deadlines.insert(key, at_ms);
        }
        deadlines
    }
}

/// Contents with a list of deadlines, on which neither their summary, their values nor their readiness depends.
pub trait ListsDeadlines: NodeContents + Clone {
    /// What a deadline belongs to.
    type Key: Ord + Clone;

    /// Whether the deadline of this key belongs in the list.
    fn lists(&self, _: &Self::Key) -> bool {
        true
    }

    /// Fills the list with deadlines in virtual time.
    fn set_deadlines(&mut self, deadlines: impl Iterator<Item = (Self::Key, Micros)>);

    /// Whether frames would show the same, apart from the list.
    fn is_otherwise_same(&self, other: &Self) -> bool;
}

/// Contents whose list of deadlines is only built when it is read. Until then, frames share the deadlines.
pub struct LazyContents<C: ListsDeadlines> {
    unlisted: C,
    deadlines: OrdMap<C::Key, u64>,
    time: LocalTime,
    full: OnceCell<Box<C>>,
}

impl<C: ListsDeadlines> LazyContents<C> {
    /// Combines contents whose list is empty with the node's deadlines and its clock.
    pub fn new(unlisted: C, deadlines: Option<&Deadlines<C::Key>>, time: LocalTime) -> Self {
        Self {
            unlisted,
            deadlines: deadlines.map(|all| all.by_key.clone()).unwrap_or_default(),
            time,
            full: OnceCell::new(),
        }
    }

    /// [`Contents::get`] for a caller that does not need the list, which may therefore be empty.
    pub fn unlisted(contents: &Contents) -> Option<&C> {
        let lazy = contents.get::<Self>();
        lazy.map(|it| &it.unlisted).or_else(|| contents.get())
    }

    /// Whether frames would show the same.
    pub fn is_same_as(&self, other: &Self) -> bool {
        if !self.unlisted.is_otherwise_same(&other.unlisted) {
            return false;
        }
        if self.time != other.time {
            return self.list().eq(other.list());
        }
        self.deadlines.diff(&other.deadlines).all(|change| {
            let (DiffItem::Add(key, _)
            | DiffItem::Update { new: (key, _), .. }
            | DiffItem::Remove(key, _)) = change;
            self.listed(key) == other.listed(key)
        })
    }

    fn listed(&self, key: &C::Key) -> Option<Micros> {
        let at_ms = self.deadlines.get(key)?;
        self.unlisted
            .lists(key)
            .then(|| self.time.when(at_ms * 1_000))
    }

    fn list(&self) -> impl Iterator<Item = (C::Key, Micros)> {
        let keys = self.deadlines.keys();
        keys.filter_map(|key| Some((key.clone(), self.listed(key)?)))
    }

    fn full(&self) -> &C {
        if self.deadlines.is_empty() {
            return &self.unlisted;
        }
        self.full.get_or_init(|| {
            let mut full = self.unlisted.clone();
            full.set_deadlines(self.list());
            Box::new(full)
        })
    }
}

impl<C: ListsDeadlines> fmt::Debug for LazyContents<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.full().fmt(f)
    }
}

impl<C: ListsDeadlines> NodeContents for LazyContents<C> {
    fn summary(&self) -> String {
        self.unlisted.summary()
    }

    fn facts(&self, max: usize) -> Vec<Fact> {
        self.full().facts(max)
    }

    fn key_store(&self) -> Option<&dyn KeyStore> {
        self.unlisted.key_store()
    }

    fn value(&self, key: &str) -> Option<String> {
        self.unlisted.value(key)
    }

    fn is_ready(&self) -> bool {
        self.unlisted.is_ready()
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        self.full().equals(other)
    }

    fn in_full(&self) -> Option<&dyn NodeContents> {
        Some(self.full())
    }

    fn full_type(&self) -> Option<TypeId> {
        Some(TypeId::of::<C>())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The contents of some system, which each number makes a different type.
    #[derive(Clone, Debug)]
    struct Sample<const SYSTEM: u8>(Vec<(u8, Micros)>);

    impl<const SYSTEM: u8> NodeContents for Sample<SYSTEM> {
        fn summary(&self) -> String {
            String::new()
        }

        fn facts(&self, _: usize) -> Vec<Fact> {
            Vec::new()
        }

        fn value(&self, _: &str) -> Option<String> {
            None
        }

        fn is_ready(&self) -> bool {
            true
        }

        fn equals(&self, _: &dyn NodeContents) -> bool {
            false
        }
    }

    impl ListsDeadlines for Sample<1> {
        type Key = u8;

        fn set_deadlines(&mut self, deadlines: impl Iterator<Item = (u8, Micros)>) {
            self.0 = deadlines.collect();
        }

        fn is_otherwise_same(&self, _: &Self) -> bool {
            true
        }
    }

    /// Each event asks whether its contents are those of another system, which must not cost a walk through all deadlines.
    #[test]
    fn the_list_is_built_only_for_a_caller_that_asks_for_its_type() {
        let deadlines = Deadlines::from_iter([(7, 5)]);
        let time = LocalTime::default();
        let contents = Contents::new(LazyContents::new(
            Sample::<1>(Vec::new()),
            Some(&deadlines),
            time,
        ));
        let lazy = contents.get::<LazyContents<Sample<1>>>().unwrap();
        assert!(contents.get::<Sample<2>>().is_none());
        assert!(lazy.full.get().is_none());
        assert_eq!(contents.get::<Sample<1>>().unwrap().0, [(7, 5_000)]);
    }
}
