//! What programs promise in the workloads `echo`, `broadcast` and `g-counter`.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_console::parse_actions;
use glassraft_tests::n;
use glassraft_world::promises::Promise;
use glassraft_world::{EventId, EventKind, NodeEvent};
use serde_json::{Value, json};

use super::cluster::{Cluster, Message, Program};

/// Each node knows only what its own clients have said.
fn lonely(memory: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    let sum = memory.get("sum").and_then(Value::as_i64).unwrap_or(0);
    let mut numbers = memory.get("numbers").cloned().unwrap_or_else(|| json!([]));
    let body = &message.body;
    let reply = match body["type"].as_str() {
        Some("echo") => json!({"type": "echo_ok", "echo": body["echo"]}),
        Some("generate") => {
            json!({"type": "generate_ok", "id": format!("{}-{}", message.node, memory.len())})
        }
        Some("broadcast") => {
            numbers
                .as_array_mut()
                .expect("a list")
                .push(body["message"].clone());
            memory.insert("numbers".to_owned(), numbers);
            json!({"type": "broadcast_ok"})
        }
        Some("add") => {
            let sum = sum + body["delta"].as_i64().expect("a number");
            memory.insert("sum".to_owned(), sum.into());
            json!({"type": "add_ok"})
        }
        Some("read") if memory.contains_key("sum") => json!({"type": "read_ok", "value": sum}),
        Some("read") => json!({"type": "read_ok", "messages": numbers}),
        _ => json!({"type": "init_ok"}),
    };
    vec![message.reply(reply)]
}

fn is_kept(cluster: &Cluster, promise: Promise) -> bool {
    let promises = cluster.promises();
    let known = promises.iter().find(|(known, _)| *known == promise);
    known
        .unwrap_or_else(|| panic!("{} is not judged", promise.name()))
        .1
}

fn act(cluster: &mut Cluster, line: &str) {
    let actions = parse_actions(&cluster.run, line).expect("it is a command");
    for action in actions {
        cluster.run.act(action).expect("it is possible");
    }
    cluster.serve();
}

#[test]
fn an_echo_is_the_same() {
    let mut cluster = Cluster::new(|_, message| {
        let text = message.body["echo"].as_str().unwrap_or_default();
        vec![message.reply(json!({"type": "echo_ok", "echo": text.to_lowercase()}))]
    });
    let client = cluster.start_client(1);
    cluster.ask(client, "echo hello");
    assert!(is_kept(&cluster, Promise::SameEcho));
    cluster.ask(client, "echo Hello");
    assert!(!is_kept(&cluster, Promise::SameEcho));
}

/// Nodes get time to tell each other, and no fault hinders them while they have to.
#[test]
fn a_number_reaches_all_nodes_in_time() {
    const QUIET_US: u64 = 11_000_000;
    let is_kept_after = |lines: &[(&str, u64)]| {
        let mut cluster = Cluster::new(lonely);
        // The first client is at n2.
        act(
            &mut cluster,
            "clients 1 workload broadcast reads 0% think 100ms..100ms",
        );
        cluster.run_for(150_000);
        act(&mut cluster, "clients off");
        for (line, span_us) in lines {
            if !line.is_empty() {
                act(&mut cluster, line);
            }
            cluster.run_for(*span_us);
        }
        let reader = cluster.start_client(1);
        assert_eq!(cluster.ask(reader, "read"), "[]");
        is_kept(&cluster, Promise::CompleteBroadcast)
    };
    assert!(is_kept_after(&[("", 5_000_000)]));
    assert!(!is_kept_after(&[("", QUIET_US)]));
    let cut = ("partition n2 | rest", QUIET_US);
    assert!(is_kept_after(&[cut]));
    assert!(is_kept_after(&[cut, ("heal", 5_000_000)]));
    assert!(!is_kept_after(&[cut, ("heal", QUIET_US)]));
    assert!(is_kept_after(&[("link n1 n2 loss 100%", QUIET_US)]));
    // A program may keep numbers in memory.
    let crash = [("kill n2", 1_000), ("restart n2", QUIET_US)];
    assert!(is_kept_after(&crash));
}

/// A message that the user holds, or that a slow link carries, is still on its way.
#[test]
fn late_messages_are_waited_for() {
    let gossip: Program = |memory, message| {
        let mut sent = lonely(memory, message);
        if message.is("broadcast") && !message.from.starts_with('n') {
            sent.push(("n1".to_owned(), message.body.clone()));
        }
        sent
    };
    for fault in ["link all bandwidth 10B/s", "link all latency 30s..30s"] {
        let mut cluster = Cluster::new(gossip);
        act(&mut cluster, fault);
        act(
            &mut cluster,
            "clients 1 workload broadcast reads 0% think 100ms..100ms",
        );
        cluster.run_for(150_000);
        act(&mut cluster, "clients off");
        act(&mut cluster, "link all latency 2ms..2ms");
        let reader = cluster.start_client(1);
        for _ in 0..5 {
            cluster.run_for(11_000_000);
            cluster.ask(reader, "read");
        }
        assert!(is_kept(&cluster, Promise::CompleteBroadcast), "{fault}");
    }
}

/// Only the program knows what its own requests do.
#[test]
fn an_unknown_request_ends_the_count() {
    let mut cluster = Cluster::new(lonely);
    let client = cluster.start_client(1);
    cluster.ask(client, "add 1");
    cluster.ask(client, r#"{"type":"set","value":100}"#);
    cluster
        .memories
        .entry(n(1))
        .or_default()
        .insert("sum".to_owned(), 100.into());
    assert_eq!(cluster.ask(client, "read"), "100");
    assert!(is_kept(&cluster, Promise::ExactCounter));
}

/// JSON libraries sort the fields of an object, or do not.
#[test]
fn only_texts_and_numbers_have_to_be_the_same() {
    let mut cluster = Cluster::new(|_, message| {
        let sorted = json!({"a": 2, "b": 1});
        let echo = if message.body["echo"].is_object() {
            &sorted
        } else {
            &message.body["echo"]
        };
        vec![message.reply(json!({"type": "echo_ok", "echo": echo}))]
    });
    let client = cluster.start_client(1);
    cluster.ask(client, "echo 5");
    cluster.ask(client, r#"{"type":"echo","echo":{"b":1,"a":2}}"#);
    cluster.ask(client, r#"{"type":"echo","echo":null}"#);
    assert!(is_kept(&cluster, Promise::SameEcho));
}

#[test]
fn an_addition_counts_once_on_each_node() {
    let mut cluster = Cluster::new(lonely);
    let one = cluster.start_client(1);
    let two = cluster.start_client(2);
    for (client, line) in [(one, "add 2"), (two, "add -3"), (two, "add 4")] {
        assert_eq!(cluster.ask(client, line), "OK");
    }
    assert_eq!(cluster.ask(one, "read"), "2");
    assert_eq!(cluster.ask(two, "read"), "1");
    assert!(is_kept(&cluster, Promise::ExactCounter));
    cluster.run_for(11_000_000);
    assert_eq!(cluster.ask(two, "read"), "1");
    assert!(!is_kept(&cluster, Promise::ExactCounter));
}

/// A message that arrives twice must not count twice, not even for a moment.
#[test]
fn a_counter_never_counts_too_much() {
    let twice: Program = |memory, message| {
        let sent = lonely(memory, message);
        if message.is("add") {
            lonely(memory, message);
        }
        sent
    };
    let mut cluster = Cluster::new(twice);
    let client = cluster.start_client(1);
    cluster.ask(client, "add 2");
    assert_eq!(cluster.ask(client, "read"), "4");
    assert!(!is_kept(&cluster, Promise::ExactCounter));
}

#[test]
fn clients_work_as_in_each_exercise() {
    for (line, wanted) in [
        ("clients 3 workload echo", &["echo"][..]),
        ("clients 3 workload unique-ids", &["generate"]),
        (
            "clients 3 workload broadcast",
            &["broadcast", "read", "topology"],
        ),
        ("clients 3 workload g-counter", &["add", "read"]),
        ("clients 3 workload lin-kv", &["cas", "read", "write"]),
    ] {
        let mut cluster = Cluster::new(lonely);
        act(&mut cluster, &format!("{line} think 5ms..50ms"));
        cluster.run_for(2_000_000);
        // A node that starts anew needs its neighbours again.
        act(&mut cluster, "kill n2");
        act(&mut cluster, "restart n2");
        cluster.run_for(2_000_000);
        let events = cluster.run.trace().since(EventId(0));
        let heard: Vec<(u8, String)> = events
            .filter_map(|(_, event)| match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Heard(text),
                } => {
                    let message: Value = serde_json::from_str(text).expect("a message is JSON");
                    let kind = message["body"]["type"].as_str().expect("a type");
                    Some((node.number(), kind.to_owned()))
                }
                _ => None,
            })
            .collect();
        let mut kinds: BTreeSet<&str> = heard.iter().map(|(_, kind)| &**kind).collect();
        kinds.remove("init");
        assert!(kinds.iter().eq(wanted), "{line}: {kinds:?}");
        let topologies = heard.iter().filter(|(_, kind)| kind == "topology").count();
        assert_eq!(topologies, if line.contains("broadcast") { 4 } else { 0 });
    }
}

#[test]
fn other_systems_have_no_exercises() {
    let run =
        glassraft_run::Run::new(glassraft_world::Setup::default(), 1).expect("the setup is valid");
    assert!(parse_actions(&run, "clients 3 workload echo").is_none());
}
