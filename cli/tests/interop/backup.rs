//! Snapshots go from a real etcd to the simulation, and back.

use std::fs;
use std::path::Path;
use std::process::Command;

use glassraft_base::etcd_api::MAX_SNAPSHOT_BYTES;
use glassraft_catalog::Catalog;
use glassraft_run::Run;
use glassraft_share::backup::{Backup, Fit};
use glassraft_tests::real_etcd::{RealEtcd, free_members};
use glassraft_tests::{Lab, n, put};

use crate::live::{Live, PROGRAM, post, wait_until};

/// Enough versions for branches, values that fill several pages, deletions, a compaction, a lease and users.
const HISTORY: &str = r#"set -e
for round in 1 2 3; do
  (echo; for key in $(seq 100); do echo "put /shelf/$key $(printf %0400d $round)"; done; echo; echo) | etcdctl txn
done
printf %020000d 7 | etcdctl put /large
etcdctl del --prefix /shelf/1
etcdctl compaction --physical 3
etcdctl put --lease "$(etcdctl lease grant 9000 | cut -d' ' -f2)" leased yes
etcdctl user add root:pw
etcdctl role add reader
etcdctl role grant-permission reader read /large
etcdctl user grant-role root root"#;

/// All that a client can read of that history.
const READ: &str = "etcdctl get '' --prefix; etcdctl get '' --prefix --rev 3; etcdctl get /large --rev 2 2>&1 | tail -1
etcdctl lease list; etcdctl user get root; etcdctl role get reader";

/// What shell lines print, if they succeed.
fn shell(lines: &str, endpoint: &str, folder: &Path) -> Result<String, String> {
    let mut command = Command::new("sh");
    command
        .args(["-c", lines])
        .env("ETCDCTL_ENDPOINTS", endpoint)
        .current_dir(folder);
    let output = command.output().expect("there is a shell");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() {
        Ok(text(&output.stdout))
    } else {
        Err(text(&output.stderr))
    }
}

/// What `etcdutl hashkv` prints of a store.
fn hash_line(catalog: &Catalog) -> String {
    let hash = catalog.hash_kv(0).expect("it has its newest revision");
    format!(
        "{}, {}, {}\n",
        hash.hash, hash.hash_revision, hash.compact_revision
    )
}

/// The cluster of a backup, some time after its start.
fn cluster_of(backup: &Backup) -> Run {
    let mut run =
        Run::replay(&backup.recording().expect("the nodes take it")).expect("it can be played");
    run.advance(10_000_000);
    run
}

#[test]
fn a_real_snapshot_is_read_and_starts_a_cluster() {
    let etcd = RealEtcd::start(1).expect("etcd is installed");
    let run = |lines: &str| shell(lines, &etcd.urls[0], &etcd.folder);
    wait_until("a leader", || run("etcdctl get a").is_ok());
    run(HISTORY).expect("the history");
    run("etcdctl auth enable && etcdctl --user root:pw snapshot save backup.db")
        .expect("a snapshot");
    let path = etcd.folder.join("backup.db");
    let file = fs::read(&path).expect("it was saved");
    let stored = Catalog::from_file(file.clone().into()).expect("it is intact");
    assert_eq!(
        run("cp backup.db copy.db && etcdutl hashkv copy.db"),
        Ok(hash_line(&stored.catalog))
    );

    let backup = Backup::read("backup.db", file.clone().into(), false).expect("it is intact");
    assert_eq!(
        backup.fit,
        Fit {
            lost_passwords: true,
            ..Fit::default()
        }
    );
    let outline = &backup.outline;
    assert_eq!(
        (outline.revision, outline.compacted, outline.leases),
        (7, Some(3), 1)
    );
    assert_eq!((outline.usage.keys, outline.usage.versions), (90, 214));
    assert_eq!(
        (&*outline.groups[0].prefix, &*outline.rows[0].key),
        ("/shelf/", "/large")
    );
    let cluster = cluster_of(&backup);
    assert!(cluster.frame().leader().is_some());
    assert!(
        cluster
            .frame()
            .nodes
            .iter()
            .all(|node| node.revision == 7 && node.held(b"leased").is_some())
    );

    // etcdutl adds a version without a key.
    run("etcdutl snapshot restore backup.db --data-dir bumped --bump-revision 1000 --mark-compacted").expect("a directory");
    let database = fs::read(etcd.folder.join("bumped/member/snap/db")).expect("it has a database");
    let bumped = Catalog::from_file(database.into())
        .expect("it is intact")
        .catalog;
    assert_eq!((bumped.revision(), bumped.version_count()), (1_007, 90));

    // `hashkv` has written to its copy.
    let copy = fs::read(etcd.folder.join("copy.db")).expect("it was saved");
    assert!(
        !stored.is_changed && Catalog::from_file(copy.into()).is_ok_and(|read| read.is_changed)
    );

    fs::write(&path, &file[..file.len() / 2]).expect("the folder can be written");
    let output = Command::new(PROGRAM)
        .args(["open", "--port", "0", "--no-open"])
        .arg(&path)
        .output()
        .expect("the program starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(errors.contains("incomplete"), "{errors}");
}

#[test]
fn a_real_etcd_starts_with_the_snapshot_of_a_live_cluster() {
    let live = Live::start(&["--nodes", "1"]);
    let members = free_members(1).expect("ports are free");
    let peer = members[0].peer_url();
    let mut etcd = RealEtcd::start_with(members, &[]).expect("etcd is installed");
    etcd.kill(0).expect("it runs");
    let folder = etcd.folder.clone();
    let run = |lines: &str| shell(lines, &live.nodes[0], &folder);
    run(HISTORY).expect("the history");
    // `status` checks every page.
    let status =
        run("etcdctl snapshot save backup.db > /dev/null && etcdutl snapshot status backup.db")
            .expect("a snapshot");
    assert!(status.contains(", 7, 90, "), "{status}");
    let restore = format!(
        "rm -rf 0 && etcdutl snapshot restore backup.db --data-dir 0 --name n1 --initial-cluster n1={peer} --initial-advertise-peer-urls {peer}"
    );
    run(&restore).expect("a directory");
    etcd.restart(0).expect("it starts");
    let real = |lines: &str| shell(lines, &etcd.urls[0], &folder);
    wait_until("a leader", || real("etcdctl get a").is_ok());
    assert_eq!(real(READ), Ok(run(READ).expect("it can be read")));

    let parts = post(
        &format!("{}/v3/maintenance/snapshot", live.urls()[0]),
        &[],
        "{}",
    )
    .expect("the node answers");
    assert!(
        parts.text.lines().count() > 2
            && parts
                .text
                .lines()
                .all(|line| line.starts_with("{\"result\":")),
        "{}",
        parts.status
    );
}

#[test]
fn a_large_backup_loses_its_history_and_then_its_largest_values() {
    let mut lab = Lab::with_leader(1, 7);
    let large = "x".repeat(MAX_SNAPSHOT_BYTES / 4);
    let backup = |of: &Lab, keys_only| {
        let file = of
            .run
            .view(n(1))
            .and_then(|view| view.catalog)
            .expect("it runs")
            .to_file();
        Backup::read("large.db", file.into(), keys_only).expect("it is intact")
    };
    lab.succeed(n(1), put("small", "dune"));
    for _ in 0..5 {
        lab.succeed(n(1), put("0", &large));
    }
    assert_eq!(
        backup(&lab, false).fit,
        Fit {
            lost_history: true,
            ..Fit::default()
        }
    );
    for key in 1..5 {
        lab.succeed(n(1), put(&key.to_string(), &large));
    }
    for (keys_only, emptied, small) in [(false, 2, "dune"), (true, 6, "")] {
        let fitted = backup(&lab, keys_only);
        assert_eq!(
            (
                fitted.fit.emptied,
                fitted.fit.left_out,
                fitted.outline.usage.versions
            ),
            (emptied, 0, 10)
        );
        let cluster = cluster_of(&fitted);
        let catalog = cluster
            .view(n(3))
            .and_then(|view| view.catalog)
            .expect("it runs");
        assert_eq!(
            catalog.get(b"small").expect("it has all keys").kv.value,
            small
        );
        assert_eq!(catalog.revision(), 11);
    }
}
