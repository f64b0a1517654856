//! The promises that a run is held to.

use crate::SystemKind;

/// A promise of a system.
///
/// The first five are the safety properties in figure 3 of the Raft paper (Ongaro and Ousterhout, "In
/// Search of an Understandable Consensus Algorithm", 2014). [`Self::SameRevisions`] to
/// [`Self::Linearizability`] are etcd's guarantees to clients ("KV API guarantees", "Watch APIs" and "Lease
/// APIs" in its documentation).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Promise {
    /// At most one leader is elected in a term.
    ElectionSafety,
    /// A leader only appends to its log.
    LeaderAppendOnly,
    /// Two logs with an entry of the same index and term are identical up to it.
    LogMatching,
    /// A committed entry is in the logs of the leaders of all later terms.
    LeaderCompleteness,
    /// No two nodes apply different entries at the same index.
    StateMachineSafety,
    /// A node remembers its term and its vote.
    PersistentVote,
    /// A revision means the same on every node.
    SameRevisions,
    /// An acknowledged write is never lost.
    Durability,
    /// A watcher misses nothing.
    ReliableWatch,
    /// A lease lasts as long as its client was told.
    LeaseLifetime,
    /// The operations of the clients have an order that explains all responses.
    Linearizability,
    /// A failover of Redis makes one server the primary.
    OnePrimary,
    /// Servers of Redis that have copied the same commands have the same keys.
    SameHistory,
    /// All servers of ZooKeeper commit the same changes in the same order.
    TotalOrder,
    /// A server of ZooKeeper that has applied a change has applied all changes before it.
    PrefixProperty,
    /// An ephemeral node of ZooKeeper never outlives its session.
    EphemeralLifetime,
    /// Consul grants a lock only some time after it has invalidated the session of its holder (`lock-delay`).
    LockDelay,
    /// A student's program gives no identifier twice.
    UniqueIdentifiers,
    /// A student's program echoes what it hears.
    SameEcho,
    /// All nodes of a student's program know what one of them has confirmed.
    CompleteBroadcast,
    /// A student's program counts each addition once.
    ExactCounter,
    /// All nodes of a student's program have each element that one of them has confirmed.
    CompleteSet,
    /// A student's program keeps each confirmed message at one offset of its log, and polls return them in order.
    OrderedLogs,
    /// The transactions of a student's program have no anomaly that their consistency model forbids.
    Isolation,
    /// A student's program answers enough requests.
    Availability,
}

impl Promise {
    /// What a system is held to, in the order in which it is shown.
    #[must_use]
    pub fn of_system(system: SystemKind) -> &'static [Self] {
        match system {
            SystemKind::Etcd => &Self::ALL,
            SystemKind::Redis => &[Self::OnePrimary, Self::SameHistory, Self::Linearizability],
            SystemKind::ZooKeeper => &[
                Self::TotalOrder,
                Self::PrefixProperty,
                Self::EphemeralLifetime,
                Self::Linearizability,
            ],
            SystemKind::Maelstrom => &[
                Self::ElectionSafety,
                Self::LeaderCompleteness,
                Self::StateMachineSafety,
                Self::SameEcho,
                Self::UniqueIdentifiers,
                Self::CompleteBroadcast,
                Self::ExactCounter,
                Self::CompleteSet,
                Self::OrderedLogs,
                Self::Isolation,
                Self::Availability,
                Self::Linearizability,
            ],
            SystemKind::Raft => &[
                Self::ElectionSafety,
                Self::LeaderAppendOnly,
                Self::LogMatching,
                Self::LeaderCompleteness,
                Self::StateMachineSafety,
                Self::PersistentVote,
                Self::Linearizability,
            ],
            SystemKind::Consul => &[
                Self::ElectionSafety,
                Self::StateMachineSafety,
                Self::LockDelay,
                Self::Linearizability,
            ],
        }
    }

    /// Whether a system makes this promise. A promise that it does not make may still be checked, to show what can go wrong. ZooKeeper,
    /// for example, promises that writes are linearizable, but its servers read their own copies.
    #[must_use]
    pub fn is_promised_by(self, system: SystemKind) -> bool {
        let is_linearizable = matches!(
            system,
            SystemKind::Etcd | SystemKind::Raft | SystemKind::Maelstrom
        );
        is_linearizable || self != Self::Linearizability
    }

    /// Whether a student's program breaks the promise by its answers to clients, not by what it reports of itself.
    #[must_use]
    pub fn is_about_answers(self) -> bool {
        matches!(
            self,
            Self::Linearizability
                | Self::SameEcho
                | Self::UniqueIdentifiers
                | Self::CompleteBroadcast
                | Self::ExactCounter
                | Self::CompleteSet
                | Self::OrderedLogs
                | Self::Isolation
                | Self::Availability
        )
    }

    /// The promises of Raft and etcd.
    pub const ALL: [Self; 11] = [
        Self::ElectionSafety,
        Self::LeaderAppendOnly,
        Self::LogMatching,
        Self::LeaderCompleteness,
        Self::StateMachineSafety,
        Self::PersistentVote,
        Self::SameRevisions,
        Self::Durability,
        Self::ReliableWatch,
        Self::LeaseLifetime,
        Self::Linearizability,
    ];

    /// The promise's name. Raft's properties have those of the paper.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Election Safety",
            Self::LeaderAppendOnly => "Leader Append-Only",
            Self::LogMatching => "Log Matching",
            Self::LeaderCompleteness => "Leader Completeness",
            Self::StateMachineSafety => "State Machine Safety",
            Self::PersistentVote => "Persistent Vote",
            Self::SameRevisions => "Same Revisions",
            Self::Durability => "Durability",
            Self::ReliableWatch => "Reliable Watch",
            Self::LeaseLifetime => "Lease Lifetime",
            Self::Linearizability => "Linearizability",
            Self::OnePrimary => "One Primary",
            Self::SameHistory => "Same History",
            Self::TotalOrder => "Total Order",
            Self::PrefixProperty => "Prefix Property",
            Self::EphemeralLifetime => "Ephemeral Lifetime",
            Self::LockDelay => "Lock Delay",
            Self::UniqueIdentifiers => "Unique Identifiers",
            Self::SameEcho => "Same Echo",
            Self::CompleteBroadcast => "Complete Broadcast",
            Self::ExactCounter => "Exact Counter",
            Self::CompleteSet => "Complete Set",
            Self::OrderedLogs => "Ordered Logs",
            Self::Isolation => "Isolation",
            Self::Availability => "Availability",
        }
    }

    /// Where the promise is stated, such as a section of the Raft paper.
    #[must_use]
    pub fn source(self) -> &'static str {
        match self {
            Self::ElectionSafety => "Raft paper, figure 3 and §5.2",
            Self::LeaderAppendOnly | Self::LogMatching => "Raft paper, figure 3 and §5.3",
            Self::LeaderCompleteness => "Raft paper, figure 3 and §5.4",
            Self::StateMachineSafety => "Raft paper, figure 3 and §5.4.3",
            Self::PersistentVote => "Raft paper, figure 2 and §5.2",
            Self::SameRevisions | Self::Durability | Self::Linearizability => {
                "etcd's documentation, KV API guarantees"
            }
            Self::ReliableWatch => "etcd's documentation, Watch APIs",
            Self::LeaseLifetime => "etcd's documentation, Lease APIs",
            Self::OnePrimary => "Redis' documentation, High availability with Redis Sentinel",
            Self::SameHistory => "Redis' documentation, Redis replication",
            Self::TotalOrder | Self::PrefixProperty => "ZooKeeper's documentation, Internals",
            Self::EphemeralLifetime => "ZooKeeper's documentation, Programmer's Guide",
            Self::LockDelay => "Consul's documentation, Sessions",
            Self::UniqueIdentifiers => "Maelstrom's documentation, workload unique-ids",
            Self::SameEcho => "Maelstrom's documentation, workload echo",
            Self::CompleteBroadcast => "Maelstrom's documentation, workload broadcast",
            Self::ExactCounter => "Maelstrom's documentation, workload g-counter",
            Self::CompleteSet => "Maelstrom's documentation, workload g-set",
            Self::OrderedLogs => "Maelstrom's documentation, workload kafka",
            Self::Isolation => "Adya, Weak Consistency, chapter 3",
            Self::Availability => "Maelstrom's option --availability",
        }
    }
}
