//! Correct runs of each workload pass, and the same runs with one altered reply do not.

use glassraft_sample::sample_size;
use glassraft_tests::chaos::Dice;
use glassraft_tests::workloads::SharedStore;
use glassraft_world::promises::{Promise, Verdict};
use serde_json::{Value, json};

use super::cluster::Cluster;

const SEEDS: u64 = 10;

/// Alters a reply, given the previous one of its type. `None` if it is not suitable.
type Alter = fn(&mut Value, &Value) -> Option<()>;

/// A workload, the type of the altered reply, a part of the evidence, and the alteration.
type Anomaly = (&'static str, &'static str, &'static str, Alter);

const AT_ANY_TIME: [Anomaly; 19] = [
    ("echo", "echo_ok", "instead of", |reply, before| {
        set(&mut reply["echo"], before.get("echo")?.clone())
    }),
    (
        "unique-ids",
        "generate_ok",
        "already been issued",
        |reply, before| set(&mut reply["id"], before.get("id")?.clone()),
    ),
    ("broadcast", "read_ok", "no client sent", |reply, _| {
        set(reply["messages"].get_mut(0)?, 7)
    }),
    ("broadcast", "read_ok", "is a text", |reply, _| {
        quote(reply["messages"].get_mut(0)?)
    }),
    ("broadcast", "broadcast_ok", "was rejected", reject),
    ("g-set", "read_ok", "no client sent", |reply, _| {
        set(reply["value"].get_mut(0)?, 7)
    }),
    ("g-set", "read_ok", "is a text", |reply, _| {
        quote(reply["value"].get_mut(0)?)
    }),
    ("g-set", "add_ok", "was rejected", reject),
    ("g-counter", "read_ok", "instead of", |reply, _| {
        shift(&mut reply["value"], 40)
    }),
    ("pn-counter", "read_ok", "instead of", |reply, _| {
        shift(&mut reply["value"], -400)
    }),
    ("lin-kv", "read_ok", "Linearizability", |reply, _| {
        set(&mut reply["value"], -7)
    }),
    ("lin-kv", "read_ok", "Linearizability", |reply, _| {
        quote(&mut reply["value"])
    }),
    ("kafka", "send_ok", "G1a", reject),
    ("kafka", "send_ok", "Ordered Logs", |reply, _| {
        shift(&mut reply["offset"], 1)
    }),
    ("kafka", "poll_ok", "no client sent", |reply, _| {
        quote(&mut polled(reply, 1)?[0][1])
    }),
    ("kafka", "poll_ok", "no client sent", |reply, _| {
        set(&mut reply["msgs"]["other"], json!([[0, 7]]))
    }),
    ("kafka", "poll_ok", "Ordered Logs", |reply, _| {
        shift(&mut polled(reply, 1)?[0][0], 500)
    }),
    ("txn-rw-register", "txn_ok", "not integers", |reply, _| {
        quote(&mut reply["txn"][0][2])
    }),
    (
        "txn-list-append",
        "txn_ok",
        "differ from the request",
        |reply, _| {
            set(
                Some(&mut reply["txn"][0][0]).filter(|name| **name == "append")?,
                "w",
            )
        },
    ),
];

const IN_FINAL_READS: [Anomaly; 6] = [
    ("broadcast", "read_ok", "is missing", |reply, _| {
        halve(&mut reply["messages"])
    }),
    ("g-set", "read_ok", "is missing", |reply, _| {
        halve(&mut reply["value"])
    }),
    ("g-counter", "read_ok", "instead of", |reply, _| {
        shift(&mut reply["value"], -30)
    }),
    ("pn-counter", "read_ok", "not a whole number", |reply, _| {
        quote(&mut reply["value"])
    }),
    ("kafka", "poll_ok", "poll-skip", |reply, _| {
        polled(reply, 3).map(|log| drop(log.remove(1)))
    }),
    ("kafka", "poll_ok", "nonmonotonic-poll", |reply, _| {
        polled(reply, 2).map(|log| log.swap(0, 1))
    }),
];

fn set(place: &mut Value, value: impl Into<Value>) -> Option<()> {
    let old = std::mem::replace(place, value.into());
    (old != *place).then_some(())
}

fn quote(number: &mut Value) -> Option<()> {
    set(number, number.as_i64()?.to_string())
}

fn shift(number: &mut Value, by: i64) -> Option<()> {
    set(number, number.as_i64()? + by)
}

fn halve(list: &mut Value) -> Option<()> {
    list.as_array_mut().map(|all| all.truncate(all.len() / 2))
}

fn reject(reply: &mut Value, _: &Value) -> Option<()> {
    set(reply, json!({"type": "error", "code": 11}))
}

/// A log of which a poll has returned at least so many messages.
fn polled(reply: &mut Value, least: usize) -> Option<&mut Vec<Value>> {
    let logs = reply["msgs"].as_object_mut()?.values_mut();
    logs.filter_map(Value::as_array_mut)
        .find(|log| log.len() >= least)
}

/// Plays a test. `alter` also hears whether the final reads have begun.
fn play(workload: &'static str, seed: u64, mut alter: impl FnMut(&mut Value, bool)) -> SharedStore {
    let mut store = SharedStore::new(workload, seed);
    store.line(&format!(
        "clients 3 workload {workload} keys 2 think 1ms..60ms strict"
    ));
    store.serve(1_200_000, |reply| alter(reply, false));
    store.line("clients finish");
    store.serve(21_000_000, |reply| alter(reply, true));
    store
}

/// The first violation, or else what is undecided. Empty for a pass.
fn verdict(store: &SharedStore) -> String {
    let observer = &store.observer;
    if let Some((promise, _)) = observer.first_violation()
        && let Verdict::Violated { evidence, .. } = observer.verdict(promise)
    {
        return format!("{}: {evidence}", promise.name());
    }
    let undecided = observer.programs().expect("these are programs").undecided();
    undecided
        .values()
        .map(|why| "undecided: ".to_owned() + why)
        .collect()
}

#[test]
fn correct_runs_pass() {
    let mut workloads = AT_ANY_TIME.map(|(workload, ..)| workload).to_vec();
    workloads.dedup();
    for workload in workloads {
        for seed in 0..SEEDS {
            assert_eq!(
                verdict(&play(workload, seed, |_, _| {})),
                "",
                "{workload}, seed {seed}"
            );
        }
    }
}

#[test]
fn each_injected_anomaly_is_found() {
    let seeds = sample_size(3, SEEDS);
    for (anomalies, at_end) in [(&AT_ANY_TIME[..], false), (&IN_FINAL_READS, true)] {
        for (workload, kind, expected, alter) in anomalies {
            for seed in 0..seeds {
                let mut before = Value::Null;
                let mut is_altered = false;
                let mut spared = if at_end { seed % 3 } else { seed };
                let store = play(workload, seed, |reply, is_final| {
                    if reply["type"] == *kind && (is_final || !at_end) && !is_altered {
                        is_altered = spared == 0 && alter(reply, &before).is_some();
                        spared = spared.saturating_sub(1);
                        before = reply.clone();
                    }
                });
                let found = verdict(&store);
                assert!(
                    is_altered && found.contains(expected),
                    "{workload}, seed {seed}: `{found}' lacks `{expected}'"
                );
            }
        }
    }
}

/// A final read of a counter passes exactly if some of the additions with an unknown outcome explain it.
#[test]
fn a_counter_agrees_with_trying_every_subset() {
    for seed in 0..60 {
        let mut dice = Dice::new(seed);
        let mut cluster = Cluster::of(
            |memory, message| {
                vec![message.reply(match message.body["code"].as_u64() {
                    Some(code) => json!({"type": "error", "code": code}),
                    None => json!({"type": "ok", "value": memory.get("sum")}),
                })]
            },
            1,
        );
        let client = cluster.start_client(1);
        let mut sums = vec![0];
        for _ in 0..seed % 20 + 1 {
            let delta = dice.choose(&[-40, -6, 0, 3, 6, 90]);
            let code = dice.choose(&[
                None,
                Some(11),
                Some(13),
                Some(13),
                Some(13),
                Some(13),
                Some(13),
            ]);
            cluster.ask(
                client,
                &json!({"type": "add", "delta": delta, "code": code}).to_string(),
            );
            let added: Vec<i64> = sums.iter().map(|sum| sum + delta).collect();
            match code {
                None => sums = added,
                Some(13) => sums.extend(added),
                Some(_) => {}
            }
        }
        let read = dice.choose(&sums) + dice.choose(&[0, 1, 3]);
        for memory in cluster.memories.values_mut() {
            memory.insert("sum".to_owned(), read.into());
        }
        cluster.test("1 workload pn-counter", 0);
        assert_eq!(
            cluster.broken().is_empty(),
            sums.contains(&read),
            "seed {seed}"
        );
    }
}

#[test]
fn a_final_read_that_proves_nothing_is_no_pass() {
    let mut is_first = true;
    let unread = play("g-counter", 1, |reply, is_final| {
        if is_final && std::mem::take(&mut is_first) {
            reject(reply, &Value::Null);
        }
    });
    assert!(verdict(&unread).starts_with("undecided: no final read at"));
    let lacks_read = |store: &SharedStore| {
        let checks = store.observer.programs().expect("these are programs");
        checks
            .undecided()
            .into_keys()
            .any(|promise| checks.lacks_final_read(promise))
    };
    assert!(lacks_read(&unread));
    for (workload, nothing) in [("g-set", json!([])), ("g-counter", json!(0))] {
        let mut store = SharedStore::new(workload, 1);
        store.line(&format!("clients 3 workload {workload} rate 50/s"));
        store.serve(1_000_000, |_| {});
        store.line("partition n1 | rest");
        store.line("clients finish");
        store.serve(11_000_000, |reply| reply["value"] = nothing.clone());
        assert!(verdict(&store).starts_with("undecided: a final read lacks"));
        assert!(!lacks_read(&store));
    }
}

/// A busy computer excuses only the second, whatever the text of the program's error says.
#[test]
fn a_malformed_reply_is_told_from_a_failed_request() {
    for (is_malformed, in_final_reads) in
        [(true, true), (true, false), (false, true), (false, false)]
    {
        let store = play("g-counter", 1, |reply, is_final| {
            if reply["type"] != "read_ok" || is_final != in_final_reads {
                return;
            }
            reply.as_object_mut().unwrap().remove("value");
            if !is_malformed {
                reject(reply, &Value::Null);
                reply["text"] = "malformed reply".into();
            }
        });
        let (promise, event) = store.observer.first_violation().expect("the reads fail");
        let checks = store.observer.programs().expect("these are programs");
        assert_eq!(
            (promise, checks.is_malformed(event)),
            (Promise::Availability, is_malformed),
            "{}",
            verdict(&store)
        );
    }
}

#[test]
fn more_identifiers_than_are_remembered_are_undecided() {
    let mut store = SharedStore::new("unique-ids", 1);
    store.line("clients 66 workload unique-ids think 1ms..1ms");
    store.serve(1_000_000, |_| {});
    assert_eq!(
        verdict(&store),
        "undecided: the checks remember only 65536 requests"
    );
}

#[test]
fn echoes_and_identifiers_are_compared_by_type_and_content() {
    let is_kept = |promise, request: &str, answers: &[Value]| {
        let mut cluster = Cluster::of(
            |_, message| {
                let answer = &message.body["answer"];
                vec![message.reply(json!({"type": "ok", "echo": answer, "id": answer}))]
            },
            1,
        );
        let client = cluster.start_client(1);
        for answer in answers {
            cluster.ask(
                client,
                &format!(r#"{{"type":{request},"answer":{answer}}}"#),
            );
        }
        cluster.observer().verdict(promise).is_held()
    };
    let fives = [json!(5), json!("5")];
    for (sent, answer) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
        let request = format!(r#""echo","echo":{}"#, fives[sent]);
        assert_eq!(
            is_kept(Promise::SameEcho, &request, &fives[answer..=answer]),
            sent == answer
        );
    }
    let are_unique = |ids: &[Value]| is_kept(Promise::UniqueIdentifiers, r#""generate""#, ids);
    assert!(are_unique(&fives));
    assert!(!are_unique(&[
        json!({"a": 1, "b": 2}),
        json!({"b": 2, "a": 1})
    ]));
}
