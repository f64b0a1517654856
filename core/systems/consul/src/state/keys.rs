//! The key-value store (`agent/consul/state/kvs.go`).

use std::any::Any;
use std::ops::Bound;
use std::rc::Rc;

use imbl::ordmap::DiffItem;
use imbl::{OrdMap, OrdSet};

use bytes::Bytes;
use glassraft_base::KeyStore;
use glassraft_world::keys_changed;
use glassraft_world::promises::{Replicated, maps_stay_equal};

use super::operation::{KeyOperation, Verb};

/// The maximum number of deleted keys that are remembered. Without them, the index of a prefix could go back.
const MAX_TOMBSTONES: usize = 1_000;

/// A key's entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyEntry {
    pub value: Rc<str>,
    /// A number for the client's own use.
    pub flags: u64,
    /// How often the lock of the key was taken. A plain put sets it back to 0.
    pub lock_index: u64,
    /// The session that holds the lock.
    pub session: Option<Rc<str>>,
    /// The index of the entry in the Raft log that created the key.
    pub create_index: u64,
    /// The index of the entry in the Raft log that changed the key last.
    pub modify_index: u64,
}

/// All keys. Copies share what does not change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keys {
    entries: OrdMap<Rc<str>, Rc<KeyEntry>>,
    /// The index at which a key was deleted.
    tombstones: OrdMap<Rc<str>, u64>,
    /// The entries of `tombstones`, oldest first.
    tombstones_by_age: OrdSet<(u64, Rc<str>)>,
    /// The session and the key of each entry that is locked.
    locks: OrdSet<(Rc<str>, Rc<str>)>,
    /// The index of the last change of any key.
    index: u64,
}

impl Replicated for Keys {
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
        now[0].index == now[1].index
            && maps_stay_equal(before, now, |keys| &keys.entries)
            && maps_stay_equal(before, now, |keys| &keys.tombstones)
    }
}

/// Why an operation has no effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// The operation's condition does not hold. Outside a transaction, the operation answers `false`.
    Condition(String),
    /// The operation makes no sense.
    Invalid(String),
}

/// A key with its entry.
pub(crate) type Pair = (Rc<str>, Rc<KeyEntry>);

fn require(holds: bool, problem: impl FnOnce() -> String) -> Result<(), Refusal> {
    if holds {
        Ok(())
    } else {
        Err(Refusal::Condition(problem()))
    }
}

impl KeyStore for Keys {
    fn keys_changed_since(&self, earlier: Option<&dyn Any>) -> Vec<Bytes> {
        let before = earlier.and_then(|store| store.downcast_ref::<Self>());
        keys_changed(before.map(|store| &store.entries), &self.entries, |key| {
            key.as_bytes()
        })
    }

    fn written_at(&self, key: &str) -> Option<u64> {
        Some(self.entries.get(key)?.modify_index)
    }
}

impl Keys {
    /// The number of keys.
    #[must_use]
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// Whether there is no key.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// The entry of a key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<&Rc<KeyEntry>> {
        self.entries.get(key)
    }

    /// All keys, in the order of their bytes.
    pub fn iter(&self) -> impl Iterator<Item = (&Rc<str>, &Rc<KeyEntry>)> {
        self.entries.iter()
    }

    /// The keys that were written since an older version.
    pub fn changed_since<'a>(
        &'a self,
        older: &'a Self,
    ) -> impl Iterator<Item = (&'a Rc<str>, &'a Rc<KeyEntry>)> {
        let changes = older.entries.diff(&self.entries);
        changes.filter_map(|change| match change {
            DiffItem::Add(key, entry) => Some((key, entry)),
            DiffItem::Update { new, .. } => Some(new),
            DiffItem::Remove(..) => None,
        })
    }

    /// The keys with a prefix.
    pub(crate) fn with_prefix(&self, prefix: &str) -> Vec<Pair> {
        let from = (Bound::Included(prefix), Bound::Unbounded);
        let entries = self
            .entries
            .range::<_, str>(from)
            .take_while(|(key, _)| key.starts_with(prefix));
        entries
            .map(|(key, entry)| (Rc::clone(key), Rc::clone(entry)))
            .collect()
    }

    /// The index for a blocking query on a key.
    pub(crate) fn index_of(&self, key: &str) -> u64 {
        self.get(key)
            .map_or(self.index, |entry| entry.modify_index)
            .max(1)
    }

    /// The index for a blocking query on a prefix.
    pub(crate) fn index_of_prefix(&self, prefix: &str) -> u64 {
        if prefix.is_empty() {
            return self.index.max(1);
        }
        let entries = self.with_prefix(prefix);
        let found = entries.iter().map(|(_, entry)| entry.modify_index);
        let deleted = self
            .tombstones
            .range::<_, str>((Bound::Included(prefix), Bound::Unbounded))
            .take_while(|(key, _)| key.starts_with(prefix));
        let newest = found.chain(deleted.map(|(_, index)| *index)).max();
        newest.unwrap_or(self.index).max(1)
    }

    /// Executes an operation. `has_session` tells whether its session exists. Returns the keys that it
    /// has read or written.
    pub(super) fn execute(
        &mut self,
        index: u64,
        operation: &KeyOperation,
        has_session: bool,
    ) -> Result<Vec<Pair>, Refusal> {
        let key = operation.key.as_str();
        let existing = self.get(key).cloned();
        let modified_at = existing.as_ref().map(|entry| entry.modify_index);
        let holder = existing.as_ref().and_then(|entry| entry.session.clone());
        match operation.verb {
            Verb::Set => Ok(vec![self.set(index, operation, holder, 0)]),
            Verb::Cas => {
                let is_current = modified_at.unwrap_or(0) == operation.index;
                let problem = || format!("failed to set key {key:?}, index is stale");
                require(is_current, problem)?;
                Ok(vec![self.set(index, operation, holder, 0)])
            }
            Verb::Lock => self.lock(index, operation, has_session),
            Verb::Unlock => {
                let is_holder = holder.as_deref() == Some(operation.session.as_str());
                let reason = "lock isn't held, or is held by another session";
                require(is_holder, || {
                    format!("failed to unlock key {key:?}, {reason}")
                })?;
                let lock_index = existing.map_or(0, |entry| entry.lock_index);
                Ok(vec![self.set(index, operation, None, lock_index)])
            }
            Verb::Delete => Ok(self.delete(index, key)),
            Verb::DeleteCas => {
                let is_current = modified_at.is_none_or(|at| at == operation.index);
                let problem = || format!("failed to delete key {key:?}, index is stale");
                require(is_current, problem)?;
                Ok(self.delete(index, key))
            }
            Verb::DeleteTree => {
                for (below, _) in self.with_prefix(key) {
                    self.delete(index, &below);
                }
                Ok(Vec::new())
            }
            Verb::GetTree => Ok(self.with_prefix(key)),
            Verb::CheckNotExists => {
                require(existing.is_none(), || format!("key {key:?} exists"))?;
                Ok(Vec::new())
            }
            Verb::Get | Verb::CheckIndex | Verb::CheckSession => self.look_at(operation),
        }
    }

    /// Reads a key that has to exist, and checks what the operation expects of it.
    fn look_at(&self, operation: &KeyOperation) -> Result<Vec<Pair>, Refusal> {
        let key = operation.key.as_str();
        let found = self.with_key(key);
        let missing = || Refusal::Condition(format!("key {key:?} doesn't exist"));
        let (_, entry) = found.first().ok_or_else(missing)?;
        let index = entry.modify_index;
        let expected = operation.index;
        let holder = entry.session.as_deref().unwrap_or_default();
        let session = operation.session.as_str();
        match operation.verb {
            Verb::CheckIndex => require(index == expected, || {
                format!(
                    "failed index check for key {key:?}, current modify index {index} != {expected}"
                )
            })?,
            Verb::CheckSession => require(holder == session, || {
                format!(
                    "failed session check for key {key:?}, current session {holder:?} != {session:?}"
                )
            })?,
            _ => {}
        }
        Ok(found)
    }

    fn with_key(&self, key: &str) -> Vec<Pair> {
        let entry = self.entries.get_key_value(key);
        entry
            .map(|(name, entry)| (Rc::clone(name), Rc::clone(entry)))
            .into_iter()
            .collect()
    }

    /// Takes the lock of a key, unless another session holds it.
    fn lock(
        &mut self,
        index: u64,
        operation: &KeyOperation,
        has_session: bool,
    ) -> Result<Vec<Pair>, Refusal> {
        let session = operation.session.as_str();
        if session.is_empty() {
            return Err(Refusal::Invalid("missing session".to_owned()));
        }
        if !has_session {
            return Err(Refusal::Invalid(format!("invalid session {session:?}")));
        }
        let (holder, lock_index) = match self.get(&operation.key) {
            Some(entry) => (entry.session.as_deref(), entry.lock_index),
            None => (None, 0),
        };
        let lock_index = match holder {
            None => lock_index + 1,
            Some(holder) if holder == session => lock_index,
            Some(_) => {
                let problem = "lock is already held";
                let key = &operation.key;
                return Err(Refusal::Condition(format!(
                    "failed to lock key {key:?}, {problem}"
                )));
            }
        };
        Ok(vec![self.set(
            index,
            operation,
            Some(session.into()),
            lock_index,
        )])
    }

    /// Writes an entry, unless it is the same as before.
    fn set(
        &mut self,
        index: u64,
        operation: &KeyOperation,
        session: Option<Rc<str>>,
        lock_index: u64,
    ) -> Pair {
        let entry = KeyEntry {
            value: operation.value.as_str().into(),
            flags: operation.flags,
            lock_index,
            session,
            ..KeyEntry::default()
        };
        self.insert(index, operation.key.as_str().into(), entry)
    }

    fn insert(&mut self, index: u64, key: Rc<str>, mut entry: KeyEntry) -> Pair {
        let existing = self.entries.get(&key);
        entry.create_index = existing.map_or(index, |existing| existing.create_index);
        if let Some(existing) = existing {
            entry.modify_index = existing.modify_index;
            if entry == **existing {
                return (key, Rc::clone(existing));
            }
        }
        entry.modify_index = index;
        self.index = index;
        let entry = Rc::new(entry);
        if let Some(old) = self.entries.insert(Rc::clone(&key), Rc::clone(&entry)) {
            self.forget_lock(&key, &old);
        }
        if let Some(session) = &entry.session {
            self.locks.insert((Rc::clone(session), Rc::clone(&key)));
        }
        (key, entry)
    }

    fn delete(&mut self, index: u64, key: &str) -> Vec<Pair> {
        if let Some((name, old)) = self.entries.remove_with_key(key) {
            self.index = index;
            self.forget_lock(&name, &old);
            if let Some(earlier) = self.tombstones.insert(Rc::clone(&name), index) {
                self.tombstones_by_age.remove(&(earlier, Rc::clone(&name)));
            }
            self.tombstones_by_age.insert((index, name));
            if self.tombstones.len() > MAX_TOMBSTONES
                && let Some((_, oldest)) = self.tombstones_by_age.remove_min()
            {
                self.tombstones.remove(&oldest);
            }
        }
        Vec::new()
    }

    fn forget_lock(&mut self, key: &Rc<str>, old: &KeyEntry) {
        if let Some(session) = &old.session {
            self.locks.remove(&(Rc::clone(session), Rc::clone(key)));
        }
    }

    /// The keys whose lock a session holds.
    pub(crate) fn held_by(&self, session: &str) -> Vec<Pair> {
        let first: (Rc<str>, Rc<str>) = (session.into(), "".into());
        let own = self
            .locks
            .range(first..)
            .take_while(|(holder, _)| **holder == *session);
        own.flat_map(|(_, key)| self.with_key(key)).collect()
    }

    /// Releases or deletes the keys whose lock a session holds, as the session has ended. Returns them.
    pub(super) fn end_session(
        &mut self,
        index: u64,
        session: &str,
        is_deleting: bool,
    ) -> Vec<Rc<str>> {
        let held = self.held_by(session);
        for (key, entry) in &held {
            if is_deleting {
                self.delete(index, key);
            } else {
                let released = KeyEntry {
                    session: None,
                    ..(**entry).clone()
                };
                self.insert(index, Rc::clone(key), released);
            }
        }
        held.into_iter().map(|(key, _)| key).collect()
    }
}
