//! Compares the states of nodes at a cost that depends on what has changed, and not on their size.
//!
//! The states of two nodes share no memory, so comparing them visits every key. Two states of the same node share
//! whatever has not changed between them. Once two nodes were found equal, it is therefore enough to compare the keys
//! that either has changed since.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use imbl::{OrdMap, OrdSet, ordmap};

use crate::EventId;
use glassraft_base::NodeId;

/// The maximum number of places whose states are remembered.
const MAX_PLACES: usize = 1_000;

/// A state that all nodes replicate, and whose clones share what does not change.
pub trait Replicated: Clone + PartialEq {
    /// Whether the states of two nodes are equal `now`, given that those `before` were.
    fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool;
}

/// The state that the first node had at each place of a history. All nodes that get there must have the same.
///
/// Old places are forgotten, but never one at which a node still is. A node that lags far behind is thus compared as
/// soon as it has caught up.
#[derive(Clone, Debug)]
pub struct EqualStates<K, V> {
    first: BTreeMap<K, (Rc<V>, NodeId, EventId)>,
    /// The keys of `first`, in the order in which they will be forgotten.
    by_age: VecDeque<K>,
    places: BTreeMap<NodeId, K>,
    /// The last states in which a first node and a later one were equal.
    equal: BTreeMap<(NodeId, NodeId), (Rc<V>, V)>,
}

impl<K, V> Default for EqualStates<K, V> {
    fn default() -> Self {
        Self {
            first: BTreeMap::new(),
            by_age: VecDeque::new(),
            places: BTreeMap::new(),
            equal: BTreeMap::new(),
        }
    }
}

impl<K: Ord + Copy, V: Replicated> EqualStates<K, V> {
    /// Compares a node's state with that of the first node at the same place. If they differ, returns the first node and
    /// the event in which it was there.
    pub fn other(
        &mut self,
        place: K,
        state: &V,
        node: NodeId,
        at: EventId,
    ) -> Option<(NodeId, EventId)> {
        self.places.insert(node, place);
        let Some((first, first_node, first_at)) = self.first.get(&place) else {
            self.first.insert(place, (Rc::new(state.clone()), node, at));
            self.by_age.push_back(place);
            if self.by_age.len() > MAX_PLACES {
                self.forget_oldest();
            }
            return None;
        };
        let nodes = (*first_node, node);
        let is_equal = match self.equal.get(&nodes) {
            Some((one, other)) if *first_node != node => {
                V::stay_equal([one, other], [first, state])
            }
            _ => **first == *state,
        };
        if is_equal {
            self.equal.insert(nodes, (Rc::clone(first), state.clone()));
        }
        (!is_equal).then_some((*first_node, *first_at))
    }

    fn forget_oldest(&mut self) {
        let is_left = |place: &K| self.places.values().all(|current| current != place);
        let oldest = self.by_age.iter().position(is_left);
        if let Some(place) = oldest.and_then(|index| self.by_age.remove(index)) {
            self.first.remove(&place);
        }
    }
}

/// The keys that were added, changed or removed between two versions of a map.
pub fn changed_keys<'a, K: Ord, V: PartialEq>(
    before: &'a OrdMap<K, V>,
    now: &'a OrdMap<K, V>,
) -> impl Iterator<Item = &'a K> {
    before.diff(now).map(|change| match change {
        ordmap::DiffItem::Add(key, _)
        | ordmap::DiffItem::Update { new: (key, _), .. }
        | ordmap::DiffItem::Remove(key, _) => key,
    })
}

/// [`Replicated::stay_equal`] for a map in a state.
pub fn maps_stay_equal<S, K: Ord, V: PartialEq>(
    before: [&S; 2],
    now: [&S; 2],
    map: fn(&S) -> &OrdMap<K, V>,
) -> bool {
    let changes = |node: usize| map(before[node]).diff(map(now[node]));
    changes(0).eq(changes(1))
}

/// [`Replicated::stay_equal`] for a set in a state.
pub fn sets_stay_equal<S, K: Ord>(
    before: [&S; 2],
    now: [&S; 2],
    set: fn(&S) -> &OrdSet<K>,
) -> bool {
    let changes = |node: usize| set(before[node]).diff(set(now[node]));
    changes(0).eq(changes(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    type State = OrdMap<u64, u64>;

    impl Replicated for State {
        fn stay_equal(before: [&Self; 2], now: [&Self; 2]) -> bool {
            maps_stay_equal(before, now, |state| state)
        }
    }

    /// The places at which the second of two nodes differs from the first, if it gets there `lag` places later.
    fn differences(places: u64, lag: u64, damage: impl Fn(u64, &mut State)) -> Vec<u64> {
        let [one, two] = [1, 2].map(|number| NodeId::new(number).unwrap());
        let mut states = EqualStates::default();
        let mut first = State::new();
        let mut second = State::new();
        let mut found = Vec::new();
        for now in 0..places + lag {
            if now < places {
                first.insert(now, now);
                assert_eq!(states.other(now, &first, one, EventId(now)), None);
            }
            if let Some(place) = now.checked_sub(lag) {
                second.insert(place, place);
                damage(place, &mut second);
                found.extend(
                    states
                        .other(place, &second, two, EventId(now))
                        .map(|_| place),
                );
            }
        }
        found
    }

    #[test]
    fn a_difference_in_an_old_key_is_found_for_as_long_as_it_lasts() {
        let found = differences(300, 0, |place, state| match place {
            100 => _ = state.insert(7, 0),
            200 => _ = state.remove(&7),
            102 | 201 => _ = state.insert(7, 7),
            _ => {}
        });
        assert_eq!(found, [100, 101, 200]);
    }

    #[test]
    fn a_node_that_lags_far_behind_is_compared_once_it_has_caught_up() {
        let found = differences(3_000, 3_000, |_, state| _ = state.remove(&7));
        assert_eq!(found.last(), Some(&2_999));
    }
}
