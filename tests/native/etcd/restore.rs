//! New clusters that are restored from a snapshot.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    AlarmAction, AlarmRequest, AlarmType, AuthEnableRequest, CLUSTER_TOKEN, CLUSTER_VERSION,
    LeaseGrantRequest, LeaseTimeToLiveRequest, MAX_SNAPSHOT_BYTES, PutRequest, Request, Response,
    RestoreConfig,
};
use glassraft_run::check::RunObserver;
use glassraft_run::{RecordedAction, Recording, Run};
use glassraft_sample::sample;
use glassraft_share::scenario::{self, Scenario};
use glassraft_share::{Start, limits, link};
use glassraft_tests::chaos::{self, Dice, RandomRestores};
use glassraft_tests::{Lab, get, n, printed, put, trace_hash};
use glassraft_world::{Action, ActionError, Setup};
use prost::bytes::Bytes;

const FILE: &str = "backup.db";

/// Saves a snapshot to a file of the console.
fn save_snapshot(lab: &mut Lab) -> Bytes {
    let saved = lab.type_line(n(1), &format!("etcdctl snapshot save {FILE}"));
    assert_eq!(
        printed(&saved),
        format!("Snapshot saved at {FILE}\nServer version {CLUSTER_VERSION}")
    );
    lab.console
        .files()
        .read(FILE)
        .expect("the file exists")
        .clone()
}

fn run_line(lab: &mut Lab, line: &str) {
    let entry = lab.type_line(n(1), line);
    assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
}

/// Crashes all nodes and restores them from the saved snapshot.
fn restore_all(lab: &mut Lab) {
    for line in ["kill all", &format!("restore {FILE}"), "restart all"] {
        run_line(lab, line);
    }
    run_line(lab, "until leader within 20s");
}

/// Both a link and a scenario file reproduce the run.
#[test]
fn a_restored_cluster_is_part_of_the_recording() {
    let mut lab = Lab::with_leader(3, 7);
    for key in 0..40 {
        lab.succeed(n(1), put(&format!("/k/{key}"), "value"));
    }
    save_snapshot(&mut lab);
    restore_all(&mut lab);
    lab.succeed(n(1), put("/next", "1"));
    lab.assert_frame_and_leaders("after a recovery");
    let recording = lab.run.recording();
    let link = link::encode(recording).expect("the recording fits a link");
    // The three restore actions share one copy of the snapshot.
    assert!(link.len() < 2_000, "{} characters", link.len());
    let back = link::decode(&link, Start::default());
    assert_eq!(back.as_ref(), Ok(recording));
    let mut file = String::new();
    let scenario = Scenario {
        title: None,
        description: None,
        recording: recording.clone(),
    };
    scenario::write(&mut file, &scenario).expect("writing to a string cannot fail");
    let read = scenario::read(&file).expect("the file is valid");
    assert_eq!(&read.recording, recording);
    let mut again = Run::replay(&read.recording).expect("the recording is valid");
    again.advance(lab.run.now());
    assert_eq!(trace_hash(&again), trace_hash(&lab.run));
}

/// As in etcd. The leases' TTLs start again.
#[test]
fn leases_alarms_and_users_are_restored() {
    let mut lab = Lab::with_leader(3, 2);
    let grant = LeaseGrantRequest { id: 77, ttl: 20 };
    lab.succeed(n(1), Request::LeaseGrant(grant));
    let leased = PutRequest {
        key: "/leased".into(),
        lease: 77,
        ..PutRequest::default()
    };
    lab.succeed(n(1), Request::Put(leased));
    let alarm = AlarmRequest {
        action: AlarmAction::Activate.into(),
        member_id: 5,
        alarm: AlarmType::NoSpace.into(),
    };
    lab.succeed(n(1), Request::Alarm(alarm));
    lab.run_for(15_000_000);
    save_snapshot(&mut lab);
    lab.run_for(15_000_000);
    restore_all(&mut lab);
    lab.run_for(1_000_000);
    let leader = lab.leader();
    let left = LeaseTimeToLiveRequest { id: 77, keys: true };
    match lab.succeed(leader, Request::LeaseTimeToLive(left)) {
        Response::LeaseTimeToLive(left) => {
            assert!((18..=20).contains(&left.ttl), "{left:?}");
            assert_eq!(left.keys, [Bytes::from("/leased")]);
        }
        other => panic!("{other:?}"),
    }
    let listed = lab.type_line(n(1), "etcdctl alarm list");
    assert_eq!(printed(&listed), "memberID:5 alarm:NOSPACE ");
    run_line(&mut lab, "etcdctl alarm disarm");
    for line in [
        "user add root:secret",
        "role add root",
        "user grant-role root root",
    ] {
        run_line(&mut lab, &format!("etcdctl {line}"));
    }
    lab.succeed(n(1), Request::AuthEnable(AuthEnableRequest {}));
    run_line(
        &mut lab,
        "etcdctl --user root:secret snapshot save backup.db",
    );
    restore_all(&mut lab);
    let refused = lab.type_line(n(1), "etcdctl get /leased");
    assert!(
        printed(&refused).contains("user name is empty"),
        "{refused:?}"
    );
    run_line(&mut lab, "etcdctl --user root:secret get /leased");
}

/// A member whose machine was not restored is listed as unstarted, as in etcd.
#[test]
fn restored_members_publish_their_names_and_client_urls() {
    let mut lab = Lab::with_leader(3, 3);
    let snapshot = save_snapshot(&mut lab);
    for line in ["kill all", "wipe n1 n2"] {
        run_line(&mut lab, line);
    }
    for node in [n(1), n(2)] {
        lab.act(restore(node, &[1, 2, 3], &snapshot));
        lab.restart(node);
    }
    run_line(&mut lab, "until leader within 20s");
    lab.run_for(5_000_000);
    let list = lab.type_line(n(1), "etcdctl member list");
    assert_eq!(
        printed(&list),
        "9b116f88cab4dc9, unstarted, , http://n3:2380, , false\n\
         5440ff22fe632778, started, n1, http://n1:2380, http://n1:2379, false\n\
         5aa594b5d9b66c42, started, n2, http://n2:2380, http://n2:2379, false"
    );
}

/// etcd normalizes URLs. The list can name a node that the old cluster had removed.
#[test]
fn a_restore_accepts_unnormalized_urls_and_removed_nodes() {
    let mut lab = Lab::with_leader(3, 3);
    save_snapshot(&mut lab);
    // etcd requires that members have been connected for some seconds.
    lab.run_for(6_000_000);
    for line in ["member remove n3", "kill all", "wipe n1"] {
        run_line(&mut lab, line);
    }
    run_line(
        &mut lab,
        "etcdutl snapshot restore backup.db --name n1 \
         --initial-cluster 'n1=HTTP://n1:2380,n3= http://n3:2380' \
         --initial-advertise-peer-urls ' http://n1:2380'",
    );
    let made = lab.run.frame().node(n(1)).map(|node| node.vote);
    assert_eq!(made, Some(Some(n(3))), "n3's member has the lowest ID");
}

fn restore(node: NodeId, members: &[u8], snapshot: &Bytes) -> Action {
    Action::Restore {
        node,
        config: Box::new(RestoreConfig {
            snapshot: snapshot.clone(),
            members: members.iter().copied().map(n).collect(),
            token: CLUSTER_TOKEN.to_owned(),
        }),
    }
}

#[test]
fn an_invalid_restore_is_refused_with_the_reason() {
    let refused =
        |lab: &Lab, action: Action| lab.run.check(&action).expect_err("the action is refused");
    let mut lab = Lab::with_leader(3, 4);
    let snapshot = save_snapshot(&mut lab);
    let node = n(1);
    let large = Bytes::from(vec![0; MAX_SNAPSHOT_BYTES + 1]);
    let whole = |members: &[u8]| restore(node, members, &snapshot);
    assert_eq!(refused(&lab, whole(&[1])), ActionError::NotDown(node));
    lab.crash(node);
    assert_eq!(refused(&lab, whole(&[1])), ActionError::DiskNotEmpty(node));
    lab.act(Action::Wipe { node });
    assert_eq!(refused(&lab, whole(&[1, 4])), ActionError::NoSuchNode(n(4)));
    let damaged = restore(node, &[1], &snapshot.slice(1..));
    assert_eq!(refused(&lab, damaged), ActionError::BadSnapshot(node));
    for (action, complaint) in [
        (whole(&[]), "the list of new members must be sorted"),
        (whole(&[2]), "the list of new members must be sorted"),
        (whole(&[2, 1]), "the list of new members must be sorted"),
        (whole(&[1, 1]), "the list of new members must be sorted"),
        (restore(node, &[1], &large), "must be at most 1.75 MiB"),
    ] {
        let error = refused(&lab, action).to_string();
        assert!(error.contains(complaint), "{error}");
    }
    assert_eq!(lab.run.check(&whole(&[1])), Ok(()));
}

#[test]
fn recordings_with_too_large_snapshots_are_refused() {
    let recording = |actions: Vec<Action>| Recording {
        setup: Setup::default(),
        seed: 1,
        actions: actions
            .into_iter()
            .map(|action| RecordedAction {
                step: 0,
                at: 0,
                action,
            })
            .collect(),
    };
    let refused = |invalid: &Recording, complaint: &str| {
        let error = link::encode(invalid).expect_err(complaint).to_string();
        assert!(error.contains(complaint), "{error}");
    };
    let large = Bytes::from(vec![0; MAX_SNAPSHOT_BYTES + 1]);
    let fits = large.slice(..512 * 1024);
    assert!(limits::check(&recording(vec![restore(n(1), &[1], &large.slice(1..))])).is_ok());
    let one = recording(vec![restore(n(1), &[1], &large)]);
    refused(&one, "actions[0]: a snapshot must be at most 1.75 MiB");
    let many = recording(vec![restore(n(1), &[1], &fits); 32]);
    let link = link::encode(&many).expect("16 MiB of snapshots are allowed");
    assert_eq!(link::decode(&link, Start::default()), Ok(many));
    let more = recording(vec![restore(n(1), &[1], &fits); 33]);
    refused(
        &more,
        "actions[32]: the total size of all keys and values so far",
    );
    let mut token = restore(n(1), &[1], &fits);
    if let Action::Restore { config, .. } = &mut token {
        config.token = "t".repeat(101);
    }
    refused(
        &recording(vec![token]),
        "a cluster token must be at most 100 bytes",
    );
}

/// The messages of etcdutl 3.7.4, recorded with URLs that it can resolve.
#[test]
fn invalid_restore_flags_give_etcdutls_messages() {
    const N2: &str = "n1=http://127.0.0.1:2380,n2=http://127.0.0.2:2380";
    let mut lab = Lab::with_leader(3, 5);
    save_snapshot(&mut lab);
    for (flags, message) in [
        (
            format!("--name n3 --initial-cluster {N2}"),
            "couldn't find local name \"n3\" in the initial cluster configuration",
        ),
        (
            "--name n2 --initial-cluster ''".to_owned(),
            "couldn't find local name \"n2\" in the initial cluster configuration",
        ),
        (
            format!("--name n2 --initial-cluster {N2}"),
            "--initial-cluster has n2=http://127.0.0.2:2380 but missing from \
             --initial-advertise-peer-urls=http://localhost:2380 \
             (resolved urls: \"http://localhost:2380\" != \"http://127.0.0.2:2380\")",
        ),
        (
            format!("--name n2 --initial-cluster {N2}/x"),
            "URL must not contain a path: http://127.0.0.2:2380/x",
        ),
        (
            format!("--name n2 --initial-cluster {N2} --initial-advertise-peer-urls ''"),
            "URL scheme must be http, https, unix, or unixs: ",
        ),
        (
            format!("--name n2 --initial-cluster {N2} --initial-advertise-peer-urls foo"),
            "URL scheme must be http, https, unix, or unixs: foo",
        ),
        (
            "--name n2 --initial-cluster n1=http://n1:2380,n2".to_owned(),
            "URL scheme must be http, https, unix, or unixs: ",
        ),
        (
            "--name n2 --initial-cluster n2=n2:2380".to_owned(),
            "URL scheme must be http, https, unix, or unixs: n2:2380",
        ),
        (
            "--name n2 --initial-cluster n2=http://n2".to_owned(),
            "URL address does not have the form \"host:port\": http://n2",
        ),
        (
            format!(
                "--name n2 --initial-cluster {N2} --initial-advertise-peer-urls \
                 http://127.0.0.2:2380,http://127.0.0.3:2380"
            ),
            "--initial-advertise-peer-urls has http://127.0.0.3:2380 but missing from \
             --initial-cluster=n2=http://127.0.0.2:2380,n2=http://127.0.0.3:2380",
        ),
        (
            "--name n2 --initial-cluster n1=http://n1:2380,n2=http://n2:2380,n2=http://n3:2380 \
             --initial-advertise-peer-urls http://n2:2380"
                .to_owned(),
            "--initial-cluster has n2=http://n3:2380 but missing from \
             --initial-advertise-peer-urls=http://n2:2380 \
             (len([\"http://n2:2380\"]) != len([\"http://n2:2380\" \"http://n3:2380\"]))",
        ),
        (
            "--name n9 --initial-cluster n9=http://127.0.0.2:2380,n9=http://127.0.0.2:2380 \
             --initial-advertise-peer-urls http://127.0.0.2:2380"
                .to_owned(),
            "failed to resolve http://127.0.0.2:2380 to match \
             --initial-cluster=n9=http://127.0.0.2:2380 \
             (len([\"http://127.0.0.2:2380\"]) != \
             len([\"http://127.0.0.2:2380\" \"http://127.0.0.2:2380\"]))",
        ),
        (
            "--name n2 --initial-cluster n1=http://n2:2380,n2=http://n2:2380 \
             --initial-advertise-peer-urls http://n2:2380"
                .to_owned(),
            "initial cluster n1=http://n2:2380,n2=http://n2:2380 has duplicate url",
        ),
        (
            "--name n1 --initial-cluster n1=http://n1:2380 \
             --initial-advertise-peer-urls http://n1:2380"
                .to_owned(),
            "data-dir \"n1.etcd\" not empty or could not be read",
        ),
    ] {
        let line = format!("etcdutl snapshot restore {FILE} {flags}");
        let entry = lab.type_line(n(1), &line);
        assert_eq!(printed(&entry), format!("Error: {message}"), "{line}");
        assert_eq!(entry.exit, Some(1), "{line}");
    }
}

/// etcdutl has no such checks: they concern the simulated nodes and their data directories.
#[test]
fn a_restore_must_match_the_simulated_nodes() {
    let mut lab = Lab::with_leader(3, 5);
    save_snapshot(&mut lab);
    run_line(&mut lab, "kill n1");
    run_line(&mut lab, "wipe n1");
    for (flags, message) in [
        (
            "--name n1 --initial-cluster n1=http://n1:2380,n7=http://n7:2380 \
             --initial-advertise-peer-urls http://n1:2380",
            "Error: n7=http://n7:2380 is not a simulated node; the nodes range from \
             n1=http://n1:2380 to n3",
        ),
        (
            "--name n1 --initial-cluster n1=http://n2:2380 \
             --initial-advertise-peer-urls http://n2:2380",
            "Error: n1=http://n2:2380 is not a simulated node; the nodes range from \
             n1=http://n1:2380 to n3",
        ),
        (
            "--data-dir ./n1.etcd/",
            "Error: \"./n1.etcd/\" is the data-dir of n1, not of default",
        ),
    ] {
        let line = format!("etcdutl snapshot restore {FILE} {flags}");
        let entry = lab.type_line(n(1), &line);
        assert_eq!(printed(&entry), message, "{line}");
    }
    // A failed restore wipes no disk.
    lab.console
        .files_mut()
        .write("bad.db", Bytes::from_static(b"\x08"))
        .expect("the file fits");
    run_line(&mut lab, "cut n1");
    run_line(&mut lab, "restart n1");
    run_line(&mut lab, "heal");
    let before = lab.run.recording().actions.len();
    run_line(&mut lab, "kill n1");
    for (line, message) in [
        (
            "restore bad.db",
            "restore: bad.db is not a snapshot, or is damaged",
        ),
        (
            "restore none.db",
            "restore: none.db: No such file or directory",
        ),
        ("restore backup.db n1 n2", "restore: n2 is not down"),
    ] {
        let entry = lab.type_line(n(2), line);
        assert_eq!(printed(&entry), message);
        assert_eq!(entry.exit, Some(1));
    }
    assert_eq!(lab.run.recording().actions.len(), before + 1);
}

/// Random faults, and random restores of some of the nodes with different tokens.
#[test]
fn runs_with_random_restores_are_reproducible() {
    for seed in sample(4, 0..24) {
        let run = Run::new(chaos::setup(), seed).expect("the setup is valid");
        let mut dice = Dice::new(seed);
        let mut lab = Lab::with_run(run, seed);
        let mut watch = RunObserver::new();
        let mut restored = 0;
        let mut restores = RandomRestores::default();
        for _ in 0..120 {
            restored += restores.disturb(&mut lab.run, &mut dice, 60);
            lab.assert_frame_matches_nodes("after random restores");
            watch
                .catch_up(lab.run.trace())
                .expect("the record is complete");
        }
        assert!(restored > 20, "seed {seed}: {restored}");
        let end = lab.run.now() + 1;
        lab.run.advance(end);
        let mut again = Run::replay(lab.run.recording()).expect("the recording is valid");
        again.advance(end);
        assert_eq!(trace_hash(&again), trace_hash(&lab.run), "seed {seed}");
    }
}

#[test]
fn a_single_node_cluster_can_be_restored() {
    let mut lab = Lab::with_leader(1, 6);
    lab.succeed(n(1), put("a", "1"));
    save_snapshot(&mut lab);
    restore_all(&mut lab);
    match lab.succeed(n(1), get("a")) {
        Response::Range(range) => assert_eq!(range.kvs[0].value, "1"),
        other => panic!("{other:?}"),
    }
}

/// The checks know the clocks of a restored cluster: a fast one ends leases early.
#[test]
fn a_fast_clock_is_known_in_the_restored_cluster() {
    let mut lab = Lab::with_leader(3, 7);
    save_snapshot(&mut lab);
    run_line(&mut lab, "clock all fast");
    restore_all(&mut lab);
    run_line(&mut lab, "etcdctl lease grant 10");
    run_line(&mut lab, "run 8s");
    lab.succeed(n(1), put("a", "1"));
    assert_eq!(lab.console.observer().first_violation(), None);
}
