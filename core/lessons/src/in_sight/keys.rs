//! Which keys the catalogs show.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_explanation::narration::{Subject, recent_keys};
use glassraft_run::{Frame, NodeFrame};

use crate::scene::Named;

use super::difference::first_conflict;
use super::entries::add;

/// No picture shows more keys than this.
pub const MAX_KEYS: usize = 3;

/// How many of the newest keys are searched for what a text names.
const MAX_SEARCHED: usize = 32;

/// The longest log whose writes decide the order of the rows.
const MAX_REPLAYED: usize = 256;

/// How many keys of other systems than etcd are counted.
const MAX_COUNTED: usize = 100;

struct Write {
    key: Rc<[u8]>,
    deletes: bool,
}

/// The keys that are worth showing.
pub struct WantedKeys {
    /// The oldest first.
    writes: Vec<Write>,
    /// The most important first.
    by_rank: Vec<Rc<[u8]>>,
    /// The key of the newest write on which the logs conflict.
    disputed: Option<Rc<[u8]>>,
    /// How many of those are named, or have a named value that the logs do not show.
    pub essential: usize,
}

impl WantedKeys {
    /// `typed` is a key that is shown, whether any node has it or not. `in_logs` are the named values that the
    /// picture shows in the logs.
    #[must_use]
    pub fn of(frame: &Frame, typed: Option<&str>, named: &Named, in_logs: &[String]) -> Self {
        let is_searched = !named.values.is_empty() || !named.keys.is_empty();
        let mut by_age = newest_keys(
            frame,
            if is_searched {
                MAX_SEARCHED
            } else {
                2 * MAX_KEYS
            },
        );
        let mut writes = writes(frame);
        let typed_key = typed.map(|key| Rc::<[u8]>::from(key.as_bytes()));
        if let Some(first) = &typed_key {
            by_age.retain(|key| key != first);
            by_age.insert(0, Rc::clone(first));
        }
        writes.extend(typed_key.map(|key| Write {
            key,
            deletes: false,
        }));
        // From the next write on, a deleted key gives way to those that exist.
        if let [_, older @ ..] = &mut by_age[..] {
            older.sort_by_cached_key(|key| {
                writes
                    .iter()
                    .rfind(|write| write.key == *key)
                    .is_some_and(|last| last.deletes)
            });
        }
        let held = |key: &[u8]| -> Vec<_> {
            let nodes = frame.nodes.iter();
            nodes.filter_map(|node| node.held(key)).collect()
        };
        let key_of = |value: &String| {
            let mut keys = by_age.iter();
            keys.find(|key| held(key).iter().any(|held| **held == *value.as_bytes()))
        };
        let mut by_rank = Vec::new();
        let unseen = named.values.iter().filter(|value| !in_logs.contains(value));
        for key in unseen.filter_map(key_of) {
            add(&mut by_rank, Rc::clone(key));
        }
        let is_named = |key: &&Rc<[u8]>| named.keys.iter().any(|name| *name.as_bytes() == ***key);
        // A named key does not displace the newest one, which the picture is usually about.
        for key in by_age.iter().filter(is_named) {
            add(&mut by_rank, Rc::clone(key));
            add(&mut by_rank, Rc::clone(&by_age[0]));
        }
        let essential = by_rank.len().min(MAX_KEYS);
        let disputed = disputed_keys(frame);
        let others = by_age
            .first()
            .into_iter()
            .chain(named.values.iter().filter_map(key_of))
            .chain(&disputed)
            .chain(&by_age);
        for key in others {
            add(&mut by_rank, Rc::clone(key));
        }
        Self {
            writes,
            by_rank,
            disputed: disputed.into_iter().next(),
            essential,
        }
    }

    /// Ranks the key that a caption is about, and then a disputed one, before all but the essential ones.
    pub fn prefer(&mut self, told: &Rc<[u8]>) {
        for key in self.disputed.iter().chain([told]) {
            if !self.by_rank[..self.essential].contains(key) {
                self.by_rank.retain(|other| other != key);
                self.by_rank.insert(self.essential, Rc::clone(key));
            }
        }
    }

    /// The `count` most important keys, or more if the text needs them, in the order of their rows. A key keeps its row,
    /// and a new one takes that of a deleted key, or else of the key that has gone unwritten for longest.
    #[must_use]
    pub fn first(&self, count: usize) -> Vec<Rc<[u8]>> {
        let chosen = &self.by_rank[..count.max(self.essential).min(self.by_rank.len())];
        // The number of each row's last write.
        let mut rows: Vec<Option<usize>> = vec![None; chosen.len()];
        let key_in = |row: &Option<usize>| row.map(|last| &self.writes[last].key);
        for (number, write) in self.writes.iter().enumerate() {
            let claim = |row: &&mut Option<usize>| {
                (
                    key_in(row) != Some(&write.key),
                    row.map(|last| (!self.writes[last].deletes, last)),
                )
            };
            if let Some(row) = rows.iter_mut().min_by_key(claim) {
                *row = Some(number);
            }
        }
        let placed: Vec<_> = rows
            .iter()
            .map(|row| key_in(row).filter(|key| chosen.contains(key)))
            .collect();
        let mut others: BTreeSet<_> = chosen
            .iter()
            .filter(|key| !placed.contains(&Some(key)))
            .collect();
        let shown = placed
            .iter()
            .filter_map(|key| key.or_else(|| others.pop_first()));
        shown.cloned().collect()
    }
}

/// The keys of the writes that conflict with the most up-to-date log, the newest of each node first.
fn disputed_keys(frame: &Frame) -> Vec<Rc<[u8]>> {
    let nodes = || frame.nodes.iter().filter(|_| frame.workload.clients == 0);
    let newest = nodes().max_by_key(|node| (node.term_at(node.last_index()), node.last_index()));
    let mut keys = Vec::new();
    for node in nodes() {
        let Some(first) = newest.and_then(|other| first_conflict(node, other)) else {
            continue;
        };
        let entries = node.newest_entries().take(MAX_SEARCHED);
        for subject in entries
            .take_while(|entry| entry.index() >= first)
            .map(Subject::of_entry)
        {
            keys.extend(
                subject
                    .written_key()
                    .filter(|_| !frame.is_background(&subject))
                    .map(Rc::from),
            );
        }
    }
    keys
}

/// The writes in the most up-to-date log. There are none unless the log is read from its start, because the
/// rows would follow its moving beginning; they are in the order of their names then.
fn writes(frame: &Frame) -> Vec<Write> {
    let last = |node: &&Rc<NodeFrame>| (node.term_at(node.last_index()), node.last_index());
    let whole = frame.nodes.iter().filter(|node| node.first_index == 1);
    let newest = whole
        .max_by_key(last)
        .filter(|node| node.log.len() <= MAX_REPLAYED && frame.workload.clients == 0);
    let subjects = newest
        .iter()
        .flat_map(|node| node.log.iter())
        .map(Subject::of_entry);
    subjects
        .filter(|subject| !frame.is_background(subject))
        .filter_map(|subject| {
            Some(Write {
                key: subject.written_key()?.into(),
                deletes: subject.value().is_none() && !matches!(subject, Subject::Txn(_)),
            })
        })
        .collect()
}

/// How many keys besides the shown ones a catalog has, at the node that has most of them.
#[must_use]
pub fn hidden_keys(frame: &Frame, shown: &[Rc<[u8]>]) -> usize {
    let hidden = |node: &Rc<NodeFrame>| {
        let listed = node
            .contents
            .as_ref()
            .map(|contents| contents.keys(MAX_COUNTED).len());
        let seen = shown.iter().filter(|key| node.held(key).is_some());
        listed
            .unwrap_or(node.keyspace.len())
            .saturating_sub(seen.count())
    };
    frame.nodes.iter().map(hidden).max().unwrap_or(0)
}

/// The keys that were written last. A server of Redis that has lost its data can be the newest; then the others count.
#[must_use]
pub fn newest_keys(frame: &Frame, max: usize) -> Vec<Rc<[u8]>> {
    let keys = recent_keys(frame, max);
    if !keys.is_empty() {
        return keys.iter().map(|key| Rc::from(&key[..])).collect();
    }
    let all = frame.nodes.iter().filter_map(|node| node.contents.as_ref());
    let own = all.map(|contents| {
        let names = contents.keys(max).into_iter();
        names.map(|name| Rc::from(name.as_bytes())).collect()
    });
    own.max_by_key(Vec::len).unwrap_or_default()
}
