//! The node's loop: tick, persist, send and apply.
//!
//! The raft crate is a state machine without a clock, a disk or a network. The node tells it what has
//! happened, and then asks it what to do. The answer is a [`Ready`]:
//!
//! ```text
//! on a tick of the clock         raft.tick()
//! on a message from a peer       raft.step(message)
//! on a request from a client     raft.propose(request)
//! on a finished disk write       send the messages that waited for it, raft.on_persist_ready()
//!
//! and after each of these, while raft.has_ready():
//!     ready = raft.ready()
//!     persist its term, vote and entries
//!     send its messages
//!     apply its committed entries to the catalog
//! ```
//!
//! The loop comes first in this file, then its inputs, and last the special cases, such as a long sync that holds up the
//! ticks and the messages (`stall.rs`).
//!
//! To follow a write from its client to the catalog, read on in this order:
//!
//! 1. `requests.rs` turns a request into a proposal;
//! 2. `apply.rs` executes a committed entry, and responds to the client;
//! 3. `core/catalog/src/write.rs` changes the keys;
//! 4. `core/world/src/raft_log/mod.rs` is the log, on a disk that syncs late.

use raft::Ready;
use raft::eraftpb::{Message, MessageType};

use crate::Host;
use crate::message::{note_messages, send_message};
use glassraft_base::{BrokenRule, Change, Clock, HaltReason};
use glassraft_world::{LEASE_REQUEST, LEASE_RESPONSE, NodeEvent};

use super::Server;
use super::raft_node::has_only_messages;

/// The loop, which does what Raft has ready.
impl Server {
    /// Handles everything that Raft has ready, and starts the queued proposals and reads that have become
    /// possible. Every input ends here.
    pub(super) fn drain_ready(&mut self, host: &mut Host<'_>) {
        self.raft.pin_election_timeout(&self.identity);
        self.raft.answer_early_reads();
        if self.breaks(BrokenRule::CommitByCounting) {
            self.raft.commit_by_counting();
        }
        // Handling what is ready changes neither role, term, vote nor leader.
        self.report_state(host);
        if self.requests.has_queued_proposals() {
            self.propose_queued(host);
        }
        if self.cluster.is_publish_due(host.now()) {
            self.publish(host.now());
        }
        loop {
            if self.raft.has_ready() {
                self.handle_ready(host);
                if self.pending_halt.is_some() {
                    return;
                }
            } else if self.requests.has_queued_proposals() && self.raft.has_leader() {
                self.propose_queued(host);
            } else if !self.request_read_index(host.now()) {
                break;
            }
        }
        self.stall.wait_for(host.running_sync_us());
        self.snapshots.drop_received();
        self.report_election_timer(host);
        self.schedule_wake(host);
    }

    /// Does what Raft asks for, in the order that keeps it safe:
    ///
    /// 1. The node starts to write its new entries, its term and its vote to the disk.
    /// 2. A leader sends its messages at once, so that the disks of its followers work while its own
    ///    does (thesis §10.2.1), unless it is still waiting for a long sync of an earlier write.
    ///    All other messages wait for the write. A vote and the
    ///    acknowledgement of an entry are promises, and the node must know them after a crash: if it
    ///    voted twice in a term, there could be two leaders, and if it forgot an entry, a committed
    ///    write could be lost.
    /// 3. The node applies the committed entries. A majority has them on disk, so each later leader
    ///    has them, too (Leader Completeness, §5.4), and no node ever takes them back.
    /// 4. It answers reads last, because a read must see every write that was committed before the
    ///    read began (thesis §6.4).
    fn handle_ready(&mut self, host: &mut Host<'_>) {
        let mut ready = self.raft.ready();
        let may_serve_reads = !has_only_messages(&ready);
        let committed = ready.take_committed_entries();
        let read_states = ready.take_read_states();
        let (mut at_once, mut after_write) = self.take_messages(&mut ready);
        let must_wait = ready.must_sync() || self.raft.log().is_writing();
        let is_stalled = self.stall.is_waiting() && self.raft.is_leader();
        note_messages(host, &mut at_once, is_stalled);
        note_messages(host, &mut after_write, must_wait);

        // 1. Persist. The messages come back if no write is pending, so that they have nothing to wait for.
        let released = self.persist(&mut ready, after_write, host);
        self.raft.advance(ready);

        // 2. Send.
        self.fill_snapshots(&mut at_once, host.now());
        if is_stalled {
            self.stall.hold(at_once);
        } else {
            send(at_once, host);
        }

        // 3. Apply.
        self.report_commit(host);
        for entry in &committed {
            self.apply_entry(entry.index, host);
            if self.pending_halt.is_some() {
                // The raft crate must not be called any more: a removed leader is missing in its
                // own progress tracker.
                send(released, host);
                return;
            }
        }
        if !committed.is_empty() {
            self.raft.advance_apply_to(self.applied);
            self.take_snapshot_if_due(host);
        }

        // 4. Read.
        if may_serve_reads {
            self.serve_reads(&read_states, host);
        }
        send(released, host);
    }

    /// Returns the messages that leave at once, and those that wait for the disk.
    fn take_messages(&self, ready: &mut Ready) -> (Vec<Message>, Vec<Message>) {
        let at_once = ready.take_messages();
        let after_write = ready.take_persisted_messages();
        if self.acknowledges_before_sync(&after_write) {
            return (after_write, Vec::new());
        }
        (at_once, after_write)
    }

    /// Starts to write the term, the vote, a leader's snapshot and new entries, if they have changed.
    /// `messages` may leave only when this write and all earlier ones are durable. They are returned if that
    /// is already the case.
    fn persist(
        &mut self,
        ready: &mut Ready,
        messages: Vec<Message>,
        host: &mut Host<'_>,
    ) -> Vec<Message> {
        if let Some(hard_state) = ready.hs() {
            self.raft.log_mut().set_hard_state(hard_state.clone());
        }
        if !ready.must_sync() {
            return self
                .raft
                .log_mut()
                .wait_for_write(messages)
                .unwrap_or_default();
        }
        let has_snapshot = !ready.snapshot().is_empty();
        let snapshot = has_snapshot
            .then(|| self.snapshots.take_received())
            .flatten();
        if let Some(state) = &snapshot {
            self.install_snapshot(state, host);
            self.resync_watchers(host.now());
        }
        let pool = &mut host.environment.pool.entries;
        let entries = self
            .raft
            .write(snapshot, &mut ready.take_entries(), messages, pool);
        if !entries.is_empty() {
            if self.raft.is_leader() {
                host.environment.clients.proposals.attribute(&entries);
            }
            host.emit(NodeEvent::Appended { entries });
        }
        host.start_write();
        Vec::new()
    }
}

/// The inputs of the loop: ticks, messages and finished disk writes. Requests enter in `requests.rs`.
impl Server {
    /// Handles a tick of the node's clock. Raft counts ticks to time its elections and heartbeats.
    pub(crate) fn tick(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.clock = clock;
        self.snapshots.check_transfers(&mut self.raft, host.now());
        self.write_database_if_due(host);
        if self.stall.admit_tick() {
            self.tick_raft(host);
            self.stall.wait_for(host.running_sync_us());
        } else {
            self.postpone_election_timer(host);
        }
        self.schedule_exact_timer(host);
    }

    /// Passes a tick to Raft, which starts an election or sends heartbeats if its timer has expired.
    fn tick_raft(&mut self, host: &mut Host<'_>) {
        if self.is_joining() {
            self.raft.tick_without_election();
        }
        if !self.may_start_election() {
            return;
        }
        if let Some(timer) = &self.exact_timer {
            timer.prepare_tick(&mut self.raft, host.now());
        }
        let was_leader = self.raft.is_leader();
        let may_be_ready = if self.wins_by_itself() {
            self.raft.tick_only_voter()
        } else {
            self.raft.tick()
        };
        if may_be_ready {
            if let Some(timer) = self.raft.expired_timer(was_leader) {
                host.emit(NodeEvent::TimedOut(timer));
            }
            self.drain_ready(host);
        } else if self.exact_timer.is_some() {
            self.report_election_timer(host);
        }
    }

    /// Handles a message from another node. etcd handles a few kinds itself, and passes all others to Raft.
    pub(crate) fn deliver(&mut self, message: &mut Message, host: &mut Host<'_>) {
        if self.raft.reveals_log_loss(message) {
            self.pending_halt = Some((HaltReason::LogLost, host.now()));
            return;
        }
        if self.screen_message(message, host) {
            if let Some(timer) = &self.exact_timer {
                timer.prepare_message(&mut self.raft, host.now());
            }
            self.raft.step(message);
            self.drain_ready(host);
        } else {
            self.schedule_wake(host);
        }
    }

    /// Handles a sync of the disk, which has made the oldest `writes` durable. The messages that waited for
    /// them leave, and a leader may now count its own copy of the entries towards a majority.
    pub(crate) fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut Host<'_>) {
        let Some(synced) = self.raft.log_mut().sync(writes, is_lie) else {
            return;
        };
        let through = self.raft.log().synced_through();
        host.emit(NodeEvent::Synced { through });
        if let Some((snapshot, first)) = synced.compacted {
            host.emit(NodeEvent::Compacted { snapshot, first });
        }
        send(self.stall.end(), host);
        // A vote that the node has addressed to itself goes to Raft instead of the network.
        let mut own_vote = None;
        for messages in synced.messages {
            if messages.first().is_some_and(|first| first.to == first.from) {
                own_vote = messages.into_iter().next();
            } else {
                send(messages, host);
            }
        }
        self.raft.on_persisted(writes);
        if let Some(mut vote) = own_vote {
            self.raft.step(&mut vote);
        }
        self.drain_ready(host);
    }
}

/// Special cases: etcd's own messages, joining members, stalled disks, exact timers and broken rules.
impl Server {
    /// Does etcd's own part of handling a message. Returns whether Raft should receive the message.
    #[inline]
    fn screen_message(&mut self, message: &mut Message, host: &mut Host<'_>) -> bool {
        match message.get_msg_type() {
            MessageType::MsgSnapshot => self.snapshots.receive(message),
            MessageType::MsgPropose => !self.intercept_proposal(message, host),
            MessageType::MsgReadIndex => !self.raft.keep_early_read(message),
            MessageType::MsgHeartbeatResponse => {
                if let Some(note) = self.raft.confirmation(message) {
                    host.note(note);
                }
                true
            }
            // The only voter needs no help from a former leader.
            MessageType::MsgTimeoutNow => self.may_start_election() && !self.wins_by_itself(),
            LEASE_REQUEST => {
                self.handle_lease_request(message, host);
                false
            }
            LEASE_RESPONSE => {
                self.handle_lease_response(message, host);
                false
            }
            _ => true,
        }
    }

    /// Whether the node does not know yet that it is a member, and so counts ticks without starting an election.
    fn is_joining(&self) -> bool {
        !self.cluster.is_admitted() && self.identity.behaviour.has(Change::JoiningVoters)
    }

    /// Whether a message is a response to this member. A response goes to the identifier in the request, even if its
    /// sender has never heard of that member (`rafthttp/util.go`, `addRemoteFromRequest`). A node that does not know yet
    /// that it is a member has asked nothing.
    pub(crate) fn is_answered_by(&self, message: &Message) -> bool {
        self.identity.behaviour.has(Change::JoiningVoters)
            && self.cluster.is_admitted()
            && matches!(
                message.get_msg_type(),
                MessageType::MsgAppendResponse
                    | MessageType::MsgHeartbeatResponse
                    | MessageType::MsgRequestVoteResponse
                    | MessageType::MsgRequestPreVoteResponse
            )
    }

    /// Reports a later election timeout if the reported one has passed, because the timer stands still during a stall.
    fn postpone_election_timer(&mut self, host: &mut Host<'_>) {
        let reported_at = self.reported.election_timeout_at;
        if reported_at.is_some_and(|at| at <= host.now()) {
            self.report_election_timer(host);
        }
    }

    /// Asks to be woken if the exact election timer (`exact_timer.rs`) expires before the next tick.
    pub(super) fn schedule_exact_timer(&self, host: &mut Host<'_>) {
        if self.exact_timer.is_some()
            && let Some(at) = self.reported.election_timeout_at
            && (host.now()..self.clock.tick_at(0)).contains(&at)
        {
            host.wake_at(at);
        }
    }

    /// Gives Raft an extra tick if the exact election timer expires now, between two ticks of the clock.
    pub(super) fn wake_exact_timer(&mut self, host: &mut Host<'_>) {
        let is_due = self.reported.election_timeout_at == Some(host.now());
        if self.exact_timer.is_some() && is_due && !self.stall.is_waiting() {
            self.tick_raft(host);
        }
    }

    /// Whether `messages` are a follower's acknowledgements that skip the wait for its disk ([`BrokenRule::AcknowledgeUnsynced`]).
    fn acknowledges_before_sync(&self, messages: &[Message]) -> bool {
        let acknowledges =
            |message: &Message| message.get_msg_type() == MessageType::MsgAppendResponse;
        self.breaks(BrokenRule::AcknowledgeUnsynced)
            && !self.raft.is_leader()
            && messages.iter().all(acknowledges)
    }
}

/// Sends messages in the order of their receivers. The raft crate visits its peers in hash order, which
/// differs between 32 and 64 bits, but a run must be the same natively and in wasm.
fn send(mut messages: Vec<Message>, host: &mut Host<'_>) {
    messages.sort_by_key(|message| message.to);
    for message in &mut messages {
        send_message(host, message);
    }
}
