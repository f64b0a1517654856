//! The workload `kafka`.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::cluster::{Cluster, Message};
use glassraft_sample::sample_size;

/// Keeps all logs on its node. The memory names its mistake, which it makes at the fifth offset.
fn logs(memory: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    let mistake = memory.get("mistake").cloned().unwrap_or_default();
    let body = &message.body;
    let reply = match body["type"].as_str() {
        Some("send") => {
            let entry = memory.entry(body["key"].to_string()).or_insert(json!([]));
            let log = entry.as_array_mut().expect("it is a list");
            let count = log.len();
            let is_fifth = log.len() == 4;
            // Offsets may have gaps.
            let offset = if is_fifth && mistake == "counts back" {
                1
            } else {
                count * 10
            };
            log.push(json!([offset, body["msg"]]));
            match mistake.as_str().filter(|_| is_fifth) {
                Some("stores twice") => log.push(json!([offset + 10, body["msg"]])),
                Some("invents") => log.push(json!([offset + 10, 7])),
                Some("overwrites") => log[3][1] = body["msg"].clone(),
                Some("refuses") => {
                    return vec![message.reply(json!({"type": "error", "code": 11}))];
                }
                _ => {}
            }
            json!({"type": "send_ok", "offset": offset})
        }
        Some("poll") => {
            let wanted = body["offsets"]
                .as_object()
                .into_iter()
                .flatten()
                .map(|(key, from)| {
                    let log = memory
                        .get(&json!(key).to_string())
                        .and_then(Value::as_array);
                    let is_returned = |pair: &&Value| match (mistake.as_str(), pair[0].as_i64()) {
                        (Some("ignores the offset"), _) => true,
                        (Some("skips"), Some(40))
                        | (Some("drops the first"), Some(0))
                        | (Some("hides the end"), Some(40..)) => false,
                        (_, offset) => offset >= from.as_i64(),
                    };
                    (
                        key.clone(),
                        log.into_iter()
                            .flatten()
                            .filter(is_returned)
                            .take(20)
                            .cloned()
                            .collect(),
                    )
                });
            json!({"type": "poll_ok", "msgs": wanted.collect::<Map<_, _>>()})
        }
        Some("list_committed_offsets") => {
            json!({"type": "list_committed_offsets_ok", "offsets": {}})
        }
        kind => json!({"type": format!("{}_ok", kind.unwrap_or_default())}),
    };
    vec![message.reply(reply)]
}

fn broken_by(mistake: &str, nodes: u8) -> String {
    let mut cluster = Cluster::of(logs, nodes);
    for memory in cluster.memories.values_mut() {
        memory.insert("mistake".to_owned(), mistake.into());
    }
    cluster.test(
        "2 workload kafka keys 2 think 1ms..99ms availability 90% strict",
        40,
    );
    assert!(cluster.checks().kafka.judged() > 500);
    cluster.broken()
}

#[test]
fn right_logs_keep_all_promises() {
    assert_eq!(broken_by("", 1), "");
}

#[test]
fn each_mistake_has_the_name_that_maelstrom_gives_it() {
    let mistakes = [
        ("", 2, &["inconsistent-offsets"][..]),
        ("overwrites", 1, &["inconsistent-offsets"]),
        ("stores twice", 1, &["duplicate"]),
        ("invents", 1, &["which no client sent"]),
        ("refuses", 1, &["G1a"]),
        ("counts back", 1, &["nonmonotonic-send", "poll-skip"]),
        ("skips", 1, &["poll-skip"]),
        ("drops the first", 1, &["lost-write"]),
        ("hides the end", 1, &["unseen"]),
        // The final polls never reach the end, so this takes longer than all the others.
        ("ignores the offset", 1, &["nonmonotonic-poll"]),
    ];
    for (mistake, nodes, expected) in mistakes.into_iter().take(sample_size(9, mistakes.len())) {
        let broken = broken_by(mistake, nodes);
        assert!(broken.starts_with("Ordered Logs: "), "{mistake}: {broken}");
        assert!(
            expected.iter().any(|name| broken.contains(name)),
            "{mistake}: {broken}"
        );
    }
}

#[test]
fn a_user_can_send_the_same_message_twice() {
    let mut cluster = Cluster::of(logs, 1);
    let client = cluster.start_client(1);
    assert_eq!(
        ["send a 5", "send a 5"].map(|line| cluster.ask(client, line)),
        ["0", "10"]
    );
    assert_eq!(cluster.ask(client, "poll a 0"), r#"{"a":[[0,5],[10,5]]}"#);
    assert_eq!(cluster.ask(client, "commit a 10"), "OK");
    assert!(
        cluster
            .ask(client, "poll a")
            .contains("each key needs an offset")
    );
    // No final poll asks for this log.
    cluster.ask(client, "send b 6");
    cluster.test("1 workload kafka", 5);
    assert_eq!(cluster.broken(), "");
}
