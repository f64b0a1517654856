//! One node of the cluster: the raft crate with a log, a disk and a catalog around it.
//!
//! A `Member` is all that the world handles: it calls the member when time passes
//! (`Member::tick`), when a message arrives (`Member::deliver`), when a disk write is durable
//! (`Member::on_synced`) and when a client sends a request (`Member::request`). The member
//! answers through its `Host`: it emits [`NodeEvent`]s, sends messages, starts disk writes and
//! responds to clients. It reads no clock but its host's and draws no random numbers: an election
//! timeout is a function of (seed, node, term).
//!
//! # The life of a write
//! The member that gets the request encodes it as etcd's `InternalRaftRequest` with an identifier
//! of its own and proposes it; the raft crate forwards it to the leader. Once the entry is
//! committed, every member applies it to its catalog, and the member that proposed it responds to
//! the client. While no leader is known, a member queues proposals until the request times out, as
//! etcd does.
//!
//! # Modules
//! - `snapshot`: the state of a member after an entry;
//! - `database`: what a member has applied, on its disk;
//! - `new_cluster`: a stopped member begins a new cluster;
//! - `membership`: the cluster's members as replicated state;
//! - `server`: a running node, etcd's `EtcdServer`.
//!
//! # Persistence
//! A leader sends its messages while it writes its entries to the disk (thesis §10.2.1); a
//! follower's responses wait until the entries and the vote that they confirm are durable. The log
//! shows entries as soon as they are written, and a crash rolls back those that were not durable.
//! What the member applies goes to its database, in batches: a restarted member has its catalog at once.
//!
//! # Membership
//! The members are replicated state, like the catalog, and part of each snapshot. Every node knows
//! the initial cluster; each change is a log entry and takes effect when it is applied. A node
//! that applies its own removal stops at once and for good. (etcd waits for a second, so that its
//! last messages leave; here they have been sent by then.)

mod database;
mod identity;
mod membership;
mod new_cluster;
mod restore;
mod server;
mod snapshot;
mod view;

use std::rc::Rc;

use raft::eraftpb::ConfState;

use crate::clients::ClientMessage;
use crate::{Etcd, Host};
use glassraft_base::etcd_api::{Request, StatusResponse, StreamRequest};
use glassraft_base::{
    BrokenRule, Change, Clock, Configuration, HaltReason, Micros, NodeId, NodeOptions, RequestId,
    Role,
};
use glassraft_world::{DurationRange, Node, NodeEvent, PeerProgress};

use database::DataDir;
use identity::{Identity, InitialCluster, JoinRecord};
use server::{IncomingRequest, Server};
use snapshot::Log;

pub use glassraft_world::{LEASE_REQUEST, LEASE_RESPONSE};
pub use raft::eraftpb::{Message, MessageType};
pub use server::HEALTH_INTERVAL_US;
pub use view::MemberView;

/// One node of the cluster, running or down.
#[derive(Clone)]
pub struct Member {
    identity: Rc<Identity>,
    /// Options that take effect at the next start.
    next_options: Option<NodeOptions>,
    /// When the node's removal from the cluster was requested, once the node has applied it.
    removed_at: Option<Micros>,
    /// When the node first started with its present data directory; `None` if that was deleted since.
    data_since: Option<Micros>,
    /// When the node last stopped.
    stopped_at: Micros,
    /// The node's commit index when it last stopped.
    last_commit: u64,
    /// The member's identifier when the node last stopped.
    last_id: u64,
    /// The identifiers of the removed members that this one replaces.
    replaced_ids: Vec<u64>,
    state: State,
}

#[derive(Clone)]
enum State {
    // Boxed, because a running server is much larger than the data directory that a crash leaves.
    Running(Box<Server>),
    Crashed(Box<DataDir>),
}

/// How a node joins a running cluster.
#[derive(Clone, Copy)]
pub(crate) struct JoinConfig<'a> {
    /// The new node's clock.
    pub(crate) clock: Clock,
    /// The removed node whose number the new node takes, if any.
    pub(crate) predecessor: Option<&'a Member>,
    /// A member of the cluster to join.
    pub(crate) existing_member: &'a Member,
}

impl Member {
    /// Starts a member of a new cluster of `nodes` voters, with an empty disk.
    #[must_use]
    pub(crate) fn start(
        node: NodeId,
        nodes: u8,
        options: NodeOptions,
        seed: u64,
        clock: Clock,
        host: &mut Host<'_>,
    ) -> Self {
        let run = (seed, host.environment.behaviour);
        let identity = Identity::new(node, InitialCluster::of_size(nodes), options, run);
        Self::boot(identity, clock, host)
    }

    /// Starts a node that joins a running cluster, with an empty disk.
    ///
    /// Like an etcd member with `--initial-cluster-state existing`, it knows the initial cluster,
    /// starts no election, and waits for a leader whose configuration includes it.
    #[must_use]
    pub(crate) fn join(
        node: NodeId,
        options: NodeOptions,
        seed: u64,
        config: JoinConfig<'_>,
        host: &mut Host<'_>,
    ) -> Self {
        let initial_cluster = config.existing_member.identity.initial_cluster.clone();
        let run = (seed, host.environment.behaviour);
        let mut identity = Identity::new(node, initial_cluster, options, run);
        let mut predecessor_removed_at = 0;
        if let Some(predecessor) = config.predecessor {
            identity.starts = predecessor.identity.starts + 1;
            predecessor_removed_at = predecessor.removed_at.unwrap_or(0);
        }
        let is_checked = host.environment.behaviour.has(Change::CheckedBootstrap);
        let awaited = config.existing_member.awaited_member(node);
        identity.join_record = Some(JoinRecord {
            joined_at: host.now(),
            predecessor_removed_at,
            member_id: if is_checked { awaited } else { None },
        });
        let mut member = Self::boot(identity, config.clock, host);
        if let Some(predecessor) = config.predecessor {
            member.replaced_ids.clone_from(&predecessor.replaced_ids);
            member.replaced_ids.push(predecessor.last_id);
        }
        member
    }

    fn boot(identity: Identity, clock: Clock, host: &mut Host<'_>) -> Self {
        let identity = Rc::new(identity);
        let data_dir = empty_data_dir(&identity.initial_cluster);
        let server = Server::start(Rc::clone(&identity), data_dir, clock, host);
        Self {
            identity,
            next_options: None,
            removed_at: None,
            data_since: Some(host.now()),
            stopped_at: 0,
            last_commit: 0,
            last_id: 0,
            replaced_ids: Vec::new(),
            state: State::Running(Box::new(server)),
        }
    }

    /// Calls a running server, and halts the node if the server asks for it.
    fn with_server(&mut self, host: &mut Host<'_>, call: impl FnOnce(&mut Server, &mut Host<'_>)) {
        let State::Running(server) = &mut self.state else {
            return;
        };
        call(server, host);
        if let Some((reason, requested_at)) = server.pending_halt() {
            if reason == HaltReason::Removed {
                self.removed_at = Some(requested_at);
            }
            self.halt(reason, host);
        } else {
            server.end_step(host);
        }
    }

    /// The identifier of the member on `node`, which is down, if `self` has seen that member run.
    #[must_use]
    pub(crate) fn bootstrapped_member(&self, node: NodeId, other: &Self) -> Option<u64> {
        let member = self.server()?.known_member(node)?;
        let has_published =
            !member.client_urls.is_empty() && self.data_since < Some(other.stopped_at);
        has_published.then_some(member.id)
    }

    /// The identifier of a member that was added on a node, and has not started yet.
    #[must_use]
    pub(crate) fn awaited_member(&self, node: NodeId) -> Option<u64> {
        let member = self.server()?.known_member(node)?;
        member.client_urls.is_empty().then_some(member.id)
    }

    /// Prepares a node that is down for its start as a member that was added to the running cluster.
    pub(crate) fn replace_member(&mut self, member_id: u64, now: Micros) {
        // A member of a restored cluster can have the identifier that it had before.
        if self.last_id != member_id {
            self.replaced_ids.push(self.last_id);
        }
        Rc::make_mut(&mut self.identity).join_record = Some(JoinRecord {
            joined_at: now,
            predecessor_removed_at: now,
            member_id: Some(member_id),
        });
    }

    /// Whether the node joined its cluster later than the first members.
    #[must_use]
    pub(crate) fn joined_later(&self) -> bool {
        self.identity.joined_later()
    }

    /// Handles a client's request. `token` authenticates the client; it may be empty.
    ///
    /// The response follows by [`crate::clients::respond`], in this call or in a later one. After a crash
    /// there is none.
    pub(crate) fn request(
        &mut self,
        id: RequestId,
        request: Rc<Request>,
        token: &str,
        host: &mut Host<'_>,
    ) {
        let request = IncomingRequest {
            id,
            request,
            token: token.to_owned(),
        };
        self.with_server(host, |server, host| server.request(request, host));
    }

    /// Cancels a request whose client has given up. Returns whether it was a write that had not
    /// been proposed, and so will certainly not take effect.
    pub(crate) fn cancel(&mut self, request: RequestId) -> bool {
        match &mut self.state {
            State::Running(server) => server.cancel(request),
            State::Crashed(_) => false,
        }
    }

    /// Handles a client's request on a stream; the first one opens the stream.
    ///
    /// Responses follow by [`crate::clients::respond_on_stream`] until the stream is closed or the node
    /// stops.
    pub(crate) fn stream_request(
        &mut self,
        stream: RequestId,
        request: &StreamRequest,
        token: &str,
        host: &mut Host<'_>,
    ) {
        self.with_server(host, |server, host| {
            server.stream_request(stream, request, token, host);
        });
    }

    /// Closes a client's stream.
    pub(crate) fn close_stream(&mut self, stream: RequestId) {
        if let State::Running(server) = &mut self.state {
            server.close_stream(stream);
        }
    }

    /// Starts an election, if [`Member::may_campaign`].
    pub(crate) fn campaign(&mut self, host: &mut Host<'_>) {
        self.with_server(host, Server::campaign);
    }

    /// Sets the election timeout of the current term, in ticks. It has to be one that the term
    /// could have drawn: from `election_ticks` to `2 * election_ticks - 1`.
    pub(crate) fn set_election_timeout(&mut self, ticks: u32, host: &mut Host<'_>) {
        self.with_server(host, |server, host| {
            server.set_election_timeout(ticks, host);
        });
    }

    /// Sets the range of all election timeouts from now on, also after a restart.
    pub(crate) fn set_timeout_range(&mut self, range: Option<DurationRange>, host: &mut Host<'_>) {
        Rc::make_mut(&mut self.identity).timeout_range = range;
        if let State::Running(server) = &mut self.state {
            server.set_timeout_range(range, host);
        }
    }

    pub(crate) fn reseed(&mut self, seed: u64, host: &mut Host<'_>) {
        Rc::make_mut(&mut self.identity).seed = seed;
        if let State::Running(server) = &mut self.state {
            server.reseed(seed, host);
        }
    }

    /// Transfers the leadership to another node, if this one leads (thesis §3.10).
    pub(crate) fn transfer_leader(&mut self, to: NodeId, host: &mut Host<'_>) {
        self.with_server(host, |server, host| server.transfer_leader(to, host));
    }

    /// Proposes a configuration. More than one change goes through joint consensus (§6), which the
    /// leader leaves automatically.
    pub(crate) fn reconfigure(
        &mut self,
        voters: &[NodeId],
        learners: &[NodeId],
        host: &mut Host<'_>,
    ) {
        self.with_server(host, |server, host| {
            server.reconfigure(voters, learners, host);
        });
    }

    /// Sets the options from the next start on.
    pub(crate) fn set_options(&mut self, options: NodeOptions) {
        self.next_options = Some(options);
    }

    /// The present options.
    #[must_use]
    pub fn options(&self) -> &NodeOptions {
        &self.identity.options
    }

    /// Whether the disk was wiped, and the node has not started since.
    #[must_use]
    pub(crate) fn is_wiped(&self) -> bool {
        self.data_since.is_none()
    }

    /// Whether the node is down and its disk is empty.
    #[must_use]
    pub(crate) fn has_empty_disk(&self) -> bool {
        match &self.state {
            State::Running(_) => false,
            State::Crashed(data_dir) => {
                let log = &data_dir.log;
                log.last() == 0 && log.snapshot_index() == 0 && log.hard_state().term == 0
            }
        }
    }

    /// The role and the known leader; `None` while the node is down.
    #[must_use]
    pub(crate) fn role(&self) -> Option<(Role, Option<NodeId>)> {
        self.server().map(Server::role)
    }

    /// Whether clients can connect to the node.
    #[must_use]
    pub(crate) fn serves_clients(&self) -> bool {
        self.server().is_some_and(Server::serves_clients)
    }

    /// Whether the node runs and knows a leader.
    #[must_use]
    pub(crate) fn knows_leader(&self) -> bool {
        matches!(self.role(), Some((_, Some(_))))
    }

    /// The applied configuration; `None` while the node is down.
    #[must_use]
    pub(crate) fn configuration(&self) -> Option<&Configuration> {
        self.server().map(Server::configuration)
    }

    /// Whether the node may start an election: it is up, has a vote, and knows that it is a member.
    #[must_use]
    pub(crate) fn may_campaign(&self) -> bool {
        self.server().is_some_and(Server::may_campaign)
    }

    /// Whether `other` still takes this member for a removed one that it replaces, because it has not applied the removal.
    #[must_use]
    pub fn replaces_peer_of(&self, other: &Self) -> bool {
        let known = other
            .server()
            .and_then(|server| server.known_member(self.identity.node));
        known.is_some_and(|known| self.replaced_ids.contains(&known.id))
    }

    /// The term and the index of the last entry, even if it is compacted; `None` while the node is down.
    #[must_use]
    pub fn log_end(&self) -> Option<(u64, u64)> {
        self.server().map(Server::log_end)
    }

    fn server(&self) -> Option<&Server> {
        match &self.state {
            State::Running(server) => Some(server),
            State::Crashed(_) => None,
        }
    }

    /// The response to a [`Request::Status`]; `None` while the node is down.
    pub fn status(&self) -> Option<StatusResponse> {
        match &self.state {
            State::Running(server) => Some(server.status()),
            State::Crashed(_) => None,
        }
    }

    /// The state of the node.
    #[must_use]
    pub fn view(&self) -> MemberView<'_> {
        match &self.state {
            State::Running(server) => server.view(),
            State::Crashed(data_dir) => Self::view_of_disk(data_dir, self.is_removed()),
        }
    }

    fn view_of_disk(DataDir { log, database }: &DataDir, is_removed: bool) -> MemberView<'_> {
        let state = database.as_ref().map(|stored| &stored.state);
        let applied = state.map_or(0, |state| state.index);
        MemberView {
            role: None,
            term: log.hard_state().term,
            vote: NodeId::from_raft(log.hard_state().vote),
            leader: None,
            commit: log.hard_state().commit.max(applied),
            applied,
            synced: log.last(),
            first_index: log.first(),
            entries: log.entries(),
            snapshot_index: log.snapshot_index(),
            configuration: None,
            is_removed,
            catalog: state.map(|state| &state.catalog),
            election_timeout_at: None,
        }
    }
}

impl Node<Etcd> for Member {
    fn is_running(&self) -> bool {
        matches!(self.state, State::Running(_))
    }

    fn is_removed(&self) -> bool {
        self.removed_at.is_some()
    }

    fn cluster_id(&self) -> u64 {
        self.identity.cluster_id
    }

    /// Whether the sender takes this node for another member. etcd refuses such messages by their identifiers (`etcdserver/server.go`,
    /// `Process`).
    fn is_mistaken_by(&self, sender: &Self, message: &Message) -> bool {
        self.replaces_peer_of(sender)
            && !self
                .server()
                .is_some_and(|server| server.is_answered_by(message))
    }

    fn progress(&self) -> Vec<PeerProgress> {
        self.server()
            .into_iter()
            .flat_map(Server::progress)
            .collect()
    }

    fn next_tick_us(&self) -> Micros {
        self.next_options.as_ref().unwrap_or(self.options()).tick_us
    }

    fn tick(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.with_server(host, |server, host| server.tick(clock, host));
    }

    fn set_clock(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.with_server(host, |server, host| server.set_clock(clock, host));
    }

    fn jump_clock(&mut self, span_us: Micros) {
        if let State::Running(server) = &mut self.state {
            server.jump_clock(span_us);
        }
    }

    #[inline]
    fn deliver(&mut self, _: NodeId, message: &mut Message, host: &mut Host<'_>) {
        self.with_server(host, |server, host| server.deliver(message, host));
    }

    fn receive(&mut self, input: ClientMessage, host: &mut Host<'_>) {
        match input {
            ClientMessage::Request(id, request, token) => {
                self.request(id, request, token.as_deref().unwrap_or(""), host);
            }
            ClientMessage::Cancel(id) => {
                self.cancel(id);
            }
            ClientMessage::StreamRequest(id, request, token) => {
                self.stream_request(id, &request, token.as_deref().unwrap_or(""), host);
            }
            ClientMessage::CloseStream(id) => self.close_stream(id),
        }
    }

    fn on_synced(&mut self, writes: usize, is_lie: bool, host: &mut Host<'_>) {
        self.with_server(host, |server, host| server.on_synced(writes, is_lie, host));
    }

    fn wake(&mut self, host: &mut Host<'_>) {
        self.with_server(host, Server::wake);
    }

    /// Crashes the node: it loses its memory and the writes that were not durable. The oldest
    /// `synced` of the pending writes are durable, although the node was not told so.
    fn crash(&mut self, synced: usize, host: &mut Host<'_>) {
        self.stopped_at = host.now();
        let placeholder = State::Crashed(Box::default());
        self.state = match std::mem::replace(&mut self.state, placeholder) {
            State::Running(server) => {
                self.last_id = server.member_id();
                self.last_commit = server.view().commit;
                State::Crashed(Box::new(server.crash(synced, host)))
            }
            crashed @ State::Crashed(_) => crashed,
        };
        host.end_raft_step();
    }

    /// Stops the node because of a fatal error or its removal. As in a crash, writes that were not
    /// durable are lost.
    fn halt(&mut self, reason: HaltReason, host: &mut Host<'_>) {
        if self.is_running() {
            host.emit(NodeEvent::Halted { reason });
            self.crash(0, host);
        }
    }

    /// Starts a stopped node again, from its durable state.
    fn restart(&mut self, clock: Clock, host: &mut Host<'_>) {
        self.data_since.get_or_insert(host.now());
        let State::Crashed(data_dir) = &mut self.state else {
            return;
        };
        let identity = Rc::make_mut(&mut self.identity);
        identity.starts += 1;
        if let Some(options) = self.next_options.take() {
            identity.options = options;
        }
        if identity.options.breaks(BrokenRule::ForgetVote) {
            data_dir.log.forget_vote();
        }
        let server = Server::start(
            Rc::clone(&self.identity),
            std::mem::take(data_dir),
            clock,
            host,
        );
        self.state = State::Running(Box::new(server));
        // The entries that it applied at the start may include its own removal.
        self.with_server(host, |_, _| {});
    }

    /// Wipes the disk of a node that is down. The node keeps its number, its options and the
    /// initial cluster. If it can ask no other member before it starts again, it may vote again in a term in which it has
    /// voted already, until a leader that remembers its log stops it ([`HaltReason::LogLost`]).
    fn wipe(&mut self) {
        if let State::Crashed(data_dir) = &mut self.state {
            **data_dir = empty_data_dir(&self.identity.initial_cluster);
            self.data_since = None;
        }
    }
}

/// The data directory of an initial member before its first start.
fn empty_data_dir(initial_cluster: &InitialCluster) -> DataDir {
    let members = initial_cluster.members.iter();
    let log = Log::new(ConfState {
        voters: members.map(|member| member.raft_id()).collect(),
        ..ConfState::default()
    });
    DataDir {
        log,
        database: None,
    }
}
