//! The keys of a server with their values.

mod collections;
mod numbers;
mod strings;
mod value;

pub(super) use numbers::{parse, parse_float, score_text, sum_text};
pub(super) use strings::IncrementError;
pub use value::{Entry, Value};

use std::sync::Arc;

use bytes::Bytes;
use imbl::{OrdMap, OrdSet};

use glassraft_world::promises::{Replicated, maps_stay_equal};

/// The keys of a server. Copies share what does not change.
///
/// Keys that have expired stay until they are deleted: a primary does so when it meets them, and a
/// replica only when its primary says so. Until then, reads hide them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Keyspace {
    entries: OrdMap<Bytes, Arc<Entry>>,
    /// The time and the key of each entry that expires.
    expiries: OrdSet<(u64, Bytes)>,
}

impl Replicated for Keyspace {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        maps_stay_equal(before, now, |keys| &keys.entries)
    }
}

/// The command is meant for another kind of value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WrongType;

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
        let entry = self.entries.get(key).map(Arc::as_ref);
        entry.filter(|entry| !entry.has_expired(now_ms))
    }

    /// All keys that have not expired, in the order of their bytes.
    pub fn iter(&self, now_ms: u64) -> impl Iterator<Item = (&Bytes, &Entry)> {
        let entries = self.entries.iter().map(|(key, entry)| (key, &**entry));
        entries.filter(move |(_, entry)| !entry.has_expired(now_ms))
    }

    pub(super) fn set(&mut self, key: Bytes, entry: Entry) {
        let expires_at_ms = entry.expires_at_ms;
        let old = self.entries.insert(key.clone(), Arc::new(entry));
        self.move_expiry(key, old.and_then(|old| old.expires_at_ms), expires_at_ms);
    }

    /// Deletes a key. Returns whether it was there.
    pub(super) fn delete(&mut self, key: &[u8]) -> bool {
        let Some((name, old)) = self.entries.remove_with_key(key) else {
            return false;
        };
        self.move_expiry(name, old.expires_at_ms, None);
        true
    }

    /// The keys that have expired at `now_ms`, in the order of their bytes.
    pub(super) fn expired(&self, now_ms: u64) -> Vec<Bytes> {
        let due = self.expiries.iter().take_while(|(at, _)| *at <= now_ms);
        let mut keys: Vec<Bytes> = due.map(|(_, key)| key.clone()).collect();
        keys.sort_unstable();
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
        let entry = Entry {
            value: old.value.clone(),
            expires_at_ms,
        };
        self.set(name.clone(), entry);
        true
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
        empty: Value,
        change: impl FnOnce(&mut Value) -> Result<R, WrongType>,
    ) -> Result<R, WrongType> {
        let mut entry = self
            .entries
            .get(key)
            .map(Arc::as_ref)
            .cloned()
            .unwrap_or(Entry {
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
