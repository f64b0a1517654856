//! Lists, hashes, sets and sorted sets.

use bytes::Bytes;

use super::{Data, Hash, Keyspace, List, Set, SortedSet, WrongType};

impl Keyspace {
    /// The items of a list; none if there is no such key.
    pub(crate) fn list(&self, key: &[u8], now_ms: u64) -> Result<List, WrongType> {
        match self.stored(key, now_ms).map(|entry| &entry.value) {
            None => Ok(List::default()),
            Some(Data::List(list)) => Ok(list.clone()),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the items of a list.
    pub(crate) fn edit_list<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut List) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Data::List(List::default()), |value| match value {
            Data::List(list) => Ok(edit(list)),
            _ => Err(WrongType),
        })
    }

    /// The fields of a hash; none if there is no such key.
    pub(crate) fn hash(&self, key: &[u8], now_ms: u64) -> Result<Hash, WrongType> {
        match self.stored(key, now_ms).map(|entry| &entry.value) {
            None => Ok(Hash::default()),
            Some(Data::Hash(fields)) => Ok(fields.clone()),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the fields of a hash.
    pub(crate) fn edit_hash<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Hash) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Data::Hash(Hash::default()), |value| match value {
            Data::Hash(fields) => Ok(edit(fields)),
            _ => Err(WrongType),
        })
    }

    /// The members of a set; none if there is no such key.
    pub(crate) fn members(&self, key: &[u8], now_ms: u64) -> Result<Set, WrongType> {
        match self.stored(key, now_ms).map(|entry| &entry.value) {
            None => Ok(Set::default()),
            Some(Data::Set(members)) => Ok(members.clone()),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the members of a set.
    pub(crate) fn edit_set<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut Set) -> R,
    ) -> Result<R, WrongType> {
        self.change(key, Data::Set(Set::default()), |value| match value {
            Data::Set(members) => Ok(edit(members)),
            _ => Err(WrongType),
        })
    }

    /// The members of a sorted set, lowest score first; none if there is no such key.
    pub(crate) fn scores(&self, key: &[u8], now_ms: u64) -> Result<SortedSet, WrongType> {
        match self.stored(key, now_ms).map(|entry| &entry.value) {
            None => Ok(SortedSet::default()),
            Some(Data::SortedSet(members)) => Ok(members.clone()),
            Some(_) => Err(WrongType),
        }
    }

    /// Changes the members of a sorted set.
    pub(crate) fn edit_scores<R>(
        &mut self,
        key: &Bytes,
        edit: impl FnOnce(&mut SortedSet) -> R,
    ) -> Result<R, WrongType> {
        self.change(
            key,
            Data::SortedSet(SortedSet::default()),
            |value| match value {
                Data::SortedSet(members) => Ok(edit(members)),
                _ => Err(WrongType),
            },
        )
    }
}
