//! How much longer Maelstrom's services and the checks of its workloads take for ten times as many requests.
//! `cargo xtask bench growth` runs it. Broadcasts and sets are left out, because each of their reads returns everything.

use std::time::Instant;

use glassraft_tests::n;
use glassraft_tests::workloads::SharedStore;
use serde_json::json;

const REQUESTS: u64 = 2_000;

fn main() {
    for service in ["lin-kv", "seq-kv", "lww-kv", "lin-tso"] {
        let kind = if service == "lin-tso" { "ts" } else { "write" };
        compare(&format!("service {service}"), |requests| {
            let mut store = SharedStore::new("echo", 1);
            for key in 0..requests {
                store.send(
                    n(1),
                    service,
                    &json!({"type": kind, "key": key, "value": 1}),
                );
                store.serve(10_000, |_| {});
            }
        });
    }
    for workload in [
        "unique-ids",
        "pn-counter",
        "kafka",
        "txn-rw-register",
        "txn-list-append",
    ] {
        compare(&format!("workload {workload}"), |requests| {
            let mut store = SharedStore::new(workload, 1);
            store.line(&format!("clients 5 workload {workload} rate 1000/s"));
            store.serve(requests * 1_000, |_| {});
            assert_eq!(store.observer.violations(), 0);
        });
    }
}

/// Prints the shortest of three times for both sizes.
fn compare(name: &str, play: impl Fn(u64)) {
    let [small, large] = [REQUESTS, 10 * REQUESTS].map(|requests| {
        let times = (0..3).map(|_| {
            let start = Instant::now();
            play(requests);
            start.elapsed().as_secs_f64()
        });
        times.fold(f64::INFINITY, f64::min)
    });
    println!(
        "{name:26}{REQUESTS}: {small:.3} s; ten times: {large:.3} s; factor {:.1}",
        large / small
    );
}
