//! The systems that a world can run. Each is a crate of its own.

use glassraft_world::{SystemId, SystemInfo};

pub use glassraft_run::systems::{
    all, by_name as named, info as info_of, is_of_program, message_name,
};

/// etcd and its alternatives. [`all`] also has the paper's Raft.
pub const ALL: [SystemId; 4] = [
    SystemId::Etcd,
    SystemId::Redis,
    SystemId::ZooKeeper,
    SystemId::Consul,
];

/// The one of [`ALL`] with this name. [`named`] also knows the paper's Raft.
#[must_use]
pub fn by_name(name: &str) -> Option<SystemId> {
    ALL.into_iter().find(|system| system.id() == name)
}

/// The description of a system. This is [`info_of`] for a [`SystemId`].
#[must_use]
pub fn info(system: SystemId) -> &'static SystemInfo {
    info_of(system.into())
}

/// An etcd cluster ([`glassraft_etcd`]).
pub mod etcd {
    pub use glassraft_etcd::{ClientLease, ClientLeases, ClientWatcher, ClientWatchers};

    /// Parses a duration such as `1m30s`.
    ///
    /// # Errors
    /// The text is no duration.
    #[deprecated(note = "use `console::parse_duration_us`")]
    pub fn parse_duration_us(text: &str) -> Result<glassraft_base::Micros, String> {
        glassraft_console::parse_duration_us(text)
    }

    /// The multi-version key-value store of one member ([`glassraft_catalog`]).
    pub mod catalog {
        pub use glassraft_catalog::{
            AuthInfo, Catalog, Lease, MAX_LEASE_TTL_S, MAX_WATCH_REVISIONS, MAX_WATCHERS,
            SharedVersions, StoredCatalog, WATCH_FRAGMENT_BYTES, WatchStream, Watcher, WriteTxn,
            operation_cost_bytes, request_cost_bytes, snapshot_hash,
        };
    }

    /// One member of the cluster ([`glassraft_etcd::member`]).
    pub mod member {
        pub use glassraft_etcd::member::{
            LEASE_REQUEST, LEASE_RESPONSE, MemberView, Message, MessageType,
        };
    }

    /// The checks of etcd's promises ([`glassraft_etcd::promises`]).
    pub mod promises {
        pub use glassraft_etcd::promises::{MAX_KEYS_COMPARED, MAX_REMEMBERED, MAX_TERMS};
    }
}

/// Raft as in the paper ([`glassraft_raft`]).
pub mod raft {
    pub use glassraft_raft::{
        LoadedNode, Order, PaperRule, RaftContents, Request, RuleChange, RuleChanges, Setting,
        Settings,
    };
}

/// Redis with replicas and sentinels ([`glassraft_redis`]).
pub mod redis {
    pub use glassraft_redis::{
        Entry, Keyspace, LongId, Process, RedisContents, ReplicaContents, Reply, SentinelContents,
        ServerContents, Value,
    };
}

/// A ZooKeeper ensemble ([`glassraft_zookeeper`]).
pub mod zookeeper {
    pub use glassraft_zookeeper::{
        Change, DataTree, ErrorCode, Lifetime, Operation, Path, SessionId, Stat, WatchEvent,
        WatchMode, Watches, Znode, ZooKeeperContents, Zxid,
    };
}

/// A Consul cluster ([`glassraft_consul`]).
pub mod consul {
    pub use glassraft_consul::{
        Behavior, CallId, Catalog, Check, CheckStatus, ConsulContents, KeyEntry, Keys, Liveness,
        NodeEntry, SERF_HEALTH, Service, Session, State,
    };
}

/// Students' programs as nodes, with the workloads of Maelstrom ([`glassraft_maelstrom`]).
pub mod maelstrom {
    pub use glassraft_maelstrom::{
        ENDED, HINT, MESSAGES_LEFT_OUT, NO_SUCH_NODE, ProgramChecker, RECOVERY_US, Report,
        ReportShortener, figures, is_request, is_worker, kafka, line, transactions,
    };
}
