//! The golden traces: runs printed with one line per event. They are the same on every machine,
//! natively and in wasm, where this test runs in a browser.
//!
//! After an intended change of behaviour, `GLASSRAFT_ACCEPT=1 cargo test --workspace --test
//! golden` writes the new traces. The commit must explain every changed line.

// In wasm, each further program would be linked and optimised with the whole core.
mod hashes;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{CompactionRequest, Request, WatchCreateRequest};
use glassraft_tests::{Lab, create_watch, get, n, put, trace};
use glassraft_world::Action;

// On the page's own thread, these tests would keep it from answering ChromeDriver, which gives up after 30 s.
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);

const KILL_THE_LEADER: &str = include_str!("kill-the-leader.trace");
const WATCH_OVER_A_CRASH: &str = include_str!("watch-over-a-crash.trace");

/// An election, a write at a follower, a linearizable read, a crash of the leader, an election, a
/// write and a deletion, and the restart of the old leader.
fn kill_the_leader() -> String {
    let mut lab = Lab::new(5, 2014);
    lab.run_for(2_500_000);
    let first = lab.leader();
    let follower = lab.follower();
    lab.request(follower, put("/shelf/4", "dune"));
    lab.run_for(600_000);
    lab.request(follower, get("/shelf/4"));
    lab.run_for(400_000);
    lab.request(first, put("/shelf/5", "ubik"));
    lab.run_for(10_000);
    lab.crash(first);
    lab.run_for(3_500_000);
    let second = lab.leader();
    lab.type_line(second, "etcdctl del /shelf/4");
    lab.restart(first);
    lab.type_line(n(3), "etcdctl put /shelf/9 solaris --prev-kv");
    lab.run_for(700_000);
    trace(&lab.run)
}

/// A watcher at a node that crashes and restarts, a watcher that starts at an old revision, and one
/// whose start revision is compacted.
fn watch_over_a_crash() -> String {
    let mut lab = Lab::new(3, 2014);
    lab.run_for(2_500_000);
    let leader = lab.leader();
    let node = lab.follower();
    open(&mut lab, node, 0, true);
    lab.request(leader, put("/shelf/4", "dune"));
    lab.run_for(600_000);
    lab.crash(node);
    lab.request(leader, put("/shelf/4", "ubik"));
    lab.request(leader, put("/other", "x"));
    lab.type_line(leader, "etcdctl del /shelf/4");
    lab.restart(node);
    lab.run_for(3_000_000);
    open(&mut lab, node, 2, false);
    lab.run_for(600_000);
    lab.request(
        leader,
        Request::Compaction(CompactionRequest {
            revision: 4,
            physical: false,
        }),
    );
    lab.run_for(600_000);
    open(&mut lab, node, 2, false);
    lab.request(leader, put("/shelf/5", "solaris"));
    lab.run_for(600_000);
    trace(&lab.run)
}

fn open(lab: &mut Lab, node: NodeId, start_revision: i64, prev_kv: bool) {
    let request = create_watch(WatchCreateRequest {
        key: "/shelf/".into(),
        range_end: "/shelf0".into(),
        start_revision,
        prev_kv,
        ..WatchCreateRequest::default()
    });
    lab.act(Action::OpenStream { node, request });
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn traces_match_the_golden_files() {
    check("kill-the-leader", &kill_the_leader(), KILL_THE_LEADER);
    check(
        "watch-over-a-crash",
        &watch_over_a_crash(),
        WATCH_OVER_A_CRASH,
    );
}

fn check(name: &str, trace: &str, golden: &str) {
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/golden");
        let path = format!("{folder}/{name}.trace");
        std::fs::write(path, trace).expect("the golden file is writable");
        return;
    }
    for (number, (got, wanted)) in trace.lines().zip(golden.lines()).enumerate() {
        assert_eq!(got, wanted, "{name}: line {} differs", number + 1);
    }
    assert_eq!(trace.lines().count(), golden.lines().count(), "{name}");
    assert!(
        golden.lines().count() > 400,
        "the golden trace is not empty"
    );
}
