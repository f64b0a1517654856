//! The raft crate, adjusted from outside so that it follows Figures 2 and 13 of the paper.
//!
//! The crate differs from the paper in fifteen ways. Each adjustment has its number and its reason beside it:
//!
//! | | the crate | the paper |
//! |---|---|---|
//! | 1 | appends a no-op entry when it is elected | appends nothing |
//! | 2 | backs up by hints of its own | lowers nextIndex by one |
//! | 3 | has heartbeats without a consistency check | sends AppendEntries without entries |
//! | 4 | can use CheckQuorum, a leader's lease and pre-votes | has none of them |
//! | 5 | raises nextIndex when it sends | raises it on success |
//! | 6 | passes on commitIndex in votes | does so only in AppendEntries |
//! | 7 | accepts AppendEntries below its commitIndex unchecked | checks every one |
//! | 8 | ignores requests from older terms | rejects them |
//! | 9 | resets its election timer on any higher term | does not when it refuses its vote |
//! | 10 | gives up an election that a majority has refused | remains a candidate |
//! | 11 | refuses its vote if it knows a leader of the term | looks only at votedFor and the log |
//! | 12 | keeps commitIndex on its disk | starts from 0 |
//! | 13 | uses a configuration once it is applied | does so once it is in the log |
//! | 14 | forgets the nodes outside its configuration | lets them lead, and catch up |
//! | 15 | drops a snapshot that its log covers, or that does not name it | saves it |
//!
//! It calls `Raft` without `RawNode`, because it changes fields of which `RawNode` keeps copies.
//!
//! Apart from `changes/raft_crate.rs`, nothing outside this folder touches the fields of the raft crate, so check both when it is
//! updated.

mod compaction;
mod members;

use std::rc::Rc;

use raft::eraftpb::{Entry, HardState, Message, MessageType};
use raft::{CAMPAIGN_ELECTION, Config, INVALID_ID, Raft, StateRole};

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_world::orders::LoadedNode;
use glassraft_world::raft_log::{Entries, EntryPool, blank_of, copy_raft};
use glassraft_world::{PeerProgress, ProgressState};

use crate::changes::{Leftovers, RuleChanges};
use crate::log::{Configurations, Log, Snapshot, all_voters, configurations_in};
use crate::machine::Machine;
use crate::rpc::{Body, Conflict, Rpc};
use crate::settings::Settings;

/// The maximum size of the entries in one AppendEntries.
const MAX_APPEND_BYTES: u64 = 64 * 1_024;

/// What a node has decided about a message.
#[derive(Debug, Default)]
pub(crate) struct Decision {
    pub(crate) reply: Option<Rpc>,
    pub(crate) resets_timer: bool,
    /// The current leader's snapshot, which the node has to deal with before it replies.
    pub(crate) offered: Option<Rc<Snapshot>>,
}

/// One node of the raft crate.
pub(crate) struct Adjusted {
    pub(crate) raft: Raft<Log>,
    pub(crate) configurations: Configurations,
    /// The configuration by which the crate counts.
    counted: Rc<Configuration>,
    /// A copy of the changed rules in the settings.
    pub(crate) broken: RuleChanges,
    /// The changed rules that have applied in the node's present step. No decision depends on them, so a search ignores them.
    pub(crate) reached: RuleChanges,
    pub(crate) leftovers: Leftovers,
    /// The number of pending disk writes, and how many of them at the end only save a snapshot.
    pending_writes: usize,
    pending_snapshots: usize,
}

impl Clone for Adjusted {
    fn clone(&self) -> Self {
        let (config, members) = blank_of(&self.raft);
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let mut raft = Raft::new(&config, Log::new(members), &logger)
            .expect("the options of an existing node, and an empty log");
        raft.skip_bcast_commit(true);
        copy_raft(&self.raft, &mut raft);
        Self {
            raft,
            configurations: self.configurations.clone(),
            counted: Rc::clone(&self.counted),
            leftovers: self.leftovers.clone(),
            ..*self
        }
    }
}

impl Adjusted {
    /// A follower with the term, vote and log from its disk.
    pub(crate) fn new(machine: &Machine, mut log: Log) -> Self {
        let config = Config {
            id: machine.node.raft_id(),
            // 4. These protect a cluster against disruptions, but they change who is elected and who steps down.
            check_quorum: false,
            pre_vote: false,
            // The messages that a leader sends by itself are dropped, so they should cost as little as possible.
            max_size_per_msg: 0,
            max_inflight_msgs: 1,
            skip_bcast_commit: true,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let configurations = configurations_in(&log, &machine.members);
        let state = log.hard_state().clone();
        // 14. The crate starts with all nodes, so that it keeps a nextIndex and a matchIndex for each of them.
        log.continue_after(
            log.snapshot_index().min(log.last()),
            all_voters(machine.nodes),
        );
        let mut raft = Raft::new(&config, log, &logger)
            .expect("a constant configuration, and a commit index within the log");
        raft.mut_store().set_hard_state(state);
        let mut adjusted = Self {
            raft,
            configurations,
            counted: Rc::new(Configuration::of_first(machine.nodes)),
            broken: machine.settings.broken(),
            reached: RuleChanges::default(),
            leftovers: Leftovers::default(),
            pending_writes: 0,
            pending_snapshots: 0,
        };
        adjusted.use_latest_configuration();
        adjusted
    }

    /// Applies Raft's rules to a message, and returns what the server has to do about it.
    pub(crate) fn receive(&mut self, from: NodeId, rpc: Rpc, settings: Settings) -> Decision {
        let mut message = Message {
            from: from.raft_id(),
            to: self.raft.id,
            term: rpc.term,
            ..Message::default()
        };
        let is_stale = rpc.term < self.term();
        match rpc.body {
            // 8. The crate would not answer, so a deposed leader would not learn of the new term.
            Body::RequestVote { .. } if is_stale => self.refuse(Body::Vote { is_granted: false }),
            Body::AppendEntries { prev_log_index, .. } if is_stale => self.refuse(Body::Rejected {
                prev_log_index,
                conflict: None,
            }),
            Body::InstallSnapshot(snapshot) if is_stale => self.refuse(Body::Installed {
                last_index: snapshot.index,
                is_refused: true,
            }),
            Body::InstallSnapshot(snapshot) => self.on_install_snapshot(message, snapshot),
            Body::Installed {
                last_index,
                is_refused,
            } => {
                // A refusal tells nothing but its term.
                message.index = if is_refused { 0 } else { last_index };
                self.on_append_reply(message);
                Decision::default()
            }
            // 6. The fields of a vote request that the paper lacks remain empty.
            Body::RequestVote {
                last_log_index,
                last_log_term,
            } => {
                message.index = last_log_index;
                message.log_term = last_log_term;
                self.on_request_vote(message)
            }
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
            } => {
                message.index = prev_log_index;
                message.log_term = prev_log_term;
                message.entries = entries;
                message.commit = leader_commit;
                self.on_append_entries(message, settings)
            }
            Body::Vote { is_granted } => {
                message.reject = !is_granted;
                self.on_vote(message, settings);
                Decision::default()
            }
            Body::Accepted { last_index, .. } => {
                message.index = last_index;
                self.on_append_reply(message);
                Decision::default()
            }
            Body::Rejected {
                prev_log_index,
                conflict,
            } => {
                // 2. Without a term in the hint, the crate sets nextIndex to the index after the hint.
                message.index = prev_log_index;
                message.reject = true;
                message.reject_hint = self.next_prev_log_index(prev_log_index, conflict);
                self.on_append_reply(message);
                Decision::default()
            }
        }
    }

    pub(crate) fn refuse(&self, body: Body) -> Decision {
        Decision {
            reply: Some(self.rpc(body)),
            ..Decision::default()
        }
    }

    fn on_request_vote(&mut self, request: Message) -> Decision {
        // 11. A node that has missed an election has not voted in its term, even if it has heard from the winner.
        let term = self.term();
        let leader = self.raft.leader_id;
        self.raft.leader_id = INVALID_ID;
        let reply = self.step(MessageType::MsgRequestVote, request);
        if self.term() == term {
            self.raft.leader_id = leader;
        }
        let is_granted = reply.is_some_and(|reply| !reply.reject);
        Decision {
            reply: Some(self.rpc(Body::Vote { is_granted })),
            // 9. The crate never gets a tick, and the server runs the timers. With the crate's own timer, a candidate
            // that cannot win could keep all others from standing.
            resets_timer: is_granted,
            offered: None,
        }
    }

    fn on_vote(&mut self, vote: Message, settings: Settings) {
        // 10. A refusal matters only if it has a higher term.
        let is_refusal = vote.reject;
        // A candidate asks only after its disk has synced, so an earlier vote answers a request that it never sent. The
        // crate would panic if it won with an unwritten log.
        let is_unasked = self.is_writing();
        if vote.term == self.term() && (is_refusal || is_unasked) {
            return;
        }
        let was_candidate = self.role() == Role::Candidate;
        self.step(MessageType::MsgRequestVoteResponse, vote);
        if was_candidate && self.role() == Role::Leader && !settings.no_op() {
            self.remove_no_op();
        }
    }

    /// 1\. Takes back the entry that a new leader has just appended, before anything has seen it. It would commit the
    /// entries of earlier terms and overwrite those of followers, so the paper's figures could not be played.
    fn remove_no_op(&mut self) {
        let unwritten = &mut self.raft.raft_log.unstable;
        unwritten.entries.clear();
        unwritten.entries_size = 0;
    }

    fn on_append_entries(&mut self, mut request: Message, settings: Settings) -> Decision {
        let prev_log_index = request.index;
        let entries = request.entries.len();
        self.skip_compacted(&mut request);
        // 7. The crate's shortcut is safe, but it hides the consistency check, and the harm of a broken rule.
        let commit_index = std::mem::take(&mut self.raft.raft_log.committed);
        let reply = self.step(MessageType::MsgAppend, request);
        self.raft.raft_log.committed = self.commit_index().max(commit_index);
        // Only a leader of the same term does not answer, which takes a violation of Election Safety.
        let body = reply.map(|reply| {
            if reply.reject {
                Body::Rejected {
                    prev_log_index,
                    conflict: settings
                        .fast_back_up()
                        .then(|| self.conflict_at(prev_log_index)),
                }
            } else {
                Body::Accepted {
                    last_index: prev_log_index + entries as u64,
                    entries,
                }
            }
        });
        Decision {
            resets_timer: body.is_some(),
            reply: body.map(|body| self.rpc(body)),
            offered: None,
        }
    }

    fn on_append_reply(&mut self, reply: Message) {
        // Only a request that this leader never sent can end beyond its log. The crate would panic later.
        if reply.term == self.term() && reply.index > self.last_index() {
            return;
        }
        let follower = reply.from;
        self.step(MessageType::MsgAppendResponse, reply);
        // 5. After a success, the crate would send ahead of the replies. In the state of probing it never does.
        if let Some(progress) = self.raft.mut_prs().get_mut(follower)
            && progress.state == raft::ProgressState::Replicate
        {
            progress.become_probe();
        }
    }

    /// Why the consistency check has failed, for the fast back-up.
    fn conflict_at(&self, index: u64) -> Conflict {
        let last_index = self.last_index();
        match self.log().term_at(index) {
            None => Conflict::TooShort { last_index },
            Some(term) => Conflict::OtherTerm {
                term,
                first_index: self.last_index_up_to(term.saturating_sub(1)) + 1,
            },
        }
    }

    /// The prevLogIndex to try after a rejection.
    fn next_prev_log_index(&self, rejected: u64, conflict: Option<Conflict>) -> u64 {
        match conflict {
            None => rejected.saturating_sub(1),
            Some(Conflict::TooShort { last_index }) => last_index,
            Some(Conflict::OtherTerm { term, first_index }) => {
                let last = self.last_index_up_to(term);
                let has_term = self.log().term_at(last) == Some(term);
                if has_term { last } else { first_index - 1 }
            }
        }
    }

    /// The index of the last entry whose term is at most this one, or else of the last compacted one.
    fn last_index_up_to(&self, term: u64) -> u64 {
        let entries = self.log().entries();
        self.log().first() - 1 + entries.partition_point(|entry| entry.term() <= term) as u64
    }

    /// Lets the crate handle a message, and returns its reply. What a leader sends in this step is dropped: the server
    /// asks for each AppendEntries.
    fn step(&mut self, kind: MessageType, mut message: Message) -> Option<Message> {
        message.set_msg_type(kind);
        // Only a proposal to a node that does not lead can fail.
        let _dropped = self.raft.step(message);
        let mut sent = self.raft.msgs.drain(..);
        sent.find(|reply| reply.get_msg_type() != MessageType::MsgAppend)
    }

    fn rpc(&self, body: Body) -> Rpc {
        Rpc::new(self.term(), body)
    }

    /// Becomes a candidate in the next term. Returns the request for the other nodes, if there are any.
    pub(crate) fn start_election(&mut self) -> Option<Rpc> {
        if self.is_alone() {
            // The crate would lead at once, although a crash could still take away its new term.
            self.raft.become_candidate();
            return None;
        }
        self.raft.campaign(CAMPAIGN_ELECTION);
        let request = self.raft.msgs.drain(..).next()?;
        Some(self.rpc(Body::RequestVote {
            last_log_index: request.index,
            last_log_term: request.log_term,
        }))
    }

    /// Appends a command to a leader's log.
    pub(crate) fn propose(&mut self, command: Vec<u8>) {
        let entry = Entry {
            data: command.into(),
            ..Entry::default()
        };
        let proposal = Message {
            entries: vec![entry],
            ..Message::default()
        };
        self.step(MessageType::MsgPropose, proposal);
        self.after_proposal();
    }

    /// A leader's AppendEntries for a follower, with at most `max_entries` from nextIndex on, or
    /// InstallSnapshot if it has discarded those entries.
    ///
    /// 3\. A heartbeat is such a message, too, so that it checks the follower's log and can start a repair.
    pub(crate) fn append_entries(&mut self, follower: NodeId, max_entries: u64) -> Option<Rpc> {
        if self.needs_snapshot(follower) {
            let snapshot = Rc::clone(self.log().snapshot_state()?);
            return Some(self.rpc(Body::InstallSnapshot(snapshot)));
        }
        self.raft.mut_prs().get_mut(follower.raft_id())?.resume();
        self.raft.max_msg_size = if max_entries > 1 { MAX_APPEND_BYTES } else { 0 };
        self.raft.send_append(follower.raft_id());
        self.raft.max_msg_size = 0;
        let mut message = self.raft.msgs.pop()?;
        let max_entries = usize::try_from(max_entries).unwrap_or(usize::MAX);
        message.entries.truncate(max_entries);
        Some(self.rpc(Body::AppendEntries {
            prev_log_index: message.index,
            prev_log_term: message.log_term,
            entries: message.entries,
            leader_commit: message.commit,
        }))
    }

    /// Starts a disk write if currentTerm, votedFor or the log has changed. Returns the new entries.
    pub(crate) fn write(&mut self, pool: &mut EntryPool) -> Option<Entries> {
        // 12. commitIndex is volatile, so a restarted node applies its log again as a leader tells it to.
        let state = HardState {
            commit: 0,
            ..self.raft.hard_state()
        };
        let mut entries = self.raft.raft_log.unstable_entries().to_vec();
        match entries.last() {
            Some(last) => self.raft.raft_log.stable_entries(last.index, last.term),
            None if state == *self.log().hard_state() => return None,
            None => {}
        }
        let log = self.raft.mut_store();
        log.set_hard_state(state);
        let written = log.write(None, &mut entries, Vec::new(), pool);
        self.pending_writes += 1;
        self.pending_snapshots = 0;
        self.follow_configurations(&written);
        Some(written)
    }

    /// Whether a change of currentTerm, votedFor or the end of the log is not durable yet.
    pub(crate) fn is_writing(&self) -> bool {
        self.pending_writes > self.pending_snapshots
    }

    /// Handles a sync: the oldest `writes` are durable, unless the disk lies. Returns the index up to which the log is synced. A leader
    /// counts its own copy of these entries from now on.
    pub(crate) fn on_synced(&mut self, writes: usize, is_lie: bool) -> u64 {
        self.raft.mut_store().sync(writes, is_lie);
        self.pending_writes = self.pending_writes.saturating_sub(writes);
        let index = self.log().synced_through();
        let term = self.log().term_at(index).unwrap_or(0);
        self.raft.on_persist_entries(index, term);
        self.raft.msgs.clear();
        index
    }

    /// Gives a node the volatile state of a table's row.
    pub(crate) fn assume(&mut self, row: &LoadedNode) {
        self.raft.raft_log.committed = row.commit;
        self.use_latest_configuration();
        let own = self.raft.id;
        if let Some(votes) = &row.votes {
            // `become_candidate` would raise the term.
            self.raft.state = StateRole::Candidate;
            for voter in votes.iter().map(|voter| voter.raft_id()).chain([own]) {
                self.raft.mut_prs().record_vote(voter, true);
            }
        }
        let Some(next_index) = &row.next_index else {
            return;
        };
        self.raft.state = StateRole::Candidate;
        self.raft.become_leader();
        self.remove_no_op();
        let match_index = row
            .match_index
            .iter()
            .flatten()
            .chain(std::iter::repeat(&0));
        for (id, (next, matched)) in (1..).zip(next_index.iter().zip(match_index)) {
            if id != own
                && let Some(progress) = self.raft.mut_prs().get_mut(id)
            {
                progress.next_idx = *next;
                progress.matched = *matched;
            }
        }
    }

    pub(crate) fn into_log(mut self) -> Log {
        std::mem::take(self.raft.mut_store())
    }

    pub(crate) fn log(&self) -> &Log {
        self.raft.store()
    }

    pub(crate) fn role(&self) -> Role {
        match self.raft.state {
            StateRole::Leader => Role::Leader,
            StateRole::Candidate | StateRole::PreCandidate => Role::Candidate,
            StateRole::Follower => Role::Follower,
        }
    }

    pub(crate) fn term(&self) -> u64 {
        self.raft.term
    }

    pub(crate) fn vote(&self) -> Option<NodeId> {
        NodeId::from_raft(self.raft.vote)
    }

    /// Whether a candidate has counted the vote of a node.
    pub(crate) fn has_vote_of(&self, voter: NodeId) -> bool {
        self.raft.prs().votes().get(&voter.raft_id()) == Some(&true)
    }

    pub(crate) fn leader(&self) -> Option<NodeId> {
        NodeId::from_raft(self.raft.leader_id)
    }

    pub(crate) fn commit_index(&self) -> u64 {
        self.raft.raft_log.committed
    }

    pub(crate) fn last_index(&self) -> u64 {
        self.raft.raft_log.last_index()
    }

    /// A leader's nextIndex and matchIndex for a node, which may be the leader itself.
    pub(crate) fn progress(&self, node: NodeId) -> Option<PeerProgress> {
        let leads = self.role() == Role::Leader;
        if !leads {
            return None;
        }
        let progress = self.raft.prs().get(node.raft_id())?;
        let state = match progress.state {
            raft::ProgressState::Replicate => ProgressState::Replicate,
            _ => ProgressState::Probe,
        };
        let next = progress.next_idx;
        let matched = progress.matched;
        Some(PeerProgress::new(node, state, next, matched))
    }
}
