//! The requests that have not ended.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::etcd_api::{Code, Error, Request};
use glassraft_base::{Behaviour, Change, Micros, NodeId, RequestId};
use glassraft_world::EventId;

use super::connection::{Connection, Endpoints};

/// The limit of requests that have not ended.
pub(crate) const MAX_REQUESTS: usize = 10_000;

/// gRPC's connection backoff, without its jitter: the first pause, the growth of each further
/// one, and the longest.
pub(crate) const FIRST_CONNECT_PAUSE_US: Micros = 1_000_000;
const CONNECT_PAUSE_GROWTH_TENTHS: Micros = 16;
const MAX_CONNECT_PAUSE_US: Micros = 120_000_000;

/// The pause before a request is repeated (`client/v3/options.go`, `defaultBackoffWaitBetween`).
pub(crate) const RETRY_PAUSE_US: Micros = 25_000;

/// The maximum number of attempts to send a request (`client/v3/options.go`, `defaultUnaryMaxRetries`).
const MAX_ATTEMPTS: u32 = 100;

/// The pause between attempts to connect that follows one of `pause_us`.
pub(crate) fn next_connect_pause(pause_us: Micros) -> Micros {
    let next = pause_us * CONNECT_PAUSE_GROWTH_TENTHS / 10;
    next.min(MAX_CONNECT_PAUSE_US)
}

/// How the client of a request or stream differs from a simulated client without a token.
#[derive(Clone, Debug, Default)]
pub(crate) struct Caller {
    /// The auth token.
    pub(crate) token: Option<Rc<str>>,
    /// Whether the client is outside of the simulation, and gets each error as the node sends it.
    pub(crate) is_external: bool,
    /// Whether the client wants an error if the node knows no leader.
    pub(crate) requires_leader: bool,
    pub(crate) endpoints: Endpoints,
    /// The broken stream that waits for this request, which is a login.
    pub(crate) logs_in_for: Option<RequestId>,
}

#[derive(Clone, Debug)]
pub(crate) struct PendingRequest {
    pub(crate) node: NodeId,
    pub(crate) request: Rc<Request>,
    /// The event that started the request: the cause of its retries and of its timeout.
    pub(crate) requested: EventId,
    /// The number of the client, if it belongs to the workload.
    pub(crate) client: Option<u32>,
    pub(crate) caller: Caller,
    /// Whether the node has the request now.
    is_sent: bool,
    /// Whether an earlier attempt may have been executed.
    has_unknown_attempt: bool,
    failed_attempts: u32,
    pub(super) connection: Connection,
    connect_pause_us: Micros,
}

impl PendingRequest {
    pub(crate) fn new(
        node: NodeId,
        request: Rc<Request>,
        requested: EventId,
        client: Option<u32>,
        caller: Caller,
    ) -> Self {
        Self {
            node,
            request,
            requested,
            client,
            caller,
            is_sent: false,
            has_unknown_attempt: false,
            failed_attempts: 0,
            connection: Connection::default(),
            connect_pause_us: FIRST_CONNECT_PAUSE_US,
        }
    }

    pub(crate) fn is_sent(&self) -> bool {
        self.is_sent
    }

    /// Whether the request may change the catalog although its client gets no response.
    pub(crate) fn may_take_effect(&self) -> bool {
        (self.is_sent || self.has_unknown_attempt) && !self.request.is_read()
    }

    /// Whether the request may have changed the catalog, or still may, although its last attempt ended with this error.
    pub(crate) fn has_unknown_outcome(&self, error: &Error, behaviour: Behaviour) -> bool {
        let may_follow_attempt = self.has_unknown_attempt && behaviour.has(Change::ClientRetries);
        self.may_take_effect() && (error.outcome_unknown() || may_follow_attempt)
    }

    /// Whether the client sends the request again after an error (`client/v3/retry_interceptor.go`). It has time left,
    /// or the request would have ended.
    fn is_repeated_after(&self, error: &Error, behaviour: Behaviour) -> bool {
        if self.caller.is_external {
            return false;
        }
        if !behaviour.has(Change::ClientRetries) {
            let is_repeatable =
                self.request.is_repeatable() || matches!(*self.request, Request::AuthStatus(_));
            return is_repeatable && error.code() == Code::Unavailable;
        }
        // `KeepAliveOnce` in `client/v3/lease.go` repeats only after errors of the connection.
        if behaviour.has(Change::LeaderlessCalls)
            && self.client.is_none()
            && matches!(
                (&*self.request, error),
                (Request::LeaseKeepAlive(_), Error::NoLeader | Error::Timeout)
            )
        {
            return false;
        }
        let is_repeated = match error.code() {
            // The time limit of the member, not of the client. The member reports it only if nothing was executed.
            Code::DeadlineExceeded | Code::Canceled => true,
            Code::Unavailable => self.request.is_repeatable(),
            _ => *error == Error::NotSupportedForLearner && self.caller.endpoints.are_several(),
        };
        is_repeated && self.failed_attempts + 1 < MAX_ATTEMPTS
    }
}

/// The reaction of a client to an error.
#[derive(Debug)]
pub(crate) enum RetryDecision {
    RetryAfter(Micros),
    Fail(Error),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct ClientRequests {
    pending: BTreeMap<RequestId, PendingRequest>,
    last_id: u64,
}

impl ClientRequests {
    pub(crate) fn is_full(&self) -> bool {
        self.pending.len() >= MAX_REQUESTS
    }

    /// The number of a new request or stream.
    pub(crate) fn next_id(&mut self) -> RequestId {
        self.last_id += 1;
        RequestId(self.last_id)
    }

    pub(crate) fn insert(&mut self, id: RequestId, request: PendingRequest) {
        self.pending.insert(id, request);
    }

    pub(crate) fn get(&self, id: RequestId) -> Option<&PendingRequest> {
        self.pending.get(&id)
    }

    pub(crate) fn get_mut(&mut self, id: RequestId) -> Option<&mut PendingRequest> {
        self.pending.get_mut(&id)
    }

    pub(crate) fn remove(&mut self, id: RequestId) -> Option<PendingRequest> {
        self.pending.remove(&id)
    }

    pub(crate) fn mark_sent(&mut self, id: RequestId) {
        if let Some(request) = self.pending.get_mut(&id) {
            request.is_sent = true;
        }
    }

    /// Marks a request that its node dropped before it could take effect.
    pub(crate) fn mark_dropped(&mut self, id: RequestId) {
        if let Some(request) = self.pending.get_mut(&id) {
            request.is_sent = false;
        }
    }

    /// The pause before the next attempt to connect to an unreachable node; `None` if the client does
    /// not try again.
    pub(crate) fn take_connect_pause(&mut self, id: RequestId) -> Option<Micros> {
        let request = self.pending.get_mut(&id)?;
        if request.caller.is_external {
            return None;
        }
        let pause_us = request.connect_pause_us;
        request.connect_pause_us = next_connect_pause(pause_us);
        Some(pause_us)
    }

    /// Decides whether a client repeats its request after an error.
    pub(crate) fn on_failure(
        &mut self,
        id: RequestId,
        error: Error,
        behaviour: Behaviour,
    ) -> Option<RetryDecision> {
        let request = self.pending.get_mut(&id)?;
        if !request.is_repeated_after(&error, behaviour) {
            return Some(RetryDecision::Fail(error));
        }
        request.has_unknown_attempt |= error.outcome_unknown();
        request.is_sent = false;
        request.failed_attempts += 1;
        if behaviour.has(Change::ClientRetries) {
            request.connection.fail(&error);
        }
        Some(RetryDecision::RetryAfter(RETRY_PAUSE_US))
    }

    /// The requests that a node has, in the order in which they started.
    pub(crate) fn sent_to(&self, node: NodeId) -> Vec<RequestId> {
        let sent = self
            .pending
            .iter()
            .filter(|(_, request)| request.node == node && request.is_sent);
        sent.map(|(id, _)| *id).collect()
    }
}
