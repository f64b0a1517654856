//! The operations on keys, each group of connected keys by itself.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::effect::{Effect, Outcome};
use super::keys::{Contents, KeySpan};
use super::search::{Found, Search};

/// The maximum number of keys that are remembered. Beyond that, the contents of those without open operations are
/// forgotten, and count as unknown, so the verdict can no longer be *yes*.
const MAX_KEYS: usize = 10_000;

/// Whether the operations are linearizable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Linearizability {
    /// An order of the operations explains all responses.
    #[default]
    Yes,
    /// No order explains the response at this time, together with those before it.
    No {
        /// The end of the operation.
        at: u64,
    },
    /// The search for an order was too long, or there were too many keys to remember.
    Undecided,
}

/// The operations on some keys.
#[derive(Clone, Debug)]
struct KeyGroup {
    /// The search for an order of the operations; `None` once there is no order, or the search has taken too long.
    search: Option<Search>,
}

/// Judges a history while it grows. Times are any numbers that grow from one start or end to the
/// next, such as the numbers of events. An operation is known by its start.
#[derive(Clone, Debug, Default)]
pub struct LinearizabilityChecker {
    /// The groups of connected keys, by their numbers.
    groups: BTreeMap<u64, KeyGroup>,
    /// The group of each single key.
    keys: BTreeMap<Bytes, u64>,
    /// The group of each longer range.
    ranges: BTreeMap<KeySpan, u64>,
    /// The group of each operation in flight.
    in_flight: BTreeMap<u64, u64>,
    next_group: u64,
    /// The number of keys that were left when keys were last forgotten.
    keys_kept: usize,
    judged: u64,
    verdict: Linearizability,
    /// The contents before the first operation are unknown, not empty.
    starts_unknown: bool,
    is_optimistic: bool,
}

impl LinearizabilityChecker {
    /// A checker for a history that begins without any keys.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// A checker for a history before which the keys may have had any contents.
    #[must_use]
    pub fn with_unknown_start() -> Self {
        Self {
            starts_unknown: true,
            ..Self::default()
        }
    }

    /// A faster checker for a finished history that begins without any keys. Its verdict holds once every operation has
    /// ended.
    ///
    /// Operations with unknown outcomes can often explain a response in many ways, of which this checker follows only a
    /// few. If it has left out some and finds no order, the verdict is *undecided*, and [`Self::new`] may know more.
    #[must_use]
    pub fn optimistic() -> Self {
        Self {
            is_optimistic: true,
            ..Self::default()
        }
    }

    /// The number of operations that ended with a response.
    #[must_use]
    pub fn judged(&self) -> u64 {
        self.judged
    }

    /// The verdict: *no*, if it is *no* for any key, otherwise *undecided*, if it is for any.
    #[must_use]
    pub fn verdict(&self) -> Linearizability {
        self.verdict
    }

    /// Whether an order explains all responses, even those whose verdict waits for an operation in flight.
    pub(super) fn has_order(&self) -> bool {
        let busy: BTreeSet<&u64> = self.in_flight.values().collect();
        let mut searches = busy
            .into_iter()
            .filter_map(|group| self.groups.get(group)?.search.as_ref());
        self.verdict == Linearizability::Yes
            && searches.all(|search| search.find_early() == Found::Order)
    }

    /// An operation starts. It can read and write the keys in `spans`, and will have one of
    /// `effects` or none. Reads need no effects.
    pub fn start(&mut self, start: u64, spans: &[KeySpan], effects: Vec<Effect>) {
        let number = self.group_of(spans);
        self.in_flight.insert(start, number);
        let group = self.groups.get_mut(&number);
        if let Some(search) = group.and_then(|group| group.search.as_mut()) {
            search.start(start, spans.to_vec(), effects);
        }
    }

    /// An operation ends. Ignores operations that have not started, or have ended before.
    pub fn end(&mut self, start: u64, end: u64, outcome: Outcome) {
        let number = self.in_flight.remove(&start);
        let Some(group) = number.and_then(|number| self.groups.get_mut(&number)) else {
            return;
        };
        self.judged += u64::from(matches!(outcome, Outcome::Ok(_)));
        let Some(search) = &mut group.search else {
            return;
        };
        search.end(start, end, outcome);
        let verdict = match search.find() {
            Found::Order => return,
            Found::NoOrder => Linearizability::No { at: end },
            Found::Undecided => Linearizability::Undecided,
        };
        group.search = None;
        self.add_verdict(verdict);
    }

    fn add_verdict(&mut self, verdict: Linearizability) {
        if !matches!(self.verdict, Linearizability::No { .. }) {
            self.verdict = verdict;
        }
    }

    /// The group of all keys in some ranges. Joins the groups that they had.
    fn group_of(&mut self, spans: &[KeySpan]) -> u64 {
        if self.keys.len() > MAX_KEYS.max(2 * self.keys_kept) {
            self.forget_idle_keys();
        }
        let mut found: Vec<u64> = spans.iter().flat_map(|span| self.groups_in(span)).collect();
        found.sort();
        found.dedup();
        let number = match found.split_first() {
            Some((first, others)) => {
                self.join(*first, others);
                *first
            }
            None => self.add_group(),
        };
        for span in spans {
            match span.single_key() {
                Some(key) => self.keys.insert(key.clone(), number),
                None => self.ranges.insert(span.clone(), number),
            };
        }
        number
    }

    fn forget_idle_keys(&mut self) {
        let groups = &mut self.groups;
        let is_busy =
            |group: &KeyGroup| group.search.as_ref().is_none_or(|search| !search.is_idle());
        groups.retain(|_, group| is_busy(group));
        let known = self.keys.len() + self.ranges.len();
        self.keys.retain(|_, group| groups.contains_key(group));
        self.ranges.retain(|_, group| groups.contains_key(group));
        self.keys_kept = self.keys.len();
        if self.keys.len() + self.ranges.len() < known {
            self.starts_unknown = true;
            self.add_verdict(Linearizability::Undecided);
        }
    }

    fn groups_in(&self, span: &KeySpan) -> Vec<u64> {
        let keys = self
            .keys
            .range(span.start().clone()..)
            .take_while(|(key, _)| span.contains(key))
            .map(|(_, group)| *group);
        let ranges = self.ranges.iter().filter(|(range, _)| range.overlaps(span));
        keys.chain(ranges.map(|(_, group)| *group)).collect()
    }

    fn add_group(&mut self) -> u64 {
        let contents = if self.starts_unknown {
            Contents::unknown()
        } else {
            Contents::empty()
        };
        let group = KeyGroup {
            search: Some(Search::new(contents, self.is_optimistic)),
        };
        self.next_group += 1;
        self.groups.insert(self.next_group, group);
        self.next_group
    }

    /// Joins groups to the first.
    fn join(&mut self, first: u64, others: &[u64]) {
        if others.is_empty() {
            return;
        }
        for other in others {
            let joined = self.groups.remove(other);
            let group = self.groups.get_mut(&first);
            let (Some(joined), Some(group)) = (joined, group) else {
                continue;
            };
            let is_joined = match (&mut group.search, joined.search) {
                (Some(search), Some(joining)) => search.join(joining),
                _ => {
                    group.search = None;
                    continue;
                }
            };
            if !is_joined {
                group.search = None;
                self.add_verdict(Linearizability::Undecided);
            }
        }
        let groups = self.keys.values_mut().chain(self.ranges.values_mut());
        for group in groups.chain(self.in_flight.values_mut()) {
            if others.binary_search(group).is_ok() {
                *group = first;
            }
        }
    }
}
