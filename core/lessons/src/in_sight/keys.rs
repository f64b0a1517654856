//! Which keys the catalogs show.

use std::rc::Rc;

use glassraft_explanation::narration::recent_keys;
use glassraft_run::Frame;

use crate::scene::Named;

use super::entries::add;

/// No picture shows more keys than this.
pub const MAX_KEYS: usize = 3;

/// How many of the newest keys are searched for what a text names.
const MAX_SEARCHED: usize = 32;

/// The keys that are worth showing.
pub struct WantedKeys {
    /// In the order in which they are shown: the one that was written last comes first.
    by_age: Vec<Rc<[u8]>>,
    /// The most important first.
    by_rank: Vec<Rc<[u8]>>,
    /// How many of those are named, or have a named value that the logs do not show.
    pub essential: usize,
    /// Whether the user is about to write a key that no node has.
    pub is_typed_new: bool,
}

impl WantedKeys {
    /// `typed` is a key that stands first, whether any node has it or not. `in_logs` are the named values that the
    /// picture shows in the logs.
    #[must_use]
    pub fn of(frame: &Frame, typed: Option<&str>, named: &Named, in_logs: &[String]) -> Self {
        let is_searched = !named.values.is_empty() || !named.keys.is_empty();
        let mut by_age = newest_keys(frame, if is_searched { MAX_SEARCHED } else { MAX_KEYS });
        let typed_key = typed.map(|key| Rc::<[u8]>::from(key.as_bytes()));
        if let Some(first) = &typed_key {
            by_age.retain(|key| key != first);
            by_age.insert(0, Rc::clone(first));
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
        let others = by_age
            .first()
            .into_iter()
            .chain(named.values.iter().filter_map(key_of))
            .chain(&by_age);
        for key in others {
            add(&mut by_rank, Rc::clone(key));
        }
        Self {
            is_typed_new: typed_key.is_some_and(|key| held(&key).is_empty()),
            by_age,
            by_rank,
            essential,
        }
    }

    /// The `count` most important keys, or more if the text needs them.
    #[must_use]
    pub fn first(&self, count: usize) -> Vec<Rc<[u8]>> {
        let chosen = &self.by_rank[..count.max(self.essential).min(self.by_rank.len())];
        let shown = self.by_age.iter().filter(|key| chosen.contains(key));
        shown.cloned().collect()
    }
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
