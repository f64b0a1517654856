//! The state of an open stream.

use std::collections::BTreeMap;

use crate::clients::connection::Connection;
use crate::clients::pending_requests::{
    Caller, FIRST_CONNECT_PAUSE_US, RETRY_PAUSE_US, next_connect_pause,
};
use glassraft_base::etcd_api::{Code, Error, StreamRequest, StreamResponse};
use glassraft_base::{Behaviour, Change, Micros, NodeId, RequestId};
use glassraft_world::{CallKind, EventId};

use super::lease_keepalive::CHECK_INTERVAL_US;
use super::{ClientLeases, ClientWatchers};

/// The limit of streams at one node.
pub(crate) const MAX_STREAMS: usize = 1_000;

/// The limit of watchers or leases on one stream.
pub(crate) const MAX_ON_STREAM: usize = 1_000;

/// After how many checks without a leader a member ends the streams that require one
/// (`etcdserver/api/v3rpc/interceptor.go`, `maxNoLeaderCnt`). A check follows each election timeout.
const MAX_LEADERLESS_CHECKS: u32 = 3;

pub(crate) type ClientStreams = BTreeMap<RequestId, ClientStream>;

#[derive(Clone, Debug)]
enum StreamState {
    Watch(ClientWatchers),
    KeepAlive(ClientLeases),
}

#[derive(Clone, Debug)]
pub(crate) struct ClientStream {
    pub(crate) node: NodeId,
    pub(crate) caller: Caller,
    /// The cause of the client's next reconnection or keep-alive request.
    pub(crate) cause: EventId,
    pub(crate) is_connected: bool,
    pub(crate) connection: Connection,
    /// The node at which the client has logged in since the stream broke.
    pub(crate) logged_in_at: Option<NodeId>,
    /// What arrived since the client's process paused; `None` while it runs.
    pub(crate) backlog: Option<Vec<Result<StreamResponse, Error>>>,
    /// The time of the valid timer in the queue. Timers for other times are obsolete.
    pub(crate) timer_at: Option<Micros>,
    /// When the client tries to connect; `None` while it is connected or logs in.
    pub(crate) reconnect_at: Option<Micros>,
    reconnect_pause_us: Micros,
    /// When the member checks next whether it knows a leader, if the client requires one.
    leader_check_at: Option<Micros>,
    /// The number of checks since the member knew a leader.
    leaderless_checks: u32,
    state: StreamState,
}

impl ClientStream {
    /// A stream that is not connected yet. The first request decides its kind.
    pub(crate) fn new(
        node: NodeId,
        caller: Caller,
        now: Micros,
        opened: EventId,
        first: &StreamRequest,
    ) -> Self {
        Self {
            node,
            leader_check_at: caller.requires_leader.then_some(now),
            leaderless_checks: 0,
            caller,
            cause: opened,
            is_connected: false,
            connection: Connection::default(),
            logged_in_at: None,
            backlog: None,
            timer_at: None,
            reconnect_at: None,
            reconnect_pause_us: FIRST_CONNECT_PAUSE_US,
            state: match first {
                StreamRequest::Watch(_) => StreamState::Watch(ClientWatchers::default()),
                StreamRequest::LeaseKeepAlive(_) => StreamState::KeepAlive(ClientLeases::new(now)),
            },
        }
    }

    pub(crate) fn kind(&self) -> CallKind {
        match self.state {
            StreamState::Watch(_) => CallKind::Watch,
            StreamState::KeepAlive(_) => CallKind::KeepAlive,
        }
    }

    /// Whether a request is of the kind of the stream.
    pub(crate) fn accepts(&self, request: &StreamRequest) -> bool {
        matches!(
            (&self.state, request),
            (StreamState::Watch(_), StreamRequest::Watch(_))
                | (StreamState::KeepAlive(_), StreamRequest::LeaseKeepAlive(_))
        )
    }

    /// Whether the stream has [`MAX_ON_STREAM`] watchers, or leases that have not expired.
    pub(crate) fn is_full(&self, now: Micros) -> bool {
        let count = match &self.state {
            StreamState::Watch(watchers) => watchers.len(),
            StreamState::KeepAlive(leases) => leases.alive(now).count(),
        };
        count >= MAX_ON_STREAM
    }

    /// Whether the client keeps this lease alive.
    pub(crate) fn keeps_alive(&self, lease: i64) -> bool {
        match &self.state {
            StreamState::Watch(_) => false,
            StreamState::KeepAlive(leases) => leases.contains(lease),
        }
    }

    pub(crate) fn is_leader_check_due(&self, now: Micros) -> bool {
        self.leader_check_at.is_some_and(|at| at <= now)
    }

    /// Records a check of the member for a leader. Returns whether the stream stays open.
    pub(crate) fn check_leader(
        &mut self,
        now: Micros,
        interval_us: Micros,
        knows_leader: bool,
    ) -> bool {
        self.leader_check_at = Some(now.saturating_add(interval_us));
        self.leaderless_checks = if knows_leader {
            0
        } else {
            self.leaderless_checks + 1
        };
        self.leaderless_checks < MAX_LEADERLESS_CHECKS
    }

    /// Records a request of the user.
    pub(crate) fn on_request(&mut self, now: Micros, request: &StreamRequest) {
        match (&mut self.state, request) {
            (StreamState::Watch(watchers), StreamRequest::Watch(request)) => {
                watchers.on_request(self.is_connected, request);
            }
            (StreamState::KeepAlive(leases), StreamRequest::LeaseKeepAlive(request)) => {
                if self.caller.is_external {
                    // An external client does not say which leases it has given up.
                    leases.remove_expired(now);
                }
                leases.on_request(now, self.is_connected, request.id);
            }
            _ => {}
        }
    }

    /// Records a response, which the event `received` reports. Returns whether the client
    /// closes the stream because no lease is left to keep alive.
    pub(crate) fn on_response(
        &mut self,
        now: Micros,
        received: EventId,
        response: &StreamResponse,
    ) -> bool {
        self.connection.heard_at = now;
        match (&mut self.state, response) {
            (StreamState::Watch(watchers), StreamResponse::Watch(response)) => {
                watchers.on_response(response);
                false
            }
            (StreamState::KeepAlive(leases), StreamResponse::LeaseKeepAlive(response)) => {
                self.cause = received;
                leases.on_response(now, response) && !self.caller.is_external
            }
            _ => false,
        }
    }

    /// Whether an error of the node ends the stream. A watching client connects again only
    /// after temporary errors (`client/v3/watch.go`, `isHaltErr`), a client that keeps leases
    /// alive after every error. (If its only endpoint is a learner, etcd's client asks that in vain until the lease has expired.)
    pub(crate) fn is_fatal(&self, error: &Error) -> bool {
        match self.state {
            _ if self.caller.is_external => true,
            _ if *error == Error::NotSupportedForLearner => {
                self.kind() == CallKind::Watch || !self.caller.endpoints.are_several()
            }
            StreamState::Watch(_) => error.code() != Code::Unavailable,
            StreamState::KeepAlive(_) => false,
        }
    }

    pub(crate) fn on_connect(&mut self, node: NodeId, connection: Connection) {
        self.node = node;
        self.connection = connection;
        self.logged_in_at = None;
        // Renewals require a leader (`NewLeaseFromLeaseClient`), so that a client leaves a member that is cut off.
        if self.kind() == CallKind::KeepAlive && self.caller.endpoints.are_several() {
            self.leader_check_at = Some(connection.heard_at);
            self.leaderless_checks = 0;
        }
        self.is_connected = true;
        self.reconnect_at = None;
        self.reconnect_pause_us = FIRST_CONNECT_PAUSE_US;
    }

    /// Handles the end of a connection. The client has to wait for gRPC's backoff only if it has lost its only node.
    pub(crate) fn on_disconnect(&mut self, now: Micros, cause: EventId, is_node_reachable: bool) {
        self.cause = cause;
        self.is_connected = false;
        self.leader_check_at = None;
        self.reconnect_pause_us = FIRST_CONNECT_PAUSE_US;
        match &mut self.state {
            StreamState::Watch(watchers) => watchers.on_disconnect(),
            StreamState::KeepAlive(leases) => leases.on_disconnect(),
        }
        let has_other_nodes = self.caller.endpoints.are_several();
        if has_other_nodes && self.kind() == CallKind::Watch {
            self.reconnect_at = Some(now.saturating_add(RETRY_PAUSE_US));
        } else if has_other_nodes || is_node_reachable {
            self.reconnect_at = Some(now.saturating_add(CHECK_INTERVAL_US));
        } else {
            self.schedule_reconnect(now);
        }
    }

    /// Discards what a paused client has not read when its connection breaks. It would take that for responses on its next
    /// connection, which sends the changes again anyway.
    pub(crate) fn discard_unread(&mut self, behaviour: Behaviour) {
        let is_discarded = self.caller.endpoints.dial().is_some()
            || self.kind() == CallKind::Watch && behaviour.has(Change::NoStaleWatchResponses);
        if is_discarded && let Some(unread) = &mut self.backlog {
            unread.clear();
        }
    }

    /// Schedules the next attempt to connect to an unreachable node.
    pub(crate) fn schedule_reconnect(&mut self, now: Micros) {
        self.reconnect_at = Some(now.saturating_add(self.reconnect_pause_us));
        self.reconnect_pause_us = next_connect_pause(self.reconnect_pause_us);
    }

    pub(crate) fn should_reconnect(&self, now: Micros) -> bool {
        self.reconnect_at.is_some_and(|at| at <= now)
    }

    /// The requests that restore the stream on a new connection.
    pub(crate) fn resume_requests(&mut self, now: Micros) -> Vec<StreamRequest> {
        match &mut self.state {
            StreamState::Watch(watchers) => watchers.resume_requests(),
            StreamState::KeepAlive(leases) => leases.due_requests(now),
        }
    }

    /// The keep-alive requests that are due.
    pub(crate) fn due_requests(&mut self, now: Micros) -> Vec<StreamRequest> {
        match &mut self.state {
            StreamState::KeepAlive(leases) if self.is_connected => leases.due_requests(now),
            _ => Vec::new(),
        }
    }

    /// Removes the leases that got no response in time. Returns whether none is left.
    pub(crate) fn has_expired(&mut self, now: Micros) -> bool {
        match &mut self.state {
            StreamState::Watch(_) => false,
            StreamState::KeepAlive(leases) => leases.remove_expired(now),
        }
    }

    /// The time at which the client has to act next. An external client acts by itself, so only its
    /// member has something to do.
    pub(crate) fn next_timer_at(&self) -> Option<Micros> {
        if self.caller.is_external {
            return self.leader_check_at;
        }
        let lease_timer_at = match &self.state {
            StreamState::Watch(_) => None,
            StreamState::KeepAlive(leases) => leases.next_timer_at(self.is_connected),
        };
        [lease_timer_at, self.reconnect_at, self.leader_check_at]
            .into_iter()
            .flatten()
            .min()
    }
}
