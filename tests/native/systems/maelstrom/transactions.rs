//! The workloads `txn-rw-register` and `txn-list-append`.

use std::collections::BTreeMap;

use glassraft_tests::n;
use glassraft_world::{Action, ConsistencyModel, ProgramAction};
use serde_json::{Value, json};

use super::cluster::{Cluster, Message};

/// Runs each transaction at once on its own node, and then tells n1 or n2 the values that it has written.
fn store(memory: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    let mut steps = message.body["txn"].clone();
    let mut written = Vec::new();
    for step in steps.as_array_mut().into_iter().flatten() {
        let value = memory.entry(step[1].to_string()).or_default();
        match step[0].as_str() {
            Some("r") => step[2] = value.clone(),
            Some("w") => *value = step[2].clone(),
            _ => {
                *value = value
                    .as_array()
                    .into_iter()
                    .flatten()
                    .chain([&step[2]])
                    .cloned()
                    .collect();
            }
        }
        written.extend((step[0] != "r").then(|| step.clone()));
    }
    if !message.is("txn") {
        return Vec::new();
    }
    let other = if message.node == "n1" { "n2" } else { "n1" };
    vec![
        message.reply(json!({"type": "txn_ok", "txn": steps})),
        (
            other.to_owned(),
            json!({"type": "replicate", "txn": written}),
        ),
    ]
}

fn broken_in(workload: &str, model: &str, nodes: u8) -> String {
    let mut cluster = Cluster::of(store, nodes);
    cluster.test(
        &format!("4 workload {workload} model {model} think 1ms..9ms availability 100% strict"),
        3,
    );
    let broken = cluster.broken();
    assert!(!broken.is_empty() || cluster.checks().transactions.judged() > 2_000);
    broken
}

#[test]
fn one_node_is_strictly_serializable() {
    for workload in ["txn-rw-register", "txn-list-append"] {
        assert_eq!(
            broken_in(workload, "strict-serializable", 1),
            "",
            "{workload}"
        );
    }
}

#[test]
fn nodes_that_exchange_writes_later_are_only_read_committed() {
    assert_eq!(broken_in("txn-rw-register", "read-committed", 2), "");
    assert!(broken_in("txn-rw-register", "snapshot-isolation", 2).starts_with("Isolation: "));
    assert!(broken_in("txn-list-append", "read-committed", 2).contains("incompatible-order"));
}

/// Plays transactions with their answers. They all overlap, or each begins when the one before has ended.
fn play(model: ConsistencyModel, answers: &[Value], overlap: bool) -> Cluster {
    let mut cluster = Cluster::of(|_, _| Vec::new(), 1);
    cluster.line(&format!(
        "clients 0 workload txn-rw-register model {}",
        model.name()
    ));
    for group in answers.chunks(if overlap { answers.len() } else { 1 }) {
        let mut replies = Vec::new();
        for answer in group {
            let fails = answer[0] == "fails";
            let steps = if fails { &answer[1] } else { answer };
            let mut asked = steps.clone();
            for read in asked
                .as_array_mut()
                .into_iter()
                .flatten()
                .filter(|step| step[0] == "r")
            {
                read[2] = Value::Null;
            }
            let program = cluster.start_client(1);
            let input = ProgramAction::Line(vec![json!({"type": "txn", "txn": asked}).to_string()]);
            cluster
                .run
                .act(Action::Program { program, input })
                .expect("the client runs");
            let kind = if fails { "error" } else { "txn_ok" };
            let body = json!({"type": kind, "in_reply_to": 1, "code": 30, "txn": steps});
            replies.push(json!({"dest": format!("c{}", program.0), "body": body}));
        }
        for reply in replies {
            cluster.print(n(1), &reply.to_string(), false);
        }
    }
    cluster.serve();
    cluster
}

#[test]
fn each_anomaly_is_forbidden_from_its_model_on() {
    use ConsistencyModel::{
        ReadCommitted, ReadUncommitted, Serializable, SnapshotIsolation, StrictSerializable,
    };
    let cases = [
        (
            "G0,",
            ReadUncommitted,
            json!([
                [["append", 1, 1], ["append", 2, 1]],
                [["append", 1, 2], ["append", 2, 2]],
                [["r", 1, [1, 2]], ["r", 2, [2, 1]]]
            ]),
        ),
        (
            "duplicate-elements",
            ReadUncommitted,
            json!([[["append", 1, 1]], [["r", 1, [1, 1]]]]),
        ),
        (
            "G1a",
            ReadCommitted,
            json!([["fails", [["w", 1, 1]]], [["r", 1, 1]]]),
        ),
        (
            "G1b",
            ReadCommitted,
            json!([[["w", 1, 1], ["w", 1, 2]], [["r", 1, 1]]]),
        ),
        (
            "G1c,",
            ReadCommitted,
            json!([[["w", 1, 1], ["r", 2, 1]], [["w", 2, 1], ["r", 1, 1]]]),
        ),
        (
            "internal",
            SnapshotIsolation,
            json!([[["w", 1, 1], ["r", 1, null]]]),
        ),
        (
            "lost-update",
            SnapshotIsolation,
            json!([[["r", 1, null], ["w", 1, 1]], [["r", 1, null], ["w", 1, 2]]]),
        ),
        (
            "G-single,",
            SnapshotIsolation,
            json!([[["w", 1, 1], ["w", 2, 1]], [["r", 1, null], ["r", 2, 1]]]),
        ),
        (
            "G2-item,",
            Serializable,
            json!([[["r", 1, null], ["w", 2, 1]], [["r", 2, null], ["w", 1, 1]]]),
        ),
        (
            "G-single-realtime",
            StrictSerializable,
            json!([[["w", 1, 1]], [["r", 5, null]], [["r", 1, null]]]),
        ),
    ];
    for (name, first, history) in cases {
        let answers = history.as_array().expect("it is a list");
        for model in ConsistencyModel::ALL {
            let broken = play(model, answers, first != StrictSerializable).broken();
            assert_eq!(
                broken.starts_with(&format!("Isolation: {name}")),
                model >= first,
                "{name}, {model:?}: {broken}"
            );
            assert_eq!(
                broken.is_empty(),
                model < first,
                "{name}, {model:?}: {broken}"
            );
        }
    }
}

#[test]
fn the_cycle_is_the_shortest_and_names_keys_and_values() {
    let history = [
        json!([["w", 1, 1], ["r", 3, 1]]),
        json!([["r", 1, 1], ["w", 2, 1]]),
        json!([["r", 2, 1], ["r", 1, 1], ["w", 3, 1]]),
    ];
    let cluster = play(ConsistencyModel::ReadCommitted, &history, true);
    let cycle = cluster
        .checks()
        .transactions
        .cycle
        .as_ref()
        .expect("there is one");
    assert_eq!(cycle.members.len(), 2, "{cycle:?}");
    let broken = cluster.broken();
    for part in [
        "[w 1 1, r 3 = 1] at n1",
        "writes 1 to key 1, and the next reads it",
        "writes 1 to key 3, and",
    ] {
        assert!(broken.contains(part), "{broken}");
    }
}
