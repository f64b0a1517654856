//! Values as a server keeps them.
//!
//! Frames remember earlier versions of each value, so changing the vectors of a public [`Value`] would copy all elements.

use bytes::Bytes;

use super::list::List;
use super::table::{Hash, Set, SortedSet};
use super::value::Value;

/// The counterpart of a [`Value`], which is cheap to copy and to change.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Data {
    String(Bytes),
    List(List),
    Hash(Hash),
    Set(Set),
    SortedSet(SortedSet),
}

impl Data {
    /// The name that `TYPE` answers.
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::String(_) => "string",
            Self::List(_) => "list",
            Self::Hash(_) => "hash",
            Self::Set(_) => "set",
            Self::SortedSet(_) => "zset",
        }
    }

    /// Whether the value is a collection without elements.
    pub(super) fn is_empty(&self) -> bool {
        match self {
            Self::String(_) => false,
            Self::List(items) => items.is_empty(),
            Self::Hash(fields) => fields.is_empty(),
            Self::Set(members) => members.is_empty(),
            Self::SortedSet(members) => members.is_empty(),
        }
    }

    pub(crate) fn to_value(&self) -> Value {
        match self {
            Self::String(text) => Value::String(text.clone()),
            Self::List(items) => Value::List(items.iter().cloned().collect()),
            Self::Hash(fields) => Value::Hash(
                fields
                    .iter()
                    .map(|(name, text)| (name.clone(), text.clone()))
                    .collect(),
            ),
            Self::Set(members) => Value::Set(members.names().cloned().collect()),
            Self::SortedSet(members) => Value::SortedSet(
                members
                    .iter()
                    .map(|(name, score)| (*score, name.clone()))
                    .collect(),
            ),
        }
    }
}

/// A value with its expiry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Stored {
    pub(crate) value: Data,
    pub(crate) expires_at_ms: Option<u64>,
}

impl Stored {
    pub(super) fn has_expired(&self, now_ms: u64) -> bool {
        self.expires_at_ms.is_some_and(|at| at <= now_ms)
    }

    /// Whether two equal collections have undergone the same changes, which spares comparing all their elements.
    pub(super) fn change_alike(before: [&Self; 2], now: [&Self; 2]) -> bool {
        let is_alike = match [before[0], before[1], now[0], now[1]].map(|stored| &stored.value) {
            [Data::List(a), Data::List(b), Data::List(c), Data::List(d)] => {
                List::change_alike([a, b], [c, d])
            }
            [Data::Hash(a), Data::Hash(b), Data::Hash(c), Data::Hash(d)] => {
                Hash::change_alike([a, b], [c, d])
            }
            [Data::Set(a), Data::Set(b), Data::Set(c), Data::Set(d)] => {
                Set::change_alike([a, b], [c, d])
            }
            [
                Data::SortedSet(a),
                Data::SortedSet(b),
                Data::SortedSet(c),
                Data::SortedSet(d),
            ] => SortedSet::change_alike([a, b], [c, d]),
            _ => false,
        };
        is_alike && now[0].expires_at_ms == now[1].expires_at_ms
    }
}
