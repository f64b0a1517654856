//! A running node: its timers, its disk and its clients, around the decisions of [`Adjusted`].
//!
//! Every input takes the same course. Raft decides; the server reports what has changed, writes it to the disk and
//! applies what is committed; then the messages leave, or wait until the disk has synced.
//!
//! Whatever is called from [`changes`] is for rules that the user breaks on purpose, and can be skipped on a first reading.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::etcd_api::Changes;
use glassraft_base::{Configuration, Contents, NodeId, RequestId, Role, TimerKind};
use glassraft_world::raft_log::Entries;
use glassraft_world::{DurableState, Message as _, NodeEvent, NodeHost, Note, PeerProgress};

use crate::adjusted::{Adjusted, Log};
use crate::changes;
use crate::client::{Answer, ClientRequest, Heard};
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::replication::{Occasion, Replication};
use crate::rpc::{Body, Rpc};
use crate::store::{Proposal, RaftContents, shown};

pub(crate) type Host<'a> = NodeHost<'a, PaperRaft>;

/// A message that may leave once the disk has synced this many writes.
struct Waiting {
    writes: usize,
    to: NodeId,
    rpc: Rpc,
    /// Whether the user has decided that the network loses it.
    is_lost: bool,
}

/// What the events have told of the node so far.
#[derive(Clone, Copy)]
struct Reported {
    role: Role,
    term: u64,
    leader: Option<NodeId>,
    vote: Option<NodeId>,
}

pub(crate) struct Server {
    pub(crate) machine: Machine,
    pub(crate) raft: Adjusted,
    pub(crate) store: RaftContents,
    pub(crate) last_applied: u64,
    reported: Reported,
    reported_commit: u64,
    /// The ticks since the timer was reset. It is the heartbeat timer of a leader, and the election timer of others.
    elapsed: u32,
    /// A term and its election timeout in ticks.
    timeout: Option<(u64, u32)>,
    replication: Replication,
    /// For each client, the serial number and the program of the request that this leader has yet to answer.
    pub(crate) callers: BTreeMap<String, (u64, RequestId)>,
    waiting: VecDeque<Waiting>,
    started_writes: usize,
    synced_writes: usize,
    pub(crate) changed: changes::Memory,
}

impl Server {
    /// A follower with what the disk has.
    fn new(machine: Machine, log: Log) -> Self {
        let raft = Adjusted::new(machine.node, log);
        Self {
            store: machine.store.clone(),
            last_applied: 0,
            reported: Reported {
                role: Role::Follower,
                term: raft.term(),
                leader: None,
                vote: raft.vote(),
            },
            reported_commit: raft.commit_index(),
            elapsed: 0,
            timeout: None,
            replication: Replication::new(machine.election_ticks),
            callers: BTreeMap::new(),
            waiting: VecDeque::new(),
            started_writes: 0,
            synced_writes: 0,
            changed: changes::Memory::default(),
            machine,
            raft,
        }
    }

    /// Starts a node with what its disk has.
    pub(crate) fn start(machine: Machine, mut log: Log, host: &mut Host<'_>) -> Self {
        changes::before_start(&mut log, &machine, &mut host.environment.pool);
        let mut server = Self::new(machine, log);
        let Reported { term, vote, .. } = server.reported;
        host.emit(NodeEvent::Started {
            term,
            vote,
            commit: server.reported_commit,
        });
        let configuration = Rc::new(Configuration::of_first(server.machine.nodes));
        host.emit(NodeEvent::Configured { configuration });
        host.emit(NodeEvent::Updated(Contents::new(server.store.clone())));
        server.reset_timer(host);
        server.apply_committed(host);
        server
    }

    /// Puts a node that has done nothing yet into the state of a table's row.
    pub(crate) fn load(&mut self, raft: Adjusted, host: &mut Host<'_>) {
        self.raft = raft;
        self.report_role(host);
        let entries: Entries = self.raft.log().entries().iter().map(shown).collect();
        if !entries.is_empty() {
            host.emit(NodeEvent::Appended { entries });
            let through = self.raft.last_index();
            host.emit(NodeEvent::Synced { through });
        }
        self.apply_committed(host);
    }

    /// Stops the node without warning. The oldest `synced` of its pending writes are durable.
    pub(crate) fn crash(mut self, synced: usize, host: &mut Host<'_>) -> (Machine, Log) {
        self.machine.store = self.store_after_crash();
        let (commit_index, pool) = (self.reported_commit, &mut host.environment.pool);
        let mut log = self.raft.into_log();
        log.sync(synced, false);
        let rollback = changes::lose_in_crash(&mut log, commit_index, &self.machine, pool);
        host.emit(NodeEvent::Crashed(Box::new(DurableState {
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            commit: log.hard_state().commit,
            from: rollback.from,
            restored: rollback.entries.iter().map(shown).collect(),
            first: 1,
            snapshot: 0,
            database: None,
        })));
        host.emit(NodeEvent::Updated(Contents::new(RaftContents::default())));
        (self.machine, log)
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.raft.role() == Role::Leader
    }

    /// Whether entries that the node took for committed have been cut from its log, so that it cannot go on. That
    /// takes a disk that has lost data, a hand-made message, or a changed rule.
    pub(crate) fn must_halt(&self) -> bool {
        self.raft.commit_index() > self.raft.last_index() || self.changed.is_stuck
    }

    pub(crate) fn pending_writes(&self) -> usize {
        self.started_writes - self.synced_writes
    }

    pub(crate) fn progress(&self) -> impl Iterator<Item = PeerProgress> {
        NodeId::first(self.machine.nodes).filter_map(|node| self.raft.progress(node))
    }

    /// Marks the end of what the node has done in response to one input.
    pub(crate) fn end_step(&self, host: &mut Host<'_>) {
        if self.is_leader() {
            host.end_leader_step(self.progress());
        } else {
            host.end_raft_step();
        }
    }

    pub(crate) fn tick(&mut self, host: &mut Host<'_>) {
        let settings = changes::timer_settings(self.machine.settings, self.raft.role());
        if self.is_leader() {
            self.replication.tick();
            self.elapsed = self.elapsed.saturating_add(1);
            if settings.sending() && self.elapsed >= self.machine.heartbeat_ticks {
                self.elapsed = 0;
                host.emit(NodeEvent::TimedOut(TimerKind::Heartbeat));
                self.replicate_to_all(Occasion::Idle, host);
            }
        } else if settings.timers() {
            self.elapsed += 1;
            if self
                .timeout_ticks()
                .is_some_and(|ticks| self.elapsed >= ticks)
            {
                host.emit(NodeEvent::TimedOut(TimerKind::Election));
                self.stand(|_| true, host);
            }
        }
    }

    /// Restarts the election timer. Each term has a random timeout, from `election_ticks` to just below twice that.
    pub(crate) fn reset_timer(&mut self, host: &mut Host<'_>) {
        self.elapsed = 0;
        let term = self.raft.term();
        if self.timeout.is_none_or(|(drawn_in, _)| drawn_in != term) {
            let least = self.machine.election_ticks;
            self.timeout = Some((term, least + self.machine.random.below(least)));
        }
        self.report_timer(host);
    }

    fn timeout_ticks(&self) -> Option<u32> {
        let (_, drawn) = self.timeout?;
        Some(changes::election_timeout(drawn, &self.machine))
    }

    /// Replaces the election timeout of the current term.
    pub(crate) fn set_timeout(&mut self, ticks: u32, host: &mut Host<'_>) {
        self.timeout = Some((self.raft.term(), ticks));
        self.report_timer(host);
    }

    /// Tells when the election timer will expire, if it runs.
    pub(crate) fn report_timer(&self, host: &mut Host<'_>) {
        let settings = changes::timer_settings(self.machine.settings, self.raft.role());
        let runs = settings.timers() && !self.is_leader();
        if let Some(ticks) = self.timeout_ticks().filter(|_| runs) {
            let earlier_ticks = ticks.saturating_sub(self.elapsed + 1);
            let expires_at = self.machine.clock.tick_at(earlier_ticks.into());
            host.emit(NodeEvent::TimerReset { expires_at });
        }
    }

    /// Starts an election. The network loses the requests to the nodes that it does not `reach`.
    pub(crate) fn stand(&mut self, reaches: impl Fn(NodeId) -> bool, host: &mut Host<'_>) {
        let request = changes::start_election(&mut self.raft, self.machine.settings);
        self.settle(host);
        self.reset_timer(host);
        if let Some(request) = request {
            for peer in self.machine.peers() {
                self.send_when_synced(peer, request.clone(), !reaches(peer), host);
            }
        }
    }

    /// Handles a message of another node.
    pub(crate) fn deliver(&mut self, from: NodeId, rpc: Rpc, host: &mut Host<'_>) {
        let (had_led, before) = (self.is_leader(), self.raft.progress(from));
        let is_rejection = matches!(rpc.body, Body::Rejected { .. });
        let is_reply = is_rejection || matches!(rpc.body, Body::Accepted { .. });
        let is_current_reply = is_reply && rpc.term == self.raft.term();
        let decision = if self.machine.settings.broken().is_empty() {
            self.raft.receive(from, rpc, self.machine.settings)
        } else {
            self.receive_changed(from, rpc, host)
        };
        if self.must_halt() {
            return;
        }
        self.settle(host);
        if decision.resets_timer || had_led && !self.is_leader() {
            self.reset_timer(host);
        }
        if let Some(reply) = decision.reply {
            if matches!(reply.body, Body::Rejected { .. }) {
                host.note(Note::Rejected(self.machine.node));
            }
            self.send_when_synced(from, reply, false, host);
        }
        if self.is_leader() && !had_led {
            self.elapsed = 0;
            self.replicate_to_all(Occasion::Elected, host);
        } else if is_current_reply {
            let is_news = self.raft.progress(from) != before;
            let occasion = Occasion::Replied {
                is_rejection,
                is_news,
            };
            self.replicate(from, occasion, host);
        }
    }

    /// Handles the request of a client. Only a leader takes it, and it answers after it has applied the entry.
    pub(crate) fn serve(&mut self, request: ClientRequest, host: &mut Host<'_>) {
        if self.serve_changed(&request, host) {
            return;
        }
        let ClientRequest { program, proposal } = request;
        let Some((client, serial)) = proposal.origin.clone() else {
            return;
        };
        if self.is_leader() {
            self.callers.insert(client, (serial, program));
            self.append([proposal], host);
        } else {
            let answer = Answer::NotLeader(self.raft.leader());
            self.answer(program, serial, answer, host);
        }
    }

    /// Appends entries to a leader's log.
    pub(crate) fn append(
        &mut self,
        proposals: impl IntoIterator<Item = Proposal>,
        host: &mut Host<'_>,
    ) {
        for proposal in proposals {
            self.raft.propose(proposal.encode());
        }
        self.settle(host);
        self.replicate_to_all(Occasion::Appended, host);
    }

    /// Appends entries for which no client waits.
    pub(crate) fn append_made_up(&mut self, count: u64, host: &mut Host<'_>) {
        let (last, term) = (self.raft.last_index(), self.raft.term());
        let indexes = last + 1..=last + count;
        self.append(indexes.map(|index| Proposal::made_up(index, term)), host);
    }

    pub(crate) fn append_rival(&mut self, host: &mut Host<'_>) {
        let proposal = Proposal::rival(self.raft.last_index() + 1, self.raft.term());
        self.append([proposal], host);
    }

    pub(crate) fn replicate_to_all(&mut self, occasion: Occasion, host: &mut Host<'_>) {
        for peer in self.machine.peers() {
            self.replicate(peer, occasion, host);
        }
    }

    /// Lets a leader send AppendEntries, if one is due. It need not wait for its disk, because it counts itself
    /// towards a majority only afterwards (thesis §10.2.1).
    pub(crate) fn replicate(&mut self, to: NodeId, occasion: Occasion, host: &mut Host<'_>) {
        let (why, settings) = changes::sending(occasion, self.machine.settings);
        if let Some(mut request) = self.replication.request(&mut self.raft, to, why, settings) {
            send(&mut self.machine, to, &mut request, host);
        }
    }

    /// The oldest `writes` of the pending disk writes are durable, or the disk says so.
    pub(crate) fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut Host<'_>) {
        self.synced_writes += writes;
        let through = changes::on_synced(&mut self.raft, &self.machine, writes, is_lie);
        host.emit(NodeEvent::Synced { through });
        self.apply_committed(host);
        self.send_synced(host);
        if changes::may_win_alone(&self.machine) && self.raft.role() == Role::Candidate {
            // In a cluster of one, its own vote is a majority.
            let vote = Rpc {
                term: self.raft.term(),
                body: Body::Vote { is_granted: true },
            };
            self.deliver(self.machine.node, vote, host);
        }
    }

    /// Sends a message once everything that it could reveal is on the disk.
    fn send_when_synced(&mut self, to: NodeId, mut rpc: Rpc, is_lost: bool, host: &mut Host<'_>) {
        if changes::skips_disk(&rpc, self.machine.settings) {
            return send(&mut self.machine, to, &mut rpc, host);
        }
        let packet = rpc.packet(self.machine.node, to);
        let writes = self.started_writes;
        if writes > self.synced_writes {
            let message = rpc.in_full(packet).unwrap_or(packet.into());
            host.note(Note::Waiting(message));
        }
        self.waiting.push_back(Waiting {
            writes,
            to,
            rpc,
            is_lost,
        });
        self.send_synced(host);
    }

    fn send_synced(&mut self, host: &mut Host<'_>) {
        let synced = self.synced_writes;
        let count = self.waiting.partition_point(|next| next.writes <= synced);
        for mut next in self.waiting.drain(..count) {
            if next.is_lost {
                host.send_and_drop(next.to, &mut next.rpc);
            } else {
                send(&mut self.machine, next.to, &mut next.rpc, host);
            }
        }
    }

    /// Reports and carries out what Raft has decided.
    pub(crate) fn settle(&mut self, host: &mut Host<'_>) {
        self.report_role(host);
        if let Some(written) = self.raft.write(&mut host.environment.pool) {
            if !written.is_empty() {
                let entries = written.iter().map(shown).collect();
                host.emit(NodeEvent::Appended { entries });
            }
            self.started_writes += 1;
            host.start_write();
        }
        self.apply_committed(host);
    }

    fn report_role(&mut self, host: &mut Host<'_>) {
        let raft = &self.raft;
        let (role, term, leader, vote) = (raft.role(), raft.term(), raft.leader(), raft.vote());
        let now = Reported {
            role,
            term,
            leader,
            vote,
        };
        let last = std::mem::replace(&mut self.reported, now);
        if (role, term, leader) != (last.role, last.term, last.leader) {
            host.emit(NodeEvent::Became { role, term, leader });
            // A deposed leader owes its clients nothing: they will try again.
            self.callers.clear();
            self.replication = Replication::new(self.machine.election_ticks);
        }
        if let Some(candidate) = vote.filter(|_| (term, vote) != (last.term, last.vote)) {
            host.emit(NodeEvent::Voted { term, candidate });
        }
    }

    fn apply_committed(&mut self, host: &mut Host<'_>) {
        if self.reported_commit != self.raft.commit_index() {
            self.reported_commit = self.raft.commit_index();
            let index = self.reported_commit;
            host.emit(NodeEvent::Committed { index });
        }
        let last = self.last_to_apply();
        if last <= self.last_applied {
            return;
        }
        let mut responses = Vec::new();
        for index in self.last_applied + 1..=last {
            let logged = self.raft.log().entry(index).and_then(Proposal::of);
            self.before_applying(index, logged.as_ref(), host);
            if let Some(proposal) = logged {
                let response = self.store.apply(&proposal);
                responses.extend(proposal.origin.zip(response));
            }
            let changes = Changes::new();
            host.emit(NodeEvent::Applied { index, changes });
        }
        self.last_applied = last;
        host.emit(NodeEvent::Updated(Contents::new(self.store.clone())));
        for ((client, serial), response) in responses {
            if let Some(&(asked, program)) = self.callers.get(&client)
                && asked == serial
            {
                self.callers.remove(&client);
                self.answer(program, serial, Answer::Applied(response), host);
            }
        }
    }

    pub(crate) fn answer(
        &self,
        program: RequestId,
        serial: u64,
        answer: Answer,
        host: &mut Host<'_>,
    ) {
        let heard = Heard {
            from: self.machine.node,
            serial,
            answer,
        };
        host.environment.tell_program(program, heard);
    }
}

/// Gives a message to the network, which holds it if the user has asked for that.
fn send(machine: &mut Machine, to: NodeId, rpc: &mut Rpc, host: &mut Host<'_>) {
    match machine.copies_to_hold.remove(&to) {
        Some(copies) => (0..copies).for_each(|_| host.send_and_hold(to, &mut rpc.clone())),
        None => host.send(to, rpc),
    }
}
