//! The checker of transactions, on generated histories.

use glassraft_sample::sample_size;
use glassraft_tests::chaos::Dice;
use glassraft_world::ConsistencyModel::{
    self, ReadCommitted, ReadUncommitted, Serializable, SnapshotIsolation, StrictSerializable,
};
use glassraft_world::promises::Promise;
use glassraft_world::{EventId, Outcome};

use super::histories::{History, Step, Transaction};

/// A name, the weakest model that forbids it, and its transactions. `!` marks one that is aborted, and `?` one whose
/// outcome is unknown.
type Anomaly = (&'static str, ConsistencyModel, &'static str);

const OF_BOTH: [Anomaly; 14] = [
    ("garbage-read", ReadUncommitted, "r 1 7"),
    (
        "garbage-read",
        ReadUncommitted,
        "w 1 1, w 2 7; r 1 1, r 1 7",
    ),
    ("G1a", ReadCommitted, "! w 1 1; r 1 1"),
    ("G1a", ReadCommitted, "! w 1 1; r 1, r 1 1"),
    ("G1b", ReadCommitted, "w 1 1, w 1 2; r 1, r 1 1"),
    ("G1c", ReadCommitted, "w 1 1, r 2 1; w 2 1, r 1 1"),
    ("future-read", ReadCommitted, "r 1 1, w 1 1"),
    ("internal", SnapshotIsolation, "w 1 1; r 1, r 1 1"),
    ("lost-update", SnapshotIsolation, "r 1, w 1 1; r 1, w 1 2"),
    ("G-single", SnapshotIsolation, "? w 1 1, w 2 1; r 1 1, r 2"),
    (
        "G-single",
        SnapshotIsolation,
        "r 1, w 2 1, w 3 1; r 2, w 1 1, w 3 2",
    ),
    (
        "G-nonadjacent",
        SnapshotIsolation,
        "w 1 1; w 2 1; r 1 1, r 2; r 2 1, r 1",
    ),
    ("G2-item", Serializable, "r 1, w 2 1; r 2, w 1 1"),
    (
        "G-single-realtime",
        StrictSerializable,
        "w 1 1; w 1 2; r 1 1",
    ),
];

const OF_LISTS: [Anomaly; 7] = [
    ("duplicate-elements", ReadUncommitted, "w 1 1, r 1 1 1"),
    (
        "G0",
        ReadUncommitted,
        "w 1 1, w 2 1; w 1 2, w 2 2; r 1 1 2, r 2 2 1",
    ),
    ("G1a", ReadCommitted, "! w 1 1; w 1 2, r 1 1 2"),
    (
        "incompatible-order",
        ReadCommitted,
        "w 1 1, r 1 1; w 1 2, r 1 2",
    ),
    ("incompatible-order", ReadCommitted, "w 1 1, w 1 2; r 1 2"),
    (
        "incompatible-order",
        ReadCommitted,
        "w 1 1, w 1 2; w 1 3; r 1 2 1 3",
    ),
    ("G0-realtime", StrictSerializable, "w 1 1; w 1 2, r 1 2"),
];

const OF_REGISTERS: [Anomaly; 2] = [
    ("G0", ReadUncommitted, "r 1 2, w 1 1; r 1 1, w 1 2"),
    (
        "G0",
        SnapshotIsolation,
        "w 1 1, w 2 1; w 1 2, w 2 2; r 1 1, r 2 2",
    ),
];

/// Transactions on keys of their own that begin at a time, and either overlap or follow each other.
fn parse(text: &str, at: u64, overlap: bool) -> Vec<Transaction> {
    let step = |words: &str| {
        let numbers: Vec<u64> = words
            .split(' ')
            .filter_map(|word| word.parse().ok())
            .collect();
        let access = if words.contains('w') {
            Step::Write(numbers[1])
        } else {
            Step::Read(numbers[1..].to_vec())
        };
        (100 + numbers[0], access)
    };
    (0..)
        .zip(text.split("; "))
        .map(|(place, steps)| Transaction {
            steps: steps.split(", ").map(step).collect(),
            outcome: match &steps[..1] {
                "!" => Outcome::Refused,
                "?" => Outcome::Unknown,
                _ => Outcome::Done,
            },
            began: at + 10 * place,
            ended: at + 10 * place + if overlap { 50 } else { 5 },
        })
        .collect()
}

#[test]
fn correct_histories_pass() {
    let runs = sample_size(6, 20);
    for model in ConsistencyModel::ALL {
        for seed in 0..runs {
            let cluster =
                History::random(&mut Dice::new(seed), model, seed % 2 == 0, 60).play(model);
            assert_eq!(cluster.broken(), "", "{model:?}, seed {seed}");
            assert!(cluster.checks().undecided().is_empty());
        }
    }
}

#[test]
fn an_injected_anomaly_is_found_exactly_by_the_models_that_forbid_it() {
    let repetitions = sample_size(1, 3);
    let mut dice = Dice::new(1);
    for (has_lists, own) in [(true, &OF_LISTS[..]), (false, &OF_REGISTERS)] {
        for (name, weakest, text) in OF_BOTH.iter().chain(own) {
            for model in ConsistencyModel::ALL.repeat(repetitions) {
                let mut history = History::random(&mut dice, model, has_lists, 20);
                history.all.extend(parse(
                    text,
                    80 + dice.roll(260),
                    *weakest != StrictSerializable,
                ));
                let broken = history.play(model).broken();
                let is_right = if model < *weakest {
                    broken.is_empty()
                } else if model == *weakest {
                    broken.starts_with(&format!("Isolation: {name}"))
                } else {
                    broken.starts_with("Isolation: ")
                };
                assert!(
                    is_right,
                    "{name} ({text}), {model:?}, lists: {has_lists}: {broken}"
                );
            }
        }
    }
}

#[test]
fn the_verdict_on_small_histories_is_that_of_trying_every_order() {
    let runs = sample_size(180, 600);
    let mut counts = [0; 2];
    for seed in 0..runs {
        let mut dice = Dice::new(seed);
        let provided = dice.choose(&ConsistencyModel::ALL[1..]);
        let mut history = History::random(&mut dice, provided, seed % 2 == 0, 3 + seed % 5);
        for _ in 0..dice.roll(3) {
            history.alter_a_read(&mut dice);
        }
        for model in &ConsistencyModel::ALL[1..] {
            let broken = history.play(*model).broken();
            let is_correct = history.has_order(*model);
            assert_eq!(
                broken.is_empty(),
                is_correct,
                "seed {seed}, {model:?}: {broken}\n{history:?}"
            );
            counts[usize::from(is_correct)] += 1;
        }
    }
    println!("wrong and correct histories: {counts:?}");
    assert!(counts.iter().all(|count| *count > runs * 5 / 6));
}

fn play(text: &str) -> super::cluster::Cluster {
    History {
        has_lists: false,
        all: parse(text, 0, false),
    }
    .play(StrictSerializable)
}

#[test]
fn what_cannot_be_checked_is_undecided() {
    let many: Vec<String> = (1..=65).map(|value| format!("w 1 {value}")).collect();
    for (text, reason) in [
        ("w 1 1; w 1 1; r 1 1", "the same value twice"),
        (&many.join("; "), "more than 64 writes"),
    ] {
        let cluster = play(text);
        assert_eq!(cluster.broken(), "");
        assert!(cluster.checks().undecided()[&Promise::Isolation].contains(reason));
    }
}

#[test]
fn the_last_transactions_of_a_long_run_are_judged_at_its_end() {
    let cluster = play(&("r 1; ".repeat(260) + "r 1 7"));
    let evidence = cluster.checks().clone().conclude(EventId(0));
    assert!(evidence.is_some_and(|text| text.starts_with("garbage-read")));
    assert_eq!(cluster.observer().undecided(), [Promise::Isolation]);
    assert_eq!(cluster.observer().concluded().violations(), 1);
    let correct = play(&("r 1; ".repeat(260) + "r 1")).observer();
    assert_eq!(correct.concluded().undecided(), []);
}

/// Keys 1 and 2 have two writes each, and the readers of either key have seen both writers of the other. Each order is
/// possible by itself, but no combination is, unless one of these observations is left out.
#[test]
fn combinations_of_write_orders_are_searched() {
    let text = "w 1 1, w 3 1; w 1 2, w 4 1; w 2 1, w 5 1; w 2 2, w 6 1; \
                r 1 1, r 5 1, r 6 1; r 1 2, r 5 1, r 6 1; r 2 1, r 3 1, r 4 1; r 2 2, r 3 1, r 4 1";
    let history = History {
        has_lists: false,
        all: parse(text, 0, true),
    };
    for model in [SnapshotIsolation, Serializable] {
        assert!(!history.has_order(model));
        assert_eq!(
            history.play(model).broken(),
            "Isolation: no-write-order: every order of the writes to key 101 and key 102 creates a forbidden cycle"
        );
        for left_out in 0..8 {
            let mut correct = history.clone();
            correct.all[4 + left_out / 2].steps.remove(1 + left_out % 2);
            assert!(correct.has_order(model));
            let cluster = correct.play(model);
            assert_eq!(cluster.broken(), "", "{model:?}, {left_out}");
            assert!(cluster.checks().undecided().is_empty());
        }
    }
}

/// With about 25 transactions in flight, the order of their starts says little about that of their writes.
#[test]
fn the_order_of_many_concurrent_writes_is_found() {
    for model in [SnapshotIsolation, Serializable, StrictSerializable] {
        for seed in 0..8 {
            let mut dice = Dice::new(seed);
            let mut history = History::random(&mut dice, model, false, 80);
            for transaction in &mut history.all {
                transaction.began += dice.roll(500);
                transaction.ended += 500;
            }
            let observer = history.play(model).observer().concluded().into_owned();
            assert_eq!(
                (observer.violations(), observer.undecided()),
                (0, Vec::new()),
                "{model:?}, seed {seed}"
            );
        }
    }
}
