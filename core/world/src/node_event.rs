//! Events inside a node.

use std::rc::Rc;
use std::sync::Arc;

use imbl::Vector;

use crate::raft_log::Entries;
use glassraft_base::etcd_api::{Changes, Version};
use glassraft_base::{Configuration, Contents, HaltReason, Micros, NodeId, Role, TimerKind};

use super::LogLine;
use super::ServiceMessage;

/// The state that a node recovers from its disk after a crash.
#[derive(Clone, Debug, PartialEq)]
pub struct DurableState {
    pub term: u64,
    /// The node's vote in its durable term.
    pub vote: Option<NodeId>,
    /// The commit index.
    pub commit: u64,
    /// The first index at which the durable log differs from the log before the crash.
    pub from: u64,
    /// The durable entries from `from` on.
    pub restored: Entries,
    /// The first index of the durable log. It is lower than before the crash if the compaction of
    /// the log was not durable; then `from` equals it. It is higher if a snapshot of the node's
    /// own had become durable without the node knowing.
    pub first: u64,
    /// The last index that the durable snapshot includes, 0 without a snapshot.
    pub snapshot: u64,
    /// The database on the disk, with which the node will start; `None` if it has to apply its whole log again.
    pub database: Option<Rc<RestoredState>>,
}

/// The state of a node after an entry: in a leader's snapshot, or on its own disk.
#[derive(Clone, Debug, PartialEq)]
pub struct RestoredState {
    /// The index of the last entry that the state includes.
    pub index: u64,
    /// The term of the last entry that the state includes.
    pub term: u64,
    /// The revision of the catalog in this state.
    pub revision: i64,
    /// The versions of all keys that this catalog keeps, deletions included, by ascending revision.
    pub versions: Vector<Arc<Version>>,
    /// The configuration in this state.
    pub configuration: Configuration,
}

/// The expiry of a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaseDeadline {
    pub lease: i64,
    /// The lease's time to live, in seconds.
    pub ttl_s: i64,
    /// When the lease expires at the present rate of the leader's clock; the leader revokes it a little
    /// later. `None` once the lease is revoked.
    pub expires_at: Option<Micros>,
}

/// An event inside a node.
///
/// The events of a node determine everything that a frame shows of it; frames never read the node
/// itself.
#[derive(Clone, Debug, PartialEq)]
pub enum NodeEvent {
    /// The node started with its durable state: with the database of [`DurableState`], or else with an empty catalog.
    Started {
        /// The durable term.
        term: u64,
        /// The durable vote.
        vote: Option<NodeId>,
        /// The durable commit index.
        commit: u64,
    },
    /// The node lost its memory and the writes that were not durable.
    Crashed(Box<DurableState>),
    /// A timer expired.
    TimedOut(TimerKind),
    /// The election timer was reset.
    TimerReset {
        /// When the timer expires, unless it is reset again.
        expires_at: Micros,
    },
    /// The role, the term or the known leader changed.
    Became {
        /// The new role.
        role: Role,
        /// The new term.
        term: u64,
        /// The known leader.
        leader: Option<NodeId>,
    },
    /// The node voted.
    Voted {
        term: u64,
        /// The candidate that got the vote.
        candidate: NodeId,
    },
    /// Entries were appended to the log. They replace the old entries from the first new index on.
    Appended {
        /// The new entries, by ascending index, not empty.
        entries: Entries,
    },
    /// A disk write became durable.
    Synced {
        /// The index up to which the log is durable.
        through: u64,
    },
    /// The commit index advanced.
    Committed {
        /// The new commit index.
        index: u64,
    },
    /// An entry was applied to the catalog.
    Applied {
        /// The entry's index.
        index: u64,
        /// The changed keys, in order; the last one carries the new revision.
        changes: Changes,
    },
    /// The leader set the expiry of leases, or a lease was revoked.
    LeasesTimed {
        /// The leases, by ascending expiry.
        deadlines: Rc<[LeaseDeadline]>,
    },
    /// The node applied a new configuration.
    Configured { configuration: Rc<Configuration> },
    /// A snapshot of the node's own became durable, and the log was compacted.
    Compacted {
        /// The last index that the snapshot includes.
        snapshot: u64,
        /// The first index that is left in the log.
        first: u64,
    },
    /// A snapshot replaced the catalog and the log before its index.
    Restored(Rc<RestoredState>),
    /// The node dropped its log for a copy of its leader's data. Nodes of etcd report
    /// [`NodeEvent::Restored`].
    LogReset {
        /// The index of the last entry that the copy includes.
        before: u64,
    },
    /// Whether the node serves clients. It does so from its start on, unless an event says that it does not.
    ServesClients(bool),
    /// The program wrote a line to its log. The members of etcd write none.
    Logged(LogLine),
    /// A program outside of the simulation got a line on its standard input.
    Heard(Rc<str>),
    /// A program outside of the simulation sent a request to a service, or the service sent the reply.
    Service(Rc<ServiceMessage>),
    /// What the program holds has changed. The members of etcd report such changes through the other events instead.
    Updated(Contents),
    /// The node stopped by itself.
    Halted { reason: HaltReason },
}
