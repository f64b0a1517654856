//! What elections and terms of office leave behind in a node with changed rules.

use glassraft_base::NodeId;

/// State that a correct node does not have, and that a search must tell apart. A crash erases it.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Leftovers {
    /// How often a candidate has counted a vote again.
    pub(super) repeated_votes: usize,
    /// Each follower with its matchIndex from the last term that the node has led, unless that is 0.
    pub(super) matched: Vec<(NodeId, u64)>,
    /// Each follower with its nextIndex from the last term that the node has led.
    pub(super) next: Vec<(NodeId, u64)>,
}

impl Leftovers {
    /// This state with other names for the nodes: each gets the one at its index in `names`.
    pub(crate) fn renamed(&self, names: &[NodeId]) -> Self {
        let mut renamed = self.clone();
        for indexes in [&mut renamed.matched, &mut renamed.next] {
            for (follower, _) in &mut *indexes {
                *follower = names[follower.index()];
            }
            indexes.sort();
        }
        renamed
    }
}
