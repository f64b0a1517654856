//! The verdict on `lin-kv`, from the first request on.

use std::collections::BTreeMap;

use glassraft_run::check::explain;
use glassraft_sample::sample_size;
use glassraft_tests::chaos::Dice;
use glassraft_tests::n;
use glassraft_world::{Action, ProgramAction};
use serde_json::json;

use super::cluster::Cluster;

use End::{Done, Refused, TimedOut, Unknown};
use Request::{Cas, Read, Write};

/// The value of a key that does not exist.
const MISSING: u64 = 0;

#[derive(Clone, Copy, Debug)]
enum Request {
    Read(u64),
    Write(u64),
    Cas(u64, u64),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum End {
    Done,
    Refused(u64),
    Unknown,
    TimedOut,
}

#[derive(Clone, Copy, Debug)]
struct Call {
    key: usize,
    request: Request,
    end: End,
    began: u64,
    ended: u64,
}

/// Tries every order that respects real time, with and without each request whose outcome is unknown.
fn has_order(calls: &[Call], values: [u64; 2]) -> bool {
    let done = calls.iter().filter(|call| call.end == Done);
    done.map(|call| call.ended).min().is_none_or(|first_end| {
        (0..calls.len()).any(|place| {
            let mut others = calls.to_vec();
            let mut after = values;
            let call = others.remove(place);
            match call.request {
                _ if call.began > first_end || matches!(call.end, Refused(_)) => return false,
                Read(seen) | Cas(seen, _) if seen != values[call.key] => return false,
                Read(_) => {}
                Write(new) | Cas(_, new) => after[call.key] = new,
            }
            has_order(&others, after)
        })
    })
}

fn play(calls: &[Call]) -> Cluster {
    let mut cluster = Cluster::of(|_, _| Vec::new(), 1);
    let mut moments: Vec<_> = calls
        .iter()
        .enumerate()
        .flat_map(|(place, call)| [(call.began, false, place), (call.ended, true, place)])
        .collect();
    moments.sort_unstable();
    let mut clients = BTreeMap::new();
    for (_, is_end, place) in moments {
        let Call {
            key, request, end, ..
        } = calls[place];
        let program = *clients
            .entry(place)
            .or_insert_with(|| cluster.start_client(1));
        let (line, success) = match request {
            Read(MISSING) => (format!("read {key}"), json!({"type": "error", "code": 20})),
            Read(seen) => (
                format!("read {key}"),
                json!({"type": "read_ok", "value": seen}),
            ),
            Write(new) => (format!("write {key} {new}"), json!({"type": "write_ok"})),
            Cas(old, new) => (format!("cas {key} {old} {new}"), json!({"type": "cas_ok"})),
        };
        if !is_end {
            let input = ProgramAction::Line(line.split(' ').map(str::to_owned).collect());
            cluster
                .run
                .act(Action::Program { program, input })
                .expect("the client runs");
            continue;
        }
        let mut body = match end {
            Done => success,
            Refused(code) => json!({"type": "error", "code": code}),
            Unknown => json!({"type": "error", "code": 13}),
            TimedOut => continue,
        };
        body["in_reply_to"] = 1.into();
        let reply = json!({"dest": format!("c{}", program.0), "body": body});
        cluster.print(n(1), &reply.to_string(), false);
    }
    cluster.run_for(6_000_000);
    cluster.serve();
    cluster
}

/// Requests to one key that follow each other.
fn in_sequence(at: u64, key: usize, requests: &[(Request, End)]) -> Vec<Call> {
    (at..)
        .zip(requests)
        .map(|(began, &(request, end))| Call {
            key,
            request,
            end,
            began,
            ended: began,
        })
        .collect()
}

#[test]
fn mistakes_before_the_first_successful_write_are_violations() {
    for requests in [
        &[(Write(5), Refused(11)), (Read(5), Done)][..],
        &[(Write(5), Refused(10)), (Write(6), Done), (Read(5), Done)],
        &[(Write(5), Unknown), (Read(5), Done), (Read(MISSING), Done)],
        &[(Read(5), Done), (Write(5), Done), (Read(5), Done)],
        &[(Cas(4, 5), Refused(20)), (Read(5), Done)],
        &[(Cas(4, 5), Done)],
    ] {
        let cluster = play(&in_sequence(0, 0, requests));
        let broken = cluster.broken();
        assert!(broken.starts_with("Linearizability: "), "{requests:?}");
        assert!(broken.ends_with(char::is_numeric), "{broken}");
        assert!(explain(&cluster.run, &cluster.observer()).is_some());
    }
}

#[test]
fn the_verdict_on_small_histories_is_that_of_trying_every_order() {
    let runs = sample_size(500, 2_000);
    let mut counts = [0; 2];
    for seed in 0..runs {
        let mut dice = Dice::new(seed);
        let mut calls = Vec::new();
        for _ in 0..2 + seed % 6 {
            let seen = dice.roll(3);
            let old = 1 + dice.roll(2);
            let new = 1 + dice.roll(2);
            let began = dice.roll(20);
            calls.push(Call {
                key: dice.choose(&[0, 0, 0, 1]),
                request: dice.choose(&[Read(seen), Write(new), Cas(old, new)]),
                end: dice.choose(&[
                    Done,
                    Done,
                    Done,
                    Refused(11),
                    Refused(22),
                    Unknown,
                    TimedOut,
                ]),
                began,
                ended: began + dice.roll(10),
            });
        }
        let is_correct = has_order(&calls, [MISSING; 2]);
        let observer = play(&calls).observer();
        let passes = observer.violations() == 0 && observer.undecided().is_empty();
        assert_eq!(passes, is_correct, "seed {seed}: {calls:?}");
        // A successful write to another key shows that the program is no counter, which settles the verdict.
        calls.extend(in_sequence(50, 2, &[(Write(1), Done)]));
        assert_eq!(play(&calls).is_linearizable(), is_correct, "seed {seed}");
        counts[usize::from(is_correct)] += 1;
    }
    assert!(counts.iter().all(|count| *count > runs / 4), "{counts:?}");
}

#[test]
fn a_counter_that_is_read_with_a_key_is_not_judged_as_a_store() {
    let mut cluster = Cluster::of(
        |_, message| {
            let kind = format!("{}_ok", message.body["type"].as_str().unwrap());
            vec![message.reply(json!({"type": kind, "value": 0}))]
        },
        1,
    );
    let client = cluster.start_client(1);
    for (line, undecided) in [("read 1", 1), (r#"{"type":"add","delta":0}"#, 0)] {
        cluster.ask(client, line);
        let observer = cluster.observer();
        assert_eq!(observer.undecided_so_far(), observer.undecided());
        assert_eq!(
            (observer.violations(), observer.undecided().len()),
            (0, undecided),
            "{line}"
        );
    }
}
