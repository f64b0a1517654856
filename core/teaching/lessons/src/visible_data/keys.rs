//! Which keys the catalogs show.

use std::rc::Rc;

use glassraft_explanation::narration::{Subject, recent_keys};
use glassraft_run::{Frame, NodeFrame};

use crate::lesson::Named;

use super::difference::first_conflict;
use super::entries::add;

/// The most keys that a text can insist on, and that the Logs view shows.
pub const MAX_KEYS: usize = 3;

/// How many of the newest keys are searched for what a text names.
const MAX_SEARCHED: usize = 32;

/// How many keys of other systems than etcd are counted.
const MAX_COUNTED: usize = 100;

/// The keys that are worth showing.
pub struct WantedKeys {
    /// The keys, the most important first.
    by_rank: Vec<Rc<[u8]>>,
    /// The key of the newest write on which the logs conflict.
    disputed: Option<Rc<[u8]>>,
    /// How many of the keys are named, or have a named value that the logs do not show.
    pub essential: usize,
}

impl WantedKeys {
    /// Ranks the keys of a frame. `typed` is a key that is shown, whether any node has it or not. `in_logs` are the named
    /// values that the view shows in the logs.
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
        // From the next write on, a deleted key gives way to those that exist.
        if let [_, older @ ..] = &mut by_age[..] {
            older.sort_by_cached_key(|key| frame.nodes.iter().all(|node| node.held(key).is_none()));
        }
        // No entry names the keys of an expired lease, or all those of a transaction.
        let mut unnamed = frame.keys_of_last_revision();
        unnamed.retain(|_| frame.workload.clients == 0 && !frame.has_kubernetes());
        for first in unnamed
            .iter()
            .map(|key| &key[..])
            .chain(typed.map(str::as_bytes))
        {
            by_age.retain(|key| **key != *first);
            by_age.insert(0, first.into());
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

    /// The `count` most important keys, or more if the text needs them, in the order of the store.
    #[must_use]
    pub fn first(&self, count: usize) -> Vec<Rc<[u8]>> {
        let mut chosen =
            Vec::from_iter(self.by_rank.iter().take(count.max(self.essential)).cloned());
        chosen.sort();
        chosen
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
            if !frame.is_background(&subject) {
                keys.extend(subject.written_key().map(Rc::from));
            }
        }
    }
    keys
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

/// The keys that were written last. If the most up-to-date node has none, as when a Redis server has lost its data, these are the keys of
/// the node that has the most.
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
