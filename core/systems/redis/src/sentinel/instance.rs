//! What a sentinel knows of a server, of another sentinel, and of its own failover.

use crate::message::Report;
use glassraft_base::NodeId;

/// Whether another program answers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Health {
    pub(super) is_connected: bool,
    /// Since when the program has not answered.
    pub(super) silent_since_ms: Option<u64>,
    pub(super) pinged_ms: u64,
    pub(super) replied_ms: u64,
    /// Since when this sentinel thinks that the program is down.
    pub(super) down_since_ms: Option<u64>,
    /// When the program was last down.
    pub(super) was_down_ms: Option<u64>,
}

impl Health {
    fn new(now_ms: u64) -> Self {
        Self {
            is_connected: true,
            silent_since_ms: None,
            pinged_ms: 0,
            replied_ms: now_ms,
            down_since_ms: None,
            was_down_ms: None,
        }
    }

    pub(super) fn is_down(&self) -> bool {
        self.down_since_ms.is_some()
    }

    /// Whether the program was not down within the last `span_ms`.
    pub(super) fn was_up_for(&self, span_ms: u64, now_ms: u64) -> bool {
        let was_down_ms = self.was_down_ms.or(self.down_since_ms);
        was_down_ms.is_none_or(|down_ms| now_ms > down_ms + span_ms)
    }
}

/// A server, as a sentinel knows it.
#[derive(Clone, Debug)]
pub(super) struct Watched {
    pub(super) health: Health,
    /// When the server was last asked about its role.
    pub(super) asked_ms: Option<u64>,
    pub(super) report: Option<Report>,
    pub(super) reported_ms: u64,
    /// Whether the server reports that it is a primary.
    pub(super) is_primary: bool,
    /// Since when the server has reported the same role.
    pub(super) role_since_ms: u64,
    /// Since when the server has followed the same primary, or none.
    pub(super) follows_since_ms: u64,
    pub(super) greeted_ms: u64,
    pub(super) reconfiguration: Reconfiguration,
}

/// How far a replica has come with following the promoted one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Reconfiguration {
    #[default]
    None,
    Sent,
    InProgress,
    Done,
}

impl Watched {
    pub(super) fn new(is_primary: bool, now_ms: u64) -> Self {
        Self {
            health: Health::new(now_ms),
            is_primary,
            asked_ms: None,
            report: None,
            reported_ms: now_ms,
            role_since_ms: now_ms,
            follows_since_ms: now_ms,
            greeted_ms: 0,
            reconfiguration: Reconfiguration::None,
        }
    }
}

/// Another sentinel.
#[derive(Clone, Debug)]
pub(super) struct Peer {
    pub(super) health: Health,
    /// Whether the peer thinks that the primary is down.
    pub(super) says_down: bool,
    pub(super) vote: Option<NodeId>,
    pub(super) vote_epoch: u64,
    /// When the peer last answered a question about the primary.
    pub(super) voted_ms: Option<u64>,
    /// When the peer's last hello came.
    pub(super) greeted_ms: u64,
}

impl Peer {
    pub(super) fn new(now_ms: u64) -> Self {
        Self {
            health: Health::new(now_ms),
            says_down: false,
            vote: None,
            vote_epoch: 0,
            voted_ms: None,
            greeted_ms: now_ms,
        }
    }

    pub(super) fn forget_vote(&mut self) {
        self.says_down = false;
        self.vote = None;
        self.voted_ms = None;
    }
}

/// A running failover.
#[derive(Clone, Debug)]
pub(crate) struct Failover {
    pub(crate) step: Step,
    pub(crate) epoch: u64,
    pub(crate) promoted: Option<NodeId>,
    pub(super) started_ms: u64,
    /// When the step began.
    pub(super) since_ms: u64,
    /// Whether a client has ordered the failover, so that no election is needed.
    pub(super) is_ordered: bool,
}

/// The steps of a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// The sentinel waits for the votes.
    WaitForVotes,
    /// The sentinel chooses a replica.
    SelectReplica,
    /// The sentinel tells the chosen replica to become a primary.
    Promote,
    /// The sentinel waits until the chosen replica says that it is a primary.
    WaitForPromotion,
    /// The sentinel lets the other replicas follow the new primary.
    Reconfigure,
}
