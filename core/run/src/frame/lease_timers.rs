//! The remaining time of leases, as their leader counts it.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_world::LeaseDeadline;

/// The timer of a lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaseTimer {
    /// The time to live, in seconds.
    pub ttl_s: i64,
    /// When the timer last started: when the lease was granted or kept alive, or when the
    /// leader was elected.
    pub renewed_at: Micros,
    /// When the lease expires unless it is kept alive.
    pub expires_at: Micros,
}

/// The timers of all leases, by lease id. Frames share them until one changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaseTimers(Rc<BTreeMap<i64, LeaseTimer>>);

impl LeaseTimers {
    /// The timer of a lease.
    #[must_use]
    pub fn get(&self, lease: i64) -> Option<&LeaseTimer> {
        self.0.get(&lease)
    }

    /// All timers by ascending lease id.
    pub fn iter(&self) -> impl Iterator<Item = (i64, &LeaseTimer)> {
        self.0.iter().map(|(lease, timer)| (*lease, timer))
    }

    pub(super) fn update(&mut self, now: Micros, deadlines: &[LeaseDeadline]) {
        if deadlines.is_empty() {
            return;
        }
        let timers = Rc::make_mut(&mut self.0);
        for deadline in deadlines {
            match deadline.expires_at {
                Some(expires_at) => {
                    let timer = LeaseTimer {
                        ttl_s: deadline.ttl_s,
                        renewed_at: now,
                        expires_at,
                    };
                    timers.insert(deadline.lease, timer);
                }
                None => {
                    timers.remove(&deadline.lease);
                }
            }
        }
    }

    pub(super) fn clear(&mut self) {
        if !self.0.is_empty() {
            *self = Self::default();
        }
    }
}
