//! What frames, events and actions hold for a particular system.

/// A member of etcd, its catalog and its clients.
pub mod etcd {
    pub use glassraft_base::kubernetes::{Head, ObjectWrite, Writer};
    pub use glassraft_catalog::bbolt::FileError;
    pub use glassraft_catalog::{
        AuthInfo, Catalog, CatalogMark, Lease, SharedVersions, StoredCatalog, WriteTxn,
    };
    pub use glassraft_etcd::member::{Member, MemberView};
    pub use glassraft_etcd::{ClientLease, ClientLeases, ClientWatcher, ClientWatchers};
}

/// The paper's Raft, and the orders that it takes.
pub mod raft {
    pub use glassraft_raft::{PendingQuery, RaftContents, RuleChanges, Settings, SnapshotInfo};
    pub use glassraft_world::orders::{
        Deferral, LoadedNode, Order, PaperRule, Report, Request, RuleChange, Setting,
    };
}

/// What is checked and measured if students' programs are the nodes.
pub mod maelstrom {
    pub use glassraft_maelstrom::ProgramChecker;
    pub use glassraft_maelstrom::figures::{
        Broadcast, Figure, Figures, Measure, Rating, Summary, Way,
    };
    pub use glassraft_maelstrom::kafka::{Log, Logs, Placed};
    pub use glassraft_maelstrom::transactions::{Cycle, Dependency, Transactions};
}
