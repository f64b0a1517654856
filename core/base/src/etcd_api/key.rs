//! Keys, and the ranges of keys that requests name.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::ops::{Bound, Deref};

use bytes::Bytes;

/// A key of the store, ordered by its bytes.
///
/// Every change compares many keys, and wasm compares byte strings one byte at a time. This
/// type compares eight at a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key(pub Bytes);

impl Deref for Key {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.0
    }
}

impl Borrow<[u8]> for Key {
    fn borrow(&self) -> &[u8] {
        &self.0
    }
}

impl From<&Bytes> for Key {
    fn from(key: &Bytes) -> Self {
        Self(key.clone())
    }
}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Key {
    fn cmp(&self, other: &Self) -> Ordering {
        let (a_words, a_rest) = self.as_chunks::<8>();
        let (b_words, b_rest) = other.as_chunks::<8>();
        let both = a_words.len().min(b_words.len());
        for (a, b) in a_words[..both].iter().zip(&b_words[..both]) {
            let order = u64::from_be_bytes(*a).cmp(&u64::from_be_bytes(*b));
            if order != Ordering::Equal {
                return order;
            }
        }
        if a_words.len() == b_words.len() {
            a_rest.cmp(b_rest)
        } else {
            self[8 * both..].cmp(&other[8 * both..])
        }
    }
}

/// Compares two byte strings, eight bytes at a time as [`Key`] does. Most pairs share their
/// memory, as parts of one log entry, and are equal at once.
#[must_use]
pub fn same_bytes(a: &[u8], b: &[u8]) -> bool {
    let (a_words, a_rest) = a.as_chunks::<8>();
    let (b_words, b_rest) = b.as_chunks::<8>();
    let mut words = a_words.iter().zip(b_words);
    a.len() == b.len()
        && (a.as_ptr() == b.as_ptr()
            || words.all(|(x, y)| u64::from_le_bytes(*x) == u64::from_le_bytes(*y))
                && a_rest == b_rest)
}

/// The keys that a request's `key` and `range_end` name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyRange {
    /// A single key.
    One(Bytes),
    /// All keys from this one on.
    From(Bytes),
    /// All keys from the first to the second, which is excluded.
    Between(Bytes, Bytes),
}

impl KeyRange {
    /// Creates the range of a request's `key` and `range_end`.
    #[must_use]
    pub fn new(key: &Bytes, range_end: &Bytes) -> Self {
        match &range_end[..] {
            b"" => Self::One(key.clone()),
            b"\0" => Self::From(key.clone()),
            _ => Self::Between(key.clone(), range_end.clone()),
        }
    }

    /// The bounds of the range; `None` if its end is not after its start.
    pub fn bounds(&self) -> Option<(Bound<Key>, Bound<Key>)> {
        let included = |key: &Bytes| Bound::Included(Key::from(key));
        let excluded = |key: &Bytes| Bound::Excluded(Key::from(key));
        match self {
            Self::One(key) => Some((included(key), included(key))),
            Self::From(key) => Some((included(key), Bound::Unbounded)),
            Self::Between(key, end) if key < end => Some((included(key), excluded(end))),
            Self::Between(..) => None,
        }
    }

    /// Whether a key is in the range.
    #[must_use]
    pub fn contains(&self, key: &[u8]) -> bool {
        match self {
            Self::One(one) => same_bytes(one, key),
            Self::From(first) => key >= &first[..],
            Self::Between(first, end) => key >= &first[..] && key < &end[..],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_are_in_the_order_of_their_bytes() {
        let texts = [
            "",
            "a",
            "aaaaaaaa",
            "aaaaaaaab",
            "aaaaaaaa\u{0}",
            "aaaaaaab",
            "/key/001",
            "/key/010",
            "/key/0010",
            "b",
            "aaaaaaaaaaaaaaaa",
            "aaaaaaaaaaaaaaab",
            "aaaaaaaaaaaaaaaaa",
            "ö",
        ];
        for a in texts {
            for b in texts {
                let key = |text: &str| Key(Bytes::copy_from_slice(text.as_bytes()));
                assert_eq!(
                    key(a).cmp(&key(b)),
                    a.as_bytes().cmp(b.as_bytes()),
                    "{a:?} {b:?}"
                );
            }
        }
    }
}
