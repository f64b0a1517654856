//! The older list of systems, which cannot grow because programs match on it exhaustively.

use serde::{Deserialize, Serialize};

use glassraft_base::BrokenRules;

use super::system_kind::SystemKind;

/// A system other than the paper's Raft, which it reports as etcd. [`SystemKind`] has all systems.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SystemId {
    /// etcd.
    #[default]
    Etcd = 0,
    /// Redis with Sentinel.
    Redis = 1,
    /// ZooKeeper.
    ZooKeeper = 2,
    /// Consul.
    Consul = 3,
    /// Programs of students, which speak Maelstrom's protocol.
    Maelstrom = 4,
}

impl SystemId {
    /// The system's name, as users write it in links and options.
    #[must_use]
    pub fn id(self) -> &'static str {
        SystemKind::from(self).id()
    }

    /// The system's name in texts.
    #[must_use]
    pub fn name(self) -> &'static str {
        SystemKind::from(self).name()
    }

    /// The maximum number of nodes in a cluster of this system.
    #[must_use]
    pub fn max_nodes(self) -> u8 {
        SystemKind::from(self).max_nodes()
    }

    /// The system that this name and these rules stand for together. It undoes [`SystemKind::id_with`].
    #[doc(hidden)]
    #[must_use]
    #[inline]
    pub fn kind_with(self, rules: BrokenRules) -> SystemKind {
        if self == Self::Etcd && rules.is_of_paper() {
            SystemKind::Raft
        } else {
            self.into()
        }
    }
}

impl SystemKind {
    /// The system's name in the older list, in which the paper's Raft counts as etcd.
    #[must_use]
    pub fn to_system_id(self) -> SystemId {
        match self {
            Self::Etcd | Self::Raft => SystemId::Etcd,
            Self::Redis => SystemId::Redis,
            Self::ZooKeeper => SystemId::ZooKeeper,
            Self::Consul => SystemId::Consul,
            Self::Maelstrom => SystemId::Maelstrom,
        }
    }

    /// Encodes this system as a `SystemId` and a set of rules, for the released types that have only these two fields to name it.
    #[doc(hidden)]
    #[must_use]
    pub fn id_with(self, rules: BrokenRules) -> (SystemId, BrokenRules) {
        (self.to_system_id(), rules.with_paper(self == Self::Raft))
    }
}

impl From<SystemId> for SystemKind {
    #[inline]
    fn from(system: SystemId) -> Self {
        match system {
            SystemId::Etcd => Self::Etcd,
            SystemId::Redis => Self::Redis,
            SystemId::ZooKeeper => Self::ZooKeeper,
            SystemId::Consul => Self::Consul,
            SystemId::Maelstrom => Self::Maelstrom,
        }
    }
}
