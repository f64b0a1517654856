//! What all nodes must have in common.

use std::collections::BTreeMap;

use crate::EventId;
use glassraft_base::NodeId;

/// What the first node had at each place of a history, such as the state after an entry of the log. All nodes that get
/// there must have the same. The newest `MAX` places are remembered.
#[derive(Clone, Debug)]
pub struct FirstSeen<K, V, const MAX: usize>(BTreeMap<K, (V, NodeId, EventId)>);

impl<K, V, const MAX: usize> Default for FirstSeen<K, V, MAX> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<K: Ord + Clone, V: PartialEq + Clone, const MAX: usize> FirstSeen<K, V, MAX> {
    /// Compares what a node has at a place with what the first one had there. Returns the first node, and the event in
    /// which it was there, if the two differ.
    pub fn other(
        &mut self,
        place: &K,
        value: &V,
        node: NodeId,
        at: EventId,
    ) -> Option<(NodeId, EventId)> {
        let Some((first, first_node, first_at)) = self.0.get(place) else {
            self.0.insert(place.clone(), (value.clone(), node, at));
            if self.0.len() > MAX {
                self.0.pop_first();
            }
            return None;
        };
        (first != value).then_some((*first_node, *first_at))
    }

    /// Whether a place is too old to be compared.
    pub fn has_forgotten(&self, place: &K) -> bool {
        self.0.len() == MAX && self.0.keys().next().is_some_and(|oldest| place < oldest)
    }

    /// The newest place at which a node was.
    pub fn last(&self) -> Option<&K> {
        self.0.last_key_value().map(|(place, _)| place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_nodes_are_compared_with_the_first() {
        let mut seen = FirstSeen::<u64, &str, 2>::default();
        let [one, two] = [1, 2].map(|number| NodeId::new(number).unwrap());
        assert_eq!(seen.other(&7, &"a", one, EventId(1)), None);
        assert_eq!(seen.other(&7, &"a", two, EventId(2)), None);
        assert_eq!(
            seen.other(&7, &"b", two, EventId(3)),
            Some((one, EventId(1)))
        );
        assert_eq!(seen.other(&8, &"b", two, EventId(4)), None);
        assert_eq!(seen.other(&9, &"b", two, EventId(5)), None);
        // The oldest place is forgotten.
        assert!(seen.has_forgotten(&7) && !seen.has_forgotten(&8));
        assert_eq!(seen.other(&7, &"c", one, EventId(6)), None);
        assert_eq!(seen.last(), Some(&9));
    }
}
