//! Scenario and session files.

use glassraft_run::Recording;
use glassraft_sample::sample_size;
use glassraft_share::{Scenario, Session, link, scenario, session};
use glassraft_tests::recordings::{self, Random};

fn written(recording: &Recording) -> String {
    let mut text = String::new();
    let scenario = Scenario {
        title: Some("A \"title\"".to_owned()),
        description: None,
        recording: recording.clone(),
    };
    scenario::write(&mut text, &scenario).expect("a string takes all");
    text
}

/// Random recordings do not change when they are written and read.
#[test]
fn a_file_is_read_back() {
    for seed in 0..sample_size(80, 300) {
        let mut random = Random::new(seed);
        let actions = random.index(60);
        let recording = recordings::any(&mut random, actions);
        let text = written(&recording);
        let back = scenario::read(&text).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        assert_eq!(back.recording, recording, "seed {seed}: {text}");
        assert_eq!(back.title.as_deref(), Some("A \"title\""));
        // With a byte order mark and CRLF, as some editors save it.
        assert_eq!(
            glassraft_share::read(&format!("\u{feff}{text}\r\n")),
            Ok(back.recording)
        );
        let session = Session {
            created_by: "0.1.0".to_owned(),
            notes: "with\na line break".to_owned(),
            ..Session::of(recording.clone(), format!("lecture {seed}"))
        };
        let mut saved = String::new();
        session::write(&mut saved, &session).expect("a string takes all");
        let loaded = session::read(&saved).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        assert_eq!(loaded, session, "seed {seed}");
        assert_eq!(glassraft_share::read(&saved), Ok(recording), "seed {seed}");
    }
}

/// A web page shows code with no-break spaces. In a text they stay.
#[test]
fn a_scenario_copied_from_a_page_is_read() {
    let scenario = r#"{ "glassraft": 1, "title": "A \\\" b", "seed": 7 }"#;
    let copied = scenario.replace(' ', "\u{a0}");
    let session = glassraft_share::read_session(&copied).expect("the scenario is valid");
    assert_eq!(session.name, "A\u{a0}\\\"\u{a0}b");
}

/// Invalid files, and a part of the error.
const INVALID: &[(&str, &str)] = &[
    ("", "EOF while parsing"),
    ("{}", "missing field `glassraft`"),
    (r#"{"glassraft": 2, "new": 1}"#, "version 2"),
    (r#"{"glassraft": 1}"#, "missing field `seed`"),
    (
        r#"{"glassraft": 1, "seed": 1, "behaviour": 99}"#,
        "behaviour 99",
    ),
    (
        r#"{"glassraft": 1, "seed": -1}"#,
        "seed: invalid type: integer `-1`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "sed": 1}"#,
        "sed: unknown field `sed`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "setup": {"network": {"lag": 1}}}"#,
        "setup.network.lag: unknown field `lag`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "setup": {"nodes": 16}}"#,
        "setup: nodes is 16, but must be 1 to 15",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "setup": {"nodes": 1000000}}"#,
        "setup.nodes: invalid value",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1}]}"#,
        "actions[0]: the action's name is missing",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "crash": {"node": "n1"}}]}"#,
        "actions[0]: missing field `at_us`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "crush": {}}]}"#,
        "unknown variant `crush`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "crash": {"node": "n16"}}]}"#,
        "actions[0]: a node must be n1 to n15",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "crash": {"node": "n26"}}]}"#,
        "actions[0].crash.node: invalid value: string \"n26\"",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "heal": {}, "wipe": {"node": "n1"}}]}"#,
        "actions[0]: unexpected key `wipe'",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "step": 1, "heal": {}}]}"#,
        "actions[0]: duplicate field `step`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "heal": {}}, {"step": 0, "at_us": 1, "heal": {}}]}"#,
        "actions[1]: step must be at least that of the previous action",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 100000000, "at_us": 1, "heal": {}}]}"#,
        "actions[0]: step must be at most 4000000",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "put": {"node": "n1", "key": {"base64": "?"}}}]}"#,
        "actions[0].put.key: Invalid symbol",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "call": {"node": "n1", "call": "put"}}]}"#,
        "actions[0].call.call: unknown call `put`, expected one of `txn`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "call": {"node": "n1"}}]}"#,
        "actions[0].call: missing field `call`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "call": {"node": "n1", "call": "txn", "message": {"success": [{"request_put": {"key": "?"}}]}}}]}"#,
        "actions[0].call.message.success[0].request_put.key: illegal base64 data at input byte 0 at line 1",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "call": {"node": "n1", "call": "lease-grant", "message": {"TTL": "x"}}}]}"#,
        "actions[0].call.message.TTL: ",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "call": {"node": "n1", "call": "status", "message": {"nope": 1}}}]}"#,
        "actions[0].call.message: unknown field `nope`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "open": {"node": "n1", "call": "put"}}]}"#,
        "actions[0].open.call: unknown stream `put`, expected `watch` or `lease-keep-alive`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "say": {"call": "watch"}}]}"#,
        "actions[0].say: missing field `stream`",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "say": {"stream": 1, "call": "watch", "message": {"create_request": {"key": "?"}}}}]}"#,
        "actions[0].say.message.create_request.key: illegal base64 data at input byte 0",
    ),
    (
        r#"{"glassraft": 1, "seed": 1, "actions": [{"step": 1, "at_us": 1, "open": {"node": "n1", "call": "watch", "message": {"create_request": {"filters": [0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]}}}}]}"#,
        "actions[0]: the number of a watcher's filters must be at most 16",
    ),
    (r#"{"glassraft": 1, "seed": 1} x"#, "trailing characters"),
];

/// Errors contain the path of the invalid part.
#[test]
fn an_error_says_where_and_what() {
    for (text, wanted) in INVALID {
        let error = scenario::read(text).expect_err(text).to_string();
        assert!(error.contains(wanted), "{text}\n{error}\n{wanted}");
    }
}

/// Requests without a format of their own use the JSON of etcd's gateway.
#[test]
fn a_call_stands_in_a_file_as_at_the_gateway() {
    let file = |message: &str| {
        let call = format!("{{\"node\": \"n2\", \"call\": \"txn\"{message}}}");
        format!(
            "{{\"glassraft\": 1, \"seed\": 1, \"actions\": \
             [{{\"step\": 9, \"at_us\": 7, \"call\": {call}}}]}}"
        )
    };
    let message = r#", "message": {"compare": [{"key": "YQ==", "version": 0}], "failure": [{"requestTxn": {}}]}"#;
    let scenario = scenario::read(&file(message)).expect("it is right");
    let text = written(&scenario.recording);
    let wanted = r#""call":{"node":"n2","call":"txn","message":{"compare":[{"key":"YQ==","version":"0"}],"failure":[{"request_txn":{}}]}}"#;
    assert!(text.contains(wanted), "{text}");
    let nothing = scenario::read(&file("")).expect("it is right");
    assert!(written(&nothing.recording).contains(r#""call":"txn","message":{}}"#));
}

/// Stream messages use the JSON of etcd's gateway, too.
#[test]
fn a_stream_stands_in_a_file_as_at_the_gateway() {
    let actions = [
        r#""open":{"node":"n2","call":"watch","message":{"create_request":{"key":"YQ==","filters":["NODELETE"]}}}"#,
        r#""say":{"stream":1,"call":"watch","message":{"cancel_request":{"watch_id":"3"}}}"#,
        r#""say":{"stream":1,"call":"watch","message":{}}"#,
        r#""open":{"node":"n1","call":"lease-keep-alive","message":{"ID":"7"}}"#,
        r#""close":{"stream":1}"#,
    ];
    let stamped = actions.map(|action| format!(r#"{{"step":9,"at_us":7,{action}}}"#));
    let list = stamped.join(",");
    let file = format!(r#"{{"glassraft": 1, "seed": 1, "actions": [{list}]}}"#);
    let scenario = scenario::read(&file).expect("it is right");
    let text = written(&scenario.recording);
    for action in actions {
        assert!(text.contains(action), "{action} in {text}");
    }
    let link = link::encode(&scenario.recording).expect("it is within the limits");
    assert_eq!(glassraft_share::read(&link), Ok(scenario.recording));
}

/// A too large transaction is refused before it is allocated.
#[test]
fn a_call_that_is_too_large_is_refused() {
    let file = |success: String| {
        format!(
            "{{\"glassraft\": 1, \"seed\": 1, \"actions\": [{{\"step\": 9, \"at_us\": 7, \
             \"call\": {{\"node\": \"n2\", \"call\": \"txn\", \"message\": {success}}}}}]}}"
        )
    };
    let wide = |operations: usize| {
        let operations = vec!["{}"; operations].join(",");
        file(format!("{{\"success\":[{operations}]}}"))
    };
    let deep = |depth: usize| {
        let beginning = "{\"success\":[{\"request_txn\":".repeat(depth);
        file(beginning + "{}" + &"}]}".repeat(depth))
    };
    for right in [wide(1_023), deep(31)] {
        let scenario = scenario::read(&right).expect("it is within the limits");
        let link = link::encode(&scenario.recording).expect("it is within the limits");
        assert_eq!(glassraft_share::read(&link), Ok(scenario.recording));
    }
    let far_too_many = if glassraft_sample::is_full() {
        1_000_000
    } else {
        50_000
    };
    for wrong in [wide(1_024), wide(far_too_many), deep(33)] {
        let error = scenario::read(&wrong)
            .expect_err("it is too large")
            .to_string();
        assert!(
            error.contains("actions[0].call.message: the transaction is too large"),
            "{error}"
        );
    }
    // Reading so many levels would overflow the stack.
    let error = scenario::read(&deep(5_000)).expect_err("it is too deep");
    assert!(error.to_string().contains("exceeded max depth"), "{error}");
}

/// Too long lists are refused while they are read.
#[test]
fn a_file_that_is_too_large_is_refused() {
    let around = |actions: &str| format!(r#"{{"glassraft":1,"seed":1,"actions":[{actions}]}}"#);
    let mut many = String::new();
    for _ in 0..=100_000 {
        many.push_str(r#"{"step":1,"at_us":1,"heal":{}},"#);
    }
    let refused = |text: &str, reason: &str| {
        let error = scenario::read(text).expect_err(reason).to_string();
        assert!(error.contains(reason), "{error}");
        assert!(error.len() < 2_000, "it is not as long as the file");
    };
    refused(
        &around(many.trim_end_matches(',')),
        "actions: invalid length 100001",
    );
    let groups = ["[]"; 33].join(",");
    let partition = format!(r#"{{"step":1,"at_us":1,"partition":{{"groups":[{groups}]}}}}"#);
    refused(
        &around(&partition),
        "actions[0].partition.groups: invalid length 33",
    );
    let name = "x".repeat(1 << 20);
    refused(
        &format!(r#"{{"glassraft":1,"seed":1,"{name}":1}}"#),
        "unknown field",
    );
    refused(&" ".repeat(9 << 20), "the limit is 8388608");
}
