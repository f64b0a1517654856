//! The leases of a cluster: whether each lasts as long as its client was told.
//!
//! Only the leader knows when a lease expires, and only by its own clock. So this judges a leader by
//! the entries that it appends: it must not revoke a lease before its time, nor append anything else
//! long after it. Leaders whose clocks were changed are not judged, nor is a run after an
//! election timeout above etcd's default was set.
//!
//! Each member raises a short time to live to its own minimum, which depends on its election timeout. The client is told the
//! value of the member that it has asked, but the leader's value counts. If the members' settings may differ, the leader is
//! therefore held to the time to live that the client has asked for.

use std::collections::BTreeMap;

use glassraft_base::etcd_api::{Operation, Request, Response, StreamRequest, StreamResponse};
use glassraft_base::{Micros, NodeId, text};
use glassraft_world::StreamEvent;
use glassraft_world::promises::{GivenAnswer, Promise, Reporter};
use glassraft_world::raft_log::LogEntry;

use super::log::ObservedLog;

/// The maximum number of leases. With more, etcd may revoke them late, so their lifetime is undecided.
const MAX_LEASES: usize = 500;

/// How late a leader may revoke a lease, in µs, besides the delays that depend on the time to live. It
/// looks for expired leases every 0.5 s, and repeats a dropped proposal after 3 s.
const GRACE_US: Micros = 5_000_000;

/// The lowest minimum that a member can have for a time to live, in µs.
const LOWEST_MIN_TTL_US: Micros = 1_000_000;

/// The highest such minimum, unless a member's election timeout exceeds etcd's default.
const HIGHEST_MIN_TTL_US: Micros = 2_000_000;

/// What the checks of leases need to know about a leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeaseLeader<'a> {
    pub(super) node: NodeId,
    /// When the leader last renewed all leases, or continued after a pause.
    pub(super) since: Micros,
    /// Whether the leader's minimum time to live may differ from that of another member.
    pub(super) may_differ: bool,
    pub(super) log: &'a ObservedLog,
}

#[derive(Clone, Debug, Default)]
struct ObservedLease {
    /// The time to live that the client was told; 0 until the client knows the lease.
    ttl_us: Micros,
    /// The time to live that the client has asked for.
    requested_ttl_us: Micros,
    /// The earliest possible time of the last renewal.
    renewed_after: Micros,
    /// The latest possible time of the last renewal.
    renewed_before: Micros,
    /// When the client sent the oldest request to renew the lease that has no response.
    asked_at: Option<Micros>,
    /// Whether a client has asked to revoke the lease.
    is_given_up: bool,
    /// The index and the term of each entry that revokes the lease.
    revoked_by: Vec<(u64, u64)>,
}

impl ObservedLease {
    /// The shortest time between a renewal and the expiry.
    fn shortest_us(&self, leader: LeaseLeader<'_>) -> Micros {
        if leader.may_differ {
            self.ttl_us
                .min(self.requested_ttl_us.max(LOWEST_MIN_TTL_US))
        } else {
            self.ttl_us
        }
    }

    /// The longest time between a renewal and the expiry. A time to live is at least one and a half
    /// election timeouts, and a new leader extends it by one.
    fn longest_us(&self, leader: LeaseLeader<'_>) -> Micros {
        let ttl_us = if leader.may_differ {
            self.ttl_us.max(HIGHEST_MIN_TTL_US)
        } else {
            self.ttl_us
        };
        ttl_us * 5 / 3
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct LeaseChecker {
    leases: BTreeMap<i64, ObservedLease>,
    /// No lease can be overdue before this time.
    next_check: Micros,
    /// Whether there have been more than [`MAX_LEASES`] leases, so that their checks are off.
    pub(super) is_off: bool,
}

impl LeaseChecker {
    /// Records a client's request to renew or revoke a lease.
    pub(super) fn request(&mut self, request: &Request, now: Micros) {
        match request {
            Request::LeaseKeepAlive(renewal) => self.ask(renewal.id, now),
            Request::LeaseRevoke(revoke) => {
                if let Some(lease) = self.leases.get_mut(&revoke.id) {
                    lease.is_given_up = true;
                }
            }
            _ => {}
        }
    }

    /// Records a response to a client. `led_since` is the time from which one node alone has led.
    pub(super) fn respond(&mut self, told: &GivenAnswer<'_>, led_since: Option<Micros>) {
        match (told.request, told.response) {
            (Request::LeaseGrant(grant), Response::LeaseGrant(granted)) => {
                if let Some(lease) = self.leases.get_mut(&granted.id) {
                    lease.ttl_us = micros(granted.ttl);
                    lease.requested_ttl_us = micros(grant.ttl);
                    lease.renewed_after = told.asked_at;
                    lease.renewed_before = told.at;
                    self.next_check = 0;
                }
            }
            (_, Response::LeaseKeepAlive(renewed)) => {
                self.renew(renewed.id, renewed.ttl, told.at, led_since);
            }
            _ => {}
        }
    }

    pub(super) fn observe_stream(
        &mut self,
        event: &StreamEvent,
        now: Micros,
        led_since: Option<Micros>,
    ) {
        match event {
            StreamEvent::Opened(request) | StreamEvent::Sent(request) => {
                if let StreamRequest::LeaseKeepAlive(renewal) = &**request {
                    self.ask(renewal.id, now);
                }
            }
            StreamEvent::Received(response) => {
                if let StreamResponse::LeaseKeepAlive(renewed) = &**response {
                    self.renew(renewed.id, renewed.ttl, now, led_since);
                }
            }
            StreamEvent::Broke(_) | StreamEvent::Closed(_) => {}
        }
    }

    fn ask(&mut self, id: i64, now: Micros) {
        if let Some(lease) = self.leases.get_mut(&id) {
            lease.asked_at.get_or_insert(now);
            // A member repeats the request for 5 s and two election timeouts.
            lease.renewed_before = now + GRACE_US + lease.ttl_us * 4 / 3;
        }
    }

    fn renew(&mut self, id: i64, ttl_s: i64, now: Micros, led_since: Option<Micros>) {
        let Some(lease) = self.leases.get_mut(&id) else {
            return;
        };
        let Some(asked_at) = lease.asked_at.take() else {
            return;
        };
        lease.renewed_before = now;
        // A former leader may have renewed it without the knowledge of the new one.
        if ttl_s > 0 && led_since.is_some_and(|since| since < asked_at) {
            lease.renewed_after = asked_at;
        }
    }

    /// Checks an entry that a leader has appended in its term. `leader` is `None` if that leader is not to be judged: it is not the newest
    /// one, has not applied an entry of its term yet, or has a changed clock.
    pub(super) fn append(
        &mut self,
        leader: Option<LeaseLeader<'_>>,
        entry: &LogEntry,
        now: Micros,
        report: &mut Reporter<'_>,
    ) {
        let request = entry.request();
        let operation = request.and_then(|request| request.operation.as_ref());
        if let Some(Operation::LeaseGrant(grant)) = operation {
            self.leases.entry(grant.id).or_default();
            self.is_off |= self.leases.len() > MAX_LEASES;
        }
        if self.leases.is_empty() || self.is_off {
            return;
        }
        if let Some(Operation::LeaseRevoke(revoke)) = operation
            && let Some(lease) = self.leases.get_mut(&revoke.id)
        {
            if let Some(leader) = leader
                && now < lease.renewed_after + lease.shortest_us(leader)
                && !lease.is_given_up
                && lease.revoked_by.is_empty()
            {
                let evidence = format!(
                    "{} revoked lease {:x} too early: it was renewed at {} with a TTL of {} s",
                    leader.node,
                    revoke.id,
                    text::tenths(lease.renewed_after),
                    lease.shortest_us(leader) / 1_000_000
                );
                report.violation(Promise::LeaseLifetime, evidence);
            }
            lease.revoked_by.push((entry.index(), entry.term()));
        }
        if now >= self.next_check
            && let Some(leader) = leader
        {
            self.check_overdue(leader, now, report);
        }
    }

    /// Reports the leases that the leader should have revoked.
    fn check_overdue(&mut self, leader: LeaseLeader<'_>, now: Micros, report: &mut Reporter<'_>) {
        let mut next_check = Micros::MAX;
        let log = leader.log;
        self.leases.retain(|id, lease| {
            if lease.ttl_us == 0 {
                return lease.revoked_by.is_empty();
            }
            let latest =
                leader.since.max(lease.renewed_before) + lease.longest_us(leader) + GRACE_US;
            if now <= latest {
                next_check = next_check.min(latest);
                return true;
            }
            let is_revoked = lease.revoked_by.iter().any(|(index, term)| {
                let found = log.entry(*index).map(LogEntry::term);
                found.map_or(*index <= log.base(), |found| found == *term)
            });
            if !is_revoked {
                let evidence = format!(
                    "{} has not revoked lease {id:x}, which expired before {}",
                    leader.node,
                    text::tenths(latest)
                );
                report.violation(Promise::LeaseLifetime, evidence);
            }
            false
        });
        self.next_check = next_check;
    }
}

/// A time to live in µs. A negative one counts as 0.
fn micros(ttl_s: i64) -> Micros {
    Micros::try_from(ttl_s).map_or(0, |seconds| seconds.saturating_mul(1_000_000))
}
