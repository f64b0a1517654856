//! How the simulation behaves, by version.
//!
//! A run keeps the behaviour under which it was recorded. The few places where a rule has since changed consult it, so a
//! link always shows the same run.

use std::fmt;

/// The version of the simulation's behaviour under which a run was recorded.
///
/// A run keeps it, so that links, files, sessions and recordings show what they showed. New runs have
/// [`Self::PRESENT`].
///
/// 1. etcd as of version 3.4.
/// 2. etcd as of version 3.7: other checks of members, users and roles; other answers about revisions that are
///    compacted, about the progress of watches, and to a few transactions with several errors.
/// 3. Programs of students can leave out fields of a report. Their clients have the timeouts that were set, and tell a
///    refusal from an open outcome as Maelstrom does.
/// 4. The changes that `Change` lists for it. So has each later one.
///
/// The first two are no longer simulated: their runs are played with the third.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Behaviour(pub u32);

/// A change after which some recording would give another trace: more or fewer events, another order, time, cause or
/// number. Runs that were recorded before keep the old behaviour: the changed code asks [`Behaviour::has`].
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// A node that is the only voter leads once its own vote is on its disk.
    DurableOwnVote,
    /// Votes and requests for them carry no commit index, so no candidate commits by them.
    PlainVotes,
    /// A new leader keeps the reads that come before it has committed an entry of its term, and answers them then.
    KeptReads,
    /// A restarted member of etcd has its database, and serves clients once it has published itself.
    KeptDatabase,
    /// A member of etcd with an empty disk asks the others before it starts: it takes the place of a member that was
    /// added, and does not start as one that has lost its data.
    CheckedBootstrap,
    /// A learner of etcd sends snapshots.
    SnapshotOfLearner,
    /// Consul's only server leads once its own vote is on its disk, and votes carry no committed index.
    ConsulVotes,
    /// A server of Consul that has just started leaves stale reads to the leader until it has heard from one or has
    /// voted. If it becomes the leader, it answers reads once it has applied its log.
    ConsulFirstReads,
    /// Redis saves its data after some changes and some time.
    RedisSavePoints,
    /// A server of Redis that begins to follow another keeps its own replicas until it has another history.
    RedisKeptReplicas,
    /// Sentinels replace a primary that has long said that it is a replica.
    SentinelPrimaryRole,
    /// Sentinels correct a replica that follows the wrong server after `failover-timeout`.
    SentinelPatience,
    /// `SENTINEL FAILOVER` refuses without a good replica, and accepts one whose last report is older while the primary
    /// is up.
    SentinelGoodReplica,
    /// The election of a sentinel takes no longer than `failover-timeout`.
    SentinelElectionTime,
    /// etcd's clients repeat after every error after which the real one does, and at the next node if they know
    /// several.
    ClientRetries,
    /// A machine that replaces a removed member refuses messages that were meant for that one.
    MessagesForMembers,
    /// Programs of students have Maelstrom's services, may send bodies without a type, and get hints. Their clients send
    /// Maelstrom's mix of requests, wait for the answers to `topology`, and refuse replies without content.
    WholeMaelstrom,
    /// Consul reads fields in any case, and refuses those that it would pass over. Redis publishes only the classes of
    /// events that are asked for, and `FLUSHALL` empties its disk.
    NothingIgnored,
    /// During a long sync, a member of etcd counts no ticks and sends no messages, so a leader can be replaced.
    StalledDisk,
    /// `consul kv get -keys -separator=""` lists whole keys.
    ConsulEmptySeparator,
    /// `zkCli.sh` reports the end of a `connect` that follows a `close`.
    ConnectAfterClose,
    /// Maelstrom's services return values exactly as they were written. Its clients tell the text "5" from the number 5,
    /// and never poll from a negative offset.
    ExactValues,
    /// When `etcdctl` exits or is killed, its pending requests are cancelled.
    CancelledRequests,
    /// A majority recovers in the middle of a membership change. In particular, a node that may not start an election
    /// still counts ticks, so that it votes once its leader has fallen silent.
    JoiningVoters,
    /// In the paper's Raft, a node with exact timeouts disregards candidates for the cluster's shortest timeout, and not
    /// for its own.
    SharedMinimumTimeout,
    /// `etcdctl watch` and `lease keep-alive --once` fail at a member without a leader, and only a leader that has restarted the
    /// leases tells how long they have left.
    LeaderlessCalls,
    /// A stopped member of etcd has only the commit index that it knew itself, and a restore does not rename it. `etcdctl` at
    /// the prompt of a pasted host talks to that host.
    OwnMachine,
    /// Consul reads durations as Go does, answers `status/peers`, and says which paths it does not model.
    ConsulPathsAndDurations,
    /// A leader of etcd counts only heartbeats that it has sent after a read arrived, and needs them unless it is itself the
    /// only voter.
    FreshConfirmations,
    /// If the network duplicates a request that a member of etcd has forwarded, only the first copy to arrive is handled.
    ForwardedOnce,
    /// No rejection makes a leader of etcd lower nextIndex to matchIndex or below.
    NextIndexAboveMatch,
    /// A client of etcd with several endpoints uses those that are ready, moves its streams when a connection breaks, and repeats
    /// elsewhere what is safe to repeat.
    EndpointFailover,
    /// The commands of `etcdctl` that ask every endpoint log in at each of them.
    LoginAtEachEndpoint,
    /// Consul's Autopilot removes dead servers from the configuration, and adds them again when they return.
    ConsulAutopilot,
    /// A follower of Consul may vote for the server that it knows as its leader.
    ConsulVoteForLeader,
    /// A leader of Consul steps down when it has not heard from a quorum for the whole of its lease.
    ConsulLeaderLease,
    /// Sentinels and servers report a failover or a broken link as Redis does, and a demotion ends `WAIT`.
    RedisFailoverStates,
    /// Redis knows the older names, the other spellings and the special values of its settings.
    RedisSettingSpellings,
    /// A command of Redis that moves an item within one key keeps that key and its expiry.
    RedisMoveWithinKey,
    /// A primary of Redis sends a write of any size to its replicas before it answers the client.
    RedisCopiesBeforeAnswer,
    /// ZooKeeper closes a connection on which a packet exceeds `jute.maxbuffer`.
    ZooKeeperPacketLimit,
    /// Each link has its own limit of messages, so a full link takes no room from the others. A TCP connection breaks if its
    /// link drops a message.
    LimitPerLink,
    /// After a command of `etcdctl` has failed at one of several endpoints, the next command begins at another.
    NextEndpointAfterFailure,
    /// `retry` repeats a command of `etcdctl` that could not connect or log in.
    RetriedConnections,
    /// A paused client of etcd with a single endpoint does not read the watch responses of a connection that has since broken.
    NoStaleWatchResponses,
}

impl Change {
    /// The first behaviour with this change. Raise [`Behaviour::PRESENT`] for the first change after a release.
    fn since(self) -> Behaviour {
        match self {
            Self::DurableOwnVote
            | Self::PlainVotes
            | Self::KeptReads
            | Self::KeptDatabase
            | Self::CheckedBootstrap
            | Self::SnapshotOfLearner
            | Self::ConsulVotes
            | Self::ConsulFirstReads
            | Self::RedisSavePoints
            | Self::RedisKeptReplicas
            | Self::SentinelPrimaryRole
            | Self::SentinelPatience
            | Self::SentinelGoodReplica
            | Self::SentinelElectionTime
            | Self::ClientRetries => Behaviour(4),
            Self::MessagesForMembers => Behaviour(5),
            Self::WholeMaelstrom => Behaviour(6),
            Self::NothingIgnored => Behaviour(7),
            Self::StalledDisk
            | Self::ConsulEmptySeparator
            | Self::ConnectAfterClose
            | Self::ExactValues
            | Self::CancelledRequests => Behaviour(8),
            Self::JoiningVoters => Behaviour(9),
            Self::SharedMinimumTimeout => Behaviour(10),
            Self::LeaderlessCalls | Self::OwnMachine | Self::ConsulPathsAndDurations => {
                Behaviour(11)
            }
            Self::FreshConfirmations | Self::ForwardedOnce | Self::NextIndexAboveMatch => {
                Behaviour(12)
            }
            Self::EndpointFailover
            | Self::LoginAtEachEndpoint
            | Self::ConsulAutopilot
            | Self::ConsulVoteForLeader
            | Self::ConsulLeaderLease
            | Self::RedisFailoverStates
            | Self::RedisSettingSpellings
            | Self::RedisMoveWithinKey
            | Self::RedisCopiesBeforeAnswer
            | Self::ZooKeeperPacketLimit => Behaviour(13),
            Self::LimitPerLink
            | Self::NextEndpointAfterFailure
            | Self::RetriedConnections
            | Self::NoStaleWatchResponses => Behaviour(14),
        }
    }
}

impl Behaviour {
    /// The behaviour of new runs.
    pub const PRESENT: Self = Self(14);

    /// The first behaviour that is still simulated as it was.
    pub const FIRST_EXACT: Self = Self(3);

    /// Whether a run has a change.
    #[must_use]
    #[inline]
    pub fn has(self, change: Change) -> bool {
        self >= change.since()
    }
}

impl Default for Behaviour {
    fn default() -> Self {
        Self::PRESENT
    }
}

impl fmt::Display for Behaviour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
