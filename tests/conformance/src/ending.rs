//! Programs with leases that expire: in real time in etcd, in virtual time in the simulated
//! cluster.
//!
//! etcd revokes expired leases twice a second (`lease/lessor.go`), in any order among those that it
//! finds together. So the leases of a program expire in different seconds.

use std::ops::RangeInclusive;
use std::time::Duration;

use glassraft_tests::recordings::Random;
use serde_json::json;

use crate::program::{Step, everything, maybe, put, revoke, step};

/// The IDs of the leases that expire.
pub(crate) const LEASES: RangeInclusive<u64> = 6..=7;

/// Leases with a shorter TTL expire while a program runs, in seconds.
pub(crate) const SHORT_TTL: i64 = 100;

/// No request is sent during this time before a lease expires, because the response would depend on
/// the exact moment.
pub(crate) const MARGIN: Duration = Duration::from_millis(300);

/// The number of requests between a grant and the wait for the lease's expiry.
const REQUESTS_A_LEASE: usize = 8;

/// Adds `requests` random requests, and one or two leases that expire.
pub(crate) fn extend(steps: &mut Vec<Step>, random: &mut Random, requests: usize) {
    let before = random.index(requests / 2 + 1);
    steps.extend((0..before).map(|_| step(random)));
    let first = *LEASES.start();
    let second = *LEASES.end();
    let ttl = 1 + random.small(3);
    steps.push(grant(first, ttl));
    let has_second = random.chance(30);
    if has_second {
        steps.push(grant(second, ttl.max(2) + 3));
    }
    let while_alive = REQUESTS_A_LEASE.min(requests - before);
    steps.extend((0..while_alive).map(|_| lease_step(random, LEASES)));
    steps.extend(await_expiry(first));
    if has_second {
        steps.extend((0..REQUESTS_A_LEASE).map(|_| lease_step(random, second..=second)));
        steps.extend(await_expiry(second));
    }
    let after = requests - before - while_alive;
    steps.extend((0..after).map(|_| step(random)));
}

fn grant(id: u64, ttl: u32) -> Step {
    Step::request("/v3/lease/grant", json!({"ID": id, "TTL": ttl}))
}

/// A random request, usually about one of these leases.
fn lease_step(random: &mut Random, leases: RangeInclusive<u64>) -> Step {
    let id = leases.start() + random.below(leases.end() - leases.start() + 1);
    match random.below(20) {
        0..=9 => {
            let mut put = put(random);
            maybe(random, 90, &mut put, "lease", json!(id));
            Step::request("/v3/kv/put", put)
        }
        10 | 11 => Step::request("/v3/lease/keepalive", json!({ "ID": id })),
        12 | 13 => Step::request("/v3/lease/timetolive", json!({"ID": id, "keys": true})),
        14 if random.chance(30) => revoke(id),
        15 => Step::request("/v3/lease/leases", json!({})),
        _ => step(random),
    }
}

/// Waits until a lease has expired, and reads the remaining leases and keys.
fn await_expiry(id: u64) -> [Step; 3] {
    [
        Step::AwaitExpiry(id),
        Step::request("/v3/lease/timetolive", json!({"ID": id, "keys": true})),
        Step::request("/v3/kv/range", everything()),
    ]
}
