//! Calls about leases that only the leader can answer.
//!
//! Only the leader knows how much time a lease has left, so another member forwards the call to it.
//! etcd does that by HTTP (`lease/leasehttp/http.go`). Here calls go over the simulated network, in
//! the raft crate's messages, with two message types that the crate uses only locally.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::eraftpb::{Message, MessageType};

use glassraft_base::etcd_api::{Request, ResponseHeader};
use glassraft_base::{Micros, RequestId};

/// The pause before an unanswered call is sent again, in µs. (In etcd, TCP retransmits it.)
pub(crate) const RETRY_US: Micros = 500_000;

/// The pause before a refused call is sent again, in µs.
pub(crate) const REFUSED_RETRY_US: Micros = 50_000;

/// A member asks the leader about a lease.
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct LeaseRequest {
    /// The caller's identifier of the call.
    #[prost(uint64, tag = "1")]
    pub(crate) call: u64,
    #[prost(int64, tag = "2")]
    pub(crate) lease: i64,
    /// Whether to renew the lease.
    #[prost(bool, tag = "3")]
    pub(crate) renew: bool,
    /// Whether to return the lease's keys.
    #[prost(bool, tag = "4")]
    pub(crate) keys: bool,
}

impl LeaseRequest {
    /// The call of a client's request.
    pub(crate) fn new(call: u64, request: &Request) -> Self {
        let (lease, renew, keys) = match request {
            Request::LeaseKeepAlive(request) => (request.id, true, false),
            Request::LeaseTimeToLive(request) => (request.id, false, request.keys),
            _ => (0, false, false),
        };
        Self {
            call,
            lease,
            renew,
            keys,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub(crate) enum LeaseOutcome {
    Found = 0,
    NotFound = 1,
    /// The member does not lead, or too many requests wait there.
    Refused = 2,
}

/// The response to a [`LeaseRequest`].
#[derive(Clone, PartialEq, prost::Message)]
pub(crate) struct LeaseResponse {
    #[prost(uint64, tag = "1")]
    pub(crate) call: u64,
    #[prost(enumeration = "LeaseOutcome", tag = "2")]
    pub(crate) outcome: i32,
    /// The time that the lease has left, in seconds.
    #[prost(int64, tag = "3")]
    pub(crate) ttl: i64,
    /// The time to live that the lease was granted, in seconds.
    #[prost(int64, tag = "4")]
    pub(crate) granted_ttl: i64,
    #[prost(bytes = "bytes", repeated, tag = "5")]
    pub(crate) keys: Vec<Bytes>,
}

impl LeaseResponse {
    /// A response without a lease.
    pub(crate) fn without_lease(outcome: LeaseOutcome) -> Self {
        Self {
            outcome: outcome.into(),
            ..Self::default()
        }
    }
}

/// A message between members with a lease request or response.
pub(crate) fn lease_message(
    from: u64,
    to: u64,
    message_type: MessageType,
    content: &impl prost::Message,
) -> Message {
    let mut message = Message {
        from,
        to,
        context: content.encode_to_vec().into(),
        ..Message::default()
    };
    message.set_msg_type(message_type);
    message
}

/// Who waits for the response to a call.
#[derive(Clone, Debug)]
pub(crate) enum LeaseCaller {
    /// A client of this member.
    Client(LeaseClient),
    /// Another member, with its identifier of the call.
    Peer { node: u64, call: u64 },
}

/// A client that keeps a lease alive or asks for its time to live.
#[derive(Clone, Debug)]
pub(crate) struct LeaseClient {
    pub(crate) id: RequestId,
    pub(crate) request: Request,
    /// The response header as of the request.
    pub(crate) header: ResponseHeader,
    pub(crate) started_at: Micros,
}

#[derive(Clone, Debug)]
struct ForwardedCall {
    client: LeaseClient,
    /// When to send the call, for the first time or again.
    send_at: Micros,
}

/// The calls that wait at a member.
#[derive(Clone, Debug, Default)]
pub(crate) struct LeaseCalls {
    /// Calls of this member's clients that the leader has to answer, by identifier.
    forwarded: BTreeMap<u64, ForwardedCall>,
    /// At the leader, keep-alives of leases that have expired and are not revoked yet.
    awaiting_revocation: Vec<(LeaseCaller, i64)>,
}

/// The next step of a forwarded call that is due.
#[derive(Debug)]
pub(crate) enum DueLeaseCall {
    Send(u64),
    /// The call's time limit has passed.
    Expire(LeaseClient),
}

impl LeaseCalls {
    /// The number of clients and members that wait.
    pub(crate) fn waiting(&self) -> usize {
        self.forwarded.len() + self.awaiting_revocation.len()
    }

    /// Whether there are no forwarded calls.
    pub(crate) fn is_empty(&self) -> bool {
        self.forwarded.is_empty()
    }

    /// Adds a call for the leader, to be sent at once.
    pub(crate) fn forward(&mut self, call: u64, client: LeaseClient) {
        let forwarded = ForwardedCall { client, send_at: 0 };
        self.forwarded.insert(call, forwarded);
    }

    pub(crate) fn get(&self, call: u64) -> Option<&LeaseClient> {
        self.forwarded.get(&call).map(|call| &call.client)
    }

    /// Sets when to send a call again, if it is not answered before.
    pub(crate) fn retry_at(&mut self, call: u64, at: Micros) {
        if let Some(call) = self.forwarded.get_mut(&call) {
            call.send_at = at;
        }
    }

    /// Removes a call that was answered. `None` if its client has given up.
    pub(crate) fn take(&mut self, call: u64) -> Option<LeaseClient> {
        self.forwarded.remove(&call).map(|call| call.client)
    }

    /// The next call that is due. After sending it, call [`LeaseCalls::retry_at`].
    pub(crate) fn next_due(&mut self, now: Micros, limit_us: Micros) -> Option<DueLeaseCall> {
        let is_over = |call: &ForwardedCall| call.client.started_at + limit_us <= now;
        let is_due = |call: &ForwardedCall| is_over(call) || call.send_at <= now;
        let (&id, call) = self.forwarded.iter().find(|(_, call)| is_due(call))?;
        if is_over(call) {
            self.take(id).map(DueLeaseCall::Expire)
        } else {
            Some(DueLeaseCall::Send(id))
        }
    }

    /// When the next call is due.
    pub(crate) fn next_at(&self, limit_us: Micros) -> Option<Micros> {
        let calls = self.forwarded.values();
        let times = calls.map(|call| call.send_at.min(call.client.started_at + limit_us));
        times.min()
    }

    /// Lets a keep-alive wait until an expired lease is revoked.
    pub(crate) fn await_revocation(&mut self, caller: LeaseCaller, lease: i64) {
        self.awaiting_revocation.push((caller, lease));
    }

    /// Takes the keep-alives that wait for the revocation of a lease; of all leases for `None`.
    pub(crate) fn take_awaiting_revocation(&mut self, lease: Option<i64>) -> Vec<LeaseCaller> {
        let is_taken = |awaited: i64| lease.is_none_or(|lease| lease == awaited);
        self.awaiting_revocation
            .extract_if(.., |(_, awaited)| is_taken(*awaited))
            .map(|(caller, _)| caller)
            .collect()
    }

    /// Removes the call of a client that has given up.
    pub(crate) fn cancel(&mut self, request: RequestId) {
        let mut calls = self.forwarded.iter();
        if let Some((&id, _)) = calls.find(|(_, call)| call.client.id == request) {
            self.forwarded.remove(&id);
        }
        self.awaiting_revocation.retain(|(caller, _)| match caller {
            LeaseCaller::Client(client) => client.id != request,
            LeaseCaller::Peer { .. } => true,
        });
    }
}
