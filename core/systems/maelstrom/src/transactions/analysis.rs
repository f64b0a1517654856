//! The reads and writes of all transactions, by key.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_world::promises::Evidence;
use glassraft_world::{ConsistencyModel, Outcome};

use super::history::{Access, Transaction};

/// A read by a transaction that has succeeded.
pub(super) struct Read<'a> {
    /// The place of the transaction, and that of the read within it.
    pub(super) reader: usize,
    pub(super) step: usize,
    pub(super) values: &'a [i64],
    pub(super) is_list: bool,
    /// The version that other transactions had left: a list without the reader's own appends at its end. `None` if the
    /// reader has overwritten it.
    pub(super) foreign: Option<&'a [i64]>,
}

/// What is known of a key.
#[derive(Default)]
pub(super) struct Key<'a> {
    pub(super) is_list: bool,
    /// The transaction that writes each value, and the step in which it does.
    pub(super) writers: BTreeMap<i64, (usize, usize)>,
    /// Whether a value was written twice, or in both ways. Then its reads name no writer.
    pub(super) is_unclear: bool,
    pub(super) reads: Vec<Read<'a>>,
}

impl<'a> Key<'a> {
    pub(super) fn writer(&self, value: i64) -> Option<usize> {
        self.writers.get(&value).map(|(place, _)| *place)
    }

    pub(super) fn longest_read(&self) -> Option<&Read<'a>> {
        self.reads.iter().max_by_key(|read| read.values.len())
    }
}

/// The transactions, by key.
pub(super) struct Analysis<'a> {
    pub(super) all: &'a [Transaction],
    pub(super) model: ConsistencyModel,
    /// The keys and values that were written under another model.
    pub(super) inherited: &'a BTreeSet<(i64, i64)>,
    pub(super) keys: BTreeMap<i64, Key<'a>>,
    /// Whether each transaction is known to have committed, because it was acknowledged or its writes were read.
    pub(super) committed: Vec<bool>,
}

impl<'a> Analysis<'a> {
    pub(super) fn new(
        all: &'a [Transaction],
        inherited: &'a BTreeSet<(i64, i64)>,
        model: ConsistencyModel,
    ) -> Self {
        let mut keys = BTreeMap::<i64, Key<'a>>::new();
        for (place, transaction) in all.iter().enumerate() {
            for (step, access) in transaction.accesses.iter().enumerate() {
                let key = keys.entry(access.key()).or_default();
                match access {
                    Access::Write(number, value) | Access::Append(number, value) => {
                        let appends = matches!(access, Access::Append(..));
                        key.is_unclear |= !key.writers.is_empty() && key.is_list != appends;
                        key.is_unclear |= inherited.contains(&(*number, *value));
                        key.is_unclear |= key.writers.insert(*value, (place, step)).is_some();
                        key.is_list = appends;
                    }
                    Access::Read(_, values, is_list) if transaction.ended.is_some() => {
                        let is_own = |value: &&i64| key.writer(**value) == Some(place);
                        let own = values.iter().rev().take_while(is_own).count();
                        key.reads.push(Read {
                            reader: place,
                            step,
                            values,
                            is_list: *is_list,
                            foreign: (*is_list || own == 0).then(|| &values[..values.len() - own]),
                        });
                    }
                    Access::Read(..) => {}
                }
            }
        }
        let mut committed: Vec<bool> = all.iter().map(|one| one.ended.is_some()).collect();
        let reads_committed = model >= ConsistencyModel::ReadCommitted;
        for key in keys
            .values()
            .filter(|key| reads_committed && !key.is_unclear)
        {
            let seen = key.reads.iter().flat_map(|read| read.values);
            for writer in seen.filter_map(|value| key.writer(*value)) {
                committed[writer] = all[writer].outcome != Outcome::Refused;
            }
        }
        Self {
            all,
            model,
            inherited,
            keys,
            committed,
        }
    }

    /// A transaction as the evidence names it.
    pub(super) fn name(&self, place: usize) -> Evidence {
        self.all[place].name()
    }

    /// The keys whose reads name their writers.
    pub(super) fn clear_keys(&self) -> impl Iterator<Item = (i64, &Key<'a>)> {
        let clear = self.keys.iter().filter(|(_, key)| !key.is_unclear);
        clear.map(|(number, key)| (*number, key))
    }
}
