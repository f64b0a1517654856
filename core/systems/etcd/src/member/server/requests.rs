//! Clients' requests (`etcdserver/v3_server.go`).
//!
//! A write is proposed, and its client gets the result when the entry is applied. A linearizable
//! read waits until the catalog has reached a read index that the leader has confirmed. Everything
//! else is served at once.

use prost::Message as _;
use raft::ReadState;

use crate::Host;
use crate::clients::respond;
use glassraft_base::etcd_api::{
    AlarmAction, AlarmRequest, AlarmType, Error, InternalRaftRequest, MAX_REQUEST_BYTES, Operation,
    Request, Response,
};
use glassraft_base::{BrokenRule, Change, Micros, RequestId};
use glassraft_catalog::{hash_password, request_cost_bytes};
use glassraft_world::NodeEvent;

use super::Server;
use super::raft_node::batch_of;
use super::state::open_requests::{IncomingRequest, Proposal, Waiter};

/// The path of a write, from the request to the proposal.
impl Server {
    /// Handles a request from a client.
    pub(crate) fn request(&mut self, request: IncomingRequest, host: &mut Host<'_>) {
        self.start_request(request, host);
        self.drain_ready(host);
    }

    fn start_request(&mut self, request: IncomingRequest, host: &mut Host<'_>) {
        let id = request.id;
        if let Err(error) = self.try_start_request(request, host) {
            respond(host, id, Err(error));
        }
    }

    /// Serves, queues or proposes a request. The checks are in etcd's order.
    fn try_start_request(
        &mut self,
        incoming: IncomingRequest,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        if self.is_learner() && !self.serves_as_learner(&incoming.request) {
            return Err(Error::NotSupportedForLearner);
        }
        let needs_token = !matches!(&*incoming.request, Request::Authenticate(_));
        if let Some(index) = self.index_of_unapplied_token(&incoming.token)
            && needs_token
        {
            self.requests.check_limit()?;
            self.requests.await_token(index, incoming);
            return Ok(());
        }
        if !self.is_within_quota(request_cost_bytes(&incoming.request)) {
            self.requests.check_limit()?;
            self.raise_no_space_alarm(Some(incoming.id), host.now());
            return Ok(());
        }
        incoming.request.validate()?;
        let needs_read_index = is_read(&incoming.request)
            && !is_serializable(&incoming.request)
            && !self.breaks(BrokenRule::ReadLocally);
        if needs_read_index {
            self.requests.check_limit()?;
            self.requests.queue_read(incoming);
            return Ok(());
        }
        let IncomingRequest { id, request, token } = incoming;
        self.check_permission(&request, &token, host.now())?;
        if let Some(result) = self.serve_read(&request) {
            respond(host, id, Ok(result?));
            return Ok(());
        }
        let response = match &*request {
            Request::LeaseKeepAlive(_) | Request::LeaseTimeToLive(_) => {
                return self.start_lease_call(id, (*request).clone(), host);
            }
            Request::MemberAdd(_)
            | Request::MemberRemove(_)
            | Request::MemberUpdate(_)
            | Request::MemberPromote(_) => return self.change_members(id, &request, host),
            Request::MoveLeader(transfer) => return self.move_leader(id, transfer, host),
            Request::LeaseLeases(_) => self.list_leases(),
            Request::Status(_) => Response::Status(self.status()),
            Request::Hash(_) => self.hash(),
            Request::HashKv(hash) => self.hash_kv(hash)?,
            Request::Defragment(_) => self.defragment(),
            Request::Snapshot(_) => self.snapshot(),
            write => return self.propose(id, write, &token, host),
        };
        respond(host, id, Ok(response));
        Ok(())
    }

    /// Proposes a client's write, or queues it until there is a leader.
    fn propose(
        &mut self,
        id: RequestId,
        request: &Request,
        token: &str,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        let now = host.now();
        let caller = self.caller_of_token(token, now)?;
        self.requests.check_limit()?;
        let (request_id, operation) = self.prepare_operation(request);
        let entry = InternalRaftRequest {
            header: Some(caller.into_header(request_id)),
            operation,
        };
        let encoded = entry.encode_to_vec();
        if encoded.len() > MAX_REQUEST_BYTES {
            return Err(Error::RequestTooLarge);
        }
        host.environment.clients.proposals.add(request_id, id);
        if self.breaks(BrokenRule::AnswerEarly)
            && let Some(result) = self.execute_speculatively(&entry, host)
        {
            respond(host, id, result);
            self.raft.propose(encoded);
            return Ok(());
        }
        let proposal = Proposal::Request(encoded);
        self.requests
            .queue_proposal(request_id, proposal, Waiter::new(id), now);
        self.propose_queued(host);
        Ok(())
    }

    /// Turns a request into an operation for the log. Also returns the ID by which this member recognises the entry later.
    fn prepare_operation(&mut self, request: &Request) -> (u64, Option<Operation>) {
        let mut operation = Operation::of(request.clone());
        if let Some(Operation::LeaseGrant(grant)) = &mut operation
            && grant.id == 0
        {
            // The client has left the lease's ID to the server. Like etcd, the server chooses a positive one.
            grant.id = (self.requests.next_id() & (u64::MAX >> 1)).cast_signed();
        }
        let request_id = self.requests.next_id();
        if let Some(operation) = &mut operation {
            hash_password(operation, request_id);
        }
        (request_id, operation)
    }

    /// Hands the queued proposals to Raft, if there is a leader.
    pub(super) fn propose_queued(&mut self, host: &mut Host<'_>) {
        if !self.raft.has_leader() {
            return;
        }
        for (id, proposal) in self.requests.take_queued_proposals() {
            let is_proposed = match proposal {
                Proposal::Request(request) => self.raft.propose(request),
                Proposal::ConfChange(change) => self.raft.propose_conf_change(*change),
            };
            if !is_proposed && let Some(waiter) = self.requests.take_write(id) {
                waiter.respond(Err(Error::ProposalDropped), host);
            }
        }
    }
}

/// Reads, which need no log entry.
impl Server {
    /// Requests the read index for the queued reads. Returns whether it did.
    pub(super) fn request_read_index(&mut self, now: Micros) -> bool {
        let context = self.requests.start_read_index_batch(now);
        if let Some(context) = context {
            self.raft.read_index(context);
        }
        context.is_some()
    }

    /// Serves the reads whose read index is applied, and starts the requests whose tokens are known
    /// now.
    pub(super) fn serve_reads(&mut self, read_states: &[ReadState], host: &mut Host<'_>) {
        for state in read_states {
            if let Some(context) = batch_of(state) {
                self.requests.confirm_reads(context, state.index);
                self.cluster.on_read_index(context, state.index);
            }
        }
        if self.cluster.open_at(self.applied) {
            host.emit(NodeEvent::ServesClients(true));
        }
        for read in self.requests.take_ready_reads(self.applied) {
            let IncomingRequest { id, request, token } = read;
            if let Request::Authenticate(request) = &*request {
                self.authenticate(id, request.clone(), host);
            } else if let Err(error) = self.check_permission(&request, &token, host.now()) {
                respond(host, id, Err(error));
            } else if let Some(result) = self.serve_read(&request) {
                respond(host, id, result);
            }
        }
        for request in self.requests.take_with_known_token(self.applied) {
            self.start_request(request, host);
        }
    }

    /// Serves a read from the catalog. Returns `None` if the request is not a read.
    fn serve_read(&self, request: &Request) -> Option<Result<Response, Error>> {
        let response = match request {
            Request::Txn(txn) if txn.is_read_only() => {
                self.catalog.read_txn(txn).map(Response::Txn)
            }
            Request::Range(range) => self.catalog.range(range).map(Response::Range),
            Request::MemberList(_) => return Some(Ok(self.list_members())),
            _ => return None,
        };
        Some(response.map(|response| self.with_header(response)))
    }
}

/// Requests that are cancelled or take too long.
impl Server {
    /// Cancels a request, as [`crate::member::Member::cancel`] describes.
    pub(crate) fn cancel(&mut self, request: RequestId) -> bool {
        self.requests.cancel(request)
    }

    /// Fails the requests whose time limit has passed, and retries a lost read index.
    pub(super) fn handle_overdue_requests(&mut self, host: &mut Host<'_>) {
        let limit_us = self.identity.options.request_timeout_us();
        let overdue = self.requests.take_overdue(host.now(), limit_us);
        for waiter in overdue.unproposed {
            waiter.respond(Err(Error::NotProposed), host);
        }
        for (waiter, started_at) in overdue.expired {
            waiter.respond(Err(self.timeout_error(started_at)), host);
        }
        if let Some(context) = overdue.retry_read_index {
            self.raft.read_index(context);
        }
    }

    /// The error of a request that has timed out. It says whether the leader was lost meanwhile
    /// (`etcdserver/v3_server.go`, `parseProposeCtxErr`).
    fn timeout_error(&self, started_at: Micros) -> Error {
        let elected_at = self.reported.leader_elected_at;
        let longest_election_timeout_us = 2 * self.identity.options.election_timeout_us();
        let lost_at = elected_at.saturating_sub(longest_election_timeout_us);
        if started_at > lost_at && started_at < elected_at {
            return Error::TimeoutDueToLeaderFail;
        }
        Error::Timeout
    }

    /// Schedules a wake-up for the next deadline. This runs after every message, so it returns quickly if nothing waits.
    #[inline]
    pub(super) fn schedule_wake(&mut self, host: &mut Host<'_>) {
        let is_idle = self.requests.is_idle() && self.lessor.is_idle() && self.watches.is_empty();
        if !is_idle {
            self.schedule_next_deadline(host);
        }
    }

    #[inline(never)]
    fn schedule_next_deadline(&mut self, host: &mut Host<'_>) {
        let limit_us = self.identity.options.request_timeout_us();
        let mut next = Micros::MAX;
        if let Some(oldest) = self.requests.oldest_write_at() {
            next = oldest + limit_us;
        }
        let has_only_writes =
            self.requests.has_only_writes() && self.lessor.is_idle() && self.watches.is_empty();
        if !has_only_writes {
            let request = self.requests.next_deadline(limit_us);
            let scan = self.lessor.next_scan_at();
            let watchers = self.watches.next_at();
            let deadlines = [request, scan, watchers].into_iter().flatten();
            next = deadlines.fold(next, Micros::min);
        }
        if next < self.wake_at.unwrap_or(Micros::MAX) {
            self.wake_at = Some(next);
            host.wake_at(next);
        }
    }
}

/// Special cases: learners, a full database and broken rules.
impl Server {
    /// Whether a learner serves a request (`api/v3rpc/interceptor.go`; `api/v3rpc/util.go`,
    /// `isRPCSupportedForLearner`).
    fn serves_as_learner(&self, request: &Request) -> bool {
        match request {
            Request::Status(_) => true,
            Request::Range(range) => range.serializable,
            Request::Snapshot(_) => self.identity.behaviour.has(Change::SnapshotOfLearner),
            _ => false,
        }
    }

    /// The result that a write would have at the leader if it were applied now ([`BrokenRule::AnswerEarly`]).
    fn execute_speculatively(
        &mut self,
        request: &InternalRaftRequest,
        host: &mut Host<'_>,
    ) -> Option<Result<Response, Error>> {
        let operation = request.operation.as_ref()?;
        let is_write = matches!(
            operation,
            Operation::Put(_) | Operation::DeleteRange(_) | Operation::Txn(_)
        );
        if !is_write || !self.raft.is_leader() {
            return None;
        }
        let catalog = self.catalog.clone();
        let (_, executed) = self.execute(operation, host);
        let result = executed.map(|response| self.with_header(response));
        self.catalog = catalog;
        Some(result)
    }

    /// Whether the quota allows the catalog to grow by `cost_bytes` (`storage/quota.go`,
    /// `Available`).
    pub(super) fn is_within_quota(&self, cost_bytes: Option<u64>) -> bool {
        let quota_bytes = self.identity.options.quota_bytes;
        cost_bytes.is_none_or(|bytes| self.db_size_bytes + bytes < quota_bytes)
    }

    /// Raises the NOSPACE alarm for this member (`api/v3rpc/quota.go`, `quotaAlarmer`). The request
    /// that exceeds the quota fails once the alarm is applied.
    pub(super) fn raise_no_space_alarm(&mut self, request: Option<RequestId>, now: Micros) {
        let alarm = Operation::Alarm(AlarmRequest {
            action: AlarmAction::Activate.into(),
            member_id: self.cluster.member_id(),
            alarm: AlarmType::NoSpace.into(),
        });
        let id = self.requests.next_id();
        let alarm = InternalRaftRequest::new(id, alarm).encode_to_vec();
        let Some(request) = request else {
            // If the proposal is dropped, the next write raises the alarm.
            self.raft.propose(alarm);
            return;
        };
        let waiter = Waiter {
            error: Some(Error::NoSpace),
            ..Waiter::new(request)
        };
        let proposal = Proposal::Request(alarm);
        self.requests.queue_proposal(id, proposal, waiter, now);
    }
}

/// Whether a request needs the newest state but no log entry. An authentication starts with such a
/// read, of the password.
fn is_read(request: &Request) -> bool {
    match request {
        Request::Txn(txn) => txn.is_read_only(),
        request => matches!(
            request,
            Request::Range(_) | Request::MemberList(_) | Request::Authenticate(_)
        ),
    }
}

/// Whether a read may be served from the member's present state.
fn is_serializable(request: &Request) -> bool {
    match request {
        Request::Range(range) => range.serializable,
        Request::Txn(txn) => txn.is_serializable(),
        Request::MemberList(list) => !list.linearizable,
        _ => false,
    }
}
