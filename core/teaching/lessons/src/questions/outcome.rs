//! What comes of playing a script.

use glassraft_base::Micros;
use glassraft_share::Position;

/// A script was played to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arranged {
    /// The moment from which stepping tells the answer.
    pub shown: Position,
    /// What the user should be told about the time before that moment.
    pub preparation: Option<Preparation>,
}

/// Something that had to be done first, although the user has not asked for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preparation {
    /// This much time has passed until etcd's members counted as healthy.
    Waited(Micros),
    /// etcd's members were restarted, so that they take snapshots often.
    Restarted,
    /// The paper's Raft has a fixed number of nodes, so the one that joins was removed.
    RemovedFirst,
    /// The links of a primary of Redis were cut, because TCP would otherwise deliver what it had sent.
    LinksLost,
}

/// Why a script cannot be played to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The question does not fit the state of the cluster.
    Unfit,
    /// No leader has a majority, even after a long wait.
    NoLeader,
    /// etcd would refuse a change of its members, because the leader reaches too few voters.
    TooFewConnected {
        /// The number of voters that the leader reaches, including itself.
        connected: usize,
        /// The number of connected voters that etcd demands.
        needed: usize,
    },
    /// The only voter cannot be removed.
    LastVoter,
    /// A line has failed with this message.
    Refused(String),
}
