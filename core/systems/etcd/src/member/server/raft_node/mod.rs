//! The raft crate's node, with access to its log (etcd's `raftNode`, `etcdserver/raft.go`).
//!
//! No other module of this crate touches the fields of the raft crate, so this is the one to check when that
//! crate is updated, along with the helper [`campaign_as_only_voter`] that etcd and Consul share.
//!
//! The node's loop goes through `RawNode::ready`, because bypassing it would gain only a few per cent in
//! `cargo xtask bench world`.
//!
//! The crate draws election timeouts from the thread's generator and visits peers in hash order. A member therefore sets
//! each timeout to a function of (seed, node, term), and sorts its messages.
//!
//! Outside this crate, an update also concerns `core/systems/consul/src/server/raft_node.rs`,
//! `core/systems/raft/src/adjusted/`, `core/systems/raft/src/changes/raft_crate.rs`, and
//! `election.rs`, `copy.rs` and `pending.rs` in `core/world/src/raft_log/`.

mod reads;

use std::rc::Rc;

use raft::eraftpb::{ConfChange, ConfChangeV2, ConfState, Entry, Message, MessageType};
use raft::{Config, RawNode, ReadOnlyOption, Ready, SnapshotStatus, StateRole};

use crate::member::identity::Identity;
use crate::member::snapshot::{Log, SnapshotState};
use glassraft_base::{Behaviour, BrokenRule, Change, NodeId, Role, TimerKind};
use glassraft_world::raft_log::{
    Entries, EntryPool, OwnSnapshot, PendingWrites, campaign_as_only_voter,
};
use glassraft_world::{PeerProgress, ProgressState};

pub(super) use reads::batch_of;

/// The raft crate's state machine, and the bookkeeping that connects it to the simulated disk and the run's seed.
pub(crate) struct RaftNode {
    raw: RawNode<Log>,
    writes: PendingWrites,
    /// The last term whose election timeout the user has chosen.
    timeout_chosen_in: Option<u64>,
    election_timeout: ElectionTimeout,
    behaviour: Behaviour,
    /// The ReadIndex requests that wait until this leader has committed an entry of its term.
    early_reads: Vec<Message>,
    /// The number of heartbeat rounds that this node has begun for reads.
    read_rounds: u64,
}

/// The election timeout that a node uses throughout one term.
#[derive(Clone, Copy)]
struct ElectionTimeout {
    term: u64,
    ticks: usize,
}

/// What the node's loop calls, in the order in which a write needs it.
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
        let ticks = identity.election_timeout_ticks(term);
        Self {
            timeout_chosen_in: None,
            writes: PendingWrites::default(),
            election_timeout: ElectionTimeout { term, ticks },
            behaviour: identity.behaviour,
            read_rounds: 0,
            early_reads: Vec::new(),
            raw,
        }
    }

    /// Counts a tick. Returns whether something may have become ready.
    pub(super) fn tick(&mut self) -> bool {
        self.raw.tick()
    }

    /// Steps the raft crate with a message, which is moved out of `message`.
    pub(super) fn step(&mut self, message: &mut Message) {
        let message = std::mem::take(message);
        if message.get_msg_type() == MessageType::MsgReadIndex {
            self.step_read(message);
        } else if self.backs_up_too_far(&message) {
            self.probe_after_match(message.from);
        } else {
            // The crate drops the responses of nodes that are not members, and a forwarded proposal while there is
            // no leader, as etcd does.
            let _dropped = self.raw.step(message);
        }
    }

    /// Proposes an encoded request. Returns false if the raft crate drops it, which it does without
    /// a leader and during a leadership transfer.
    pub(super) fn propose(&mut self, request: Vec<u8>) -> bool {
        self.raw.propose(Vec::new(), request).is_ok()
    }

    pub(super) fn has_ready(&self) -> bool {
        self.raw.has_ready()
    }

    /// What the node has to do next. The crate must not be called again before [`Self::advance`].
    pub(super) fn ready(&mut self) -> Ready {
        let ready = self.raw.ready();
        self.writes.note_ready(&ready);
        ready
    }

    /// Adds the snapshot and the entries of the latest [`Ready`] to the log. `messages` wait for the disk.
    pub(super) fn write(
        &mut self,
        snapshot: Option<Rc<SnapshotState>>,
        entries: &mut [Entry],
        messages: Vec<Message>,
        pool: &mut EntryPool,
    ) -> Entries {
        let snapshot_index = self.raw.snap().map(|it| it.get_metadata().index);
        self.writes.push(snapshot_index, entries);
        self.log_mut().write(snapshot, entries, messages, pool)
    }

    /// Tells the crate that the log has the contents of a [`Ready`], although the disk may not have them yet.
    pub(super) fn advance(&mut self, ready: Ready) {
        let snapshot_index = ready.snapshot().get_metadata().index;
        self.raw.advance_append_async(ready);
        if snapshot_index > 0 {
            // The crate would raise `applied` only once the snapshot is durable. Before an election it looks for entries that are
            // not applied, and would count those of the snapshot.
            self.raw.raft.raft_log.applied = snapshot_index;
        }
        self.writes.persist_if_idle(&mut self.raw);
    }

    /// Tells the crate that the oldest `writes` are durable.
    pub(super) fn on_persisted(&mut self, writes: usize) {
        self.writes.persist(writes, &mut self.raw);
    }

    /// Tells the crate that the entries up to `index` are applied.
    pub(super) fn advance_apply_to(&mut self, index: u64) {
        self.raw.advance_apply_to(index);
    }
}

/// Elections and their timer.
impl RaftNode {
    /// Replaces the election timeout that the raft crate has drawn from the thread's random
    /// numbers, so that it is a function of (seed, node, term). Must run after every call of the
    /// crate.
    pub(super) fn pin_election_timeout(&mut self, identity: &Identity) {
        let raft = &mut self.raw.raft;
        if self.election_timeout.term != raft.term {
            self.election_timeout = ElectionTimeout {
                term: raft.term,
                ticks: identity.election_timeout_ticks(raft.term),
            };
        }
        if raft.randomized_election_timeout() != self.election_timeout.ticks {
            raft.set_randomized_election_timeout(self.election_timeout.ticks);
        }
    }

    /// The timer that has expired at the last tick, if any. The crate resets the count of such a timer.
    pub(super) fn expired_timer(&self, was_leader: bool) -> Option<TimerKind> {
        let raft = &self.raw.raft;
        match (was_leader, self.is_leader()) {
            (true, true) => (raft.heartbeat_elapsed() == 0).then_some(TimerKind::Heartbeat),
            (true, false) => Some(TimerKind::CheckQuorum),
            (false, _) => (raft.election_elapsed == 0).then_some(TimerKind::Election),
        }
    }

    /// How many ticks pass before the one at which the election timer expires.
    pub(super) fn ticks_before_election(&self) -> u64 {
        let raft = &self.raw.raft;
        let timeout = raft.randomized_election_timeout();
        timeout.saturating_sub(raft.election_elapsed + 1) as u64
    }

    /// Starts an election. The crate refuses while a committed configuration change is not applied.
    pub(super) fn campaign(&mut self) {
        let _refused = self.raw.campaign();
    }

    pub(super) fn transfer_leader(&mut self, to: NodeId) {
        self.raw.transfer_leader(to.raft_id());
    }

    /// Sets the election timeout of the current term.
    pub(super) fn set_election_timeout(&mut self, ticks: u32) {
        self.election_timeout = ElectionTimeout {
            term: self.term(),
            ticks: ticks as usize,
        };
        self.timeout_chosen_in = Some(self.term());
    }

    /// Draws the current term's election timeout again, unless the user has chosen it.
    pub(super) fn redraw_election_timeout(&mut self, identity: &Identity) {
        let term = self.term();
        let elapsed = self.raw.raft.election_elapsed;
        if self.timeout_chosen_in != Some(term) {
            let ticks = identity.election_timeout_after(elapsed, term);
            self.election_timeout = ElectionTimeout { term, ticks };
            self.pin_election_timeout(identity);
        }
    }

    pub(super) fn restart_timer(&mut self) {
        self.raw.raft.election_elapsed = 0;
    }

    /// Makes the election timer expire at the next tick, by setting its count beyond every possible timeout.
    pub(super) fn expire_timer(&mut self) {
        self.raw.raft.election_elapsed = 2 * self.raw.raft.election_timeout();
    }

    /// Whether the election timer has restarted since the last call or tick. Sets the count to 1, so that the next restart shows as 0.
    pub(super) fn take_timer_restart(&mut self) -> bool {
        std::mem::replace(&mut self.raw.raft.election_elapsed, 1) == 0
    }
}

/// Queries about Raft's state.
impl RaftNode {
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

    pub(super) fn id(&self) -> u64 {
        self.raw.raft.id
    }

    /// The known leader, or [`raft::INVALID_ID`].
    pub(super) fn leader_id(&self) -> u64 {
        self.raw.raft.leader_id
    }

    pub(super) fn term(&self) -> u64 {
        self.raw.raft.term
    }

    pub(super) fn vote(&self) -> Option<NodeId> {
        NodeId::from_raft(self.raw.raft.vote)
    }

    pub(super) fn commit_index(&self) -> u64 {
        self.raw.raft.raft_log.committed
    }

    pub(super) fn last_index(&self) -> u64 {
        self.raw.raft.raft_log.last_index()
    }

    pub(super) fn last_term(&self) -> u64 {
        self.raw.raft.raft_log.last_term()
    }

    /// Whether the disk has synced every entry of the log.
    pub(super) fn is_log_durable(&self) -> bool {
        self.raw.raft.raft_log.persisted == self.last_index()
    }

    /// Whether the node is a voter in its own configuration.
    pub(super) fn is_voter(&self) -> bool {
        self.raw.raft.promotable()
    }

    /// The last entry that a member is known to have: the paper's `matchIndex`.
    pub(super) fn match_index(&self, member: u64) -> Option<u64> {
        Some(self.raw.raft.prs().get(member)?.matched)
    }

    /// What a leader believes about the log of each member, itself included, in no order. Empty unless the node leads.
    pub(super) fn progress(&self) -> impl Iterator<Item = PeerProgress> {
        let raft = &self.raw.raft;
        let members = (raft.state == StateRole::Leader).then(|| raft.prs().iter());
        members.into_iter().flatten().filter_map(|(id, progress)| {
            let state = match progress.state {
                raft::ProgressState::Probe => ProgressState::Probe,
                raft::ProgressState::Replicate => ProgressState::Replicate,
                raft::ProgressState::Snapshot => ProgressState::Snapshot,
            };
            let peer = NodeId::from_raft(*id)?;
            Some(PeerProgress::new(
                peer,
                state,
                progress.next_idx,
                progress.matched,
            ))
        })
    }
}

/// Membership changes and snapshots.
impl RaftNode {
    /// Proposes a change of one member. Returns false if the raft crate drops it.
    pub(super) fn propose_conf_change(&mut self, change: ConfChange) -> bool {
        self.raw.propose_conf_change(Vec::new(), change).is_ok()
    }

    /// Proposes a change of several members. The raft crate may drop it without notice.
    pub(super) fn propose_joint_change(&mut self, change: ConfChangeV2) {
        let _dropped = self.raw.propose_conf_change(Vec::new(), change);
    }

    pub(super) fn apply_conf_change(&mut self, change: &ConfChangeV2) -> raft::Result<ConfState> {
        self.raw.apply_conf_change(change)
    }

    /// Adds a snapshot of the node's own state to the pending writes.
    pub(super) fn save_snapshot(&mut self, snapshot: OwnSnapshot<SnapshotState>) {
        self.writes.push(None, &[]);
        self.log_mut().save_snapshot(snapshot);
    }

    /// Whether a member has yet to acknowledge a snapshot that this leader has sent.
    pub(super) fn awaits_snapshot_response(&self, member: u64) -> bool {
        let progress = self.raw.raft.prs().get(member);
        progress.is_some_and(|progress| progress.state == raft::ProgressState::Snapshot)
    }

    pub(super) fn report_lost_snapshot(&mut self, member: u64) {
        self.raw.report_snapshot(member, SnapshotStatus::Failure);
    }
}

/// Special cases: joining members, a single voter, lost logs, a bug of the raft crate and broken rules.
impl RaftNode {
    /// Counts a tick of a node that may not start an election (`raft.go`, `tickElection`). With CheckQuorum, a node
    /// ignores candidates until it has counted an election timeout since the last message of its leader.
    pub(super) fn tick_without_election(&mut self) {
        self.raw.raft.election_elapsed += 1;
    }

    /// Counts a tick of a node that is the only voter. Returns whether its election timer has expired.
    pub(super) fn tick_only_voter(&mut self) -> bool {
        let raft = &mut self.raw.raft;
        raft.election_elapsed += 1;
        let has_expired = raft.pass_election_timeout() && raft.promotable();
        if has_expired {
            campaign_as_only_voter(raft);
        }
        has_expired
    }

    pub(super) fn campaign_as_only_voter(&mut self) {
        campaign_as_only_voter(&mut self.raw.raft);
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

    /// Whether a late rejection would make the crate lower nextIndex to an entry that the follower has since acknowledged.
    /// The crate has been corrected after version 0.7.0 (tikv/raft-rs#557).
    fn backs_up_too_far(&self, reply: &Message) -> bool {
        let raft = &self.raw.raft;
        let is_rejection = reply.reject && reply.get_msg_type() == MessageType::MsgAppendResponse;
        if !is_rejection || !self.is_leader() || reply.term != raft.term {
            return false;
        }
        let hint = match reply.log_term {
            0 => reply.reject_hint,
            term => {
                raft.raft_log
                    .find_conflict_by_term(reply.reject_hint, term)
                    .0
            }
        };
        self.behaviour.has(Change::NextIndexAboveMatch)
            && raft.prs().get(reply.from).is_some_and(|progress| {
                progress.state != raft::ProgressState::Replicate
                    && progress.next_idx == reply.index + 1
                    && reply.index.min(hint + 1) <= progress.matched
            })
    }

    /// Sends a follower the entries after the last one that it has acknowledged.
    fn probe_after_match(&mut self, follower: u64) {
        if let Some(progress) = self.raw.raft.mut_prs().get_mut(follower) {
            progress.recent_active = true;
            progress.next_idx = progress.matched + 1;
            progress.resume();
            self.raw.raft.send_append(follower);
        }
    }

    /// Commits all entries of a leader of which a majority has a copy, whatever their terms
    /// ([`BrokenRule::CommitByCounting`]). The next heartbeat tells the followers.
    pub(super) fn commit_by_counting(&mut self) {
        if self.is_leader() {
            let (replicated, _) = self.raw.raft.mut_prs().maximal_committed_index();
            self.raw.raft.raft_log.commit_to(replicated);
        }
    }
}

/// Whether a [`Ready`] has nothing to write, to apply or to read.
pub(super) fn has_only_messages(ready: &Ready) -> bool {
    !ready.must_sync()
        && ready.hs().is_none()
        && ready.committed_entries().is_empty()
        && ready.read_states().is_empty()
}

/// A node is only copied between two inputs, when it has nothing ready.
impl Clone for RaftNode {
    fn clone(&self) -> Self {
        let (writes, raw) = self.writes.copy_with(&self.raw);
        Self {
            raw,
            writes,
            early_reads: self.early_reads.clone(),
            ..*self
        }
    }
}
