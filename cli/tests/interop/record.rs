//! The whole way from `glassraft record` through `go test` to `glassraft diagnose`.

use std::io::Read as _;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::process::text;
use crate::stand_in::StandIn;

const TRACE: &str = "trace.jsonl";

/// The folder of the lab's Raft.
fn package(lab: &StandIn) -> &'static str {
    if lab.path("src/raft1").exists() {
        "src/raft1"
    } else {
        "src/raft"
    }
}

fn go(lab: &StandIn, trace: Option<&str>) -> Command {
    let mut go = Command::new("go");
    go.arg("test").current_dir(lab.path(package(lab)));
    go.env_remove("RAFT_TRACE");
    go.envs(trace.map(|name| ("RAFT_TRACE", lab.path(name))));
    go
}

/// Runs the lab's tests, which must pass, and returns what they have printed.
fn go_test(lab: &StandIn, trace: Option<&str>) -> String {
    let ended = go(lab, trace).output().expect("Go is installed");
    let printed = text(&ended.stdout) + &text(&ended.stderr);
    assert!(ended.status.success(), "{printed}");
    printed
}

fn parse(json: &str) -> Value {
    serde_json::from_str(json).expect("it is JSON")
}

/// The values of a field in the trace's events of one kind.
fn recorded(lab: &StandIn, event: &str, field: &str) -> Vec<Value> {
    let trace = lab.read(TRACE);
    let lines = trace.lines().map(parse).filter(|line| line["ev"] == event);
    lines.filter_map(|line| line.get(field).cloned()).collect()
}

/// The exit status and the result of the diagnosis.
fn diagnose(lab: &StandIn) -> (Option<i32>, Value) {
    let ended = lab.run(&["diagnose", "--format", "json", TRACE]);
    assert_eq!(text(&ended.stderr), "");
    (ended.status.code(), parse(&text(&ended.stdout)))
}

/// Both harnesses record the same events of a correct lab, and nothing is found, although it copies its own persister
/// and fills in a reply struct.
#[test]
fn a_correct_lab_is_not_blamed() {
    let traces = [StandIn::copy(), StandIn::with_processes()].map(|lab| {
        let raft = format!("{}/raft.go", package(&lab));
        lab.edit(&raft, "disk.Read()", "disk.Copy().Read()");
        lab.edit(&raft, "var reply VoteReply", "reply := VoteReply{Term: r.me / 2}");
        let snapshot = "if index == 3 { r.applyCh <- ApplyMsg{SnapshotValid: true, SnapshotIndex: 3} }\n// The tester";
        lab.edit(&raft, "// The tester", snapshot);
        lab.record(&[]);
        go_test(&lab, Some(TRACE));
        let (status, result) = diagnose(&lab);
        assert_eq!((status, &result["departures"]), (Some(0), &json!([])));
        assert_eq!(recorded(&lab, "begin", "test"), ["TestRepair", "TestStaleCandidate"]);
        assert_eq!(recorded(&lab, "end", "failed"), [false, false]);
        assert_eq!(recorded(&lab, "crash", "node"), [2]);
        assert_eq!(recorded(&lab, "send", "reused"), [true, true]);
        assert_eq!(recorded(&lab, "snapshot", "index"), [3; 6]);
        assert_eq!(recorded(&lab, "apply", "command")[0], 1_u64 << 60);
        for event in ["start", "recv", "reply", "return", "save"] {
            assert!(!recorded(&lab, event, "node").is_empty(), "{event}");
        }
        let without_time = |line: &str| line.split_once(',').map(|(_, rest)| rest.to_owned());
        // The two harnesses are different programs.
        let code = recorded(&lab, "begin", "code")[0].to_string();
        lab.read(TRACE).replace(&code, "").lines().map(without_time).collect::<Vec<_>>()
    });
    assert_eq!(traces[0], traces[1]);
}

const ENDINGS: &str = r#"package raft
import ("os"; "testing")
func TestFails(t *testing.T) { defer makeCluster(t).cleanup(); t.Fatal() }
func TestFailsLate(t *testing.T) { makeCluster(t).cleanup(); t.Fatal() }
func TestPanics(t *testing.T) { defer makeCluster(t).cleanup(); panic("") }
func TestWaits(t *testing.T) {
    c := makeCluster(t)
    defer c.cleanup()
    c.nodes[0].Campaign()
    os.Stdout.WriteString(".")
    os.Stdin.Read([]byte{0})
    c.nodes[0].Submit(os.Getpid())
}"#;

/// All runs of one program are kept, however they end and whether or not they overlap, and never mixed with those of another.
#[test]
fn parallel_runs_share_a_trace() {
    let lab = StandIn::copy();
    lab.record(&[]);
    lab.write("src/raft/endings_test.go", ENDINGS);
    let program = lab.path("tests.exe");
    assert!(
        go(&lab, None)
            .args(["-c", "-o"])
            .arg(&program)
            .status()
            .unwrap()
            .success()
    );
    let run = |tests: &str| {
        let mut command = Command::new(&program);
        command
            .args(["-test.run", tests])
            .env("RAFT_TRACE", lab.path(TRACE));
        command
    };
    run("Repair").output().unwrap();
    let mut waiting = [(); 3].map(|()| {
        run("Waits")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap()
    });
    for child in &mut waiting {
        child.stdout.as_mut().unwrap().read_exact(&mut [0]).unwrap();
    }
    run("Fails|Panics").output().unwrap();
    waiting[0].kill().unwrap();
    for mut child in waiting {
        child.wait().unwrap();
    }
    run("Stale").output().unwrap();
    assert_eq!(
        recorded(&lab, "end", "failed"),
        [false, true, true, true, false, false, false]
    );
    let (_, result) = diagnose(&lab);
    assert_eq!(result["tests"].as_array().map(Vec::len), Some(8));
    assert_eq!(result["departures"], json!([]));

    let earlier = lab.read(TRACE);
    lab.edit(
        "src/raft/raft.go",
        "var reply VoteReply",
        "reply := VoteReply{}",
    );
    assert!(go_test_of(&lab, "Repair").contains("old-1-trace.jsonl"));
    assert_eq!(lab.read("old-1-trace.jsonl"), earlier);
    assert_eq!(recorded(&lab, "begin", "test"), ["TestRepair"]);
    // `go test` builds the program again for each run, and it still counts as the same code.
    go_test_of(&lab, "Stale");
    assert_eq!(
        recorded(&lab, "begin", "test"),
        ["TestRepair", "TestStaleCandidate"]
    );
}

/// Records some of the lab's tests, and returns what they have printed.
fn go_test_of(lab: &StandIn, tests: &str) -> String {
    let ended = go(lab, Some(TRACE))
        .args(["-run", tests])
        .output()
        .expect("Go is installed");
    text(&ended.stdout) + &text(&ended.stderr)
}

/// A vote for a less up-to-date log is found, although the lab's tests pass.
#[test]
fn a_planted_bug_is_found() {
    let lab = StandIn::copy();
    lab.edit("src/raft/raft.go", "!isBehind", "(!isBehind || index > 1)");
    lab.record(&[]);
    go_test(&lab, Some(TRACE));
    let (status, result) = diagnose(&lab);
    assert_eq!(status, Some(1));
    assert_eq!(result["departures"][0]["node"], 0, "{result}");
}

/// The recorder writes nothing without the variable, and a file that cannot be created does not fail a test.
#[test]
fn the_tests_pass_without_a_trace() {
    let lab = StandIn::copy();
    lab.record(&[]);
    let before = lab.files();
    assert!(!go_test(&lab, None).contains("RAFT_TRACE"));
    assert!(go_test(&lab, Some("missing/trace.jsonl")).contains("without being recorded"));
    assert!(lab.files() == before);
}
