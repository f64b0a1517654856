//! The single steps of a history, which real nodes can be told to take.

use glassraft_base::{NodeId, Wording};

/// Something that happens to nodes which neither time out nor send by themselves. The nodes decide what follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// A node times out until it is a candidate in a term.
    Stand {
        /// The candidate.
        node: NodeId,
        /// The term.
        term: u64,
        /// The nodes that its requests reach at once.
        asks: Vec<NodeId>,
        /// Whether their replies arrive.
        is_answered: bool,
    },
    /// A RequestVote that was sent earlier arrives, and so does the reply.
    LateRequest {
        /// The node that sent it.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The term of the request.
        term: u64,
        /// Its lastLogTerm and lastLogIndex.
        last: (u64, usize),
    },
    /// A leader appends entries.
    Append {
        /// The leader.
        leader: NodeId,
        /// The number of entries.
        count: usize,
    },
    /// A leader sends AppendEntries.
    Replicate {
        /// The leader.
        leader: NodeId,
        /// The follower.
        to: NodeId,
        /// The last index that it may send.
        through: usize,
        /// Whether replies arrive, so that the leader retries until the follower accepts. Otherwise it sends one request.
        is_answered: bool,
    },
    /// A node crashes and starts again.
    Restart(NodeId),
    /// A node crashes for good.
    Crash(NodeId),
}

/// What a node holds at one moment of a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Held {
    /// The terms of its entries, from index 1.
    pub log: Vec<u64>,
    /// Its currentTerm.
    pub term: u64,
    /// Its votedFor.
    pub vote: Option<NodeId>,
    /// Its commitIndex.
    pub commit: usize,
    /// Whether it is a leader.
    pub leads: bool,
    /// Whether it has crashed. The other fields then say what it held just before.
    pub is_down: bool,
}

/// A few deeds of one term, which make one panel of a storyboard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// The highest term so far.
    pub term: u64,
    /// What happens.
    pub deeds: Vec<Deed>,
    /// The same in whole sentences, with what follows from it.
    pub sentences: Vec<Wording>,
    /// The nodes afterwards.
    pub nodes: Vec<Held>,
}
