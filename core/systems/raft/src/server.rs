//! A running node: its disk, its messages and its clients, around the decisions of [`Adjusted`].
//!
//! Every input takes the same course. Raft decides; the server reports what has changed, writes it to the disk and
//! applies what is committed ([`Server::persist_and_apply`]); then the messages leave, or wait until the disk has synced.
//!
//! # An election (§5.2)
//! 1. A follower hears from no leader, and its timer expires in [`Server::tick`].
//! 2. In [`Server::campaign`], it becomes a candidate in the next term and sends RequestVote.
//! 3. At each voter, [`Server::deliver`] lets Raft grant or refuse the vote. The reply waits for the disk.
//! 4. The replies arrive in the candidate's `deliver`. With the votes of a majority, it calls [`Server::take_office`].
//!
//! # The replication of an entry (§5.3)
//! 1. The leader receives a command in [`Server::serve`], and appends it to its log.
//! 2. [`Server::replicate`] sends each follower AppendEntries, while the leader's own disk is still writing.
//! 3. The follower's `deliver` lets Raft check and append the entry. The reply leaves in [`Server::on_synced`].
//! 4. In the leader's `deliver`, Raft commits the entry once a majority has it. After a rejection,
//!    [`Server::on_follower_reply`] tries again with earlier entries.
//! 5. [`Server::apply_committed`] executes the command and answers the client. The followers execute it once a later
//!    AppendEntries has told them of the commit.
//!
//! Whatever is called from [`changes`] is for rules that the user breaks on purpose, and can be skipped on a first reading.
//! So can the methods named `report_…` and `note`, which produce the events from which the app draws the node.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use glassraft_base::etcd_api::Changes;
use glassraft_base::{Configuration, Micros, NodeId, RequestId, Role};
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Message as _, NodeEvent, NodeHost, Note, PeerProgress, Ruling};

use crate::adjusted::{Adjusted, Decision};
use crate::changes::{self};
use crate::client::{Answer, ClientRequest, Heard};
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::replication::{Occasion, Replication};
use crate::rpc::{Body, Rpc};
use crate::status::{PendingQuery, Status};
use crate::store::{Proposal, RaftContents, shown};

/// The simulated world as a node sees it: the time, the network, its disk, and the record of events.
pub(crate) type Host<'a> = NodeHost<'a, PaperRaft>;

/// A running node. Figure 2's state is in `raft`, except for lastApplied.
#[derive(Clone)]
pub(crate) struct Server {
    /// The node's name, clock and settings, which survive a crash.
    pub(crate) machine: Machine,
    /// The role, currentTerm, votedFor, the log, commitIndex, nextIndex and matchIndex, with the rules that change them.
    pub(crate) raft: Adjusted,
    /// The state machine.
    pub(crate) store: RaftContents,
    pub(crate) last_applied: u64,
    pub(crate) timer: Timer,

    // What only a leader uses.
    pub(crate) replication: Replication,
    /// For each client, the serial number and the program of the request that this leader has yet to answer.
    pub(crate) callers: BTreeMap<String, (u64, RequestId)>,
    /// The read-only queries that this leader has yet to answer, oldest first.
    pub(crate) queries: Vec<Query>,
    /// The number of read-only queries so far, which each request to a follower carries as its [`Rpc::round`].
    pub(crate) round: u64,

    // The disk.
    /// The messages that wait for the disk, oldest first.
    pub(crate) waiting: VecDeque<Waiting>,
    pub(crate) started_writes: usize,
    pub(crate) synced_writes: usize,

    // What the events have reported so far, so that only changes cause new ones.
    pub(crate) reported: Reported,
    pub(crate) reported_commit: u64,
    /// The configuration that was last reported, and whether the node could stand for election then.
    pub(crate) reported_members: Option<(Rc<Configuration>, bool)>,
    pub(crate) reported_status: Rc<Status>,

    // What only the user's interventions bring about.
    /// Whether a leader's matchIndex may allow a commit that it has not made: in a table, or after a deferral.
    pub(crate) owes_commit: bool,
    /// Whether the node has crashed in the middle of the present step, while saving a snapshot.
    pub(crate) has_crashed: bool,
    pub(crate) changed: changes::Memory,
}

// Messages from other nodes.
impl Server {
    pub(crate) fn is_leader(&self) -> bool {
        self.raft.role() == Role::Leader
    }

    /// Handles a message from another node: a request for a vote, entries from a leader, or a reply to either.
    pub(crate) fn deliver(&mut self, from: NodeId, rpc: Rpc, host: &mut Host<'_>) {
        if matches!(rpc.body, Body::RequestVote { .. }) && self.disregards(from, &rpc, host) {
            return self.note(Ruling::VoteDisregarded, host);
        }
        self.on_arrival(from, &rpc, host);
        let arrival = Arrival::new(from, &rpc, &self.raft);
        let was_leader = self.is_leader();

        let decision = self.decide(from, rpc, host);
        if self.must_halt() {
            return;
        }
        self.persist_and_apply(host);
        if let Some(snapshot) = &decision.offered {
            self.install(snapshot, host);
            if self.has_crashed {
                return;
            }
        }

        let has_stepped_down = was_leader && !self.is_leader();
        if decision.resets_timer || has_stepped_down {
            self.reset_timer(host);
        }
        if let Some(reply) = decision.reply {
            self.reply_to(&arrival, reply, host);
        }
        if self.is_leader() && !was_leader {
            self.take_office(host);
        } else if arrival.is_current_reply {
            self.on_follower_reply(&arrival, host);
        }
        self.after_applying(host);
    }

    /// Replies to a request once the vote or the entries that the reply confirms are on the disk.
    fn reply_to(&mut self, request: &Arrival, mut reply: Rpc, host: &mut Host<'_>) {
        // The sender may lead again by now, and must not take the refusal of an old request for a confirmation.
        let is_same_term = reply.term == request.term;
        reply.round = if is_same_term { request.round } else { 0 };
        if matches!(reply.body, Body::Rejected { .. }) {
            host.note(Note::Rejected(self.machine.node));
        }
        self.send_when_synced(request.from, reply, false, host);
    }

    /// Lets the winner of an election announce itself, so that the other nodes start no election of their own.
    fn take_office(&mut self, host: &mut Host<'_>) {
        self.reset_heartbeat_timer(host);
        self.replicate_to_all(Occasion::Elected, host);
    }

    /// Sends a follower what it still lacks after its reply, which also confirms the leader for read-only queries.
    fn on_follower_reply(&mut self, reply: &Arrival, host: &mut Host<'_>) {
        let occasion = Occasion::Replied {
            is_rejection: reply.is_rejection,
            is_news: self.raft.progress(reply.from) != reply.progress_before,
        };
        self.replicate(reply.from, occasion, host);
        self.confirm_queries(reply.from, reply.round, host);
    }
}

// A client's command, from the leader's log to the state machine.
impl Server {
    /// Handles the request of a client. Only a leader takes it, and it answers after it has applied the entry.
    pub(crate) fn serve(&mut self, request: ClientRequest, host: &mut Host<'_>) {
        if self.serve_special_case(&request, host) {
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

    /// Appends entries to a leader's log, and sends them to the followers.
    pub(crate) fn append(
        &mut self,
        proposals: impl IntoIterator<Item = Proposal>,
        host: &mut Host<'_>,
    ) {
        for proposal in proposals {
            self.raft.propose(proposal.encode());
        }
        self.persist_and_apply(host);
        self.replicate_to_all(Occasion::Appended, host);
        self.after_applying(host);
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

    /// Applies the committed entries to the state machine.
    pub(crate) fn apply_committed(&mut self, host: &mut Host<'_>) {
        self.adopt_configuration(host);
        self.defer_commit_if_told();
        let limit = self.machine.deferred.applying_after.unwrap_or(u64::MAX);
        self.apply_through(self.last_to_apply().min(limit), host);
    }

    /// Applies the entries up to the index `last` in their order, and answers the clients that wait for them.
    pub(crate) fn apply_through(&mut self, last: u64, host: &mut Host<'_>) {
        self.report_commit(host);
        if last <= self.last_applied {
            return;
        }
        let mut responses = Vec::new();
        for index in self.last_applied + 1..=last {
            let logged = self.raft.log().entry(index).and_then(Proposal::of);
            self.before_applying(index, logged.as_ref(), host);
            if index > self.machine.executed
                && let Some(proposal) = logged
            {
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

    /// Sends a client the answer to its command with this serial number.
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

// The disk, and the messages that wait for it.
impl Server {
    /// Carries out what Raft has decided: starts a disk write if the term, the vote or the log has changed, and applies what is committed.
    pub(crate) fn persist_and_apply(&mut self, host: &mut Host<'_>) {
        self.report_role(host);
        if let Some(written) = self.raft.write(&mut host.environment.pool) {
            if !written.is_empty() {
                let entries = written
                    .iter()
                    .map(|it| self.shown_with_client(it))
                    .collect();
                host.emit(NodeEvent::Appended { entries });
            }
            self.start_write(host);
        }
        self.apply_committed(host);
    }

    /// An entry as events show it, with the client that waits for it at this node.
    fn shown_with_client(&self, entry: &LogEntry) -> LogEntry {
        let shown = shown(entry);
        if self.is_leader()
            && let Some((name, _)) = Proposal::of(entry).and_then(|proposal| proposal.origin)
        {
            shown.note_client(self.callers.get(&name).map(|(_, program)| *program));
        }
        shown
    }

    pub(crate) fn start_write(&mut self, host: &mut Host<'_>) {
        self.started_writes += 1;
        host.start_write();
    }

    /// Sends a message once all writes so far are on the disk, so that no crash can undo what the message reveals. With `is_lost`, the
    /// network drops it.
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

    /// Handles the end of a sync: the oldest `writes` of the pending disk writes are durable, unless the disk lies. A leader may now
    /// commit, and the messages that waited for these writes leave.
    pub(crate) fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut Host<'_>) {
        self.synced_writes += writes;
        let through = changes::on_synced(&mut self.raft, &self.machine, writes, is_lie);
        host.emit(NodeEvent::Synced { through });
        self.apply_committed(host);
        self.send_synced(host);
        self.count_own_vote(host);
        self.after_applying(host);
    }

    /// Sends the waiting messages whose writes are on the disk.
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

    pub(crate) fn pending_writes(&self) -> usize {
        self.started_writes - self.synced_writes
    }
}

// Where the extensions of §6 to §8 and the changed rules come in.
impl Server {
    /// Lets Raft's rules decide about a message, or the changed rules if there are any.
    fn decide(&mut self, from: NodeId, rpc: Rpc, host: &mut Host<'_>) -> Decision {
        if self.machine.settings.broken().is_empty() {
            self.raft.receive(from, rpc, self.machine.settings)
        } else {
            self.receive_changed(from, rpc, host)
        }
    }

    /// Handles a local read, a request to which a changed rule applies, or a read-only query. Returns false for any other request.
    fn serve_special_case(&mut self, request: &ClientRequest, host: &mut Host<'_>) -> bool {
        self.serve_locally(request, host)
            || self.serve_changed(request, host)
            || self.serve_query(request, host)
    }

    /// Remembers that the sender is alive, and notes an AppendEntries that begins within the snapshot. Messages from earlier terms do not
    /// count.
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

    /// Does what had to wait for entries to be applied: read-only queries (§8), membership changes (§6) and snapshots (§7).
    pub(crate) fn after_applying(&mut self, host: &mut Host<'_>) {
        if self.has_crashed {
            return;
        }
        self.answer_queries(host);
        self.continue_change(host);
        self.take_snapshot_if_due(host);
    }

    /// Whether the user has told the nodes to get a rule wrong in this way.
    pub(crate) fn breaks(&self, change: RuleChange) -> bool {
        self.machine.settings.breaks(change)
    }
}

/// Gives a message to the network, which holds it if the user has asked for that.
fn send(machine: &mut Machine, to: NodeId, rpc: &mut Rpc, host: &mut Host<'_>) {
    match machine.copies_to_hold.remove(&to) {
        Some(copies) => (0..copies).for_each(|_| host.send_and_hold(to, &mut rpc.clone())),
        None => host.send(to, rpc),
    }
}

/// What a server still needs to know about a message after Raft has consumed it.
struct Arrival {
    from: NodeId,
    term: u64,
    round: u64,
    /// Whether the message is a follower's reply to AppendEntries or InstallSnapshot, in the receiver's current term.
    is_current_reply: bool,
    /// Whether the message rejects an AppendEntries.
    is_rejection: bool,
    /// A leader's nextIndex and matchIndex for the sender, before Raft has handled the message.
    progress_before: Option<PeerProgress>,
}

impl Arrival {
    fn new(from: NodeId, rpc: &Rpc, raft: &Adjusted) -> Self {
        let is_rejection = matches!(rpc.body, Body::Rejected { .. });
        let is_reply =
            is_rejection || matches!(rpc.body, Body::Accepted { .. } | Body::Installed { .. });
        Self {
            from,
            term: rpc.term,
            round: rpc.round,
            is_current_reply: is_reply && rpc.term == raft.term(),
            is_rejection,
            progress_before: raft.progress(from),
        }
    }
}

/// A message that waits for the disk.
#[derive(Clone)]
pub(crate) struct Waiting {
    /// The message may leave once the disk has synced this many writes.
    writes: usize,
    to: NodeId,
    rpc: Rpc,
    /// Whether the user has decided that the network loses the message.
    is_lost: bool,
}

/// The heartbeat timer of a leader, or the election timer of any other node.
#[derive(Clone, Default)]
pub(crate) struct Timer {
    /// The ticks since the timer was reset.
    pub(crate) elapsed: u32,
    /// A term and its election timeout in ticks.
    pub(crate) timeout: Option<(u64, u32)>,
    /// The last term whose timeout the user has chosen.
    pub(crate) chosen_in: Option<u64>,
    /// The election timeout of the term in `timeout`, in µs, if the user has given a range.
    pub(crate) drawn_us: Option<Micros>,
    /// When the timer expires, if the user has given its duration. Ticks then do not count.
    pub(crate) deadline: Option<Micros>,
    /// When the node last heard from each peer in the term that it had then, or in a later one.
    pub(crate) heard_at: BTreeMap<NodeId, Micros>,
}

/// A read-only query at a leader.
#[derive(Clone)]
pub(crate) struct Query {
    pub(crate) program: RequestId,
    pub(crate) serial: u64,
    /// The lowest [`Rpc::round`] of the requests that were sent after the query had arrived.
    pub(crate) round: u64,
    pub(crate) state: PendingQuery,
}

/// A node's role, term, leader and vote, as its events have last reported them.
#[derive(Clone, Copy)]
pub(crate) struct Reported {
    pub(crate) role: Role,
    pub(crate) term: u64,
    pub(crate) leader: Option<NodeId>,
    pub(crate) vote: Option<NodeId>,
}
