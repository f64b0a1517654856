//! The workloads of Maelstrom beside `lin-kv`, and the options of its tests
//! (`github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md`).

use serde::{Deserialize, Serialize};

use glassraft_base::NodeId;

/// What clients ask of a student's program, in place of reading and writing keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Exercise {
    /// A node returns the text that a client sends.
    Echo,
    /// A node gives each request an identifier of its own.
    UniqueIds,
    /// A client tells one node a number, and all nodes learn it.
    Broadcast,
    /// Clients add to a counter, and read its value.
    GCounter,
    /// Clients add positive and negative numbers to a counter, and read its value.
    PnCounter,
    /// Clients add elements to a set, and read it.
    GSet,
    /// Clients append messages to logs, poll them, and commit their offsets.
    Kafka,
    /// Transactions read and write registers.
    TxnRwRegister,
    /// Transactions read lists and append to them.
    TxnListAppend,
}

impl Exercise {
    /// All variants, in the order in which they are shown.
    pub const ALL: [Self; 9] = [
        Self::Echo,
        Self::UniqueIds,
        Self::Broadcast,
        Self::GCounter,
        Self::PnCounter,
        Self::GSet,
        Self::Kafka,
        Self::TxnRwRegister,
        Self::TxnListAppend,
    ];

    /// The workload's name in Maelstrom.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Echo => "echo",
            Self::UniqueIds => "unique-ids",
            Self::Broadcast => "broadcast",
            Self::GCounter => "g-counter",
            Self::PnCounter => "pn-counter",
            Self::GSet => "g-set",
            Self::Kafka => "kafka",
            Self::TxnRwRegister => "txn-rw-register",
            Self::TxnListAppend => "txn-list-append",
        }
    }

    /// The exercise with this name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.name() == name)
    }

    /// Whether a node needs messages of the others for its answers, so that they are complete only after a while. A
    /// test of such a workload ends with final reads.
    #[must_use]
    pub fn is_eventual(self) -> bool {
        matches!(
            self,
            Self::Broadcast | Self::GCounter | Self::PnCounter | Self::GSet | Self::Kafka
        )
    }
}

/// The options of a test of a student's program.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct MaelstromOptions {
    /// The neighbours that programs hear before a broadcast.
    pub topology: Topology,
    /// What transactions are held to.
    pub model: ConsistencyModel,
    /// The share of requests that has to succeed, in millionths.
    pub availability_ppm: u32,
    /// Whether a reply may have only the type and the fields that Maelstrom lists.
    pub is_strict: bool,
    /// Whether these clients end the test: they make their final reads, and stop.
    pub is_final: bool,
}

/// Who is the neighbour of whom.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topology {
    /// Each node is a neighbour of all others.
    #[default]
    Total,
    /// Rows of ⌈√n⌉ nodes, each with up to four neighbours.
    Grid,
    /// The nodes form a chain.
    Line,
    /// A tree that is filled level by level, with two children for each node.
    Tree2,
    /// A tree that is filled level by level, with three children for each node.
    Tree3,
    /// A tree that is filled level by level, with four children for each node.
    Tree4,
}

impl Topology {
    /// All variants, in the order in which they are shown.
    pub const ALL: [Self; 6] = [
        Self::Total,
        Self::Grid,
        Self::Line,
        Self::Tree2,
        Self::Tree3,
        Self::Tree4,
    ];

    /// The topology's name in Maelstrom.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Total => "total",
            Self::Grid => "grid",
            Self::Line => "line",
            Self::Tree2 => "tree2",
            Self::Tree3 => "tree3",
            Self::Tree4 => "tree4",
        }
    }

    /// The topology with this name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Self> {
        let full = if name == "tree" { "tree2" } else { name };
        Self::ALL.into_iter().find(|known| known.name() == full)
    }

    /// The number of children of a node, if this is a tree.
    #[must_use]
    pub fn children(self) -> Option<usize> {
        match self {
            Self::Total | Self::Grid | Self::Line => None,
            Self::Tree2 => Some(2),
            Self::Tree3 => Some(3),
            Self::Tree4 => Some(4),
        }
    }

    /// The number of nodes in a row of a grid.
    #[must_use]
    pub fn row_length(nodes: usize) -> usize {
        nodes.saturating_sub(1).isqrt() + 1
    }

    /// Whether two nodes are neighbours in a cluster of this size.
    #[must_use]
    pub fn links(self, one: NodeId, other: NodeId, nodes: u8) -> bool {
        let low = one.min(other).index();
        let high = one.max(other).index();
        let row = Self::row_length(nodes.into());
        match (self, self.children()) {
            _ if low == high => false,
            (_, Some(children)) => (high - 1) / children == low,
            (Self::Grid, _) => high == low + row || high == low + 1 && !high.is_multiple_of(row),
            (Self::Line, _) => high == low + 1,
            _ => true,
        }
    }
}

/// How far transactions are isolated from each other. Each model forbids what those before it forbid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ConsistencyModel {
    /// The writes of transactions have an order.
    ReadUncommitted,
    /// A transaction reads only what another has committed as its last write.
    ReadCommitted,
    /// A transaction reads one state, and no update is lost.
    SnapshotIsolation,
    /// Some order of the transactions explains all reads.
    Serializable,
    /// Some order of the transactions explains all reads, and in it each transaction follows all that had ended when it began.
    #[default]
    StrictSerializable,
}

impl ConsistencyModel {
    /// All variants, in the order in which they are shown.
    pub const ALL: [Self; 5] = [
        Self::ReadUncommitted,
        Self::ReadCommitted,
        Self::SnapshotIsolation,
        Self::Serializable,
        Self::StrictSerializable,
    ];

    /// The model's name in Maelstrom.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ReadUncommitted => "read-uncommitted",
            Self::ReadCommitted => "read-committed",
            Self::SnapshotIsolation => "snapshot-isolation",
            Self::Serializable => "serializable",
            Self::StrictSerializable => "strict-serializable",
        }
    }

    /// The model with this name.
    #[must_use]
    pub fn by_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.name() == name)
    }
}

#[cfg(test)]
mod tests {
    use glassraft_base::json;

    use super::*;

    #[test]
    fn the_lists_have_every_name() {
        assert_eq!(
            Exercise::ALL.map(Exercise::name),
            json::variants::<Exercise>()
        );
        assert_eq!(
            Topology::ALL.map(Topology::name),
            json::variants::<Topology>()
        );
        let models = ConsistencyModel::ALL.map(ConsistencyModel::name);
        assert_eq!(models, json::variants::<ConsistencyModel>());
    }

    #[test]
    fn a_topology_has_its_number_of_links() {
        let counts = Topology::ALL.map(|topology| {
            let of = |one| NodeId::first(25).filter(move |other| topology.links(one, *other, 25));
            NodeId::first(25).flat_map(of).count() / 2
        });
        assert_eq!(counts, [300, 40, 24, 24, 24, 24]);
    }
}
