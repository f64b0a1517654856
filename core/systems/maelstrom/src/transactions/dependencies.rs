//! The links of the graph: which transaction has to precede which.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_world::{ConsistencyModel, Outcome};

use super::analysis::{Analysis, Key};
use super::cycles::{Dependency, Link};
use super::write_order::{MAX_UNORDERED, Unordered, Write};

/// What the reads reveal directly, and what they leave open.
#[derive(Default)]
pub(super) struct Dependencies {
    pub(super) links: Vec<Link>,
    pub(super) unordered: Vec<Unordered>,
    /// A key with more than [`MAX_UNORDERED`] writes in an unknown order, of which the others were left out.
    pub(super) crowded: Option<i64>,
}

impl Analysis<'_> {
    /// All dependencies that matter to the model, except those of time.
    pub(super) fn dependencies(&self) -> Dependencies {
        let mut found = Dependencies::default();
        for (number, key) in self.clear_keys() {
            self.add_key(number, key, &mut found);
        }
        found.links.retain(|link| link.from != link.to);
        found
    }

    fn add_key(&self, number: i64, key: &Key<'_>, found: &mut Dependencies) {
        let writer = |value: i64| {
            key.writer(value)
                .filter(|place| self.all[*place].outcome != Outcome::Refused)
        };
        let mut link = |first: Option<usize>, second: Option<usize>, why| {
            found
                .links
                .extend(first.zip(second).map(|(from, to)| Link { from, to, why }));
        };
        let longest = match key.longest_read() {
            Some(read) if key.is_list => read.values,
            _ => &[],
        };
        if key.is_list
            && key
                .reads
                .iter()
                .any(|read| !longest.starts_with(read.values))
        {
            // Reads that contradict each other give no order, and only the weakest model allows them.
            return;
        }
        let mut open = self.final_writes(number, key, longest);
        // An aborted append, which the weakest model lets others read, does not interrupt the order.
        let listed: Vec<i64> = longest
            .iter()
            .copied()
            .filter(|value| writer(*value).is_some())
            .collect();
        let followers = open.iter().filter_map(|write| {
            let replaced = if key.is_list {
                listed.last().copied()
            } else {
                self.all[write.writer].first_read(number)
            };
            Some((replaced?, write.value))
        });
        for (first, second) in listed
            .windows(2)
            .map(|pair| (pair[0], pair[1]))
            .chain(followers)
        {
            link(
                writer(first),
                writer(second),
                Dependency::WriteWrite {
                    key: number,
                    first,
                    second,
                },
            );
        }
        let counts_missed = self.model >= ConsistencyModel::SnapshotIsolation;
        if counts_missed && open.len() > MAX_UNORDERED {
            found.crowded = Some(number);
            open.truncate(MAX_UNORDERED);
        }
        let mut readers = BTreeMap::<i64, Vec<usize>>::new();
        for read in &key.reads {
            let Some(values) = read.foreign else { continue };
            if let Some(&value) = values.last() {
                link(
                    writer(value),
                    Some(read.reader),
                    Dependency::WriteRead { key: number, value },
                );
                readers.entry(value).or_default().push(read.reader);
            }
            let next = longest.get(values.len()).copied();
            let unseen = if counts_missed && values.len() == longest.len() {
                &open[..]
            } else {
                &[]
            };
            for missed in unseen.iter().map(|write| write.value).chain(next) {
                link(
                    Some(read.reader),
                    writer(missed),
                    Dependency::ReadWrite {
                        key: number,
                        missed,
                    },
                );
            }
        }
        if counts_missed && open.len() > 1 {
            for write in &mut open {
                write.readers = readers.remove(&write.value).unwrap_or_default();
            }
            found.unordered.push(Unordered {
                key: number,
                writes: open,
            });
        }
    }

    /// The last write of each committed transaction to a key, unless it is in this list.
    fn final_writes(&self, number: i64, key: &Key<'_>, list: &[i64]) -> Vec<Write> {
        let listed = BTreeSet::from_iter(list);
        let writes = key.writers.iter().filter(|(value, (writer, _))| {
            self.committed[*writer]
                && !listed.contains(value)
                && self.all[*writer].final_write(number) == Some(**value)
        });
        writes
            .map(|(&value, &(writer, _))| Write {
                value,
                writer,
                readers: Vec::new(),
            })
            .collect()
    }

    /// A link to each transaction from those that had ended last when it began. All other links of time follow by transitivity.
    pub(super) fn links_of_time(&self) -> Vec<Link> {
        let moments = self
            .all
            .iter()
            .enumerate()
            .flat_map(|(place, transaction)| {
                let end = transaction.ended.map(|ended| (ended, place));
                [(transaction.began, place)].into_iter().chain(end)
            });
        let mut links = Vec::new();
        let mut latest = BTreeSet::new();
        let mut before = vec![BTreeSet::new(); self.all.len()];
        for (event, to) in moments.collect::<BTreeSet<_>>() {
            if event == self.all[to].began {
                links.extend(latest.iter().map(|from| Link {
                    from: *from,
                    to,
                    why: Dependency::Time,
                }));
                before[to].clone_from(&latest);
            } else {
                let replaced = std::mem::take(&mut before[to]);
                latest.retain(|earlier| !replaced.contains(earlier));
                latest.insert(to);
            }
        }
        links
    }
}
