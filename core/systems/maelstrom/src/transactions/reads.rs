//! The anomalies that one or two reads reveal, without a graph.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_world::ConsistencyModel::{ReadCommitted, SnapshotIsolation};
use glassraft_world::Outcome;
use glassraft_world::promises::Evidence;

use super::analysis::{Analysis, Key, Read};
use super::history::{Access, version};

impl Analysis<'_> {
    /// The first forbidden anomaly that one or two reads reveal.
    pub(super) fn bad_read(&self) -> Option<Evidence> {
        let impossible = self.keys.iter().find_map(|(number, key)| {
            key.reads
                .iter()
                .find_map(|read| self.impossible(*number, key, read))
        });
        if impossible.is_some() || self.model < ReadCommitted {
            return impossible;
        }
        let dirty = self.clear_keys().find_map(|(number, key)| {
            let found = key
                .reads
                .iter()
                .find_map(|read| self.dirty(number, key, read));
            found.or_else(|| self.incompatible(number, key))
        });
        if dirty.is_some() || self.model < SnapshotIsolation {
            return dirty;
        }
        let internal = (0..self.all.len()).find_map(|place| self.internal(place));
        internal.or_else(|| {
            self.clear_keys()
                .find_map(|(number, key)| self.lost_update(number, key))
        })
    }

    /// The beginning of the evidence of an anomaly: its name, and the transaction that shows it.
    fn blame(&self, anomaly: &str, place: usize) -> Evidence {
        Evidence::from(format!("{anomaly}: ")).then(self.name(place))
    }

    /// Describes the anomaly if no consistency model allows this read.
    fn impossible(&self, number: i64, key: &Key<'_>, read: &Read<'_>) -> Option<Evidence> {
        let had_begun = |writer: usize| {
            key.is_unclear || Some(self.all[writer].began) < self.all[read.reader].ended
        };
        let was_written = |value: i64| {
            key.writer(value).is_some_and(had_begun) || self.inherited.contains(&(number, value))
        };
        if let Some(value) = read.values.iter().find(|value| !was_written(**value)) {
            return Some(self.blame("garbage-read", read.reader).then(format!(
                " reads {value} from key {number}, although no transaction had written it"
            )));
        }
        if key.is_unclear || read.values.is_empty() {
            return None;
        }
        if !key.writers.is_empty() && read.is_list != key.is_list {
            let (found, held) = if read.is_list {
                ("list", "number")
            } else {
                ("number", "list")
            };
            return Some(self.blame("garbage-read", read.reader).then(format!(
                " reads a {found} from key {number}, which holds a {held}"
            )));
        }
        (BTreeSet::from_iter(read.values).len() < read.values.len()).then(|| {
            self.blame("duplicate-elements", read.reader)
                .then(format!(" reads the same value twice from key {number}"))
        })
    }

    /// A read of a value that was not committed.
    fn dirty(&self, number: i64, key: &Key<'_>, read: &Read<'_>) -> Option<Evidence> {
        let reads = |anomaly: &str, value: i64| {
            self.blame(anomaly, read.reader)
                .then(format!(" reads {value} from key {number}"))
        };
        for value in read.values {
            let Some(&(writer, step)) = key.writers.get(value) else {
                continue;
            };
            if self.all[writer].outcome == Outcome::Refused {
                let written = reads("G1a", *value).then(", written by ");
                return Some(written.then(self.name(writer)).then(", which was aborted"));
            }
            if writer == read.reader && step > read.step {
                return Some(reads("future-read", *value).then(" before writing it"));
            }
        }
        let last = *read.foreign?.last()?;
        let writer = key.writer(last)?;
        (self.all[writer].final_write(number) != Some(last)).then(|| {
            reads("G1b", last)
                .then(", an intermediate value written by ")
                .then(self.name(writer))
        })
    }

    /// A read of a list that disagrees with another read, or with the order of one transaction's appends.
    fn incompatible(&self, number: i64, key: &Key<'_>) -> Option<Evidence> {
        let longest = key.longest_read().filter(|read| read.is_list)?;
        if let Some(read) = key
            .reads
            .iter()
            .find(|read| !longest.values.starts_with(read.values))
        {
            let one = self.blame("incompatible-order", read.reader);
            let both = one.then(" and ").then(self.name(longest.reader));
            return Some(both.then(format!(
                " read lists from key {number} of which neither begins with the other"
            )));
        }
        let mut seen = BTreeSet::new();
        longest.values.iter().find_map(|value| {
            seen.insert(*value);
            let (writer, step) = *key.writers.get(value)?;
            let earlier = self.all[writer].writes_before(step, number).next()?;
            (!seen.contains(&earlier)).then(|| {
                self.blame("incompatible-order", longest.reader)
                    .then(format!(
                        " reads {value} from key {number} without {earlier} before it, although "
                    ))
                    .then(self.name(writer))
                    .then(" appended them in that order")
            })
        })
    }

    /// Two transactions that build on the same version of a key.
    fn lost_update(&self, number: i64, key: &Key<'_>) -> Option<Evidence> {
        let mut updates = BTreeMap::new();
        key.reads.iter().find_map(|read| {
            self.all[read.reader].final_write(number)?;
            let values = read.foreign?;
            let first = *updates.entry(values).or_insert(read.reader);
            (first != read.reader).then(|| {
                let found = version(values, key.is_list);
                self.blame("lost-update", first)
                    .then(" and ")
                    .then(self.name(read.reader))
                    .then(format!(
                        " both find {found} in key {number} and both write to it"
                    ))
            })
        })
    }

    /// A read that contradicts an earlier step of its own transaction.
    fn internal(&self, place: usize) -> Option<Evidence> {
        let transaction = &self.all[place];
        transaction.ended?;
        // What each key ends with, and whether that is all of it.
        let mut known = BTreeMap::<i64, (Vec<i64>, bool)>::new();
        for access in &transaction.accesses {
            let (end, is_whole) = known.entry(access.key()).or_default();
            match access {
                Access::Write(_, value) => (*end, *is_whole) = (vec![*value], true),
                Access::Append(_, value) => end.push(*value),
                Access::Read(_, values, _)
                    if values.ends_with(end) && (!*is_whole || values == end) =>
                {
                    *end = values.clone();
                    *is_whole = true;
                }
                Access::Read(key, ..) => {
                    return Some(self.blame("internal", place).then(format!(
                        " contradicts its own earlier operations on key {key}"
                    )));
                }
            }
        }
        None
    }
}
