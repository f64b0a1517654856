//! The whole way from `glassraft record` through `go test` to `glassraft diagnose`.

use std::process::Command;

use serde_json::{Value, json};

use crate::process::text;
use crate::stand_in::StandIn;

const TRACE: &str = "src/raft/trace.jsonl";

/// Runs the lab's tests, which must pass, and returns what they have printed.
fn go_test(lab: &StandIn, trace: Option<&str>) -> String {
    let mut go = Command::new("go");
    go.arg("test").current_dir(lab.path("src/raft"));
    go.env_remove("RAFT_TRACE");
    go.envs(trace.map(|path| ("RAFT_TRACE", path)));
    let ended = go.output().expect("Go is installed");
    let printed = text(&ended.stdout) + &text(&ended.stderr);
    assert!(ended.status.success(), "{printed}");
    printed
}

/// Records the lab's tests, and returns the lines of the trace with the exit status and departures of the diagnosis.
fn diagnose(lab: &StandIn) -> (Vec<Value>, Option<i32>, Value) {
    lab.record(&[]);
    go_test(lab, Some("trace.jsonl"));
    let parse = |line: &str| serde_json::from_str::<Value>(line).expect("it is JSON");
    let ended = lab.run(&["diagnose", "--format", "json", TRACE]);
    assert_eq!(text(&ended.stderr), "");
    let departures = parse(&text(&ended.stdout))["departures"].take();
    let lines = lab.read(TRACE).lines().map(parse).collect();
    (lines, ended.status.code(), departures)
}

/// Both tests of a correct lab are recorded with every kind of event, and nothing is found.
#[test]
fn a_correct_lab_is_not_blamed() {
    let (lines, status, departures) = diagnose(&StandIn::copy());
    assert_eq!((status, departures), (Some(0), json!([])));
    let tests: Vec<_> = lines.iter().filter_map(|it| it["test"].as_str()).collect();
    assert_eq!(tests, ["TestRepair", "TestStaleCandidate"]);
    for event in "begin start crash send recv reply return apply save".split(' ') {
        assert!(lines.iter().any(|line| line["ev"] == event), "{event}");
    }
    assert!(lines.iter().any(|line| line["command"] == 1_u64 << 60));
}

/// A vote for a less up-to-date log is found, although the lab's tests pass.
#[test]
fn a_planted_bug_is_found() {
    let lab = StandIn::copy();
    lab.edit("src/raft/raft.go", "!isBehind", "(!isBehind || index > 1)");
    let (_, status, departures) = diagnose(&lab);
    assert_eq!(status, Some(1));
    assert_eq!(departures[0]["node"], 0, "{departures}");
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
