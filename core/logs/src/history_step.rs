//! The single steps of a history, which real nodes can be told to take.

use glassraft_base::{Configuration, NodeId, Wording};

/// Something that happens to nodes which neither time out nor send by themselves. The nodes decide what follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryStep {
    /// A node times out until it is a candidate in a term.
    Stand {
        /// The candidate.
        node: NodeId,
        /// The term.
        term: u64,
        /// The nodes that the candidate's requests reach at once.
        asks: Vec<NodeId>,
        /// Whether the replies to the requests arrive.
        is_answered: bool,
    },
    /// A RequestVote that was sent earlier arrives, and so does the reply.
    LateRequest {
        /// The node that sent the request.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The term of the request.
        term: u64,
        /// The request's lastLogTerm and lastLogIndex.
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
        /// The last index that the leader may send.
        through: usize,
        /// Whether replies arrive, so that the leader retries until the follower accepts. Otherwise it sends one request.
        is_answered: bool,
    },
    /// A node crashes and starts again.
    Restart(NodeId),
    /// A node crashes for good.
    Crash(NodeId),
    /// A leader appends a configuration.
    Configure {
        /// The leader.
        leader: NodeId,
        /// The configuration.
        configuration: Configuration,
        /// The node that the configuration adds or removes, if this is a single-server change.
        single: Option<NodeId>,
    },
    /// A follower refuses requests, so that its leader lowers nextIndex without raising matchIndex.
    BackUp {
        /// The leader.
        leader: NodeId,
        /// The follower.
        to: NodeId,
        /// The number of requests.
        count: usize,
    },
    /// A node replaces its entries up to an index with a snapshot.
    Snapshot(NodeId, usize),
    /// A node puts something off for the rest of the history.
    Defer(NodeId, Duty),
}

/// What real nodes do at once, although the paper lets them take their time. A table may show them in between.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    /// Applying the entries after this index.
    Applying(usize),
    /// Raising a leader's commit index.
    Committing,
    /// Appending the new configuration once the joint one is committed.
    Finishing,
}

/// What a node holds at one moment of a history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Held {
    /// The terms of the node's entries, from index 1.
    pub log: Vec<u64>,
    /// The node's currentTerm.
    pub term: u64,
    /// The node's votedFor.
    pub vote: Option<NodeId>,
    /// The node's commitIndex.
    pub commit: usize,
    /// Whether the node is a leader.
    pub leads: bool,
    /// Whether the node has crashed. The other fields then say what it held just before.
    pub is_down: bool,
    /// The node's configuration entries, with their indexes.
    pub configurations: Vec<(u64, Configuration)>,
    /// The last index that the node's snapshot covers. The log and the configurations include these entries.
    pub snapshot: usize,
    /// The node's lastApplied.
    pub applied: usize,
    /// Whether the node is a candidate.
    pub is_candidate: bool,
    /// While the node leads, its matchIndex for each node.
    pub matched: Vec<usize>,
}

/// Something that the story of an example says. The app and the program have their own words for most kinds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sentence {
    /// A sentence that the app and the program print alike.
    Worded(Wording),
    /// These nodes restart first.
    Restarts(Vec<NodeId>),
    /// A node wins a term with its own vote and those of the voters.
    Elected {
        leader: NodeId,
        term: u64,
        voters: Vec<NodeId>,
    },
    /// The leader appends at least one entry.
    Appends { leader: NodeId, count: u64 },
    /// Each of some followers gets the leader's log up to an index. The whole log ends at `last`.
    Replicates {
        copies: Vec<(NodeId, u64)>,
        last: u64,
    },
    /// No log has the entry in question any more.
    Lost,
    /// Every log now has the entry in question.
    Kept,
}

/// A few steps of one term, which are told together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    /// The highest term so far.
    pub term: u64,
    /// The node that is up and leads `term` after the passage.
    pub leader: Option<NodeId>,
    /// What happens.
    pub history_steps: Vec<HistoryStep>,
    /// What happens and what follows from it, in whole sentences.
    pub sentences: Vec<Sentence>,
    /// The nodes afterwards. An example that is told by rounds fills in only `log`, `leads` and `is_down`.
    pub nodes: Vec<Held>,
}

impl Passage {
    /// Adds the next passage of the same term to this one.
    pub fn extend(&mut self, next: Self) {
        self.history_steps.extend(next.history_steps);
        self.sentences.extend(next.sentences);
        self.leader = next.leader;
        self.nodes = next.nodes;
    }
}
