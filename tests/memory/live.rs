//! The memory of a long `glassraft live`. The test has a binary of its own, because it measures all
//! allocations of the process.
#![cfg(not(target_arch = "wasm32"))]

use glassraft_run::TraceLimits;
use glassraft_tests::benchmarks::LiveRun;
use glassraft_world::Setup;
use peak_alloc::PeakAlloc;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

/// Whatever has a limit is small here, so that it is full before the measurement.
const MAX_EVENTS: usize = 8_192;
const SNAPSHOT_ENTRIES: u32 = 500;
const HISTORY_BYTES: u64 = 64 * 1024;
const KEYS: u64 = 10;

/// Continues until the trace has dropped its oldest events so many times. It then has the same size.
fn drop_events(live: &mut LiveRun, times: usize) {
    for _ in 0..times {
        let dropped = live.run.trace().dropped();
        while live.run.trace().dropped() == dropped {
            live.request();
        }
    }
}

/// The catalog keeps each version of a key, and the log each action. The checks still remember all entries: once
/// they forget the oldest, a request adds 200 bytes.
#[test]
fn a_request_adds_less_than_700_bytes() {
    let mut setup = Setup::default();
    setup.options.snapshot_entries = SNAPSHOT_ENTRIES;
    setup.options.catch_up_entries = SNAPSHOT_ENTRIES;
    let limits = TraceLimits {
        max_events: MAX_EVENTS,
    };
    let mut live = LiveRun::new(setup, limits, HISTORY_BYTES, KEYS);
    drop_events(&mut live, 6);
    let before = ALLOCATOR.current_usage();
    let first = live.requests;
    drop_events(&mut live, 8);
    let requests = usize::try_from(live.requests - first).expect("they are few");
    let bytes = ALLOCATOR.current_usage().saturating_sub(before) / requests;
    println!("{bytes} bytes for each of {requests} requests");
    assert!(bytes < 700, "{bytes} bytes a request");
    assert!(bytes > 50, "{bytes} bytes are too few for a request");
}
