//! A running node: the raft crate, the catalog and the service for clients (etcd's `EtcdServer`).
//!
//! Begin with `node_loop.rs`, which drives Raft, and through which every input passes. `raft_node/` is the only
//! module that touches the fields of the raft crate. Most other files have the methods of [`Server`] for one
//! subject, and `state/` has what the server remembers about it.

mod apply;
mod auth;
mod conf_change;
mod exact_timer;
mod leases;
mod maintenance;
mod node_loop;
mod raft_node;
mod requests;
mod snapshots;
mod stall;
mod state;
mod storage;
mod watches;

use std::collections::VecDeque;
use std::rc::Rc;

use crate::Host;
use crate::clients::respond;
use crate::member::database::{DataDir, Database, Stored, before_last_write};
use glassraft_base::etcd_api::{Error, HashKvResponse, MemberInfo, Response, ResponseHeader};
use glassraft_base::{BrokenRule, Change, Clock, Configuration, HaltReason, Micros, NodeId, Role};
use glassraft_catalog::Catalog;
use glassraft_world::{DurationRange, NodeEvent, Note, PeerProgress};

use super::MemberView;
use super::identity::Identity;
use super::snapshot::Log;

use exact_timer::ExactTimer;
use raft_node::RaftNode;
use stall::Stall;
use state::cluster::Cluster;
use state::lessor::Lessor;
use state::open_requests::OpenRequests;
use state::snapshots::Snapshots;
use state::tokens::Tokens;
use state::watch_streams::WatchStreams;

pub use conf_change::HEALTH_INTERVAL_US;
pub(crate) use state::open_requests::IncomingRequest;

/// A running node. A crash loses all of it but the log.
#[derive(Clone)]
pub(crate) struct Server {
    identity: Rc<Identity>,
    raft: RaftNode,
    /// Replaces the raft crate's election timer if the user has given a range of timeouts.
    exact_timer: Option<ExactTimer>,
    stall: Stall,
    catalog: Catalog,
    /// The index of the last applied entry.
    applied: u64,
    /// The size of the database, as the quota counts it. Only defragmentation shrinks it.
    db_size_bytes: u64,
    database: Database,
    /// The hashes of the last compacted revisions, oldest first.
    compaction_hashes: VecDeque<HashKvResponse>,
    cluster: Cluster,
    snapshots: Snapshots,
    requests: OpenRequests,
    tokens: Tokens,
    lessor: Lessor,
    /// Whether the next entry with changes is applied twice ([`BrokenRule::ApplyTwice`]).
    applies_next_twice: bool,
    watches: WatchStreams,
    reported: ReportedState,
    /// When the node's clock ticks.
    clock: Clock,
    /// The earliest pending [`Host::wake_at`].
    wake_at: Option<Micros>,
    /// Why the node has to stop after the present call, and when that was requested.
    pending_halt: Option<(HaltReason, Micros)>,
}

/// Raft's state as the node last reported it in events, so that only changes are reported.
#[derive(Clone, Debug)]
struct ReportedState {
    role: Role,
    term: u64,
    leader: Option<NodeId>,
    /// When `leader` last changed to a node.
    leader_elected_at: Micros,
    vote: Option<NodeId>,
    commit: u64,
    /// When the election timer expires; `None` while it does not run.
    election_timeout_at: Option<Micros>,
    /// The term for which that timeout was drawn.
    election_timeout_term: u64,
}

/// Starting and waking.
impl Server {
    /// Starts a node with its durable state.
    pub(crate) fn start(
        identity: Rc<Identity>,
        data_dir: DataDir,
        clock: Clock,
        host: &mut Host<'_>,
    ) -> Self {
        let DataDir { mut log, database } = data_dir;
        if let Some(Stored { state, .. }) = database.as_deref() {
            log.continue_after(state.index, (*state.conf_state).clone());
        }
        let hard_state = log.hard_state().clone();
        let vote = NodeId::from_raft(hard_state.vote);
        let conf_state = log.conf_state().clone();
        let snapshot = log.snapshot_state().cloned();
        let last_index = log.last();
        let stored_index = database.as_ref().map(|stored| stored.state.index);
        let (reapply_after, applies_next_twice) = plan_apply_twice(&identity, &log, stored_index);
        let applied = reapply_after
            .or(stored_index)
            .unwrap_or(log.snapshot_index());
        let raft = RaftNode::new(&identity, log, applied);
        host.emit(NodeEvent::Started {
            term: hard_state.term,
            vote,
            commit: hard_state.commit,
        });
        let mut server = Self {
            raft,
            exact_timer: identity
                .timeout_range
                .map(|range| ExactTimer::new(range, clock, host.now())),
            stall: Stall::new(&identity),
            catalog: Catalog::new(),
            applied: 0,
            db_size_bytes: 0,
            database: Database::open(database.as_deref(), host.now()),
            compaction_hashes: VecDeque::new(),
            cluster: Cluster::new(&identity, conf_state),
            snapshots: Snapshots::default(),
            requests: OpenRequests::new(identity.first_request_id()),
            tokens: Tokens::new(last_index),
            lessor: Lessor::new(&clock),
            applies_next_twice,
            watches: WatchStreams::default(),
            reported: ReportedState {
                role: Role::Follower,
                term: hard_state.term,
                leader: None,
                leader_elected_at: 0,
                vote,
                commit: hard_state.commit,
                election_timeout_at: None,
                election_timeout_term: hard_state.term,
            },
            clock,
            wake_at: None,
            pending_halt: None,
            identity,
        };
        match (database, snapshot) {
            (Some(stored), _) => server.load(&stored, applied, host),
            (None, Some(snapshot)) => server.install_snapshot(&snapshot, host),
            (None, None) => server.report_configuration(host),
        }
        if !server.serves_clients() {
            host.emit(NodeEvent::ServesClients(false));
        }
        server.drain_ready(host);
        server
    }

    /// Handles all deadlines that have passed.
    pub(crate) fn wake(&mut self, host: &mut Host<'_>) {
        self.wake_exact_timer(host);
        self.handle_overdue_requests(host);
        self.drive_lease_calls(host);
        self.revoke_expired_leases(host.now());
        self.drive_watchers(host);
        if self.wake_at.is_some_and(|at| at <= host.now()) {
            self.wake_at = None;
        }
        self.drain_ready(host);
    }
}

/// The events by which the node reports the course of elections and commits.
impl Server {
    /// Reports changes of role, term, leader and vote, and reacts to a change of leader.
    fn report_state(&mut self, host: &mut Host<'_>) {
        let role = self.raft.role();
        let leader = NodeId::from_raft(self.raft.leader_id());
        let vote = self.raft.vote();
        let term = self.raft.term();
        let last = &self.reported;
        if (role, term, leader, vote) == (last.role, last.term, last.leader, last.vote) {
            return;
        }
        let has_voted = vote != last.vote || term != last.term;
        if (role, term, leader) != (last.role, last.term, last.leader) {
            host.emit(NodeEvent::Became { role, term, leader });
            if let Some(leader) = leader {
                self.on_leader(leader, host);
            }
            if role != Role::Leader && self.lessor.is_primary() {
                self.demote_lessor(host);
            }
        }
        if has_voted && let Some(candidate) = vote {
            host.emit(NodeEvent::Voted { term, candidate });
        }
        self.reported.role = role;
        self.reported.term = term;
        self.reported.leader = leader;
        self.reported.vote = vote;
    }

    /// Fails the reads that wait for a former leader, and completes transfers to the new one.
    fn on_leader(&mut self, leader: NodeId, host: &mut Host<'_>) {
        if self.reported.leader != Some(leader) {
            if self.breaks(BrokenRule::DropWatchEvent) {
                self.watches.drop_next_change();
            }
            self.reported.leader_elected_at = host.now();
            self.cluster.publish_through_new_leader();
            for request in self.requests.fail_read_index_batch() {
                respond(host, request, Err(Error::LeaderChanged));
            }
        }
        for request in self.requests.end_transfers(leader) {
            respond(host, request, Ok(Self::transferred()));
        }
    }

    /// Reports the commit index if it has changed.
    fn report_commit(&mut self, host: &mut Host<'_>) {
        let index = self.raft.commit_index();
        if index != self.reported.commit {
            self.reported.commit = index;
            host.emit(NodeEvent::Committed { index });
        }
    }

    /// Reports when the election timer will expire, if that time has changed.
    fn report_election_timer(&mut self, host: &mut Host<'_>) {
        let is_running =
            !self.raft.is_leader() && self.raft.is_voter() && self.cluster.is_admitted();
        let now = host.now();
        let exact_at = self.exact_timer.as_mut().map(|timer| {
            timer.follow(&mut self.raft, &self.identity, now);
            timer.expires_at()
        });
        let expires_at = is_running.then(|| match exact_at {
            Some(at) if at >= now => at,
            // A stalled disk has held up the exact timer, so it expires at the next tick.
            Some(_) => self.clock.tick_at(0),
            None => self.clock.tick_at(self.raft.ticks_before_election()),
        });
        let is_new_term = self.raft.term() != self.reported.election_timeout_term;
        self.reported.election_timeout_term = self.raft.term();
        if expires_at == self.reported.election_timeout_at {
            if is_running && is_new_term {
                host.note(Note::TimerRestarted(host.node()));
            }
            return;
        }
        self.reported.election_timeout_at = expires_at;
        if let Some(expires_at) = expires_at {
            host.emit(NodeEvent::TimerReset { expires_at });
            self.schedule_exact_timer(host);
        }
    }

    /// Tells the world that the node has done everything that follows from one input.
    #[inline]
    pub(crate) fn end_step(&self, host: &mut Host<'_>) {
        if self.raft.is_leader() {
            host.end_leader_step(self.raft.progress());
        } else {
            host.end_raft_step();
        }
    }
}

/// When the node may start an election.
impl Server {
    /// Starts an election, if the node may.
    pub(crate) fn campaign(&mut self, host: &mut Host<'_>) {
        if self.may_campaign() {
            if self.wins_by_itself() {
                self.raft.campaign_as_only_voter();
            } else {
                self.raft.campaign();
            }
        }
        self.drain_ready(host);
    }

    /// Whether the node may start an election now. (The raft crate itself would let a learner
    /// campaign.)
    pub(crate) fn may_campaign(&self) -> bool {
        self.raft.is_voter() && self.may_start_election()
    }

    /// Whether the election timer may expire. It does not
    /// - before the node knows that it is a member;
    /// - for the only voter until its log is durable. It wins at once, and the raft crate relies on
    ///   a durable log then.
    fn may_start_election(&self) -> bool {
        if !self.cluster.is_admitted() {
            return false;
        }
        self.raft.is_log_durable() || self.raft.is_leader() || !self.is_only_voter()
    }

    /// Whether no other node votes, in either half of a joint configuration.
    fn is_only_voter(&self) -> bool {
        let configuration = self.cluster.configuration();
        let mut voters = configuration.voters.iter().chain(&configuration.outgoing);
        voters.all(|voter| *voter == self.identity.node)
    }

    /// Whether the node needs no vote but its own to be elected.
    fn wins_by_itself(&self) -> bool {
        self.identity.behaviour.has(Change::DurableOwnVote)
            && !self.raft.is_leader()
            && self.is_only_voter()
    }
}

/// The user's interventions in leadership, timeouts and the clock.
impl Server {
    pub(crate) fn transfer_leader(&mut self, to: NodeId, host: &mut Host<'_>) {
        self.raft.transfer_leader(to);
        self.drain_ready(host);
    }

    pub(crate) fn set_election_timeout(&mut self, ticks: u32, host: &mut Host<'_>) {
        self.raft.set_election_timeout(ticks);
        self.drain_ready(host);
    }

    pub(crate) fn set_timeout_range(&mut self, range: Option<DurationRange>, host: &mut Host<'_>) {
        self.exact_timer = range.map(|given| ExactTimer::new(given, self.clock, host.now()));
        self.raft.restart_timer();
        self.report_election_timer(host);
    }

    /// Changes the seed, and redraws the running election timeout from the durations that have not passed yet.
    pub(crate) fn reseed(&mut self, seed: u64, host: &mut Host<'_>) {
        Rc::make_mut(&mut self.identity).seed = seed;
        self.raft.redraw_election_timeout(&self.identity);
        if let Some(timer) = &mut self.exact_timer
            && !self.raft.is_leader()
        {
            timer.redraw(&self.identity, self.raft.term(), host.now());
        }
        self.report_election_timer(host);
    }

    /// Changes the rate of the clock, or takes note of a jump.
    pub(crate) fn set_clock(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.clock = clock;
        if let Some(timer) = &mut self.exact_timer {
            timer.time.set_rate(host.now(), clock.rate_ppm());
        }
        self.report_election_timer(host);
        if self.lessor.set_clock(host.now(), &clock) {
            self.report_lease_deadlines(host);
            self.schedule_wake(host);
        }
    }

    pub(crate) fn jump_clock(&mut self, span_us: Micros) {
        self.lessor.jump(span_us);
        if let Some(timer) = &mut self.exact_timer {
            timer.time.jump(span_us);
        }
    }
}

/// Queries about the node's state.
impl Server {
    pub(crate) fn pending_halt(&self) -> Option<(HaltReason, Micros)> {
        self.pending_halt
    }

    #[inline]
    fn breaks(&self, rule: BrokenRule) -> bool {
        self.identity.options.breaks(rule)
    }

    /// The header of a response about the store.
    fn header(&self, revision: i64) -> ResponseHeader {
        ResponseHeader {
            cluster_id: self.identity.reported_cluster_id(),
            member_id: self.cluster.member_id(),
            revision,
            raft_term: self.raft.term(),
        }
    }

    /// Completes the header of a response. The catalog sets the revision of some responses itself.
    fn with_header(&self, mut response: Response) -> Response {
        let revision = response
            .header()
            .map_or(self.catalog.revision(), |header| header.revision);
        response.set_header(self.header(revision));
        response
    }

    /// The role and the known leader.
    pub(crate) fn role(&self) -> (Role, Option<NodeId>) {
        (self.reported.role, self.reported.leader)
    }

    /// What a leader believes about the log of each member.
    pub(crate) fn progress(&self) -> impl Iterator<Item = PeerProgress> {
        self.raft.progress()
    }

    /// Whether clients can connect.
    pub(crate) fn serves_clients(&self) -> bool {
        self.cluster.serves_clients()
    }

    /// The term and the index of the last entry.
    pub(crate) fn log_end(&self) -> (u64, u64) {
        (self.raft.last_term(), self.raft.last_index())
    }

    /// The node's own identifier.
    pub(crate) fn member_id(&self) -> u64 {
        self.cluster.member_id()
    }

    /// The member on a node, as of the last applied entry.
    pub(crate) fn known_member(&self, node: NodeId) -> Option<&MemberInfo> {
        self.cluster.membership().member_on(node.raft_id())
    }

    /// Whether the node has applied the removal of the member with this identifier.
    pub(crate) fn has_removed(&self, id: u64) -> bool {
        self.cluster.membership().has_removed(id)
    }

    pub(crate) fn configuration(&self) -> &Configuration {
        self.cluster.configuration()
    }

    pub(crate) fn view(&self) -> MemberView<'_> {
        let log = self.raft.log();
        MemberView {
            role: Some(self.reported.role),
            term: self.raft.term(),
            vote: self.raft.vote(),
            leader: NodeId::from_raft(self.raft.leader_id()),
            commit: self.raft.commit_index(),
            applied: self.applied,
            synced: log.synced_through(),
            first_index: log.first(),
            entries: log.entries(),
            snapshot_index: log.snapshot_index(),
            configuration: Some(self.configuration()),
            is_removed: false,
            catalog: Some(&self.catalog),
            election_timeout_at: self.reported.election_timeout_at,
        }
    }
}

/// Chooses the write that a restarted node applies twice under [`BrokenRule::ApplyTwice`]. Returns the index after which
/// the node applies its log again or, if there is none, `true` for applying the next write twice. A node that keeps the
/// rule gets `(None, false)`.
fn plan_apply_twice(
    identity: &Identity,
    log: &Log,
    stored_index: Option<u64>,
) -> (Option<u64>, bool) {
    if identity.starts == 0 || !identity.options.breaks(BrokenRule::ApplyTwice) {
        return (None, false);
    }
    let reapply_after = stored_index.and_then(|index| before_last_write(log, index));
    (reapply_after, reapply_after.is_none())
}
