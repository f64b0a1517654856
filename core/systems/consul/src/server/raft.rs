//! How a server drives the Raft library: messages, log and snapshots.

use std::collections::BTreeMap;
use std::rc::Rc;

use raft::eraftpb::{Message, MessageType};

use crate::address;
use crate::agent::Agent;
use crate::configurations::{self, Configurations};
use crate::effects::Effects;
use crate::gossip::Membership;
use crate::message::Body;
use crate::snapshot::Snapshot;
use crate::state::{Command, State};
use glassraft_base::etcd_api::Changes;
use glassraft_base::{Behaviour, Change, Configuration, NodeId, Role};
use glassraft_world::raft_log::{
    self, Entries, LogEntry, LogSnapshot as _, LogStorage, OwnSnapshot,
};
use glassraft_world::{DurableState, NodeEvent, notes_of_outgoing};

use super::election::HEARTBEAT_TIMEOUT_MS;
use super::lease::Lease;
use super::raft_node::RaftNode;
use super::state::{Caller, Calls, Leadership, Reported, Server};

/// The number of entries between two snapshots, and the number of entries that the log keeps although a snapshot covers them.
const SNAPSHOT_ENTRIES: u64 = 16_384;
const TRAILING_ENTRIES: u64 = 10_240;

/// An entry of the log, as events show it.
fn shown(entry: &LogEntry) -> LogEntry {
    let command = match configurations::decode(entry.data()) {
        Some(configuration) => configurations::shown(configuration),
        None => {
            Command::decode(entry.data()).map_or_else(raft_log::Command::no_op, |it| it.shown())
        }
    };
    LogEntry::of_command(entry.index(), entry.term(), command)
}

/// Makes the library use a configuration, and reports it.
fn adopt(configuration: &Rc<Configuration>, raft: &mut RaftNode, effects: &mut Effects<'_>) {
    raft.configure(configuration);
    effects.event(NodeEvent::Configured {
        configuration: Rc::clone(configuration),
    });
}

impl Server {
    /// Starts a server with its durable log and the files of its agent.
    pub(crate) fn start(
        (node, nodes): (NodeId, u8),
        (seed, behaviour): (u64, Behaviour),
        log: LogStorage<Snapshot>,
        agent: Agent,
        effects: &mut Effects<'_>,
    ) -> Self {
        let hard_state = log.hard_state().clone();
        let snapshot = log.snapshot_state().cloned();
        let reported = Reported {
            role: Role::Follower,
            term: hard_state.term,
            leader: None,
            vote: NodeId::from_raft(hard_state.vote),
            commit: hard_state.commit,
        };
        effects.event(NodeEvent::Started {
            term: reported.term,
            vote: reported.vote,
            commit: reported.commit,
        });
        let mut configurations = Configurations::new(match &snapshot {
            Some(snapshot) => Rc::clone(&snapshot.configuration),
            None => Rc::new(Configuration::of_first(nodes)),
        });
        configurations.append(log.entries());
        let mut raft = RaftNode::new(node, log);
        adopt(configurations.latest(), &mut raft, effects);
        let mut server = Self {
            node,
            nodes,
            seed,
            behaviour,
            raft,
            snapshot_index: snapshot.as_ref().map_or(0, |snapshot| snapshot.index()),
            state: snapshot.map_or_else(State::default, |snapshot| snapshot.state.clone()),
            configurations,
            autopilot_at_ms: effects.now_ms,
            reported,
            first_commit: reported.commit,
            election_at_ms: 0,
            last_contact_ms: None,
            received: None,
            lock_delays: BTreeMap::new(),
            leadership: None,
            unreachable: None,
            calls: Calls {
                // The identifiers of calls start from the current time, so that none is used again after a restart.
                sent: effects.now_ms << 20,
                ..Calls::default()
            },
            membership: Membership::start(node, nodes, behaviour, effects),
            agent,
            last_input_ms: effects.now_ms,
            raft_resumes_at_ms: None,
            inbox: Vec::new(),
        };
        server.reset_election_timer(HEARTBEAT_TIMEOUT_MS, effects);
        server.settle(effects);
        server
    }

    /// Stops the server without warning. Returns its log with what is durable of it.
    pub(crate) fn crash(mut self, synced: usize) -> (LogStorage<Snapshot>, Agent, DurableState) {
        let mut log = std::mem::take(self.raft.log_mut());
        if synced > 0 {
            log.sync(synced, false);
        }
        let rollback = log.crash();
        let hard_state = log.hard_state();
        let durable = DurableState {
            term: hard_state.term,
            vote: NodeId::from_raft(hard_state.vote),
            commit: hard_state.commit,
            from: rollback.from,
            restored: rollback.entries.iter().map(shown).collect(),
            first: log.first(),
            snapshot: log.snapshot_index(),
            database: None,
        };
        (log, self.agent, durable)
    }

    /// Handles a message of the Raft library.
    pub(super) fn step(
        &mut self,
        from: NodeId,
        mut message: Message,
        snapshot: Option<Rc<Snapshot>>,
        effects: &mut Effects<'_>,
    ) {
        let kind = message.get_msg_type();
        let is_from_leader = matches!(
            kind,
            MessageType::MsgHeartbeat | MessageType::MsgAppend | MessageType::MsgSnapshot
        );
        if kind == MessageType::MsgRequestVote && !self.admit_candidate(from, message.term, effects)
        {
            return;
        }
        if let Some(leadership) = &mut self.leadership
            && message.term == self.raft.term()
        {
            leadership.lease.note_answer(from, effects.now_ms);
        }
        if !self.raft.adapt_to_lost_log(&mut message) {
            return;
        }
        let vote = self.raft.vote();
        self.received = snapshot;
        self.raft.step(message);
        let has_voted = self.raft.vote() != vote && self.raft.vote() == Some(from);
        if has_voted || is_from_leader && self.raft.leader() == Some(from) {
            self.last_contact_ms = Some(effects.now_ms);
        }
        self.settle(effects);
        self.received = None;
    }

    /// Another server has stopped. A snapshot for it is lost, and it may return with less than it had, so
    /// the leader has to find out again what its log contains.
    pub(super) fn on_peer_closed(&mut self, from: NodeId) {
        if self.is_leader() {
            self.raft.probe_again(from);
        }
    }

    /// The oldest `writes` of the pending disk writes are durable, or the disk says so.
    pub(crate) fn on_synced(&mut self, writes: usize, is_lie: bool, effects: &mut Effects<'_>) {
        let Some(synced) = self.raft.log_mut().sync(writes, is_lie) else {
            return;
        };
        let through = self.raft.log().synced_through();
        effects.event(NodeEvent::Synced { through });
        if let Some((snapshot, first)) = synced.compacted {
            effects.event(NodeEvent::Compacted { snapshot, first });
        }
        let mut own_vote = None;
        for mut messages in synced.messages {
            let own = messages.extract_if(.., |message| message.to == self.node.raft_id());
            own_vote = own.last().or(own_vote);
            self.send_all(messages, effects);
        }
        self.raft.on_persisted(writes);
        if let Some(vote) = own_vote {
            // The library ignores the vote of an earlier term.
            self.raft.step(vote);
        }
        self.settle(effects);
    }

    /// Handles everything that has become ready.
    pub(super) fn settle(&mut self, effects: &mut Effects<'_>) {
        self.report_role(effects);
        while self.raft.has_ready() {
            self.handle_update(effects);
            self.report_role(effects);
        }
        self.change_configuration(effects);
        self.handle_updates(effects);
        self.reconcile(effects);
        self.handle_updates(effects);
    }

    fn handle_updates(&mut self, effects: &mut Effects<'_>) {
        while self.raft.has_ready() {
            self.handle_update(effects);
        }
    }

    /// Handles an update of the Raft library: messages to send, entries to write and to apply.
    fn handle_update(&mut self, effects: &mut Effects<'_>) {
        let mut ready = self.raft.ready();
        self.send_all(ready.take_messages(), effects);
        let mut waiting = ready.take_persisted_messages();
        let must_wait = ready.must_sync() || self.raft.log().is_writing();
        self.note_messages(&mut waiting, must_wait, effects);
        if let Some(hard_state) = ready.hs() {
            self.raft.log_mut().set_hard_state(hard_state.clone());
        }
        let snapshot_index = ready.snapshot().get_metadata().index;
        let has_snapshot = snapshot_index > 0;
        let installed = self.received.take_if(|_| has_snapshot);
        let previous = Rc::clone(self.configurations.latest());
        if let Some(snapshot) = &installed {
            self.configurations = Configurations::new(Rc::clone(&snapshot.configuration));
        }
        if ready.must_sync() {
            let mut entries = ready.take_entries();
            self.raft
                .begin_write(has_snapshot.then_some(snapshot_index), &entries);
            let log = self.raft.log_mut();
            let entries = log.write(installed.clone(), &mut entries, waiting, effects.pool);
            self.configurations.append(&entries);
            if !entries.is_empty() {
                let entries: Entries = entries.iter().map(shown).collect();
                if let Some(leadership) = &self.leadership {
                    for entry in &entries {
                        let caller = leadership.writes.get(&entry.index());
                        entry.note_client(caller.and_then(Caller::program));
                    }
                }
                effects.event(NodeEvent::Appended { entries });
            }
            effects.write();
        } else if let Some(messages) = self.raft.log_mut().wait_for_write(waiting) {
            self.send_all(messages, effects);
        }
        let committed = ready.take_committed_entries();
        let reads = ready.take_read_states();
        self.raft.advance(ready);
        if let Some(snapshot) = installed {
            self.install(&snapshot, effects);
        }
        self.report_commit(effects);
        if *self.configurations.latest() != previous {
            adopt(self.configurations.latest(), &mut self.raft, effects);
        }
        if let Some(last) = committed.last() {
            let last = last.index;
            for entry in &committed {
                self.apply(entry.index, effects);
            }
            effects.event(NodeEvent::Applied {
                index: last,
                changes: Changes::new(),
            });
            self.raft.advance_apply_to(last);
            self.take_snapshot_if_due(effects);
            self.wake_blocked(effects);
        }
        for read in reads {
            let check = read.request_ctx.try_into().map(u64::from_be_bytes);
            self.on_leader_checked(check.unwrap_or_default(), effects);
        }
    }

    /// Sends messages by ascending receiver. The library visits its peers in hash order, which differs
    /// between 32 and 64 bits.
    fn send_all(&mut self, mut messages: Vec<Message>, effects: &mut Effects<'_>) {
        messages.sort_by_key(|message| message.to);
        for mut message in messages {
            self.make_vote_plain(&mut message);
            let is_snapshot = message.get_msg_type() == MessageType::MsgSnapshot;
            let snapshot = if is_snapshot {
                self.raft.log().snapshot_state().cloned()
            } else {
                None
            };
            if let Some(to) = NodeId::from_raft(message.to) {
                effects.send(to, Body::Raft(Box::new(message), snapshot));
            }
        }
    }

    /// Notes what a node that does not lead has decided to send, and whether it `waits` for the disk.
    fn note_messages(&self, messages: &mut [Message], waits: bool, effects: &mut Effects<'_>) {
        for message in messages {
            if message.to != self.node.raft_id() {
                self.make_vote_plain(message);
            }
            notes_of_outgoing(self.node, message, waits).for_each(|note| effects.note(note));
        }
    }

    fn make_vote_plain(&self, message: &mut Message) {
        let is_about_vote = matches!(
            message.get_msg_type(),
            MessageType::MsgRequestVote | MessageType::MsgRequestVoteResponse
        );
        if is_about_vote && self.behaviour.has(Change::ConsulVotes) {
            // Candidates of `hashicorp/raft` learn nothing about committed entries.
            message.commit = 0;
            message.commit_term = 0;
        }
    }

    /// Replaces the state by that of the leader's snapshot.
    fn install(&mut self, snapshot: &Snapshot, effects: &mut Effects<'_>) {
        let index = snapshot.index();
        self.state = snapshot.state.clone();
        self.snapshot_index = index;
        self.raft.skip_to_snapshot(index);
        self.raft.configure(self.configurations.latest());
        effects.event(NodeEvent::LogReset { before: index });
        effects.log("agent.server.raft: Installed remote snapshot");
        self.wake_blocked(effects);
    }

    fn take_snapshot_if_due(&mut self, effects: &mut Effects<'_>) {
        let index = self.state.index;
        if index - self.snapshot_index < SNAPSHOT_ENTRIES {
            return;
        }
        self.snapshot_index = index;
        let log = self.raft.log_mut();
        let snapshot = Snapshot {
            state: self.state.clone(),
            term: log.term_at(index).unwrap_or(0),
            configuration: self.configurations.compact(index),
            conf_state: log.conf_state().clone(),
        };
        let first_kept = log.first().max(index.saturating_sub(TRAILING_ENTRIES) + 1);
        log.save_snapshot(OwnSnapshot {
            state: Rc::new(snapshot),
            first_kept,
        });
        self.raft.begin_write(None, &[]);
        effects.write();
        effects.log(format!(
            "agent.server.raft: snapshot complete up to: index={index}"
        ));
    }

    fn report_commit(&mut self, effects: &mut Effects<'_>) {
        let index = self.raft.commit_index();
        if index != self.reported.commit {
            self.reported.commit = index;
            effects.event(NodeEvent::Committed { index });
        }
    }

    /// Reports changes of role, term, leader and vote, and starts or ends a leadership.
    fn report_role(&mut self, effects: &mut Effects<'_>) {
        let now = Reported {
            role: self.raft.role(),
            term: self.raft.term(),
            leader: self.raft.leader(),
            vote: self.raft.vote(),
            commit: self.reported.commit,
        };
        let last = std::mem::replace(&mut self.reported, now);
        let Reported {
            role, term, leader, ..
        } = now;
        if (role, term, leader) != (last.role, last.term, last.leader) {
            effects.event(NodeEvent::Became { role, term, leader });
        }
        if let Some(candidate) = now.vote
            && (term, now.vote) != (last.term, last.vote)
        {
            effects.event(NodeEvent::Voted { term, candidate });
        }
        if role == Role::Candidate && term != last.term {
            let address = address::rpc(self.node);
            effects.log(format!(
                "agent.server.raft: entering candidate state: node=\"Node at {address} [Candidate]\" term={term}"
            ));
        }
        if role == Role::Leader && (last.role != Role::Leader || term != last.term) {
            self.lose_leadership(effects);
            effects.log("agent.server.raft: election won");
            let others = NodeId::first(self.nodes).filter(|node| *node != self.node);
            self.leadership = Some(Leadership {
                heartbeat_at_ms: effects.now_ms,
                lease: Lease::new(others, effects.now_ms),
                ..Leadership::default()
            });
        }
        if role != Role::Leader && last.role == Role::Leader {
            self.last_contact_ms = Some(effects.now_ms);
            self.lose_leadership(effects);
        }
        if role == Role::Follower && last.role != Role::Follower {
            self.reset_election_timer(HEARTBEAT_TIMEOUT_MS, effects);
        }
        if leader != last.leader {
            if let Some(leader) = leader {
                effects.log(format!(
                    "agent.server: New leader elected: payload={leader}"
                ));
            }
            self.retry_held(effects);
        }
    }
}
