//! Ranges of keys, and their contents as far as clients know them.

use std::collections::BTreeMap;

use bytes::Bytes;
use imbl::OrdMap;

/// A range of keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeySpan {
    /// The first key.
    start: Bytes,
    /// The end, excluded; `None` for all keys from `start` on.
    end: Option<Bytes>,
}

impl KeySpan {
    /// A single key.
    #[must_use]
    pub fn key(key: &Bytes) -> Self {
        Self::new(key, b"")
    }

    /// The keys that a request with `key` and `range_end` covers
    /// ([`glassraft_base::etcd_api::RangeRequest::range_end`]).
    #[must_use]
    pub fn new(key: &Bytes, range_end: &[u8]) -> Self {
        let end = match range_end {
            b"" => Some([&key[..], b"\0"].concat().into()),
            b"\0" => None,
            end => Some(Bytes::copy_from_slice(end)),
        };
        Self {
            start: key.clone(),
            end,
        }
    }

    pub(super) fn start(&self) -> &Bytes {
        &self.start
    }

    /// The key, if the range has only one.
    pub(super) fn single_key(&self) -> Option<&Bytes> {
        let end = self.end.as_ref()?;
        let is_single = end.strip_suffix(b"\0") == Some(&self.start[..]);
        is_single.then_some(&self.start)
    }

    pub(crate) fn contains(&self, key: &[u8]) -> bool {
        key >= &self.start[..] && self.end.as_ref().is_none_or(|end| key < &end[..])
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        let ends_after = |end: &Option<Bytes>, start| end.as_ref().is_none_or(|end| end > start);
        ends_after(&self.end, &other.start) && ends_after(&other.end, &self.start)
    }
}

/// The content of a key, as far as clients know it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Content {
    /// The key does not exist.
    Missing,
    /// The key has a pair.
    Stored(Pair),
    /// No client knows whether the key exists.
    Unknown,
}

/// A key's value and revision, as far as clients know them.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pair {
    pub value: Option<Bytes>,
    /// The revision of the last change.
    pub mod_revision: Option<i64>,
    /// A revision before the last change: that of the pair before, if it is known.
    pub after_revision: i64,
    /// Whether a lease can delete the key at any moment.
    pub is_leased: bool,
}

impl Pair {
    /// The pair `next` in place of this one; `None` if it is older. Revisions only grow.
    pub(super) fn replaced_by(&self, next: &Self) -> Option<Self> {
        let after_revision = self.mod_revision.unwrap_or(self.after_revision);
        let replaced = Self {
            after_revision,
            ..next.clone()
        };
        replaced.has_possible_revision().then_some(replaced)
    }

    fn has_possible_revision(&self) -> bool {
        self.mod_revision
            .is_none_or(|revision| revision > self.after_revision)
    }

    /// Combines two observations of the same pair; `None` if they contradict each other.
    fn combine(&self, other: &Self) -> Option<Self> {
        fn agree<T: Clone + PartialEq>(one: &Option<T>, other: &Option<T>) -> Option<Option<T>> {
            match (one, other) {
                (Some(one), Some(other)) if one != other => None,
                _ => Some(one.clone().or_else(|| other.clone())),
            }
        }
        let combined = Self {
            value: agree(&self.value, &other.value)?,
            mod_revision: agree(&self.mod_revision, &other.mod_revision)?,
            after_revision: self.after_revision.max(other.after_revision),
            is_leased: self.is_leased || other.is_leased,
        };
        combined.has_possible_revision().then_some(combined)
    }
}

impl Content {
    /// The content, known better after a client has seen `seen`; `None` if that is impossible.
    pub(super) fn after_read(&self, seen: Option<&Pair>) -> Option<Self> {
        match (self, seen) {
            (Self::Unknown, None) | (Self::Missing, None) => Some(Self::Missing),
            (Self::Unknown, Some(seen)) => Some(Self::Stored(seen.clone())),
            (Self::Missing, Some(_)) => None,
            (Self::Stored(pair), None) => pair.is_leased.then_some(Self::Missing),
            (Self::Stored(pair), Some(seen)) => pair.combine(seen).map(Self::Stored),
        }
    }
}

/// The contents of all keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Contents {
    /// The keys that operations have read or written.
    keys: OrdMap<Bytes, Content>,
    /// The content of every other key: missing or unknown.
    others: Content,
}

impl Contents {
    /// No keys.
    pub(super) fn empty() -> Self {
        Self {
            keys: OrdMap::new(),
            others: Content::Missing,
        }
    }

    /// Any keys with any values.
    pub(super) fn unknown() -> Self {
        Self {
            keys: OrdMap::new(),
            others: Content::Unknown,
        }
    }

    /// The contents of two disjoint sets of keys.
    pub(super) fn with(&self, other: &Self) -> Self {
        let mut keys = self.keys.clone();
        for (key, content) in &other.keys {
            keys.insert(key.clone(), content.clone());
        }
        // The other keys are unknown if they are unknown on either side.
        let others = self.others.clone().max(other.others.clone());
        Self { keys, others }
    }

    pub(super) fn get(&self, key: &[u8]) -> &Content {
        self.keys.get(key).unwrap_or(&self.others)
    }

    /// Sets the content of a key, unless the key already has that content.
    pub(super) fn set(&mut self, key: &Bytes, content: Content) {
        if self.keys.get(key) != Some(&content) {
            self.keys.insert(key.clone(), content);
        }
    }

    /// Whether nothing was set since `earlier` was cloned.
    pub(super) fn is_unchanged_since(&self, earlier: &Self) -> bool {
        self.keys.ptr_eq(&earlier.keys)
    }

    /// The known keys of a range.
    fn in_span(&self, span: &KeySpan) -> impl Iterator<Item = (&Bytes, &Content)> {
        let from_start = self.keys.range(span.start.clone()..);
        from_start.take_while(|(key, _)| span.contains(key))
    }

    /// A client has read all pairs in a range. Returns whether that is possible.
    pub(super) fn read(&mut self, span: &KeySpan, pairs: &BTreeMap<Bytes, Pair>) -> bool {
        let known: Vec<Bytes> = self.in_span(span).map(|(key, _)| key.clone()).collect();
        // A single key becomes known, even if it is missing.
        let all = known.iter().chain(span.single_key()).chain(pairs.keys());
        for key in all {
            let Some(content) = self.get(key).after_read(pairs.get(key)) else {
                return false;
            };
            if *self.get(key) != content {
                self.set(key, content);
            }
        }
        true
    }

    /// Whether a range can have this number of keys.
    pub(super) fn can_count(&self, span: &KeySpan, count: usize) -> bool {
        let contents = || self.in_span(span).map(|(_, content)| content);
        let is_certain =
            |content: &&Content| matches!(content, Content::Stored(pair) if !pair.is_leased);
        let is_possible = |content: &&Content| **content != Content::Missing;
        let most = match self.others {
            Content::Missing => contents().filter(is_possible).count(),
            _ => usize::MAX,
        };
        (contents().filter(is_certain).count()..=most).contains(&count)
    }

    pub(super) fn delete(&mut self, span: &KeySpan) {
        // Other keys of the range stay as they are: missing or unknown.
        let known: Vec<Bytes> = self.in_span(span).map(|(key, _)| key.clone()).collect();
        for key in known.iter().chain(span.single_key()) {
            self.set(key, Content::Missing);
        }
    }
}
