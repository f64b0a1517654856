//! What Prometheus reads of a node, beside a real etcd.

use std::collections::{BTreeMap, BTreeSet};

use etcd_client::Client;
use glassraft_tests::real_etcd::RealEtcd;

use crate::live::{Live, get, post, wait_until};

/// The key `a` and the value `1`, in base64.
const PUT: &str = r#"{"key":"YQ==","value":"MQ=="}"#;

/// What the dashboard and the alerts of etcd's project read by default (`contrib/mixin`). The simulated nodes have
/// one disk sync for log and database, so `etcd_disk_backend_commit_duration_seconds` is not among them.
const READ_BY_DASHBOARDS: [&str; 20] = [
    "etcd_disk_wal_fsync_duration_seconds_bucket",
    "etcd_mvcc_db_total_size_in_bytes",
    "etcd_mvcc_db_total_size_in_use_in_bytes",
    "etcd_network_client_grpc_received_bytes_total",
    "etcd_network_client_grpc_sent_bytes_total",
    "etcd_network_peer_received_bytes_total",
    "etcd_network_peer_round_trip_time_seconds_bucket",
    "etcd_network_peer_sent_bytes_total",
    "etcd_server_has_leader",
    "etcd_server_id",
    "etcd_server_is_leader",
    "etcd_server_leader_changes_seen_total",
    "etcd_server_proposals_applied_total",
    "etcd_server_proposals_committed_total",
    "etcd_server_proposals_failed_total",
    "etcd_server_proposals_pending",
    "etcd_server_quota_backend_bytes",
    "grpc_server_handled_total",
    "grpc_server_started_total",
    "process_resident_memory_bytes",
];

/// The value of each series: a name, with its labels in braces.
fn series(url: &str) -> BTreeMap<String, f64> {
    let text = get(&format!("{url}/metrics"), &[]).expect("the node is up");
    let lines = text.text.lines().filter(|line| !line.starts_with('#'));
    let series = lines.map(|line| {
        let (name, value) = line.rsplit_once(' ').expect("a name and a value");
        (name.to_owned(), value.parse().expect("a number"))
    });
    series.collect()
}

/// A name, followed by the names of its labels.
fn shape(series: &str) -> String {
    let (name, pairs) = series.split_once('{').unwrap_or((series, ""));
    let labels: BTreeSet<&str> = pairs
        .split(',')
        .filter_map(|label| label.split_once('='))
        .map(|(label, _)| label)
        .collect();
    format!("{name} {labels:?}")
}

fn shapes(url: &str) -> BTreeSet<String> {
    let shapes = series(url).into_keys().map(|series| shape(&series));
    let is_read = |shape: &String| {
        READ_BY_DASHBOARDS
            .iter()
            .any(|name| shape.split(' ').next() == Some(name))
    };
    shapes.filter(is_read).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dashboard_finds_the_series_of_a_real_etcd() {
    let live = Live::start(&["--nodes", "3"]);
    let etcd = RealEtcd::start(3).expect("etcd is installed");
    live.act("until leader");
    // Only a leader measures round trips here.
    let mut leading = live.urls().into_iter();
    let leader = leading
        .find(|url| series(url)["etcd_server_is_leader"] > 0.0)
        .expect("there is a leader");
    for url in [&leader, &etcd.urls[0]] {
        wait_until("a write", || {
            let answer = post(&format!("{url}/v3/kv/put"), &[], PUT);
            answer.is_some_and(|answer| answer.status == 200)
        });
        let mut client = Client::connect([url], None)
            .await
            .expect("the address is valid");
        client.put("a", "1", None).await.expect("there is a leader");
        wait_until("all series", || {
            shapes(url).len() == READ_BY_DASHBOARDS.len()
        });
    }
    assert_eq!(shapes(&leader), shapes(&etcd.urls[0]));
}

/// A method without calls has a count of 0, so Prometheus computes the right rate from the first call on.
#[test]
fn all_methods_of_a_real_etcd_are_counted_from_the_start() {
    let live = Live::start(&["--nodes", "1"]);
    let etcd = RealEtcd::start(1).expect("etcd is installed");
    wait_until("etcd answers", || {
        get(&format!("{}/metrics", etcd.urls[0]), &[]).is_some()
    });
    let counted = |url: &str| -> BTreeSet<String> {
        let is_counted = |series: &String| {
            series.starts_with("grpc_server_started") || series.starts_with("grpc_server_handled")
        };
        series(url).into_keys().filter(is_counted).collect()
    };
    let ours = counted(&live.urls()[0]);
    let theirs = counted(&etcd.urls[0]);
    let different: Vec<_> = ours.symmetric_difference(&theirs).collect();
    assert!(different.is_empty(), "{different:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn calls_and_proposals_are_counted() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("until leader");
    let url = live.urls().remove(0);
    let mut client = Client::connect([&url], None)
        .await
        .expect("the address is valid");
    client.put("a", "1", None).await.expect("there is a leader");
    let call = |name: &str, method: &str, kind: &str, code: &str| {
        let service = if method == "Watch" { "Watch" } else { "KV" };
        let code = if code.is_empty() {
            String::new()
        } else {
            format!("grpc_code=\"{code}\",")
        };
        let labels = format!(
            "{code}grpc_method=\"{method}\",grpc_service=\"etcdserverpb.{service}\",grpc_type=\"{kind}\""
        );
        let series = series(&url);
        let value = series.get(&format!("grpc_server_{name}_total{{{labels}}}"));
        value.copied()
    };
    assert_eq!(call("started", "Put", "unary", ""), Some(1.0));
    wait_until("the call has ended", || {
        call("handled", "Put", "unary", "OK") == Some(1.0)
    });

    // An open watch is one that has begun and not ended.
    let watch = client.watch("a", None).await.expect("there is a leader");
    assert_eq!(call("started", "Watch", "bidi_stream", ""), Some(1.0));
    assert_eq!(call("handled", "Watch", "bidi_stream", "OK"), Some(0.0));
    drop((watch, client));
    wait_until("the watch has ended", || {
        call("handled", "Watch", "bidi_stream", "Canceled") == Some(1.0)
    });

    // Without a majority, a write waits, and fails in the end.
    live.act("kill n2");
    live.act("kill n3");
    let url = &url;
    std::thread::scope(|scope| {
        let write = scope.spawn(|| post(&format!("{url}/v3/kv/put"), &[], PUT));
        wait_until("the proposal waits", || {
            series(url)["etcd_server_proposals_pending"] > 0.0
        });
        let answer = write.join().expect("the request does not panic");
        assert_ne!(answer.map(|answer| answer.status), Some(200));
    });
    let after = series(url);
    assert_eq!(after["etcd_server_proposals_pending"], 0.0);
    assert_eq!(after["etcd_server_proposals_failed_total"], 1.0);
}

#[tokio::test(flavor = "multi_thread")]
async fn watches_are_counted_until_they_end() {
    let live = Live::start(&["--nodes", "1"]);
    let etcd = RealEtcd::start(1).expect("etcd is installed");
    for url in [&live.urls()[0], &etcd.urls[0]] {
        let has = |name: &str, value: f64| series(url).get(name) == Some(&value);
        wait_until("the node answers", || {
            get(&format!("{url}/metrics"), &[]).is_some()
        });
        let mut client = Client::connect([url], None)
            .await
            .expect("the address is valid");
        let watch = client.watch("a", None).await.expect("the node leads");
        // A node can answer a moment before it counts the watch.
        wait_until("the watch is counted", || {
            has("etcd_debugging_mvcc_watcher_total", 1.0)
        });
        let streams =
            r#"etcd_server_client_requests_total{client_api_version="unknown",type="stream"}"#;
        assert!(has(streams, 1.0), "{url}");
        drop((watch, client));
        wait_until("the watch has ended", || {
            has("etcd_debugging_mvcc_watcher_total", 0.0)
        });
    }
}
