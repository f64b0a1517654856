//! Two frames side by side.

use glassraft_base::NodeId;
use glassraft_world::raft_log::LogEntry;

use super::{Frame, NodeFrame};

/// The state of one node in two frames.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeComparison {
    pub node: NodeId,
    /// The name of each field, with its value in each of the frames.
    pub fields: Vec<(&'static str, [String; 2])>,
}

const FIELDS: [&str; 7] = [
    "state", "term", "vote", "commit", "applied", "last", "revision",
];

/// Stands for a value that does not exist.
const NONE: &str = "-";

/// Compares all nodes that are in one of two frames.
#[must_use]
pub fn compare_nodes(first: &Frame, second: &Frame) -> Vec<NodeComparison> {
    let count = first.nodes.len().max(second.nodes.len());
    let nodes = NodeId::first(u8::try_from(count).unwrap_or(u8::MAX));
    let compare = |node| {
        let [first, second] = [first, second].map(|frame| match frame.node(node) {
            Some(node) => values(node),
            None => FIELDS.map(|_| NONE.to_owned()),
        });
        let values = first.into_iter().zip(second).map(<[String; 2]>::from);
        NodeComparison {
            node,
            fields: FIELDS.into_iter().zip(values).collect(),
        }
    };
    nodes.map(compare).collect()
}

/// The value of each of [`FIELDS`].
fn values(node: &NodeFrame) -> [String; 7] {
    let is_down = node.role().is_none();
    let in_memory = |value: String| if is_down { NONE.to_owned() } else { value };
    let last_index = node.last_index();
    let last = match node.entry(last_index).map(LogEntry::term) {
        Some(term) => format!("{last_index} (t{term})"),
        None => last_index.to_string(),
    };
    [
        node.state.name().to_owned(),
        node.term.to_string(),
        node.vote.map_or(NONE.to_owned(), |vote| vote.to_string()),
        node.commit.to_string(),
        in_memory(node.applied.to_string()),
        last,
        in_memory(node.revision.to_string()),
    ]
}
