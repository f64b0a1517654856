//! The order that makes a stopped member of etcd a founder of a new cluster, without a snapshot file.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::RestoreConfig;

use crate::action::{Action, ORDER_PROGRAM};

const FORCED: &str = "force-new-cluster";
const EMPTY: &str = "new-cluster";

/// An order that replaces a node's disk, so that the node founds a new cluster. It is recorded as the words of an
/// [order](Action::is_order), which never change.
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
    /// The action that gives the order to a node.
    #[must_use]
    pub fn at(self, node: NodeId) -> Action {
        let mut words = vec![ORDER_PROGRAM.to_owned()];
        match self {
            Self::Forced { commit } => words.extend([FORCED.to_owned(), commit.to_string()]),
            Self::Empty { members, token } => {
                words.extend([EMPTY.to_owned(), token]);
                words.extend(members.iter().map(NodeId::to_string));
            }
        }
        Action::StartProgram { node, words }
    }

    /// The order to found a new cluster that an action gives, if any.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let words = match action {
            Action::StartProgram { words, .. } if action.is_order() => &words[1..],
            _ => return None,
        };
        match words {
            [name, commit] if name == FORCED => Some(Self::Forced {
                commit: commit.parse().ok()?,
            }),
            [name, token, members @ ..] if name == EMPTY => Some(Self::Empty {
                members: members
                    .iter()
                    .map(|it| NodeId::parse(it))
                    .collect::<Option<_>>()?,
                token: token.clone(),
            }),
            _ => None,
        }
    }
}

/// The cluster that the node of an action belongs to from now on, if the action restores a snapshot or orders a new cluster.
/// The log begins in the same way in both cases, but an order has no snapshot.
#[must_use]
pub fn founded_cluster(action: &Action) -> Option<RestoreConfig> {
    if let Action::Restore { config, .. } = action {
        return Some((**config).clone());
    }
    let (members, token) = match NewCluster::of(action)? {
        NewCluster::Forced { .. } => (vec![action.node()], FORCED.to_owned()),
        NewCluster::Empty { members, token } => (members, token),
    };
    Some(RestoreConfig {
        snapshot: Vec::new().into(),
        members,
        token,
    })
}
