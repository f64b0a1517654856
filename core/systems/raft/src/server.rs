//! A running node: its disk, its messages and its clients, around the decisions of [`Adjusted`].
//!
//! Every input takes the same course. Raft decides; the server reports what has changed, writes it to the disk and
//! applies what is committed; then the messages leave, or wait until the disk has synced.
//!
//! Whatever is called from [`changes`] is for rules that the user breaks on purpose, and can be skipped on a first reading.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::etcd_api::Changes;
use glassraft_base::{Configuration, Contents, Micros, NodeId, RequestId, Role};
use glassraft_world::raft_log::Entries;
use glassraft_world::{
    DurableState, Message as _, NodeEvent, NodeHost, Note, PeerProgress, Ruling,
};

use crate::adjusted::Adjusted;
use crate::changes::{self, RuleChange};
use crate::client::{Answer, ClientRequest, Heard};
use crate::log::{Log, Shortening, configurations_in, recover, status_of};
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::replication::{Occasion, Replication};
use crate::row::LoadedNode;
use crate::rpc::{Body, Rpc};
use crate::status::{PendingQuery, Status};
use crate::store::{Proposal, RaftContents, shown};

pub(crate) type Host<'a> = NodeHost<'a, PaperRaft>;

/// A message that may leave once the disk has synced this many writes.
#[derive(Clone)]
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

/// The heartbeat timer of a leader, and the election timer of others.
#[derive(Clone, Default)]
pub(crate) struct Timer {
    /// The ticks since it was reset.
    pub(crate) elapsed: u32,
    /// A term and its election timeout in ticks.
    pub(crate) timeout: Option<(u64, u32)>,
    /// The last term whose timeout the user has chosen.
    pub(crate) chosen_in: Option<u64>,
    /// The timeout of that term in µs, if the user has given a range.
    pub(crate) drawn_us: Option<Micros>,
    /// When it expires, if the user has given its duration. Ticks then do not count.
    pub(crate) deadline: Option<Micros>,
    /// When the node last heard from each peer in the term that it had then, or in a later one.
    pub(crate) heard_at: BTreeMap<NodeId, Micros>,
}

/// A read-only query at a leader.
#[derive(Clone)]
pub(crate) struct Query {
    pub(crate) program: RequestId,
    pub(crate) serial: u64,
    /// The lowest [`Rpc::round`] of the requests that were sent after its arrival.
    pub(crate) round: u64,
    pub(crate) state: PendingQuery,
}

#[derive(Clone)]
pub(crate) struct Server {
    pub(crate) machine: Machine,
    pub(crate) raft: Adjusted,
    pub(crate) store: RaftContents,
    pub(crate) last_applied: u64,
    reported: Reported,
    reported_commit: u64,
    /// Whether a leader's matchIndex may allow a commit that it has not made: in a table, or after a deferral.
    pub(crate) owes_commit: bool,
    /// The configuration that the events have told, and whether the node could stand then.
    pub(crate) reported_members: Option<(Rc<Configuration>, bool)>,
    reported_status: Rc<Status>,
    pub(crate) timer: Timer,
    /// A leader's read-only queries, oldest first, and the number of all that it has received.
    pub(crate) queries: Vec<Query>,
    pub(crate) round: u64,
    /// Whether it has crashed in the middle of the present step.
    pub(crate) has_crashed: bool,
    pub(crate) replication: Replication,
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
        let raft = Adjusted::new(&machine, log);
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
            reported_members: None,
            reported_status: Rc::default(),
            timer: Timer::default(),
            queries: Vec::new(),
            round: 0,
            has_crashed: false,
            owes_commit: false,
            replication: Replication::new(machine.least_timeout_ticks()),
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
        changes::before_start(&mut log, &machine);
        let was_interrupted = recover(&mut log);
        let mut server = Self::new(machine, log);
        server.raft.reach(changes::AT_START);
        server.raft.after_start(&server.machine.members);
        let Reported { term, vote, .. } = server.reported;
        host.emit(NodeEvent::Started {
            term,
            vote,
            commit: server.reported_commit,
        });
        if let Some(snapshot) = server.raft.log().snapshot_state().cloned() {
            server.restore(&snapshot, host);
        }
        if was_interrupted {
            server.note(Ruling::SnapshotRecovered, host);
            server.report_compaction(host);
            let through = server.raft.last_index();
            host.emit(NodeEvent::Synced { through });
        }
        server.report_configuration(host);
        server.report_contents(host);
        server.reset_timer(host);
        server.apply_committed(host);
        server.note_reached(host);
        server
    }

    /// Puts a node that has done nothing yet into the state of a table's row.
    pub(crate) fn load(&mut self, raft: Adjusted, row: &LoadedNode, host: &mut Host<'_>) {
        self.raft = raft;
        self.owes_commit = row.match_index.is_some();
        self.report_role(host);
        let entries: Entries = self.raft.log().entries().iter().map(shown).collect();
        if !entries.is_empty() {
            host.emit(NodeEvent::Appended { entries });
            let through = self.raft.last_index();
            host.emit(NodeEvent::Synced { through });
        }
        self.report_configuration(host);
        self.apply_through(row.last_applied(), host);
        if row.snapshot > 0
            && let Some(snapshot) = self.snapshot_through(row.snapshot)
        {
            self.raft.save_snapshot(&snapshot, Shortening::Prefix);
            self.raft.on_synced(1, false);
            self.report_compaction(host);
        }
        self.report_status(host);
        if self.is_leader() {
            self.reset_heartbeat_timer(host);
        } else if !self.raft.configuration().is_voter(self.machine.node) {
            self.report_timer(host);
        }
    }

    /// Stops the node without warning. The oldest `synced` of its pending writes are durable.
    pub(crate) fn crash(mut self, synced: usize, host: &mut Host<'_>) -> (Machine, Log) {
        self.raft.reach(changes::AT_CRASH);
        self.note_reached(host);
        self.machine.store = self.store_after_crash();
        self.machine.executed = self.executed_after_crash();
        let mut log = self.raft.into_log();
        log.sync(synced, false);
        let lost = changes::lose_in_crash(&mut log, self.reported_commit, &self.machine);
        let rollback = self.changed.whole_rollback(&log, host).unwrap_or(lost);
        host.emit(NodeEvent::Crashed(Box::new(DurableState {
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            commit: log.hard_state().commit,
            from: rollback.from,
            restored: rollback.entries.iter().map(shown).collect(),
            first: log.first(),
            snapshot: log.snapshot_index(),
            database: None,
        })));
        let (index, configuration) = configurations_in(&log, &self.machine.members)
            .pop()
            .unwrap_or_default();
        if self
            .reported_members
            .is_none_or(|(reported, _)| reported != configuration)
        {
            host.emit(NodeEvent::Configured { configuration });
        }
        let contents = RaftContents::default().with_status(Rc::new(status_of(&log, index)));
        host.emit(NodeEvent::Updated(Contents::new(contents)));
        (self.machine, log)
    }

    pub(crate) fn breaks(&self, change: RuleChange) -> bool {
        self.machine.settings.breaks(change)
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

    /// A leader's progress for itself and for the nodes to which it sends.
    pub(crate) fn shown_progress(&self) -> impl Iterator<Item = PeerProgress> {
        self.progress().filter(|of| {
            of.peer() == self.machine.node || self.replication.serves(&self.raft, of.peer())
        })
    }

    pub(crate) fn note(&self, ruling: Ruling, host: &mut Host<'_>) {
        host.note(Note::Ruled(self.machine.node, ruling));
    }

    /// Marks the end of what the node has done in response to one input.
    pub(crate) fn end_step(&mut self, host: &mut Host<'_>) {
        self.note_reached(host);
        self.report_status(host);
        if self.is_leader() {
            host.end_leader_step(self.shown_progress());
        } else {
            host.end_raft_step();
        }
    }

    /// Handles a message of another node.
    pub(crate) fn deliver(&mut self, from: NodeId, rpc: Rpc, host: &mut Host<'_>) {
        if matches!(rpc.body, Body::RequestVote { .. }) && self.disregards(from, &rpc, host) {
            return self.note(Ruling::VoteDisregarded, host);
        }
        let (term, round) = (rpc.term, rpc.round);
        self.on_arrival(from, &rpc, host);
        let (had_led, before) = (self.is_leader(), self.raft.progress(from));
        let is_rejection = matches!(rpc.body, Body::Rejected { .. });
        let is_reply =
            is_rejection || matches!(rpc.body, Body::Accepted { .. } | Body::Installed { .. });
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
        if let Some(snapshot) = &decision.offered {
            self.install(snapshot, host);
            if self.has_crashed {
                return;
            }
        }
        if decision.resets_timer || had_led && !self.is_leader() {
            self.reset_timer(host);
        }
        if let Some(mut reply) = decision.reply {
            // The sender may lead again by now, and must not take the refusal of an old request for a confirmation.
            reply.round = if reply.term == term { round } else { 0 };
            if matches!(reply.body, Body::Rejected { .. }) {
                host.note(Note::Rejected(self.machine.node));
            }
            self.send_when_synced(from, reply, false, host);
        }
        if self.is_leader() && !had_led {
            self.reset_heartbeat_timer(host);
            self.replicate_to_all(Occasion::Elected, host);
        } else if is_current_reply {
            let is_news = self.raft.progress(from) != before;
            let occasion = Occasion::Replied {
                is_rejection,
                is_news,
            };
            self.replicate(from, occasion, host);
            self.confirm_queries(from, round, host);
        }
        self.conclude(host);
    }

    /// Notes a message, unless it is from an earlier term.
    fn on_arrival(&mut self, from: NodeId, rpc: &Rpc, host: &mut Host<'_>) {
        if rpc.term < self.raft.term() {
            return;
        }
        self.timer.heard_at.insert(from, host.now());
        if let Body::AppendEntries { prev_log_index, .. } = rpc.body
            && prev_log_index + 1 < self.raft.log().first()
        {
            self.note(Ruling::PrefixCompacted, host);
        }
    }

    /// Does what sections 6 to 8 ask for once entries are committed and applied.
    pub(crate) fn conclude(&mut self, host: &mut Host<'_>) {
        if self.has_crashed {
            return;
        }
        self.answer_queries(host);
        self.continue_change(host);
        self.take_snapshot_if_due(host);
    }

    /// Handles the request of a client. Only a leader takes it, and it answers after it has applied the entry.
    pub(crate) fn serve(&mut self, request: ClientRequest, host: &mut Host<'_>) {
        if self.serve_locally(&request, host)
            || self.serve_changed(&request, host)
            || self.serve_query(&request, host)
        {
            return;
        }
        let ClientRequest {
            program, proposal, ..
        } = request;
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
        self.conclude(host);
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
            request.round = self.round;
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
        self.count_own_vote(host);
        self.conclude(host);
    }

    /// Sends a message once everything that it could reveal is on the disk.
    pub(crate) fn send_when_synced(
        &mut self,
        to: NodeId,
        mut rpc: Rpc,
        is_lost: bool,
        host: &mut Host<'_>,
    ) {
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
            self.start_write(host);
        }
        self.apply_committed(host);
    }

    pub(crate) fn start_write(&mut self, host: &mut Host<'_>) {
        self.started_writes += 1;
        host.start_write();
    }

    fn status(&self) -> Status {
        Status {
            queries: self
                .queries
                .iter()
                .map(|query| query.state.clone())
                .collect(),
            has_cleared_vote: self.changed.has_cleared_vote && self.raft.vote().is_none(),
            ..status_of(self.raft.log(), self.raft.configuration_index())
        }
    }

    fn report_status(&mut self, host: &mut Host<'_>) {
        if self.status() != *self.reported_status {
            self.report_contents(host);
        }
    }

    pub(crate) fn report_contents(&mut self, host: &mut Host<'_>) {
        let status = self.status();
        if status != *self.reported_status {
            self.reported_status = Rc::new(status);
        }
        let contents = self.store.with_status(Rc::clone(&self.reported_status));
        host.emit(NodeEvent::Updated(Contents::new(contents)));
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
        self.changed.has_cleared_vote |= term == last.term && last.vote.is_some() && vote.is_none();
        if (role, term, leader) != (last.role, last.term, last.leader) {
            host.emit(NodeEvent::Became { role, term, leader });
            // A deposed leader owes its clients nothing: they will try again.
            self.callers.clear();
            self.queries.clear();
            self.replication = Replication::new(self.machine.least_timeout_ticks());
        }
        if let Some(candidate) = vote.filter(|_| (term, vote) != (last.term, last.vote)) {
            host.emit(NodeEvent::Voted { term, candidate });
        }
    }

    fn apply_committed(&mut self, host: &mut Host<'_>) {
        self.adopt_configuration(host);
        let deferred = self.machine.deferred;
        if deferred.committing && self.is_leader() {
            self.raft.defer_commit(self.reported_commit);
            self.owes_commit = true;
        }
        let limit = deferred.applying_after.unwrap_or(u64::MAX);
        self.apply_through(self.last_to_apply().min(limit), host);
    }

    fn apply_through(&mut self, last: u64, host: &mut Host<'_>) {
        if self.reported_commit != self.raft.commit_index() {
            changes::on_commit(&mut self.raft, &self.machine, self.reported_commit);
            self.reported_commit = self.raft.commit_index();
            let index = self.reported_commit;
            host.emit(NodeEvent::Committed { index });
        }
        if last <= self.last_applied {
            return;
        }
        let mut responses = Vec::new();
        for index in self.last_applied + 1..=last {
            let logged = self.raft.log().entry(index).and_then(Proposal::of);
            self.before_applying(index, logged.as_ref(), host);
            if let Some(proposal) = logged.filter(|_| index > self.machine.executed) {
                let response = self.store.apply_at(index, &proposal);
                responses.extend(proposal.origin.zip(response));
            }
            let changes = Changes::new();
            host.emit(NodeEvent::Applied { index, changes });
        }
        self.last_applied = last;
        self.report_contents(host);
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
