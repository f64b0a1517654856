//! The leases that a client keeps alive on one stream (`client/v3/lease.go`).
//!
//! The client checks its leases every 500 ms, and renews each after a third of its TTL. It
//! drops a lease that has expired at the node, or that got no response for the length of its
//! TTL. Until a response arrives, it sends no further request about the lease; etcd's client
//! repeats itself then.

use glassraft_base::Micros;
use glassraft_base::etcd_api::{
    LeaseKeepAliveRequest, LeaseKeepAliveResponse, StreamRequest, StreamResponse,
};

/// The interval between checks (`sendKeepAliveLoop` and `deadlineLoop`).
pub(crate) const CHECK_INTERVAL_US: Micros = 500_000;

/// The timeout of the first response: a second longer than `etcdctl` tries to connect
/// (`NewLease`).
const FIRST_RESPONSE_TIMEOUT_US: Micros = 3_000_000;

/// A lease that a client keeps alive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientLease {
    /// The lease ID.
    pub lease: i64,
    /// The time of the next keep-alive request, in µs since the run began.
    pub next_at: Micros,
    /// The time at which the client drops the lease if no response arrives.
    pub deadline_at: Micros,
    /// Whether the last request has no response yet.
    pub awaits_response: bool,
}

/// The leases that a client keeps alive on one stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientLeases {
    leases: Vec<ClientLease>,
    /// The time of the first check.
    started_at: Micros,
}

impl ClientLeases {
    /// The leases of a stream that was opened at this time.
    pub fn new(started_at: Micros) -> Self {
        Self {
            leases: Vec::new(),
            started_at,
        }
    }

    /// All leases, in the order in which they were added.
    pub fn iter(&self) -> impl Iterator<Item = &ClientLease> {
        self.leases.iter()
    }

    /// The leases whose deadline has not passed.
    pub fn alive(&self, now: Micros) -> impl Iterator<Item = &ClientLease> {
        let leases = self.leases.iter();
        leases.filter(move |known| known.deadline_at >= now)
    }

    pub(crate) fn contains(&self, lease: i64) -> bool {
        self.leases.iter().any(|known| known.lease == lease)
    }

    fn get_mut(&mut self, lease: i64) -> Option<&mut ClientLease> {
        self.leases.iter_mut().find(|known| known.lease == lease)
    }

    /// The time of the first check at `at` or later.
    fn next_check_at(&self, at: Micros) -> Micros {
        let checks = at
            .saturating_sub(self.started_at)
            .div_ceil(CHECK_INTERVAL_US);
        let since_start = checks.saturating_mul(CHECK_INTERVAL_US);
        self.started_at.saturating_add(since_start)
    }

    /// Records a request of the user to keep a lease alive.
    pub fn on_request(&mut self, now: Micros, is_connected: bool, lease: i64) {
        match self.get_mut(lease) {
            Some(known) => {
                known.next_at = now;
                known.awaits_response |= is_connected;
            }
            None => self.leases.push(ClientLease {
                lease,
                next_at: now,
                deadline_at: now.saturating_add(FIRST_RESPONSE_TIMEOUT_US),
                awaits_response: is_connected,
            }),
        }
    }

    /// Records a response, if it is one to a keep-alive request.
    pub fn on_stream_response(&mut self, now: Micros, response: &StreamResponse) {
        if let StreamResponse::LeaseKeepAlive(response) = response {
            self.on_response(now, response);
        }
    }

    /// Records a response. Returns whether no lease is left.
    pub(crate) fn on_response(&mut self, now: Micros, response: &LeaseKeepAliveResponse) -> bool {
        let ttl_s = u64::try_from(response.ttl).unwrap_or(0);
        if ttl_s == 0 {
            self.leases.retain(|known| known.lease != response.id);
            return self.leases.is_empty();
        }
        let ttl_us = ttl_s.saturating_mul(1_000_000);
        let next_at = self.next_check_at(now.saturating_add(ttl_us / 3));
        if let Some(known) = self.get_mut(response.id) {
            known.next_at = next_at;
            known.deadline_at = now.saturating_add(ttl_us);
            known.awaits_response = false;
        }
        false
    }

    /// Takes note that the connection has broken.
    pub fn on_disconnect(&mut self) {
        for known in &mut self.leases {
            known.awaits_response = false;
        }
    }

    /// Drops the leases whose deadline has passed. Returns whether none is left.
    pub(crate) fn remove_expired(&mut self, now: Micros) -> bool {
        self.leases.retain(|known| known.deadline_at >= now);
        self.leases.is_empty()
    }

    /// The keep-alive requests that are due.
    pub(crate) fn due_requests(&mut self, now: Micros) -> Vec<StreamRequest> {
        let is_due = |known: &&mut ClientLease| known.next_at <= now && !known.awaits_response;
        let due = self.leases.iter_mut().filter(is_due);
        due.map(|known| {
            known.awaits_response = true;
            StreamRequest::LeaseKeepAlive(LeaseKeepAliveRequest { id: known.lease })
        })
        .collect()
    }

    /// The time at which a request is due or a deadline has passed.
    pub(crate) fn next_timer_at(&self, is_connected: bool) -> Option<Micros> {
        let times = self.leases.iter().map(|known| {
            let expired_at = self.next_check_at(known.deadline_at.saturating_add(1));
            if is_connected && !known.awaits_response {
                known.next_at.min(expired_at)
            } else {
                expired_at
            }
        });
        times.min()
    }
}
