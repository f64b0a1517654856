//! The options that set what etcd's own do, and options that are refused.

use etcd_client::{Client, WatchOptions};

use super::process::Live;

/// A change of membership after which a quorum would be three of four members, while only two are connected.
const ADD: &str = "etcdctl member add n4 --peer-urls=http://n4:2380";

#[test]
fn a_strict_cluster_refuses_members_that_could_cost_its_majority() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("kill n3");
    let (output, exit) = live.lab(ADD);
    assert!(
        exit != 0 && output.contains("unhealthy cluster"),
        "{output}"
    );

    let lenient = Live::start(&["--nodes", "3", "--strict-reconfig-check=false"]);
    lenient.act("kill n3");
    lenient.act("until leader with majority");
    let (added, _) = lenient.lab(ADD);
    assert!(added.contains("added to cluster"), "{added}");
    // The saved run takes the same course. Its cluster has lost its majority until n3 returns.
    let name = format!("glassraft-strict-{}.json", std::process::id());
    let file = std::env::temp_dir().join(name);
    std::fs::write(&file, lenient.get("/run.json").text).expect("the folder can be written to");
    let again = Live::start_saved(file.to_str().expect("the path is UTF-8"));
    again.act("restart n3");
    again.act("until leader with majority");
    let (members, _) = again.lab("etcdctl member list");
    assert_eq!(members.lines().count(), 4, "{members}");
    std::fs::remove_file(&file).expect("the file is there");
}

#[test]
fn a_quota_of_0_is_the_default() {
    let live = Live::start(&["--nodes", "1", "--quota-backend-bytes", "0"]);
    live.act("until leader");
    live.act("etcdctl put shelf dune");
}

#[tokio::test]
async fn the_interval_of_progress_notifications_can_be_set() {
    let live = Live::start(&["--nodes", "1", "--watch-progress-notify-interval", "1s"]);
    let mut client = Client::connect(live.urls(), None)
        .await
        .expect("the address is valid");
    let options = WatchOptions::new().with_progress_notify();
    let mut stream = client
        .watch("shelf", Some(options))
        .await
        .expect("the node is up");
    for is_first in [true, false] {
        let message = stream
            .message()
            .await
            .expect("the stream is open")
            .expect("the watch has not ended");
        assert_eq!(message.created(), is_first);
        assert!(message.events().is_empty() && !message.canceled());
    }
}

#[test]
fn a_run_that_continues_keeps_its_options() {
    let name = format!("glassraft-kept-{}.jsonl", std::process::id());
    let file = std::env::temp_dir().join(name);
    let record = file.to_str().expect("the path is UTF-8");
    let command = ["--nodes", "3", "--record", record];
    drop(Live::start(&command));
    let output = Live::fail(&["--nodes", "5", "--record", record]);
    assert!(
        output.contains("was started with a different --nodes"),
        "{output}"
    );
    assert_eq!(Live::start(&command).nodes.len(), 3);
    assert_eq!(Live::start_again(record).nodes.len(), 3);
    std::fs::remove_file(&file).expect("the file is there");
}

#[test]
fn an_invalid_value_is_named_with_its_option() {
    for (options, expected) in [
        (
            &["--nodes", "abc"][..],
            "--nodes: `abc' is not a whole number\n",
        ),
        (&["--port", "abc"], "--port: `abc' is not a whole number\n"),
        (&["--port", "1"], "the app uses the port before"),
        (
            &["--watch-progress-notify-interval", "10"],
            "--watch-progress-notify-interval: `10': time: missing unit in duration \"10\"\n",
        ),
        (
            &["--watch-progress-notify-interval", "1ms"],
            "etcd's minimum",
        ),
        (
            &["--strict-reconfig-check=no"],
            "--strict-reconfig-check: `no'",
        ),
        (
            &["--program", "cat", "--pre-vote"],
            "--pre-vote applies only to etcd",
        ),
        (
            &["--program", "cat", "--tls"],
            "cannot be combined with TLS",
        ),
        (
            &["--program", "python3", "node.py"],
            "put quotes around the whole command, including `node.py'",
        ),
        (
            &["--attach", "http://127.0.0.1:1", "--nodes", "3"],
            "--attach shows a real",
        ),
        (&["--nods", "3"], "did you mean `--nodes'?"),
    ] {
        let output = Live::fail(options);
        assert!(output.contains(expected), "{options:?}: {output}");
    }
}

#[cfg(unix)]
#[test]
fn a_program_starts_in_an_empty_folder_of_its_own() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let seen = folder.path().join("seen");
    let line = format!(
        "echo \"found: $(ls)\" > '{0}.new'; touch left; mv '{0}.new' '{0}'; cat",
        seen.display()
    );
    for _ in 0..2 {
        let _live = Live::start_process(&["--nodes", "1", "--program", &line]);
        super::process::wait_until("the program has run", || seen.exists());
        assert_eq!(
            std::fs::read_to_string(&seen).expect("it is there"),
            "found: \n"
        );
        std::fs::remove_file(&seen).expect("it is there");
    }
}
