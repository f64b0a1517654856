//! The raft crate's node, with access to its log (etcd's `raftNode`, `etcdserver/raft.go`).

use std::ops::RangeInclusive;

use raft::eraftpb::{Entry, HardState, Message, MessageType};
use raft::{Config, RawNode, ReadOnlyOption, StateRole};

use crate::member::identity::Identity;
use crate::member::snapshot::Log;
use glassraft_base::{BrokenRule, Change, Role};
use glassraft_world::raft_log::campaign_as_only_voter;

/// The maximum number of read index requests that a new leader keeps. It drops others, and their senders repeat them.
const MAX_EARLY_READS: usize = 1_000;

pub(crate) struct RaftNode {
    pub(super) raw: RawNode<Log>,
    /// The hard state that was last given to the log.
    pub(super) hard_state: HardState,
    /// The last committed index that was taken to be applied.
    pub(super) taken_committed: u64,
    /// A term and its election timeout in ticks.
    election_timeout: (u64, usize),
    keeps_early_reads: bool,
    /// See [`Self::keep_early_read`]; at most [`MAX_EARLY_READS`].
    early_reads: Vec<Message>,
}

impl RaftNode {
    /// A node that has applied the entries up to `applied`.
    pub(super) fn new(identity: &Identity, log: Log, applied: u64) -> Self {
        let options = &identity.options;
        let config = Config {
            id: identity.node.raft_id(),
            election_tick: options.election_ticks as usize,
            heartbeat_tick: options.heartbeat_ticks as usize,
            max_size_per_msg: options.max_size_per_message_bytes,
            max_inflight_msgs: options.max_inflight_messages as usize,
            check_quorum: options.check_quorum,
            pre_vote: options.pre_vote,
            read_only_option: if options.breaks(BrokenRule::ReadByLease) {
                ReadOnlyOption::LeaseBased
            } else {
                ReadOnlyOption::Safe
            },
            applied,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&config, log, &logger)
            .expect("validated options and a log written by the raft crate itself");
        let term = raw.raft.term;
        Self {
            hard_state: raw.raft.hard_state(),
            taken_committed: raw.raft.raft_log.applied,
            election_timeout: (term, identity.election_timeout_ticks(term)),
            keeps_early_reads: identity.behaviour.has(Change::KeptReads),
            early_reads: Vec::new(),
            raw,
        }
    }

    pub(super) fn log(&self) -> &Log {
        self.raw.store()
    }

    pub(super) fn log_mut(&mut self) -> &mut Log {
        self.raw.mut_store()
    }

    pub(super) fn is_leader(&self) -> bool {
        self.raw.raft.state == StateRole::Leader
    }

    pub(super) fn has_leader(&self) -> bool {
        self.raw.raft.leader_id != raft::INVALID_ID
    }

    pub(super) fn role(&self) -> Role {
        match self.raw.raft.state {
            StateRole::Follower => Role::Follower,
            StateRole::PreCandidate => Role::PreCandidate,
            StateRole::Candidate => Role::Candidate,
            StateRole::Leader => Role::Leader,
        }
    }

    /// A tick of a node that is the only voter. Returns whether its election timer has expired.
    pub(super) fn tick_only_voter(&mut self) -> bool {
        let raft = &mut self.raw.raft;
        raft.election_elapsed += 1;
        let has_expired = raft.pass_election_timeout() && raft.promotable();
        if has_expired {
            campaign_as_only_voter(raft);
        }
        has_expired
    }

    /// Proposes an encoded request. Returns false if the raft crate drops it, which it does without
    /// a leader and during a leadership transfer.
    pub(super) fn propose(&mut self, request: Vec<u8>) -> bool {
        self.raw.propose(Vec::new(), request).is_ok()
    }

    /// Commits all entries of a leader of which a majority has a copy, whatever their terms
    /// ([`BrokenRule::CommitByCounting`]). The next heartbeat tells the followers.
    pub(super) fn commit_by_counting(&mut self) {
        if self.is_leader() {
            let (copied, _) = self.raw.raft.mut_prs().maximal_committed_index();
            self.raw.raft.raft_log.commit_to(copied);
        }
    }

    /// Requests the index for a batch of reads. The raft crate returns `context` with the response.
    pub(super) fn read_index(&mut self, context: u64) {
        let entry = Entry {
            data: context.to_be_bytes().to_vec().into(),
            ..Entry::default()
        };
        let mut read = Message {
            entries: vec![entry],
            ..Message::default()
        };
        read.set_msg_type(MessageType::MsgReadIndex);
        if !self.keep_early_read(&mut read) {
            let _dropped = self.raw.raft.step(read);
        }
    }

    /// Keeps a request for a read index that came before the leader had committed an entry of its term: until then it
    /// does not know what is committed. The raft crate would drop it; etcd's raft keeps it, too
    /// (`raft.go`, `pendingReadIndexMessages`). Returns whether it was such a request.
    pub(super) fn keep_early_read(&mut self, message: &mut Message) -> bool {
        let is_early = self.keeps_early_reads && self.is_early_leader();
        if is_early && self.early_reads.len() < MAX_EARLY_READS {
            self.early_reads.push(std::mem::take(message));
        }
        is_early
    }

    fn is_early_leader(&self) -> bool {
        self.is_leader() && !self.raw.raft.commit_to_current_term()
    }

    /// Handles the kept requests, once the leader can answer them. A node that no longer leads drops them, and their
    /// senders ask again.
    #[inline]
    pub(super) fn answer_early_reads(&mut self) {
        if self.early_reads.is_empty() || self.is_early_leader() {
            return;
        }
        for read in std::mem::take(&mut self.early_reads) {
            if self.is_leader() {
                let _dropped = self.raw.raft.step(read);
            }
        }
    }

    /// Replaces the election timeout that the raft crate has drawn from the thread's random
    /// numbers, so that it is a function of (seed, node, term). Must run after every call of the
    /// crate.
    pub(super) fn pin_election_timeout(&mut self, identity: &Identity) {
        let raft = &mut self.raw.raft;
        if self.election_timeout.0 != raft.term {
            self.election_timeout = (raft.term, identity.election_timeout_ticks(raft.term));
        }
        if raft.randomized_election_timeout() != self.election_timeout.1 {
            raft.set_randomized_election_timeout(self.election_timeout.1);
        }
    }

    /// Sets the election timeout of the current term.
    pub(super) fn set_election_timeout(&mut self, ticks: u32) {
        self.election_timeout = (self.raw.raft.term, ticks as usize);
    }

    /// Whether a message makes etcd panic ("tocommit is out of range. Was the raft log corrupted,
    /// truncated, or lost?"): the leader knows of durable entries that this node has lost since
    /// (`raft/log.go`, `commitTo`).
    ///
    /// An append reveals it even if the leader has lost entries, too: to the raft crate, an entry
    /// that both have lost has the term 0 at both, and so matches.
    pub(super) fn reveals_log_loss(&self, message: &Message) -> bool {
        let last = || self.raw.raft.raft_log.last_index();
        let is_beyond_log = match message.get_msg_type() {
            MessageType::MsgHeartbeat => message.commit > last(),
            MessageType::MsgAppend => {
                message.log_term == 0 && message.index.min(message.commit) > last()
            }
            _ => false,
        };
        is_beyond_log && message.term >= self.raw.raft.term
    }

    /// Steps the raft crate with a message, which is moved out of `message`.
    ///
    /// `RawNode::step` would move the message once more, and a message is large. Its other check,
    /// for the crate's local messages, is not needed: they never reach the network.
    pub(super) fn step(&mut self, message: &mut Message) {
        if !self.is_response_of_non_member(message) {
            // The crate drops a forwarded proposal while there is no leader, as etcd does.
            let _dropped = self.raw.raft.step(std::mem::take(message));
        }
    }

    fn is_response_of_non_member(&self, message: &Message) -> bool {
        let is_response = matches!(
            message.get_msg_type(),
            MessageType::MsgAppendResponse
                | MessageType::MsgRequestVoteResponse
                | MessageType::MsgHeartbeatResponse
                | MessageType::MsgRequestPreVoteResponse
        );
        is_response && self.raw.raft.prs().get(message.from).is_none()
    }

    /// Whether anything but messages is ready.
    #[inline]
    pub(super) fn has_more_than_messages(&self) -> bool {
        let raft = &self.raw.raft;
        let log = &raft.raft_log;
        raft.hard_state() != self.hard_state
            || !log.unstable.entries.is_empty()
            || !raft.read_states.is_empty()
            || log.unstable.snapshot.is_some()
            || log.committed.min(log.persisted) > self.taken_committed
    }

    /// Takes the indexes of the entries to apply now.
    pub(super) fn take_committed(&mut self) -> RangeInclusive<u64> {
        let log = &self.raw.raft.raft_log;
        let first = log.first_index().max(self.taken_committed + 1);
        let last = log.committed.min(log.persisted);
        self.taken_committed = self.taken_committed.max(last);
        first..=last
    }

    /// Gives the memory of sent messages back to the raft crate for its next ones.
    pub(super) fn recycle(&mut self, mut messages: Vec<Message>) {
        let next = &mut self.raw.raft.msgs;
        if next.capacity() == 0 {
            messages.clear();
            *next = messages;
        }
    }
}
