//! A read-only view of a member.

use glassraft_base::{Configuration, Micros, NodeId, Role};
use glassraft_catalog::Catalog;
use glassraft_world::raft_log::LogEntry;

/// The state of a member, read from the member itself. Tests compare it with the state that
/// follows from its events.
#[derive(Debug)]
pub struct MemberView<'a> {
    /// The node's role; `None` while it is down.
    pub role: Option<Role>,
    /// The current term.
    pub term: u64,
    /// The vote in the current term.
    pub vote: Option<NodeId>,
    /// The known leader.
    pub leader: Option<NodeId>,
    /// The commit index.
    pub commit: u64,
    /// The index of the last entry that was applied.
    pub applied: u64,
    /// The index up to which the log is durable.
    pub synced: u64,
    /// The index of the first entry after the compacted ones.
    pub first_index: u64,
    /// The log from `first_index` on.
    pub entries: &'a [LogEntry],
    /// The last index that the newest snapshot includes, 0 without a snapshot.
    pub snapshot_index: u64,
    /// The applied configuration; `None` while the node is down.
    pub configuration: Option<&'a Configuration>,
    /// Whether the node was removed from the cluster, and so is down for good.
    pub is_removed: bool,
    /// The node's catalog; `None` while it is down.
    pub catalog: Option<&'a Catalog>,
    /// When the election timer expires; `None` for a leader and while the node is down.
    pub election_timeout_at: Option<Micros>,
}
