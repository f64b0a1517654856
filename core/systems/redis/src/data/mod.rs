//! The keys of a server with their values.

mod collections;
mod list;
mod numbers;
mod stored_value;
mod strings;
mod table;
mod value;

pub(super) use list::List;
pub(super) use numbers::{parse, parse_float, score_text, sum_text};
pub(super) use stored_value::{Data, Stored};
pub(super) use strings::IncrementError;
pub(super) use table::{Hash, Set, SortedSet};
pub use value::{Entry, Value};

use std::any::Any;
use std::fmt;
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use imbl::{OrdMap, OrdSet};

use glassraft_base::KeyStore;
use glassraft_world::keys_changed;
use glassraft_world::promises::{Replicated, changed_keys};

/// The keys of a server. Copies share what does not change.
///
/// Keys that have expired stay until they are deleted: a primary does so when it meets them, and a
/// replica only when its primary says so. Until then, reads hide them.
#[derive(Clone, Debug, Default)]
pub struct Keyspace {
    entries: OrdMap<Bytes, Arc<Version>>,
    /// The time and the key of each entry that expires.
    expiries: OrdSet<(u64, Bytes)>,
}

/// What a key holds between two changes.
struct Version {
    stored: Stored,
    /// The public form of `stored`, which is made only if a user of the library asks for it.
    entry: OnceLock<Entry>,
    /// The number of the write that has made this version.
    written_at: OnceLock<u64>,
}

impl Version {
    fn entry(&self) -> &Entry {
        self.entry.get_or_init(|| Entry {
            value: self.stored.value.to_value(),
            expires_at_ms: self.stored.expires_at_ms,
        })
    }
}

/// A version equals only itself, so that changed keys are found without reading their values.
impl PartialEq for Version {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl fmt::Debug for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.entry().fmt(f)
    }
}

impl PartialEq for Keyspace {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len()
            && changed_keys(&self.entries, &other.entries)
                .all(|key| self.kept(key) == other.kept(key))
    }
}

impl Replicated for Keyspace {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        let mut changed =
            (0..2).flat_map(|node| changed_keys(&before[node].entries, &now[node].entries));
        changed.all(|key| {
            match (
                before.map(|keys| keys.kept(key)),
                now.map(|keys| keys.kept(key)),
            ) {
                ([Some(a), Some(b)], [Some(c), Some(d)])
                    if Stored::change_alike([a, b], [c, d]) =>
                {
                    true
                }
                (_, [one, other]) => one == other,
            }
        })
    }
}

/// The command is meant for another kind of value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WrongType;

impl KeyStore for Keyspace {
    fn keys_changed_since(&self, earlier: Option<&dyn Any>) -> Vec<Bytes> {
        let before = earlier.and_then(|store| store.downcast_ref::<Self>());
        keys_changed(before.map(|store| &store.entries), &self.entries, |key| key)
    }

    fn written_at(&self, key: &str) -> Option<u64> {
        self.entries.get(key.as_bytes())?.written_at.get().copied()
    }
}

impl Keyspace {
    /// The number of keys, those that have expired included.
    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there is no key.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The key's entry, unless it has expired at `now_ms`.
    #[must_use]
    pub fn get(&self, key: &[u8], now_ms: u64) -> Option<&Entry> {
        let version = self.entries.get(key)?;
        (!version.stored.has_expired(now_ms)).then(|| version.entry())
    }

    /// All keys that have not expired, in the order of their bytes.
    pub fn iter(&self, now_ms: u64) -> impl Iterator<Item = (&Bytes, &Entry)> {
        self.versions(now_ms)
            .map(|(key, version)| (key, version.entry()))
    }

    /// Like [`Self::get`], but without copying the elements of a collection.
    pub(super) fn stored(&self, key: &[u8], now_ms: u64) -> Option<&Stored> {
        self.kept(key).filter(|stored| !stored.has_expired(now_ms))
    }

    /// Like [`Self::iter`], but without copying the elements of collections.
    pub(super) fn all_stored(&self, now_ms: u64) -> impl Iterator<Item = (&Bytes, &Stored)> {
        self.versions(now_ms)
            .map(|(key, version)| (key, &version.stored))
    }

    fn versions(&self, now_ms: u64) -> impl Iterator<Item = (&Bytes, &Arc<Version>)> {
        self.entries
            .iter()
            .filter(move |(_, version)| !version.stored.has_expired(now_ms))
    }

    /// What a key holds, even if it has expired.
    fn kept(&self, key: &[u8]) -> Option<&Stored> {
        self.entries.get(key).map(|version| &version.stored)
    }

    pub(super) fn set(&mut self, key: Bytes, stored: Stored) {
        let expires_at_ms = stored.expires_at_ms;
        let version = Version {
            stored,
            entry: OnceLock::new(),
            written_at: OnceLock::new(),
        };
        let old = self.entries.insert(key.clone(), Arc::new(version));
        self.move_expiry(
            key,
            old.and_then(|old| old.stored.expires_at_ms),
            expires_at_ms,
        );
    }

    /// Deletes a key. Returns whether it was there.
    pub(super) fn delete(&mut self, key: &[u8]) -> bool {
        let Some((name, old)) = self.entries.remove_with_key(key) else {
            return false;
        };
        self.move_expiry(name, old.stored.expires_at_ms, None);
        true
    }

    /// The keys that have expired at `now_ms`, in the order of their bytes.
    pub(super) fn expired(&self, now_ms: u64) -> Vec<Bytes> {
        let due = self.expiries.iter().take_while(|(at, _)| *at <= now_ms);
        let mut keys: Vec<Bytes> = due.map(|(_, key)| key.clone()).collect();
        keys.sort();
        keys
    }

    /// The next time at which a key expires.
    pub(super) fn next_expiry(&self) -> Option<u64> {
        self.expiries.get_min().map(|(at, _)| *at)
    }

    /// Changes when a key expires. Returns whether the key is there.
    pub(super) fn set_expiry(&mut self, key: &[u8], expires_at_ms: Option<u64>) -> bool {
        let Some((name, old)) = self.entries.get_key_value(key) else {
            return false;
        };
        let entry = Stored {
            value: old.stored.value.clone(),
            expires_at_ms,
        };
        self.set(name.clone(), entry);
        true
    }

    /// Records the number of a write in the keys that it has changed, which are those among its arguments that have no number yet.
    pub(crate) fn note_write(&self, number: u64, arguments: &[Bytes]) {
        for version in arguments.iter().filter_map(|word| self.entries.get(word)) {
            version.written_at.get_or_init(|| number);
        }
    }

    fn move_expiry(&mut self, key: Bytes, from_ms: Option<u64>, to_ms: Option<u64>) {
        if let Some(at) = from_ms {
            self.expiries.remove(&(at, key.clone()));
        }
        if let Some(at) = to_ms {
            self.expiries.insert((at, key));
        }
    }

    /// Changes a value. A missing key begins with an empty one, and a collection that becomes empty is
    /// deleted.
    fn change<R>(
        &mut self,
        key: &Bytes,
        empty: Data,
        change: impl FnOnce(&mut Data) -> Result<R, WrongType>,
    ) -> Result<R, WrongType> {
        let mut entry = self.kept(key).cloned().unwrap_or(Stored {
            value: empty,
            expires_at_ms: None,
        });
        let result = change(&mut entry.value)?;
        if entry.value.is_empty() {
            self.delete(key);
        } else {
            self.set(key.clone(), entry);
        }
        Ok(result)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: Bytes = Bytes::from_static(b"key");

    type Add = fn(&mut Keyspace, Bytes) -> Result<(), WrongType>;

    const ADDITIONS: [Add; 4] = [
        |keys, item| keys.edit_list(&KEY, |list| list.push_back(item)),
        |keys, item| keys.edit_set(&KEY, |set| _ = set.insert(&item, ())),
        |keys, item| keys.edit_hash(&KEY, |hash| _ = hash.insert(&KEY, item)),
        |keys, item| keys.edit_scores(&KEY, |set| _ = set.insert(&item, 1.0)),
    ];

    /// Comparing only the changes gives the same result as comparing the public values.
    #[test]
    fn replicas_differ_exactly_if_their_collections_do() {
        for add in ADDITIONS {
            let with = |keys: &Keyspace, item: u32| {
                let mut changed = keys.clone();
                add(&mut changed, item.to_string().into()).unwrap();
                changed
            };
            let filled = || (0..300).fold(Keyspace::default(), |keys, item| with(&keys, item));
            let one = filled();
            let other = filled();
            let primary = with(&one, 300);
            for (replica, is_equal) in [
                (with(&other, 300), true),
                (with(&other, 301), false),
                (other.clone(), false),
            ] {
                assert_eq!(primary.get(&KEY, 0) == replica.get(&KEY, 0), is_equal);
                assert_eq!(primary == replica, is_equal);
                assert_eq!(
                    Keyspace::stay_equal([&one, &other], [&primary, &replica]),
                    is_equal
                );
            }
        }
    }
}
