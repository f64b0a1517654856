//! Identifiers of nodes and sessions.

use glassraft_base::NodeId;
use glassraft_world::{RandomPurpose, RandomStream};

/// A random identifier in the usual groups of digits.
pub(super) fn random(random: &mut RandomStream) -> String {
    let mut digits = String::new();
    for group in 0..8 {
        if (2..=5).contains(&group) {
            digits.push('-');
        }
        digits += &format!("{:04x}", random.below(1 << 16));
    }
    digits
}

/// The identifier of a node, which all servers know.
pub(super) fn of_node(seed: u64, node: NodeId) -> String {
    random(&mut RandomStream::new(!seed, RandomPurpose::Program, node))
}
