//! How a stopped member of etcd becomes a founder of a new cluster, without a snapshot file.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::RestoreConfig;

/// The token of a forced cluster, from which its identifier is derived.
const FORCED_TOKEN: &str = "force-new-cluster";

/// What replaces a node's disk, so that the node founds a new cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NewCluster {
    /// etcd's `--force-new-cluster`: the node becomes the only member, and keeps its data and its identifiers.
    Forced {
        /// The entries up to this index are kept, in addition to those that the node knows to be committed.
        commit: u64,
    },
    /// The first start with an empty data directory.
    Empty {
        /// etcd's `--initial-cluster`, sorted.
        members: Vec<NodeId>,
        /// etcd's `--initial-cluster-token`.
        token: String,
    },
}

impl NewCluster {
    /// The members and the token of the cluster that this node founds.
    #[must_use]
    pub fn config(&self, node: NodeId) -> RestoreConfig {
        let (members, token) = match self {
            Self::Forced { .. } => (vec![node], FORCED_TOKEN.to_owned()),
            Self::Empty { members, token } => (members.clone(), token.clone()),
        };
        RestoreConfig {
            snapshot: Vec::new().into(),
            members,
            token,
        }
    }
}
