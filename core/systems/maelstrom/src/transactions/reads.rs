//! The anomalies that one or two reads reveal, without a graph.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_world::ConsistencyModel::{ReadCommitted, SnapshotIsolation};
use glassraft_world::Outcome;

use super::analysis::{Analysis, Key, Read};
use super::history::{Access, version};

impl Analysis<'_> {
    /// The first forbidden anomaly that one or two reads reveal.
    pub(super) fn bad_read(&self) -> Option<String> {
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

    /// Describes the anomaly if no consistency model allows this read.
    fn impossible(&self, number: i64, key: &Key<'_>, read: &Read<'_>) -> Option<String> {
        let reader = || self.name(read.reader);
        let had_begun = |writer: usize| {
            key.is_unclear || Some(self.all[writer].began) < self.all[read.reader].ended
        };
        let was_written = |value: i64| {
            key.writer(value).is_some_and(had_begun) || self.inherited.contains(&(number, value))
        };
        if let Some(value) = read.values.iter().find(|value| !was_written(**value)) {
            return Some(format!(
                "garbage-read: {} reads {value} from key {number}, although no transaction had written it",
                reader()
            ));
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
            return Some(format!(
                "garbage-read: {} reads a {found} from key {number}, which holds a {held}",
                reader()
            ));
        }
        (BTreeSet::from_iter(read.values).len() < read.values.len()).then(|| {
            format!(
                "duplicate-elements: {} reads the same value twice from key {number}",
                reader()
            )
        })
    }

    /// A read of a value that was not committed.
    fn dirty(&self, number: i64, key: &Key<'_>, read: &Read<'_>) -> Option<String> {
        let reads =
            |value: i64| format!("{} reads {value} from key {number}", self.name(read.reader));
        for value in read.values {
            let Some(&(writer, step)) = key.writers.get(value) else {
                continue;
            };
            if self.all[writer].outcome == Outcome::Refused {
                return Some(format!(
                    "G1a: {}, written by {}, which was aborted",
                    reads(*value),
                    self.name(writer)
                ));
            }
            if writer == read.reader && step > read.step {
                return Some(format!("future-read: {} before writing it", reads(*value)));
            }
        }
        let last = *read.foreign?.last()?;
        let writer = key.writer(last)?;
        (self.all[writer].final_write(number) != Some(last)).then(|| {
            format!(
                "G1b: {}, an intermediate value written by {}",
                reads(last),
                self.name(writer)
            )
        })
    }

    /// A read of a list that disagrees with another read, or with the order of one transaction's appends.
    fn incompatible(&self, number: i64, key: &Key<'_>) -> Option<String> {
        let longest = key.longest_read().filter(|read| read.is_list)?;
        if let Some(read) = key
            .reads
            .iter()
            .find(|read| !longest.values.starts_with(read.values))
        {
            let one = self.name(read.reader);
            let other = self.name(longest.reader);
            return Some(format!(
                "incompatible-order: {one} and {other} read lists from key {number} of which neither begins with the other"
            ));
        }
        let mut seen = BTreeSet::new();
        longest.values.iter().find_map(|value| {
            seen.insert(*value);
            let (writer, step) = *key.writers.get(value)?;
            let earlier = self.all[writer].writes_before(step, number).next()?;
            (!seen.contains(&earlier)).then(|| {
                format!(
                    "incompatible-order: {} reads {value} from key {number} without {earlier} before it, although {} \
                     appended them in that order",
                    self.name(longest.reader),
                    self.name(writer)
                )
            })
        })
    }

    /// Two transactions that build on the same version of a key.
    fn lost_update(&self, number: i64, key: &Key<'_>) -> Option<String> {
        let mut updates = BTreeMap::new();
        key.reads.iter().find_map(|read| {
            self.all[read.reader].final_write(number)?;
            let values = read.foreign?;
            let first = *updates.entry(values).or_insert(read.reader);
            (first != read.reader).then(|| {
                format!(
                    "lost-update: {} and {} both find {} in key {number} and both write to it",
                    self.name(first),
                    self.name(read.reader),
                    version(values, key.is_list)
                )
            })
        })
    }

    /// A read that contradicts an earlier step of its own transaction.
    fn internal(&self, place: usize) -> Option<String> {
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
                    return Some(format!(
                        "internal: {} contradicts its own earlier operations on key {key}",
                        self.name(place)
                    ));
                }
            }
        }
        None
    }
}
