//! Replies that are missing or malformed, and the hints about them.

use std::collections::BTreeMap;

use glassraft_tests::n;
use serde_json::{Value, json};

use super::cluster::{Cluster, Message, Program};

fn confirm(message: &Message, mut body: Value) -> Vec<(String, Value)> {
    if !message.is("read") {
        body = json!({});
    }
    body["type"] = format!("{}_ok", message.body["type"].as_str().unwrap_or_default()).into();
    vec![message.reply(body)]
}

/// A set and a counter on one node.
fn alone(memory: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    let value = memory.entry("value".to_owned()).or_default();
    if let Some(delta) = message.body["delta"].as_i64() {
        *value = (value.as_i64().unwrap_or(0) + delta).into();
    } else if message.is("add") {
        *value = value
            .as_array()
            .into_iter()
            .flatten()
            .chain([&message.body["element"]])
            .cloned()
            .collect();
    }
    confirm(message, json!({"value": value}))
}

fn broken_by(program: Program, nodes: u8, clients: &str) -> String {
    let mut cluster = Cluster::of(program, nodes);
    cluster.test(&format!("2 rate 20/s {clients}"), 5);
    cluster.broken()
}

#[test]
fn sets_and_counters_have_to_reach_all_nodes() {
    for (workload, promise) in [
        ("g-set", "Complete Set: "),
        ("pn-counter", "Exact Counter: "),
    ] {
        let clients = format!("workload {workload} strict");
        assert_eq!(broken_by(alone, 1, &clients), "");
        let broken = broken_by(alone, 2, &clients);
        assert!(broken.starts_with(promise), "{broken}");
    }
}

#[test]
fn an_addition_with_an_open_outcome_counts_whole_or_not_at_all() {
    let partial: Program = |memory, message| {
        let Some(part) = message.body["part"].as_i64() else {
            return alone(memory, message);
        };
        memory.insert("value".to_owned(), part.into());
        vec![message.reply(json!({"type": "error", "code": 13}))]
    };
    for (part, is_right) in [(0, true), (500, false), (1_000, true)] {
        let mut cluster = Cluster::of(partial, 1);
        let client = cluster.start_client(1);
        let addition = json!({"type": "add", "delta": 1_000, "part": part});
        cluster.ask(client, &addition.to_string());
        cluster.test("2 rate 20/s workload g-counter", 2);
        let broken = cluster.broken();
        let is_named = broken.starts_with("Exact Counter: ") && broken.contains(" or ");
        assert!(
            if is_right {
                broken.is_empty()
            } else {
                is_named
            },
            "{part}: {broken}"
        );
    }
}

#[test]
fn a_read_without_content_is_a_failure() {
    let empty: Program = |_, message| confirm(message, json!({"answer": null}));
    for (workload, field) in [("broadcast", "messages"), ("g-counter", "value")] {
        let broken = broken_by(empty, 1, &format!("workload {workload}"));
        assert!(
            broken.contains(&format!("read_ok has no field {field}")),
            "{broken}"
        );
    }
    let null: Program = |_, message| confirm(message, json!({"messages": null}));
    assert!(broken_by(null, 1, "workload broadcast").starts_with("Complete Broadcast: "));
}

#[test]
fn only_strict_clients_refuse_further_fields() {
    let talkative: Program = |_, message| {
        vec![
            message.reply(json!({"type": "echo_ok", "echo": message.body["echo"], "mood": "fine"})),
        ]
    };
    assert_eq!(broken_by(talkative, 1, "workload echo"), "");
    let broken = broken_by(talkative, 1, "workload echo strict");
    assert!(
        broken.contains("Maelstrom allows no field mood in echo_ok"),
        "{broken}"
    );
}

#[test]
fn refusals_count_against_the_availability() {
    let moody: Program = |_, message| {
        let is_refused = message.body["msg_id"]
            .as_u64()
            .is_some_and(|number| number % 10 == 0);
        let kind = if is_refused { "error" } else { "echo_ok" };
        vec![message.reply(json!({"type": kind, "code": 11, "echo": message.body["echo"]}))]
    };
    assert_eq!(broken_by(moody, 1, "workload echo availability 90%"), "");
    let broken = broken_by(moody, 1, "workload echo availability 95%");
    assert!(
        broken.starts_with("Availability: ") && broken.contains("error 11"),
        "{broken}"
    );
}

#[test]
fn usual_mistakes_get_one_hint() {
    let cases: [(Program, &str); 5] = [
        (
            |_, message| vec![message.reply(json!({"type": "init-ok"}))],
            "it has to be init_ok",
        ),
        (
            |_, message| {
                Vec::from_iter(message.from.starts_with('c').then(|| {
                    (
                        message.node.clone(),
                        message.reply(json!({"type": "echo_ok"})).1,
                    )
                }))
            },
            "sends echo_ok to itself",
        ),
        (
            |_, message| {
                Vec::from_iter(
                    message
                        .is("echo")
                        .then(|| ("lin-kv".to_owned(), json!({"type": "read", "msg_id": 1}))),
                )
            },
            "has sent nothing since it asked lin-kv 5.0 s ago",
        ),
        (
            |_, message| {
                Vec::from_iter(
                    message
                        .is("init")
                        .then(|| ("lin_kv".to_owned(), json!({"type": "read"}))),
                )
            },
            "there is no node lin_kv (the services are lin-kv,",
        ),
        (|_, _| Vec::new(), "has not answered topology"),
    ];
    for (program, hint) in cases {
        let mut cluster = Cluster::of(program, 1);
        cluster.print(
            n(1),
            r#"{"dest": "c0", "body": {"type": "init_ok"}}"#,
            false,
        );
        let workload = if hint.contains("topology") {
            "broadcast"
        } else {
            "echo"
        };
        cluster.line(&format!("clients 1 workload {workload} strict"));
        cluster.run_for(20_000_000);
        let logged = cluster.logged();
        assert!(
            matches!(&logged[..], [line] if line.contains(hint)),
            "{hint}: {logged:?}"
        );
    }
}

#[test]
fn a_counter_without_a_key_has_not_answered() {
    let keyless: Program = |_, message| {
        confirm(message, json!({"code": 20}))
            .into_iter()
            .map(|(to, mut body)| {
                if message.is("read") {
                    body["type"] = "error".into();
                }
                (to, body)
            })
            .collect()
    };
    assert!(broken_by(keyless, 1, "workload g-counter").contains("no read has succeeded"));
}
