//! `glassraft live --attach` shows the members that are really behind its endpoints.

use std::process::Command;

use glassraft_run::{ClusterReport, read_report};
use glassraft_tests::real_etcd::{RealEtcd, free_members};

use super::attached::told;
use crate::live::{Live, wait_until};

/// Runs shell lines with etcdctl, once the cluster has a leader.
fn run(etcd: &RealEtcd, lines: &str) {
    let shell = |text: &str| {
        let mut command = Command::new("sh");
        command
            .args(["-ec", text])
            .env("ETCDCTL_ENDPOINTS", &etcd.urls[0])
            .env("ETCDCTL_COMMAND_TIMEOUT", "30s");
        command.output().expect("there is a shell")
    };
    wait_until("a leader", || shell("etcdctl get a").status.success());
    let output = shell(lines);
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn each_member_appears_once_and_clusters_stay_apart() {
    let [one, mut other] = [(); 2].map(|()| RealEtcd::start(1).expect("etcd is installed"));
    run(&one, "etcdctl put a 1; etcdctl put a 2");
    run(&other, "etcdctl put a other");
    let live = Live::start_process(&[
        "--attach",
        &one.urls[0].replace("127.0.0.1", "[127.0.0.1]"),
        "--endpoints",
        &one.urls[0].replace("http://127.0.0.1", "localhost"),
        "--endpoints",
        &format!("{}/v3", other.urls[0].to_uppercase()),
    ]);
    let (report, _) = told(&live, "two members without lag", |known, _| {
        known
            .members
            .iter()
            .map(|member| known.lag(member))
            .eq([Some(0); 2])
    });
    assert_eq!((report.clusters().len(), report.named_leader()), (2, None));
    assert_eq!(live.lab("n2$ etcdctl get a").0, "a\nother\n");

    other.kill(0).expect("it runs");
    let (later, catalogs) = told(&live, "its silence", |known, _| {
        known.members[1].status.is_none()
    });
    assert_eq!((later.clusters(), later.named_leader()), (vec![1, 2], None));
    for node in &later.frame(&catalogs).nodes {
        assert_eq!(node.configuration.voters, [node.node]);
    }
}

#[test]
fn a_member_whose_response_is_overdue_is_neither_healthy_nor_silent() {
    let cluster = Live::start(&["--nodes", "1"]);
    let live = Live::start_process(&[
        "--attach",
        &cluster.urls()[0],
        "--command-timeout=5m",
        "--dial-timeout=5m",
    ]);
    cluster.act("pause n1");
    let (report, _) = told(&live, "a warning", |known, _| {
        !known.members[0].is_current()
    });
    let member = &report.members[0];
    assert!(
        member.status.is_some() && member.error.contains("overdue"),
        "{member:?}"
    );
    assert_eq!(report.lag(member), None);
    cluster.act("resume n1");
    told(&live, "its response", |known, _| {
        known.members[0].is_current()
    });
}

#[test]
fn the_first_keys_are_read_in_pages() {
    let etcd = RealEtcd::start(1).expect("etcd is installed");
    run(
        &etcd,
        r#"for first in $(seq 1000 100 2000); do
  (echo; for key in $(seq $first $((first + 99))); do printf 'put %s %01100d\n' $key 7; done; echo; echo) | etcdctl txn
done"#,
    );
    let (_, catalogs) = told(&Live::start_attached(&etcd.urls), "keys", |_, known| {
        known.members.iter().any(|member| member.keys.is_some())
    });
    let keys = catalogs.members[0].keys.as_ref().expect("they were read");
    assert!(
        keys.kvs
            .iter()
            .map(|kv| kv.key.clone())
            .eq((1_000..=2_000).map(|key| key.to_string()))
    );
    assert!(keys.more && keys.kvs.iter().all(|kv| kv.value.len() == 1_000));
}

#[test]
fn a_member_that_forgets_its_token_never_looks_silent() {
    let members = free_members(1).expect("ports are free");
    let etcd = RealEtcd::start_with(members, &["--bcrypt-cost", "4"]).expect("etcd is installed");
    run(
        &etcd,
        "etcdctl user add root:pw; etcdctl user grant-role root root; etcdctl auth enable",
    );
    let live = Live::start_process(&[
        "--attach",
        &etcd.urls[0],
        "--user=root:pw",
        "--command-timeout=30s",
        "--dial-timeout=30s",
    ]);
    let (mut socket, _) = tungstenite::connect(live.stream()).expect("the process answers");
    // Setting a password revokes the user's tokens.
    live.act("etcdctl user passwd root --interactive=false <<'E'\npw\nE");
    live.act("etcdctl put a b");
    let mut revision = None;
    wait_until("the write", || {
        let text = socket
            .read()
            .expect("a message")
            .into_text()
            .expect("a text");
        for line in text
            .lines()
            .filter_map(|line| line.strip_prefix("members "))
        {
            let report: ClusterReport = read_report(line).expect("a report");
            assert!(report.members[0].status.is_some(), "{report:?}");
            revision = report.members[0].revision();
        }
        revision == Some(2)
    });
}
