//! The services `lin-kv`, `seq-kv`, `lww-kv` and `lin-tso`.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::Behaviour;
use glassraft_tests::n;
use glassraft_world::{EventId, EventKind, NodeEvent, Setup, Staleness, SystemKind};
use serde_json::{Value, json};

use super::cluster::{Cluster, Message};

/// Remembers the last message.
fn listener(memory: &mut BTreeMap<String, Value>, message: &Message) -> Vec<(String, Value)> {
    memory.insert("last".to_owned(), message.body.clone());
    Vec::new()
}

/// Sends a request from a node, and returns the reply.
fn call(cluster: &mut Cluster, node: u8, service: &str, mut body: Value) -> Value {
    body["msg_id"] = 0.into();
    cluster.print(
        n(node),
        &json!({"dest": service, "body": body}).to_string(),
        false,
    );
    cluster.run_for(10_000);
    let reply = cluster.memories[&n(node)]["last"].clone();
    assert_eq!(reply["in_reply_to"], 0, "{reply}");
    reply
}

fn read(cluster: &mut Cluster, node: u8, service: &str) -> Option<i64> {
    call(cluster, node, service, json!({"type": "read", "key": "k"}))["value"].as_i64()
}

fn write(cluster: &mut Cluster, node: u8, service: &str, value: i64) {
    call(
        cluster,
        node,
        service,
        json!({"type": "write", "key": "k", "value": value}),
    );
}

#[test]
fn lin_kv_has_one_state_also_behind_a_cut() {
    let mut cluster = Cluster::new(listener);
    cluster.line("partition n1 | n2 | n3");
    let cas = |from: i64, creates: bool| json!({"type": "cas", "key": [1], "from": from, "to": 2, "create_if_not_exists": creates});
    for (node, request, field, expected) in [
        (1, json!({"type": "read", "key": [1]}), "code", json!(20)),
        (2, cas(1, false), "code", json!(20)),
        (3, cas(1, true), "type", json!("cas_ok")),
        (1, cas(1, true), "code", json!(22)),
        (2, json!({"type": "read", "key": [1]}), "value", json!(2)),
        (2, json!({"type": "read", "key": "[1]"}), "code", json!(20)),
        (3, json!({"type": "delete", "key": [1]}), "code", json!(10)),
    ] {
        assert_eq!(
            call(&mut cluster, node, "lin-kv", request.clone())[field],
            expected,
            "{request}"
        );
    }
}

#[test]
fn timestamps_count_from_zero() {
    let mut cluster = Cluster::new(listener);
    let stamps = [1, 2, 1]
        .map(|node| call(&mut cluster, node, "lin-tso", json!({"type": "ts"}))["ts"].clone());
    assert_eq!(stamps, [0, 1, 2]);
}

#[test]
fn seq_kv_is_at_most_31_changes_behind_and_never_goes_back() {
    let mut cluster = Cluster::new(listener);
    let mut lags = BTreeSet::new();
    for round in 1..=100 {
        for step in 1..=40 {
            write(&mut cluster, 1, "seq-kv", round * 40 + step);
        }
        let newest = round * 40 + 40;
        let reads = [(); 3].map(|()| read(&mut cluster, 2, "seq-kv").expect("the key exists"));
        assert!(reads.is_sorted(), "{reads:?}");
        lags.insert(newest - reads[0]);
        assert_eq!(read(&mut cluster, 1, "seq-kv"), Some(newest));
        call(
            &mut cluster,
            3,
            "seq-kv",
            json!({"type": "write", "key": "fresh", "value": round}),
        );
        assert_eq!(read(&mut cluster, 3, "seq-kv"), Some(newest));
    }
    assert!(lags.len() > 20 && lags.last() <= Some(&31), "{lags:?}");
}

#[test]
fn a_stale_reply_says_what_it_lacks_and_has_causes() {
    let mut cluster = Cluster::new(listener);
    (1..=30).for_each(|value| write(&mut cluster, 1, "seq-kv", value));
    let asked = EventId(cluster.run.trace().len());
    let seen = read(&mut cluster, 2, "seq-kv").expect("the seed chooses a state with the key");
    let trace = cluster.run.trace();
    let events: Vec<_> = trace.since(asked).collect();
    let EventKind::Node {
        event: NodeEvent::Service(reply),
        ..
    } = &events[2].1.kind
    else {
        panic!("{events:?}");
    };
    let expected = Staleness {
        key: "\"k\"".to_owned(),
        seen: Some(seen.to_string()),
        newest: "30".to_owned(),
    };
    assert_eq!(reply.stale, Some(expected));
    let causes = trace.causes(events[3].0).expect("it is recorded");
    assert_eq!(
        causes.events[..4],
        [events[3].0, events[2].0, events[1].0, asked]
    );
}

#[test]
fn the_copies_of_lww_kv_differ_for_a_while() {
    let mut cluster = Cluster::new(listener);
    let mut was_old = false;
    for value in 1..=20 {
        write(&mut cluster, 1, "lww-kv", value);
        let reads: Vec<_> = (0..60).map(|_| read(&mut cluster, 1, "lww-kv")).collect();
        was_old |= reads[0] != Some(value);
        assert_eq!(reads[50..], [Some(value); 10]);
    }
    assert!(was_old);
}

#[test]
fn an_earlier_run_has_no_services() {
    let mut cluster = Cluster::with(
        listener,
        Setup {
            behaviour: Behaviour(5),
            ..Setup::of_system(SystemKind::Maelstrom)
        },
    );
    cluster.print(
        n(1),
        r#"{"dest": "lin-kv", "body": {"type": "read"}}"#,
        false,
    );
    assert!(cluster.logged()[0].starts_with("there is no node lin-kv: "));
}

/// Sends the fields of a request as they are written, and returns the line with the reply.
fn call_exactly(cluster: &mut Cluster, service: &str, fields: &str) -> String {
    cluster.print(
        n(1),
        &format!(r#"{{"dest":"{service}","body":{{{fields}}}}}"#),
        false,
    );
    cluster.run_for(10_000);
    let mut events = cluster.run.trace().since(EventId(0)).rev();
    let reply = events.find_map(|(_, event)| match &event.kind {
        EventKind::Node {
            event: NodeEvent::Heard(line),
            ..
        } => Some(line.to_string()),
        _ => None,
    });
    reply.expect("the service answers")
}

#[test]
fn values_come_back_as_written_and_are_compared_by_content() {
    for service in ["lin-kv", "seq-kv", "lww-kv"] {
        for (value, same, other) in [
            (
                "[1267650600228229401496703205377]",
                "[ 1267650600228229401496703205377 ]",
                "[1267650600228229401496703205378]",
            ),
            (
                "1766185906.2658947",
                "1.7661859062658947e9",
                "1766185906.265895",
            ),
            (
                r#"{"b": "é", "a": 1}"#,
                r#"{"a":1,"b":"\u00e9"}"#,
                r#"{"a":"1","b":"é"}"#,
            ),
            ("1.0", "1.00", "1"),
        ] {
            let mut cluster = Cluster::new(listener);
            let mut ask = |fields: &str| call_exactly(&mut cluster, service, fields);
            // This reaches both replicas of lww-kv.
            for _ in 0..20 {
                ask(&format!(r#""type":"write","key":{value},"value":{value}"#));
            }
            for (fields, expected) in [
                (format!(r#""type":"read","key":{same}"#), value),
                (format!(r#""type":"read","key":{other}"#), r#""code":20"#),
                (
                    format!(r#""type":"cas","key":{same},"from":{other},"to":0"#),
                    r#""code":22"#,
                ),
                (
                    format!(r#""type":"cas","key":{same},"from":{same},"to":0"#),
                    "cas_ok",
                ),
            ] {
                let reply = ask(&fields);
                assert!(reply.contains(expected), "{fields}: {reply}");
            }
        }
    }
}

#[test]
fn an_earlier_run_keeps_its_rounded_numbers() {
    let mut cluster = Cluster::with(
        listener,
        Setup {
            behaviour: Behaviour(7),
            ..Setup::of_system(SystemKind::Maelstrom)
        },
    );
    call_exactly(
        &mut cluster,
        "lin-kv",
        r#""type":"write","key":1,"value":[1267650600228229401496703205377, 2]"#,
    );
    assert_eq!(
        call_exactly(
            &mut cluster,
            "lin-kv",
            r#""type":"read","key":1,"msg_id":4"#
        ),
        r#"{"src":"lin-kv","dest":"n1","body":{"type":"read_ok","value":[1.2676506002282294e+30,2],"in_reply_to":4}}"#
    );
}
