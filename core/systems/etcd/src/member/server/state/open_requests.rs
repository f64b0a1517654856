//! The requests that wait at a member, and their time limits. A crash loses them.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use raft::eraftpb::ConfChange;

use super::lease_calls::LeaseCalls;
use crate::Host;
use crate::clients::respond;
use glassraft_base::etcd_api::{AuthenticateRequest, Error, Request, Response};
use glassraft_base::{Micros, NodeId, RequestId};

/// The maximum number of requests that wait at one member; more are refused with etcd's "too many
/// requests".
const MAX_WAITING: usize = 5_000;

/// The pause before a member requests the read index again, in µs (`etcdserver/v3_server.go`,
/// `readIndexRetryTime`).
pub(crate) const READ_INDEX_RETRY_US: Micros = 500_000;

/// A client's request, as it arrives.
#[derive(Clone, Debug)]
pub(crate) struct IncomingRequest {
    pub(crate) id: RequestId,
    pub(crate) request: Rc<Request>,
    /// The client's token; may be empty.
    pub(crate) token: String,
}

/// A proposal to the raft crate.
#[derive(Clone, Debug)]
pub(crate) enum Proposal {
    /// An encoded `InternalRaftRequest`.
    Request(Vec<u8>),
    ConfChange(Box<ConfChange>),
}

/// The client that waits for a proposal to be applied.
#[derive(Clone, Debug)]
pub(crate) struct Waiter {
    pub(crate) request: RequestId,
    /// The error that the client gets whatever the result is.
    pub(crate) error: Option<Error>,
    /// For an authentication, the request and the auth revision at which its password was checked.
    pub(crate) login: Option<Rc<(AuthenticateRequest, u64)>>,
}

impl Waiter {
    pub(crate) fn new(request: RequestId) -> Self {
        Self {
            request,
            error: None,
            login: None,
        }
    }

    pub(crate) fn respond(self, result: Result<Response, Error>, host: &mut Host<'_>) {
        respond(host, self.request, self.error.map_or(result, Err));
    }
}

#[derive(Clone, Debug)]
struct WaitingWrite {
    waiter: Waiter,
    started_at: Micros,
}

/// Reads that wait for the same read index.
#[derive(Clone, Debug)]
struct ReadIndexBatch {
    /// Identifies the batch in the raft crate's response.
    context: u64,
    reads: Vec<IncomingRequest>,
    started_at: Micros,
    retry_at: Micros,
}

/// All requests that wait at a member.
#[derive(Clone, Debug)]
pub(crate) struct OpenRequests {
    next_id: u64,
    /// Proposals that are not applied yet, by identifier and so by age.
    writes: BTreeMap<u64, WaitingWrite>,
    /// Proposals that wait for a leader.
    queued_proposals: VecDeque<(u64, Proposal)>,
    /// Reads for the next batch.
    queued_reads: Vec<IncomingRequest>,
    /// The batch whose read index was requested; one at a time.
    read_index_batch: Option<ReadIndexBatch>,
    /// Reads that wait until their read index is applied.
    confirmed_reads: Vec<(u64, IncomingRequest)>,
    /// Requests that wait until the entry that created their token is applied.
    awaiting_token: Vec<(u64, IncomingRequest)>,
    pub(crate) lease_calls: LeaseCalls,
    /// Leadership transfers to a node.
    transfers: Vec<(RequestId, NodeId)>,
}

/// The requests whose time limit has passed.
#[derive(Debug, Default)]
pub(crate) struct Overdue {
    /// Proposed writes, and reads, with the time at which they started.
    pub(crate) expired: Vec<(Waiter, Micros)>,
    /// Writes that were never proposed, because there was no leader.
    pub(crate) unproposed: Vec<Waiter>,
    /// The batch whose read index is to be requested again.
    pub(crate) retry_read_index: Option<u64>,
}

impl OpenRequests {
    /// Starts without open requests. The first proposal will have the identifier `first_id`.
    pub(crate) fn new(first_id: u64) -> Self {
        Self {
            next_id: first_id,
            writes: BTreeMap::new(),
            queued_proposals: VecDeque::new(),
            queued_reads: Vec::new(),
            read_index_batch: None,
            confirmed_reads: Vec::new(),
            awaiting_token: Vec::new(),
            lease_calls: LeaseCalls::default(),
            transfers: Vec::new(),
        }
    }

    /// An identifier for a proposal, a read index or a lease call.
    pub(crate) fn next_id(&mut self) -> u64 {
        let id = self.next_id;
        self.next_id += 1;
        id
    }

    /// Checks that the node has not reached its limit of waiting requests.
    ///
    /// # Errors
    /// Too many requests wait already.
    pub(crate) fn check_limit(&self) -> Result<(), Error> {
        let batch = self.read_index_batch.as_ref();
        let waiting = self.writes.len()
            + self.queued_reads.len()
            + batch.map_or(0, |batch| batch.reads.len())
            + self.confirmed_reads.len()
            + self.awaiting_token.len()
            + self.lease_calls.waiting()
            + self.transfers.len();
        if waiting >= MAX_WAITING {
            return Err(Error::TooManyRequests);
        }
        Ok(())
    }

    /// Queues a proposal until there is a leader. `waiter` gets its result.
    pub(crate) fn queue_proposal(
        &mut self,
        id: u64,
        proposal: Proposal,
        waiter: Waiter,
        started_at: Micros,
    ) {
        self.writes.insert(id, WaitingWrite { waiter, started_at });
        self.queued_proposals.push_back((id, proposal));
    }

    pub(crate) fn has_queued_proposals(&self) -> bool {
        !self.queued_proposals.is_empty()
    }

    pub(crate) fn take_queued_proposals(&mut self) -> VecDeque<(u64, Proposal)> {
        std::mem::take(&mut self.queued_proposals)
    }

    /// Removes a proposal that was applied or refused. `None` if its client does not wait at this
    /// member.
    pub(crate) fn take_write(&mut self, id: u64) -> Option<Waiter> {
        self.writes.remove(&id).map(|write| write.waiter)
    }

    /// Lets a client wait until `to` is the leader.
    pub(crate) fn await_transfer(&mut self, request: RequestId, to: NodeId) {
        self.transfers.push((request, to));
    }

    /// Takes the transfers to the new leader.
    pub(crate) fn end_transfers(&mut self, leader: NodeId) -> Vec<RequestId> {
        let ended = self.transfers.extract_if(.., |(_, to)| *to == leader);
        ended.map(|(request, _)| request).collect()
    }

    /// Lets a request wait until the entry at `index` is applied, which created its token.
    pub(crate) fn await_token(&mut self, index: u64, request: IncomingRequest) {
        self.awaiting_token.push((index, request));
    }

    /// Takes the requests whose tokens are known at this applied index.
    pub(crate) fn take_with_known_token(&mut self, applied: u64) -> Vec<IncomingRequest> {
        take_applied(&mut self.awaiting_token, applied)
    }

    pub(crate) fn queue_read(&mut self, read: IncomingRequest) {
        self.queued_reads.push(read);
    }

    /// Makes a batch of the queued reads, unless there are none or another batch waits. Returns the
    /// context to request its read index with.
    pub(crate) fn start_read_index_batch(&mut self, now: Micros) -> Option<u64> {
        if self.read_index_batch.is_some() || self.queued_reads.is_empty() {
            return None;
        }
        let context = self.next_id();
        self.read_index_batch = Some(ReadIndexBatch {
            context,
            reads: std::mem::take(&mut self.queued_reads),
            started_at: now,
            retry_at: now + READ_INDEX_RETRY_US,
        });
        Some(context)
    }

    /// Confirms the reads of a batch with their read index. It ignores responses to former batches.
    pub(crate) fn confirm_reads(&mut self, context: u64, index: u64) {
        let batch = &mut self.read_index_batch;
        if let Some(batch) = batch.take_if(|batch| batch.context == context) {
            let reads = batch.reads.into_iter();
            self.confirmed_reads.extend(reads.map(|read| (index, read)));
        }
    }

    /// Takes the confirmed reads that can be served at this applied index.
    pub(crate) fn take_ready_reads(&mut self, applied: u64) -> Vec<IncomingRequest> {
        take_applied(&mut self.confirmed_reads, applied)
    }

    /// Takes the reads that wait for a read index of the former leader.
    pub(crate) fn fail_read_index_batch(&mut self) -> Vec<RequestId> {
        let reads = self
            .read_index_batch
            .take()
            .map(|batch| batch.reads)
            .unwrap_or_default();
        reads.into_iter().map(|read| read.id).collect()
    }

    /// Removes the request of a client that has given up. Returns whether it was a write that had
    /// not been proposed, and so will never take effect.
    pub(crate) fn cancel(&mut self, request: RequestId) -> bool {
        self.queued_reads.retain(|read| read.id != request);
        self.awaiting_token.retain(|(_, read)| read.id != request);
        self.transfers.retain(|(id, _)| *id != request);
        self.lease_calls.cancel(request);
        self.confirmed_reads.retain(|(_, read)| read.id != request);
        if let Some(batch) = &mut self.read_index_batch {
            batch.reads.retain(|read| read.id != request);
        }
        let mut writes = self.writes.iter();
        let write = writes.find(|(_, write)| write.waiter.request == request);
        let Some((&id, _)) = write else {
            return false;
        };
        self.writes.remove(&id);
        self.remove_queued_proposal(id)
    }

    fn remove_queued_proposal(&mut self, id: u64) -> bool {
        let before = self.queued_proposals.len();
        self.queued_proposals.retain(|(queued, _)| *queued != id);
        self.queued_proposals.len() < before
    }

    /// Takes the requests that have waited for `limit_us`.
    pub(crate) fn take_overdue(&mut self, now: Micros, limit_us: Micros) -> Overdue {
        let mut overdue = Overdue::default();
        while let Some((_, oldest)) = self.writes.first_key_value()
            && oldest.started_at + limit_us <= now
            && let Some((id, write)) = self.writes.pop_first()
        {
            if self.remove_queued_proposal(id) {
                overdue.unproposed.push(write.waiter);
            } else {
                overdue.expired.push((write.waiter, write.started_at));
            }
        }
        let batch = &mut self.read_index_batch;
        if let Some(batch) = batch.take_if(|batch| batch.started_at + limit_us <= now) {
            let reads = batch.reads.into_iter();
            let expired = reads.map(|read| (Waiter::new(read.id), batch.started_at));
            overdue.expired.extend(expired);
        }
        if let Some(batch) = batch
            && batch.retry_at <= now
        {
            batch.retry_at = now + READ_INDEX_RETRY_US;
            overdue.retry_read_index = Some(batch.context);
        }
        overdue
    }

    /// When the oldest write started.
    pub(crate) fn oldest_write_at(&self) -> Option<Micros> {
        self.writes
            .first_key_value()
            .map(|(_, write)| write.started_at)
    }

    /// Whether no request has a time limit to watch.
    #[inline]
    pub(crate) fn is_idle(&self) -> bool {
        self.writes.is_empty() && self.has_only_writes()
    }

    /// Whether no request but writes has a time limit to watch.
    #[inline]
    pub(crate) fn has_only_writes(&self) -> bool {
        self.read_index_batch.is_none() && self.lease_calls.is_empty()
    }

    /// The next time limit of a request that is not a write.
    pub(crate) fn next_deadline(&self, limit_us: Micros) -> Option<Micros> {
        let read = self.read_index_batch.as_ref().map(|batch| batch.retry_at);
        let call = self.lease_calls.next_at(limit_us);
        read.into_iter().chain(call).min()
    }
}

/// Takes the requests that wait for an index up to `applied`.
fn take_applied(waiting: &mut Vec<(u64, IncomingRequest)>, applied: u64) -> Vec<IncomingRequest> {
    if waiting.is_empty() {
        return Vec::new();
    }
    let ready = waiting.extract_if(.., |(index, _)| *index <= applied);
    ready.map(|(_, request)| request).collect()
}
