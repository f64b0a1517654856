//! Lists, hashes, sets and sorted sets.

use bytes::Bytes;

use super::{Keyspace, Value, WrongType};

/// A field of a hash with its value.
type Field = (Bytes, Bytes);

/// A member of a sorted set behind its score.
type Scored = (f64, Bytes);

impl Keyspace {
    /// The items of a list; none if there is no such key.
    pub(crate) fn list(&self, key: &[u8], now_ms: u64) -> Result<&[Bytes], WrongType> {
        match self.get(key, now_ms).map(|entry| &entry.value) {
            None => Ok(&[]),
            Some(Value::List(list)) => Ok(list),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the items of a list.
    pub(crate) fn edit_list<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Vec<Bytes>) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Value::List(Vec::new()), |value| match value {
            Value::List(list) => Ok(edit(list)),
            _ => Err(WrongType),
        })
    }

    /// The fields of a hash; none if there is no such key.
    pub(crate) fn hash(&self, key: &[u8], now_ms: u64) -> Result<&[Field], WrongType> {
        match self.get(key, now_ms).map(|entry| &entry.value) {
            None => Ok(&[]),
            Some(Value::Hash(fields)) => Ok(fields),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the fields of a hash.
    pub(crate) fn edit_hash<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Vec<Field>) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Value::Hash(Vec::new()), |value| match value {
            Value::Hash(fields) => Ok(edit(fields)),
            _ => Err(WrongType),
        })
    }

    /// The members of a set; none if there is no such key.
    pub(crate) fn members(&self, key: &[u8], now_ms: u64) -> Result<&[Bytes], WrongType> {
        match self.get(key, now_ms).map(|entry| &entry.value) {
            None => Ok(&[]),
            Some(Value::Set(members)) => Ok(members),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the members of a set.
    pub(crate) fn edit_set<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Vec<Bytes>) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Value::Set(Vec::new()), |value| match value {
            Value::Set(members) => Ok(edit(members)),
            _ => Err(WrongType),
        })
    }

    /// The members of a sorted set, lowest score first; none if there is no such key.
    pub(crate) fn scores(&self, key: &[u8], now_ms: u64) -> Result<&[Scored], WrongType> {
        match self.get(key, now_ms).map(|entry| &entry.value) {
            None => Ok(&[]),
            Some(Value::SortedSet(members)) => Ok(members),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the members of a sorted set, which are sorted again afterwards.
    pub(crate) fn edit_scores<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Vec<Scored>) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Value::SortedSet(Vec::new()), |value| match value {
            Value::SortedSet(members) => {
                let result = edit(members);
                members.sort_by(|(one, first), (other, second)| {
                    one.total_cmp(other).then_with(|| first.cmp(second))
                });
                Ok(result)
            }
            _ => Err(WrongType),
        })
    }
}
