//! The state of a cluster in brief, which an app can show long before it has replayed the run.

use serde::{Deserialize, Serialize};

use glassraft_base::NodeId;
use glassraft_world::SystemKind;

use super::{NodeFrame, NodeState, Run};

/// How many bytes of a key or a value an overview keeps.
const MAX_BYTES: usize = 256;

/// The roles of the nodes, and some keys of their catalogs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Overview {
    /// The keys whose values the nodes have here.
    pub keys: Vec<Vec<u8>>,
    /// The nodes that have not been removed.
    pub nodes: Vec<NodeOverview>,
}

/// One node of an [`Overview`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeOverview {
    /// The node.
    pub node: NodeId,
    /// Whether the node is running, and its role; `None` for a running program that reports no role.
    pub state: Option<NodeState>,
    /// Whether the node has no vote.
    pub is_learner: bool,
    /// The node's current term; 0 if it has none.
    pub term: u64,
    /// The node's value for each of the keys.
    pub values: Vec<Option<Vec<u8>>>,
}

impl Overview {
    /// The nodes at the newest moment of a run, with their values for these keys.
    #[must_use]
    pub fn of(run: &Run, keys: &[impl AsRef<[u8]>]) -> Self {
        let frame = run.frame();
        let is_program = run.setup().system == SystemKind::Maelstrom;
        let has_state =
            |node: &NodeFrame| !is_program || node.reports_role() || node.role().is_none();
        let members = frame
            .nodes
            .iter()
            .filter(|node| node.state != NodeState::Removed);
        let nodes = members.map(|node| NodeOverview {
            node: node.node,
            state: has_state(node).then_some(node.state),
            is_learner: node.configuration.learners.contains(&node.node),
            term: node.term,
            values: keys
                .iter()
                .map(|key| Some(beginning(&node.held(key.as_ref())?)))
                .collect(),
        });
        Self {
            keys: keys.iter().map(|key| beginning(key.as_ref())).collect(),
            nodes: nodes.collect(),
        }
    }
}

fn beginning(bytes: &[u8]) -> Vec<u8> {
    bytes[..bytes.len().min(MAX_BYTES)].to_vec()
}
