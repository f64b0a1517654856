//! The keys of a server with their values.

mod collections;
mod numbers;
mod strings;
mod value;

pub(super) use numbers::{parse, parse_float, score_text, sum_text};
pub(super) use strings::IncrementError;
pub use value::{Entry, Value};

use bytes::Bytes;
use imbl::OrdMap;

/// The keys of a server. Copies share what does not change.
///
/// Keys that have expired stay until they are deleted: a primary does so when it meets them, and a
/// replica only when its primary says so. Until then, reads hide them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Keyspace {
    entries: OrdMap<Bytes, Entry>,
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
        let entry = self.entries.get(key);
        entry.filter(|entry| !entry.has_expired(now_ms))
    }

    /// All keys that have not expired, in the order of their bytes.
    pub fn iter(&self, now_ms: u64) -> impl Iterator<Item = (&Bytes, &Entry)> {
        let entries = self.entries.iter();
        entries.filter(move |(_, entry)| !entry.has_expired(now_ms))
    }

    pub(super) fn set(&mut self, key: Bytes, entry: Entry) {
        self.entries.insert(key, entry);
    }

    /// Deletes a key. Returns whether it was there.
    pub(super) fn delete(&mut self, key: &[u8]) -> bool {
        self.entries.remove(key).is_some()
    }

    /// The keys that have expired at `now_ms`.
    pub(super) fn expired(&self, now_ms: u64) -> Vec<Bytes> {
        let entries = self.entries.iter();
        let expired = entries.filter(|(_, entry)| entry.has_expired(now_ms));
        expired.map(|(key, _)| key.clone()).collect()
    }

    /// The next time at which a key expires.
    pub(super) fn next_expiry(&self) -> Option<u64> {
        let entries = self.entries.values();
        entries.filter_map(|entry| entry.expires_at_ms).min()
    }

    /// Changes when a key expires. Returns whether the key is there.
    pub(super) fn set_expiry(&mut self, key: &[u8], expires_at_ms: Option<u64>) -> bool {
        match self.entries.get_mut(key) {
            Some(entry) => {
                entry.expires_at_ms = expires_at_ms;
                true
            }
            None => false,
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
        let mut entry = self.entries.get(key).cloned().unwrap_or(Entry {
            value: empty,
            expires_at_ms: None,
        });
        let result = change(&mut entry.value)?;
        if entry.value.is_empty() {
            self.entries.remove(key)
        } else {
            self.entries.insert(key.clone(), entry)
        };
        Ok(result)
    }
}
