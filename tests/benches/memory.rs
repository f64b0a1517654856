//! The memory of a run's record and key frames, of a catalog, and of two hours of `glassraft live`. Native.
//! `cargo xtask bench` runs it.

use glassraft_run::TraceLimits;
use glassraft_tests::benchmarks::{LiveRun, LongRun, catalog};
use glassraft_world::{DurationRange, Latency, LatencyShape, Setup};
use peak_alloc::PeakAlloc;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

fn main() {
    runs();
    catalogs();
    live();
}

/// The memory of a cluster with 3 nodes, as `glassraft live --network fast` keeps it, at 100 requests a second.
fn live() {
    const REQUESTS: [u64; 4] = [60_000, 180_000, 360_000, 720_000];
    const HISTORY_BYTES: u64 = 8 << 20;
    const KEYS: u64 = 500;
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.network.latency = Latency {
        min_us: 100,
        max_us: 300,
        shape: LatencyShape::Even,
    };
    setup.disk.sync = DurationRange {
        min_us: 200,
        max_us: 1_000,
    };
    // The default one is reached after an hour.
    setup.options.quota_bytes = 1 << 30;
    let before = ALLOCATOR.current_usage();
    let mut live = LiveRun::new(setup, TraceLimits::default(), HISTORY_BYTES, KEYS);
    for requests in REQUESTS {
        while live.requests < requests {
            live.request();
        }
        let bytes = ALLOCATOR.current_usage() - before;
        println!(
            "{requests} requests to a live cluster: {:.1} MB",
            bytes as f64 / 1e6
        );
    }
}

/// The memory per key, and per further revision of a key. It includes the keys and values, which
/// take most of it; a member's log shares their bytes.
fn catalogs() {
    for keys in catalog::KEYS {
        let usage = || ALLOCATOR.current_usage() as f64;
        let empty = usage();
        let mut store = catalog::filled(keys);
        let filled = usage();
        for number in 0..keys {
            let mut txn = store.write();
            txn.put(&catalog::put(number)).expect("the put is valid");
            assert_eq!(txn.end().len(), 1);
        }
        let per = |bytes: f64| bytes / keys as f64;
        println!(
            "{keys} keys: {:.0} bytes a key, {:.0} bytes a further revision, key and value \
             ({} bytes) among them",
            per(filled - empty),
            per(usage() - filled),
            catalog::put(0).key.len() + catalog::put(0).value.len()
        );
        store.compact(store.revision()).expect("it is the newest");
        println!(
            "{keys} keys: {:.0} bytes a key once compacted",
            per(usage() - empty)
        );
    }
}

fn runs() {
    for (keys, events) in [(100, 100_000), (10_000, 100_000), (100, 1_000_000)] {
        let before = ALLOCATOR.current_usage();
        let long_run = LongRun::with_events(keys, events);
        let bytes = ALLOCATOR.current_usage() - before;
        let record = long_run.run.trace();
        println!(
            "{events} events, {keys} keys: {:.1} MiB, {:.0} bytes an event kept, {} key frames",
            bytes as f64 / f64::from(1 << 20),
            bytes as f64 / (record.len() - record.dropped()) as f64,
            long_run.run.key_frame_count()
        );
    }
}
