//! The expiry of leases at the leader (`lease/lessor.go`).
//!
//! The leases are replicated; their expiry is known only to the leader, and only in its memory. It
//! uses its own clock: a fast clock expires leases early. A new leader renews every lease and
//! extends it by an election timeout, because it cannot know how much time was left. Twice a
//! second it looks for expired leases and proposes to revoke them.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Clock, Micros, invariant, shown_us, virtual_us};

/// How often the leader looks for expired leases, in µs.
const SCAN_US: Micros = 500_000;

/// The maximum number of leases that are revoked in a second (`leaseRevokeRate`).
const REVOKED_PER_SECOND: usize = 1_000;

/// The pause before the leader proposes again to revoke an expired lease, in µs
/// (`defaultExpiredleaseRetryInterval`).
const REVOKE_RETRY_US: Micros = 3_000_000;

const SECOND_US: Micros = 1_000_000;

/// Translates between virtual time and the time that the node's clock shows.
#[derive(Clone, Copy, Debug)]
struct LocalClock {
    /// At this virtual time, the clock showed `shown`.
    since: Micros,
    shown: Micros,
    rate_ppm: i32,
}

impl LocalClock {
    /// The time that the clock shows at `now`.
    fn at(self, now: Micros) -> Micros {
        let passed = shown_us(now.saturating_sub(self.since), self.rate_ppm);
        self.shown.saturating_add(passed)
    }

    /// When the clock shows `shown`, at its present rate.
    fn when(self, shown: Micros) -> Micros {
        let passed = virtual_us(shown.saturating_sub(self.shown), self.rate_ppm);
        self.since.saturating_add(passed)
    }
}

/// The expiry of a lease, by the node's clock.
#[derive(Clone, Copy, Debug)]
struct LeaseExpiry {
    expires_at: Micros,
    /// When to revoke the lease: at first `expires_at`, then after each retry interval.
    check_at: Micros,
}

/// The expiry of leases. All times but `now` and the returned ones are those of the node's clock.
#[derive(Clone, Debug)]
pub(crate) struct Lessor {
    clock: LocalClock,
    /// Whether this node leads and expires leases. At other nodes they never expire.
    is_primary: bool,
    expiries: BTreeMap<i64, LeaseExpiry>,
    /// Holds `(check_at, lease)` for each lease in `expiries`.
    queue: BTreeSet<(Micros, i64)>,
    /// The earliest time of the next scan.
    next_scan: Micros,
    /// Whether the clock has jumped since the last [`Lessor::set_clock`].
    has_jumped: bool,
}

impl Lessor {
    pub(crate) fn new(clock: &Clock) -> Self {
        Self {
            clock: LocalClock {
                since: clock.tick_at(0),
                shown: SCAN_US,
                rate_ppm: clock.rate_ppm(),
            },
            is_primary: false,
            expiries: BTreeMap::new(),
            queue: BTreeSet::new(),
            next_scan: 0,
            has_jumped: false,
        }
    }

    pub(crate) fn is_primary(&self) -> bool {
        self.is_primary
    }

    /// Follows a change of the clock. Returns whether that moves the expiry of leases.
    pub(crate) fn set_clock(&mut self, now: Micros, clock: &Clock) -> bool {
        let mut has_changed = std::mem::take(&mut self.has_jumped);
        if clock.rate_ppm() != self.clock.rate_ppm {
            has_changed = true;
            self.clock = LocalClock {
                since: now,
                shown: self.clock.at(now),
                rate_ppm: clock.rate_ppm(),
            };
        }
        has_changed
    }

    /// Handles a jump of the clock.
    pub(crate) fn jump(&mut self, span_us: Micros) {
        self.clock.shown = self.clock.shown.saturating_add(span_us);
        self.has_jumped = true;
    }

    /// Starts the expiry of leases at a new leader. Renews each of `leases`, pairs of lease and
    /// time to live in seconds, and extends it by `extension_us`.
    pub(crate) fn promote(
        &mut self,
        now: Micros,
        extension_us: Micros,
        leases: impl Iterator<Item = (i64, i64)>,
    ) {
        self.demote();
        self.is_primary = true;
        for (id, ttl) in leases {
            self.insert(id, self.expiry(now, ttl, extension_us));
        }
        if self.expiries.len() >= REVOKED_PER_SECOND {
            self.spread();
        }
        invariant!(self.queue.len() == self.expiries.len());
    }

    /// Delays leases, so that at most three quarters of what can be revoked in a second expire in
    /// it (`lease/lessor.go`, `Promote`).
    fn spread(&mut self) {
        const EACH_SECOND: u64 = REVOKED_PER_SECOND as u64 * 3 / 4;
        let Some(&(first, _)) = self.queue.first() else {
            return;
        };
        let mut base = first;
        let mut next = first + SECOND_US;
        let mut count = 0;
        for (expires_at, id) in std::mem::take(&mut self.queue) {
            let mut at = expires_at;
            if expires_at > next {
                base = expires_at;
                next = expires_at + SECOND_US;
                count = 1;
            } else {
                count += 1;
                if count > EACH_SECOND {
                    let spread = SECOND_US * count / EACH_SECOND;
                    let delay = spread.saturating_sub(expires_at - base);
                    next = base + delay;
                    at = expires_at + delay;
                }
            }
            self.insert(id, at);
        }
    }

    /// Stops the expiry of leases, because the node no longer leads.
    pub(crate) fn demote(&mut self) {
        self.is_primary = false;
        self.expiries.clear();
        self.queue.clear();
    }

    /// Renews a lease for `ttl` seconds. Returns the virtual time at which it expires.
    pub(crate) fn renew(&mut self, now: Micros, id: i64, ttl: i64) -> Micros {
        self.remove(id);
        let expires_at = self.expiry(now, ttl, 0);
        self.insert(id, expires_at);
        invariant!(self.queue.len() == self.expiries.len());
        self.clock.when(expires_at)
    }

    fn expiry(&self, now: Micros, ttl: i64, extension_us: Micros) -> Micros {
        let ttl_us = u64::try_from(ttl).unwrap_or(0).saturating_mul(SECOND_US);
        self.clock.at(now) + ttl_us + extension_us
    }

    fn insert(&mut self, id: i64, expires_at: Micros) {
        let expiry = LeaseExpiry {
            expires_at,
            check_at: expires_at,
        };
        self.expiries.insert(id, expiry);
        self.queue.insert((expires_at, id));
    }

    /// Removes a revoked lease. Returns whether its expiry was known.
    pub(crate) fn remove(&mut self, id: i64) -> bool {
        let expiry = self.expiries.remove(&id);
        expiry.is_some_and(|expiry| self.queue.remove(&(expiry.check_at, id)))
    }

    /// The time that a lease has left, in whole seconds, rounded towards zero; negative after it
    /// expired. If the expiry is not known, the largest number of seconds in a Go duration.
    pub(crate) fn remaining_s(&self, now: Micros, id: i64) -> i64 {
        let Some(expiry) = self.expiries.get(&id) else {
            return i64::MAX / 1_000_000_000;
        };
        let shown = self.clock.at(now);
        match expiry.expires_at.checked_sub(shown) {
            // One microsecond is subtracted, because in a real cluster some time always passes between a grant and this query.
            Some(left) => (left.saturating_sub(1) / SECOND_US).cast_signed(),
            None => -((shown - expiry.expires_at) / SECOND_US).cast_signed(),
        }
    }

    pub(crate) fn has_expired(&self, now: Micros, id: i64) -> bool {
        let expiry = self.expiries.get(&id);
        expiry.is_some_and(|expiry| expiry.expires_at <= self.clock.at(now))
    }

    /// The virtual time at which each lease expires, in ascending order.
    pub(crate) fn deadlines(&self) -> Vec<(Micros, i64)> {
        let leases = self.expiries.iter();
        let mut deadlines: Vec<_> = leases
            .map(|(id, expiry)| (expiry.expires_at, *id))
            .collect();
        deadlines.sort();
        for (at, _) in &mut deadlines {
            *at = self.clock.when(*at);
        }
        deadlines
    }

    /// Whether no lease can expire.
    pub(crate) fn is_idle(&self) -> bool {
        self.queue.is_empty()
    }

    /// The virtual time of the next scan for expired leases.
    pub(crate) fn next_scan_at(&self) -> Option<Micros> {
        let (first, _) = self.queue.first()?;
        let scan = first.div_ceil(SCAN_US) * SCAN_US;
        Some(self.clock.when(scan.max(self.next_scan)))
    }

    /// The leases to revoke now, at most half of what can be revoked in a second. A lease that is
    /// still there after the retry interval is returned again.
    pub(crate) fn take_expired(&mut self, now: Micros) -> Vec<i64> {
        let mut expired = Vec::new();
        if self.next_scan_at().is_none_or(|at| now < at) {
            return expired;
        }
        let shown = self.clock.at(now);
        self.next_scan = (shown / SCAN_US + 1) * SCAN_US;
        while expired.len() < REVOKED_PER_SECOND / 2
            && let Some(&(at, id)) = self.queue.first()
            && at <= shown
        {
            self.queue.pop_first();
            let retry_at = shown + REVOKE_RETRY_US;
            self.queue.insert((retry_at, id));
            if let Some(expiry) = self.expiries.get_mut(&id) {
                expiry.check_at = retry_at;
            }
            expired.push(id);
        }
        expired
    }
}

#[cfg(test)]
mod tests {
    use super::{Lessor, SECOND_US};
    use glassraft_base::Clock;

    fn lessor(rate_ppm: i32) -> Lessor {
        Lessor::new(&Clock::new(100_000, rate_ppm, 70_000))
    }

    /// Runs all scans up to `until`. Returns the expired leases with the times of their scans.
    fn run(lessor: &mut Lessor, until: u64) -> Vec<(u64, i64)> {
        let mut found = Vec::new();
        while let Some(at) = lessor.next_scan_at().filter(|at| *at <= until) {
            for id in lessor.take_expired(at) {
                found.push((at, id));
                lessor.remove(id);
            }
        }
        found
    }

    #[test]
    fn a_lease_expires_at_the_scan_after_its_end() {
        let mut lessor = lessor(0);
        lessor.promote(1_000_000, 1_000_000, [(7, 2), (-3, 4)].into_iter());
        assert_eq!(lessor.remaining_s(1_000_001, 7), 2);
        assert!(!lessor.has_expired(3_999_999, 7) && lessor.has_expired(4_000_000, 7));
        assert_eq!(lessor.renew(1_500_000, 7, 3), 4_500_000);
        assert_eq!(lessor.deadlines(), [(4_500_000, 7), (6_000_000, -3)]);
        assert_eq!(
            run(&mut lessor, 20_000_000),
            [(4_570_000, 7), (6_070_000, -3)]
        );
    }

    #[test]
    fn an_expired_lease_is_returned_until_it_is_revoked() {
        let mut lessor = lessor(0);
        lessor.promote(70_000, 0, [(7, 2)].into_iter());
        assert_eq!(lessor.take_expired(2_070_000), [7]);
        assert_eq!(lessor.remaining_s(4_070_000, 7), -2);
        assert!(lessor.take_expired(4_570_000).is_empty());
        assert_eq!(lessor.next_scan_at(), Some(5_070_000));
        assert_eq!(lessor.take_expired(5_070_000), [7]);
        lessor.demote();
        assert_eq!(lessor.next_scan_at(), None);
        assert_eq!(lessor.remaining_s(5_070_000, 7), 9_223_372_036);
    }

    #[test]
    fn leases_expire_by_the_nodes_clock() {
        let mut lessor = lessor(1_000_000);
        lessor.promote(70_000, 0, [(7, 10)].into_iter());
        assert_eq!(lessor.deadlines(), [(5_070_000, 7)]);
        lessor.set_clock(2_070_000, &Clock::new(100_000, -500_000, 0));
        assert_eq!(lessor.deadlines(), [(14_070_000, 7)]);
        lessor.jump(5_000_000);
        assert_eq!(lessor.deadlines(), [(4_070_000, 7)]);
    }

    #[test]
    fn many_leases_expire_one_after_the_other() {
        let mut lessor = lessor(0);
        lessor.promote(70_000, 0, (1..=5_000).map(|id| (id, 5)));
        let expired = run(&mut lessor, 100_000_000);
        assert_eq!(expired.len(), 5_000);
        for second in 0..60 {
            let span = second * SECOND_US..(second + 1) * SECOND_US;
            let count = expired.iter().filter(|(at, _)| span.contains(at)).count();
            assert!(count <= 1_000, "{count} in second {second}");
        }
    }
}
