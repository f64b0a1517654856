//! What a client's test suite does: it injects faults, and keeps the run.

use super::process::{Live, get, post, wait_until};
use std::io::{ErrorKind, Read as _};
use std::net::TcpStream;

/// `key` and `value` in base64.
const PUT: &str = r#"{"key":"a2V5","value":"dmFsdWU="}"#;
const GET: &str = r#"{"key":"a2V5"}"#;

#[test]
fn a_crashed_node_refuses_connections_and_a_paused_one_hangs() {
    let live = Live::start(&["--nodes", "3"]);
    let put = |node: usize| post(&format!("{}/v3/kv/put", live.urls()[node]), &[], PUT);
    let written = put(0).expect("n1 is up");
    assert_eq!(written.status, 200, "{written:?}");

    live.act("kill n1");
    assert!(put(0).is_none(), "n1 refuses connections");
    assert_eq!(put(1).map(|answer| answer.status), Some(200));
    live.act("restart n1");
    assert!(put(0).is_some(), "n1 accepts connections again");

    let puts = || live.get("/run.json").text.matches("\"put\"").count();
    let before = puts();
    live.act("pause n2");
    std::thread::scope(|scope| {
        let waiting = scope.spawn(|| put(1));
        // The request has arrived: it is one of those that wait at the node.
        wait_until("the second request", || puts() == before + 1);
        assert!(!waiting.is_finished());
        live.act("resume n2");
        let answer = waiting.join().expect("the request does not panic");
        assert_eq!(answer.map(|answer| answer.status), Some(200));
    });
}

#[test]
fn the_lab_returns_output_and_exit_status() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("until leader");
    let (output, exit) = live.lab("etcdctl get");
    assert_eq!(exit, 128, "{output}");
    assert!(
        output.contains("get command needs one argument"),
        "{output}"
    );
    let (refusal, status) = live.lab("kill n9");
    assert_ne!(status, 0);
    assert!(refusal.contains("n9"), "{refusal}");
}

/// Programs parse the output, which can be JSON with many keys.
#[test]
fn the_lab_returns_long_output_whole() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("until leader");
    let value = "v".repeat(20_000);
    live.act(&format!("etcdctl put a {value}"));
    let (output, _) = live.lab("etcdctl get a --print-value-only");
    assert_eq!(output.trim_end(), value);
}

#[test]
fn a_text_of_several_commands_runs_them_in_order() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("until leader");
    let text = "etcdctl put a 1\nn2$ etcdctl put b \\\n  2\netcdctl get \"\" --prefix\nnonsense";
    let (output, exit) = live.lab(text);
    assert_eq!(exit, 127, "{output}");
    assert!(
        output.starts_with("OK\nOK\na\n1\nb\n2\nbash: nonsense"),
        "{output}"
    );
}

#[test]
fn only_holders_of_the_token_act_and_other_websites_do_nothing() {
    let live = Live::start(&["--nodes", "1"]);
    for headers in [&[][..], &[("Authorization", "Bearer wrong")]] {
        let answer = live.post("/lab", headers, "kill n1");
        assert_eq!(answer.status, 401, "{answer:?}");
        assert!(answer.text.contains("Authorization: Bearer"), "{answer:?}");
    }
    assert_eq!(live.get("/?token=wrong").status, 403);
    let foreign = [("Origin", "http://elsewhere.example")];
    assert_eq!(live.post("/lab", &foreign, "kill n1").status, 403);
    let url = format!("{}/v3/kv/range", live.urls()[0]);
    let answer = post(&url, &foreign, GET).expect("n1 is up");
    assert_eq!(answer.status, 403, "{answer:?}");
}

#[test]
fn a_keep_alive_without_a_leader_has_the_status_of_its_error() {
    let live = Live::start(&["--nodes", "3"]);
    let keep_alive = || {
        let url = format!("{}/v3/lease/keepalive", live.urls()[0]);
        post(&url, &[], r#"{"ID":"1"}"#).expect("n1 is up")
    };
    live.act("until leader");
    let answer = keep_alive();
    assert_eq!(answer.status, 200, "{answer:?}");
    live.act("kill n2 n3");
    live.act("until no leader");
    let refused = keep_alive();
    assert_eq!(refused.status, 503, "{refused:?}");
    assert!(
        refused.text.contains("etcdserver: no leader"),
        "{refused:?}"
    );
}

#[test]
fn a_call_by_another_method_says_so() {
    let live = Live::start(&["--nodes", "1"]);
    let status = |path: &str| {
        let url = format!("{}{path}", live.urls()[0]);
        get(&url, &[]).expect("n1 is up").status
    };
    assert_eq!(status("/v3/kv/range"), 405);
    assert_eq!(status("/v3beta/watch"), 405);
    assert_eq!(status("/v3/nonsense"), 404);
}

#[test]
fn the_run_is_a_link_and_a_file() {
    let live = Live::start(&["--nodes", "3"]);
    let url = format!("{}/v3/kv/put", live.urls()[0]);
    assert!(post(&url, &[], PUT).is_some());
    live.act("kill leader");
    for path in ["/link", "/run.json"] {
        let run = live.get(path);
        assert_eq!(run.status, 200, "{run:?}");
        let recording = glassraft_share::read(&run.text).expect("the run can be read");
        assert_eq!(recording.actions.len(), 2, "{path}");
    }
}

#[test]
fn monitoring_sees_a_node_like_a_real_one() {
    let live = Live::start(&["--nodes", "1"]);
    let node = |path: &str| get(&format!("{}{path}", live.urls()[0]), &[]).expect("n1 is up");
    wait_until("n1 is healthy", || {
        node("/health").text == r#"{"health":"true","reason":""}"#
    });
    let version = r#"{"etcdserver":"3.7.4","etcdcluster":"3.7.0","storage":"3.7.0"}"#;
    assert_eq!(node("/version").text, version);
    assert_eq!(node("/livez").text, "ok\n");
    let ready = "[+]data_corruption ok\n[+]serializable_read ok\n[+]non_learner ok\nok\n";
    assert_eq!(
        node("/readyz?verbose&exclude=linearizable_read").text,
        ready
    );
    assert_eq!(node("/readyz/nothing").status, 404);
    // Monitoring needs no user.
    for line in ["user add root:r", "auth enable"] {
        assert_eq!(live.lab(&format!("etcdctl {line}")).1, 0, "{line}");
    }
    assert_eq!(node("/health").text, r#"{"health":"true","reason":""}"#);
    assert_eq!(node("/readyz").text, "ok\n");
    let metrics = node("/metrics").text;
    for line in [
        "etcd_server_has_leader 1",
        "etcd_server_leader_changes_seen_total 1",
    ] {
        assert!(metrics.contains(&format!("\n{line}\n")), "{metrics}");
    }
}

#[test]
fn a_learner_is_healthy_and_not_ready() {
    let live = Live::start(&["--nodes", "1"]);
    wait_until("n1 leads", || live.lab("member add n2 --learner").1 == 0);
    live.act("join n2");
    let url = || {
        let list = post(
            &format!("{}/v3/cluster/member/list", live.urls()[0]),
            &[],
            "{}",
        )?;
        let list: serde_json::Value = serde_json::from_str(&list.text).ok()?;
        Some(list["members"][1]["clientURLs"][0].as_str()?.to_owned())
    };
    let health = || get(&format!("{}/health", url()?), &[]);
    wait_until("n2 is healthy", || {
        health().is_some_and(|health| health.status == 200)
    });
    let node = |path: &str| {
        let url = url().expect("n2 has started");
        get(&format!("{url}{path}"), &[]).expect("n2 is up")
    };
    let ready = "[+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n\
                 [-]non_learner failed: not supported for learner\n\n";
    assert_eq!(node("/readyz").text, ready);
    let verbose = node("/livez/serializable_read?verbose").text;
    assert_eq!(verbose, "[+]serializable_read ok\nok\n");
}

#[test]
fn a_paused_node_answers_monitoring_when_it_resumes() {
    let live = Live::start(&["--nodes", "1"]);
    live.act("pause n1");
    let url = format!("{}/version", live.urls()[0]);
    let (answered, answers) = std::sync::mpsc::channel();
    std::thread::spawn(move || answered.send(get(&url, &[])));
    let early = answers.recv_timeout(std::time::Duration::from_millis(300));
    assert!(early.is_err(), "{early:?}");
    live.act("resume n1");
    let answer = answers.recv().expect("the thread sends");
    assert_eq!(answer.expect("n1 is up").status, 200);
}

#[test]
fn a_recorded_run_continues_after_a_restart() {
    let file = std::env::temp_dir().join(format!("glassraft-live-{}.jsonl", std::process::id()));
    let _from_an_earlier_run = std::fs::remove_file(&file);
    let record = file.to_str().expect("the path is UTF-8");
    let live = Live::start(&["--nodes", "3", "--record", record]);
    let url = format!("{}/v3/kv/put", live.urls()[0]);
    let written = post(&url, &[], PUT).expect("n1 is up");
    assert_eq!(written.status, 200, "{written:?}");
    drop(live);
    // The process may have ended amid a line.
    let mut log = std::fs::read_to_string(&file).expect("the file is there");
    log.push_str("{\"step\":12");
    std::fs::write(&file, log).expect("the file can be written");

    let again = Live::start_again(record);
    assert_eq!(again.nodes.len(), 3);
    let read = post(&format!("{}/v3/kv/range", again.urls()[0]), &[], GET).expect("n1 is up");
    assert!(read.text.contains(r#""value":"dmFsdWU=""#), "{read:?}");
    drop(again);
    std::fs::remove_file(&file).expect("the file is there");
    std::fs::remove_file(file.with_extension("jsonl.rest")).expect("the incomplete line is kept");
}

/// A file that the version with behaviour 1 has written.
#[test]
fn a_run_of_an_earlier_version_continues() {
    const OLD: &str = include_str!("first-behaviour.jsonl");
    let name = format!("glassraft-earlier-{}.jsonl", std::process::id());
    let file = std::env::temp_dir().join(name);
    let kept = file.with_extension("jsonl.old");
    std::fs::write(&file, OLD).expect("the file can be written");
    let live = Live::start_again(file.to_str().expect("the path is UTF-8"));
    assert_eq!(live.nodes.len(), 3);
    let (read, _) = live.lab("etcdctl get shelf");
    assert_eq!(read, "shelf\nemma\n");
    drop(live);
    let log = std::fs::read_to_string(&file).expect("the file is there");
    assert!(log.contains(r#""put":{"node":"n1","key":"shelf""#), "{log}");
    let before = std::fs::read_to_string(&kept).expect("the older run is kept");
    assert_eq!(before, OLD);
    for written in [file, kept] {
        std::fs::remove_file(written).expect("the file is there");
    }
}

#[test]
fn a_job_continues_after_the_response() {
    let live = Live::start(&["--nodes", "3"]);
    live.act("etcdctl watch key &");
    let (jobs, _) = live.lab("jobs");
    assert!(jobs.contains("watch key"), "{jobs}");
}

#[test]
fn a_file_of_another_kind_is_not_overwritten() {
    let name = format!("glassraft-notes-{}.txt", std::process::id());
    let file = std::env::temp_dir().join(name);
    std::fs::write(&file, "notes").expect("the file can be written");
    let output = Live::fail(&["--record", file.to_str().expect("the path is UTF-8")]);
    assert!(output.contains("is not a recording"), "{output}");
    let notes = std::fs::read_to_string(&file).expect("the file is there");
    assert_eq!(notes, "notes");
    std::fs::remove_file(&file).expect("the file is there");
}

#[test]
fn a_website_cannot_read_through_a_name_of_its_own() {
    let live = Live::start(&["--nodes", "1"]);
    let range = format!("{}/v3/kv/range", live.urls()[0]);
    let range = |host| post(&range, &[("Host", host)], r#"{"key":"YQ=="}"#);
    let of = |host| range(host).map(|answer| answer.status);
    assert_eq!(of("elsewhere.example:2379"), Some(403));
    assert_eq!(of("localhost:2379"), Some(200));
    assert_eq!(of("[::1]:2379"), Some(200));
}

#[test]
fn a_candidate_that_campaigns_again_has_its_new_value() {
    let live = Live::start(&["--nodes", "1"]);
    let call = |path: &str, body: &str| {
        let answer = post(&format!("{}/v3/{path}", live.urls()[0]), &[], body).expect("n1 is up");
        assert_eq!(answer.status, 200, "{path}: {answer:?}");
        answer.text
    };
    call("lease/grant", r#"{"ID":7,"TTL":60}"#);
    for value in ["YQ==", "Yg=="] {
        let body = format!(r#"{{"name":"YQ==","lease":7,"value":"{value}"}}"#);
        call("election/campaign", &body);
        let leader = call("election/leader", r#"{"name":"YQ=="}"#);
        assert!(
            leader.contains(&format!(r#""value":"{value}""#)),
            "{leader}"
        );
    }
}

#[test]
fn a_program_reads_the_state() {
    let live = Live::start(&[
        "--nodes",
        "3",
        "--quota-backend-bytes",
        "4194304",
        "--pre-vote",
    ]);
    let state = || live.get("/state.json").text;
    live.act("until leader with majority");
    let (output, _) = live.lab("kill leader");
    assert_eq!(output, "");
    assert!(state().contains(r#""leader":null"#), "{}", state());
    live.act("until leader with majority");
    assert!(!state().contains(r#""leader":null,"nodes""#), "{}", state());
    assert_eq!(
        state().matches(r#""state":"down""#).count(),
        1,
        "{}",
        state()
    );
    // Nothing is left to repair after the first time.
    live.act("restart all");
    live.act("restart all");
}

/// Both commands run at once, so the server of the node never sees it down.
#[test]
fn connections_break_if_a_node_restarts_at_once() {
    let live = Live::start(&["--nodes", "3"]);
    let address = live.urls()[0].trim_start_matches("http://").to_owned();
    let mut client = TcpStream::connect(address).expect("n1 accepts connections");
    live.act("kill n1\nrestart n1");
    let read = client.read(&mut [0]);
    let is_broken = read.map_or_else(
        |error| error.kind() == ErrorKind::ConnectionReset,
        |bytes| bytes == 0,
    );
    assert!(is_broken);
}

#[test]
fn a_line_that_fails_can_be_an_http_error() {
    let live = Live::start(&["--nodes", "1"]);
    let token = [("Authorization", "Bearer token-of-the-tests")];
    let status = |path: &str, line: &str| live.post(path, &token, line).status;
    assert_eq!(status("/lab", "kill n9"), 200);
    assert_eq!(status("/lab?strict=yes", "kill n9"), 422);
    assert_eq!(status("/lab?strict=yes", "kill n9\nuntil leader"), 422);
    assert_eq!(status("/lab?strict=yes", "kill n9; until leader"), 422);
    assert_eq!(status("/lab?strict=yes", "until leader"), 200);
    assert_eq!(status("/lab?node=n1&strict=yes", "etcdctl get"), 422);
    for yes in ["strict", "strict=true", "strict=1"] {
        assert_eq!(status(&format!("/lab?{yes}"), "kill n9"), 422, "{yes}");
    }
    assert_eq!(status("/lab?strict=no", "kill n9"), 200);
}

/// A line without a prompt runs at a node that is up when it begins.
#[test]
fn a_line_does_not_ask_the_node_that_the_line_before_has_killed() {
    let live = Live::start(&["--nodes", "3", "--network", "fast"]);
    let (printed, exit) = live.lab("kill n1\nretry 20 etcdctl put a 1");
    assert_eq!((printed.as_str(), exit), ("OK\n", 0));
}

/// A caller gets what its jobs have printed up to its last line.
#[test]
fn jobs_in_the_background_are_heard() {
    let live = Live::start(&["--nodes", "1"]);
    assert_eq!(live.lab("etcdctl put a 1 &\nwait").0, "OK\n");
    let (_, exit) = live.lab("kill n9\nsleep 1 &");
    assert_eq!(exit, 0, "the last line has started a job");
    let (watched, _) = live.lab("etcdctl watch a &\netcdctl put a 2\nsleep 0.5\necho end");
    assert_eq!(watched, "OK\nPUT\na\n2\nend\n");
}

/// Containers reach each other by names.
#[test]
fn a_node_says_by_any_name_how_it_is() {
    let live = Live::start(&["--nodes", "1"]);
    let node = &live.urls()[0];
    let host = [("Host", "etcd.test")];
    let status = |path: &str| get(&format!("{node}{path}"), &host).map(|answer| answer.status);
    assert_eq!(status("/health"), Some(200));
    assert_eq!(status("/metrics"), Some(200));
    assert_eq!(live.post("/lab", &host, "show").status, 401);
    let token = [host[0], ("Authorization", "bearer token-of-the-tests")];
    assert_eq!(live.post("/lab", &token, "show").status, 200);
}

#[test]
fn a_cluster_continues_a_saved_run() {
    let live = Live::start(&["--nodes", "4", "--snapshot-count", "50"]);
    live.act("until leader");
    live.act("etcdctl put shelf dune");
    let file = std::env::temp_dir().join(format!("glassraft-saved-{}.json", std::process::id()));
    std::fs::write(&file, live.get("/run.json").text).expect("the folder can be written to");
    let name = file.to_str().expect("the name is text");
    let refused = Live::fail(&["--nodes", "3", name]);
    assert!(
        refused.contains("a saved run has its own nodes"),
        "{refused}"
    );
    let again = Live::start_saved(name);
    assert_eq!(again.urls().len(), 4);
    again.act("until leader");
    assert_eq!(
        again.lab("etcdctl get shelf --print-value-only").0,
        "dune\n"
    );
    let _left_behind = std::fs::remove_file(&file);
}

#[test]
fn a_failed_expectation_is_not_hidden_by_later_commands() {
    let live = Live::start(&["--nodes", "1"]);
    assert_eq!(live.lab("expect no leader\necho x").1, 1);
    assert_eq!(live.lab("expect no leader || true\necho x").1, 0);
}
