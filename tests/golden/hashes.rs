//! Hashes of random runs. Each run has the same hash on every machine, natively and in wasm, where
//! this test runs in a browser.
//!
//! After an intended change of behaviour, `GLASSRAFT_ACCEPT=1 cargo test --workspace --test
//! golden hashes::` writes the new hashes.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use glassraft_base::etcd_api::Error;
use glassraft_experiments::{Experiment, Sample, csv_rows};
use glassraft_lessons::task::{Task, built_in_tasks};
use glassraft_practice::{Kind, Message, Part, Question, Sheet};
use glassraft_run::text::stored_words;
use glassraft_run::{Run, TraceHash};
use glassraft_tests::chaos::{self, Dice, RandomRestores};
use glassraft_tests::random_clients::RandomClients;
use glassraft_tests::{n, trace_hash};
use glassraft_world::{Action, EventId, EventKind, Setup, StreamEvent, SystemKind};

/// Runs with random clients, which also send transactions and use leases, watchers and auth.
const RANDOM_CLIENTS: [(&str, &str); 1] =
    [("crowded-hashes.txt", include_str!("crowded-hashes.txt"))];

/// Runs with clusters that are restored from snapshots.
const RANDOM_RESTORES: [(&str, &str); 1] =
    [("recovered-hashes.txt", include_str!("recovered-hashes.txt"))];

/// Runs of the paper's Raft that start from a table.
const PAPER_RAFT: [(&str, &str); 1] = [(
    "paper-raft-hashes.txt",
    include_str!("paper-raft-hashes.txt"),
)];

/// Runs with random actions: the hashes at an intermediate event, and at the end.
const GOLDEN: [(&str, &str); 2] = [
    ("hashes.txt", include_str!("hashes.txt")),
    ("whole-hashes.txt", include_str!("whole-hashes.txt")),
];

const RUNS: usize = 200;

const RANDOM_CLIENTS_RUNS: u64 = 12;

const RANDOM_RESTORES_RUNS: u64 = 12;

const PAPER_RAFT_RUNS: u64 = 12;

/// The number of events of a run.
const EVENTS: u64 = 5_000;

/// How many of the [`RUNS`] are played. The tests in wasm always play all of them.
fn checked_runs() -> usize {
    #[cfg(not(target_arch = "wasm32"))]
    if std::env::var_os("GLASSRAFT_ACCEPT").is_none() {
        return glassraft_sample::sample_size(20, RUNS);
    }
    RUNS
}

/// The hashes of one run, at an intermediate event and at the end.
fn hashes(seed: u64) -> [TraceHash; 2] {
    let mut run = Run::new(chaos::setup(), seed).expect("the setup is valid");
    let mut dice = Dice::new(seed);
    let mut hash = TraceHash::new();
    [EVENTS / (1 + seed % 5), EVENTS].map(|events| {
        chaos::disturb(&mut run, &mut dice, events);
        assert!(hash.update(run.trace()), "the record is complete");
        hash
    })
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn random_runs_have_the_recorded_hashes() {
    let runs = checked_runs();
    let mut all = [String::new(), String::new()];
    for seed in (0..).take(runs) {
        for (lines, hash) in all.iter_mut().zip(hashes(seed)) {
            writeln!(lines, "{seed} {} {hash}", hash.events())
                .expect("writing to a string cannot fail");
        }
    }
    let recorded = GOLDEN.map(|(name, golden)| {
        assert_eq!(golden.lines().count(), RUNS, "{name}");
        let end = golden.split_inclusive('\n').take(runs).map(str::len).sum();
        (name, &golden[..end])
    });
    compare(&all, recorded);
}

/// Statistics that show that the random clients reach the interesting cases.
#[derive(Debug, Default)]
struct Coverage {
    /// The methods that succeeded at least once.
    methods: BTreeSet<u8>,
    /// The number of requests that were denied.
    denied: u32,
    /// The number of messages that clients received on streams.
    received: u32,
}

/// The hash of one run with random clients.
fn hash_with_random_clients(seed: u64, coverage: &mut Coverage) -> TraceHash {
    let mut run = Run::new(chaos::setup(), seed).expect("the setup is valid");
    RandomClients::default().disturb(&mut run, &mut Dice::new(seed), EVENTS);
    for (_, event) in run.trace().since(EventId(0)) {
        match &event.kind {
            EventKind::Responded { result, .. } => match &**result {
                Ok(response) => _ = coverage.methods.insert(response.number()),
                Err(Error::PermissionDenied) => coverage.denied += 1,
                Err(_) => {}
            },
            EventKind::Stream {
                event: StreamEvent::Received(_),
                ..
            } => coverage.received += 1,
            _ => {}
        }
    }
    trace_hash(&run)
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn runs_with_random_clients_have_the_recorded_hashes() {
    let mut lines = String::new();
    let mut coverage = Coverage::default();
    for seed in 0..RANDOM_CLIENTS_RUNS {
        let hash = hash_with_random_clients(seed, &mut coverage);
        writeln!(lines, "{seed} {} {hash}", hash.events())
            .expect("writing to a string cannot fail");
    }
    let Coverage {
        methods,
        denied,
        received,
    } = &coverage;
    let is_enough = methods.len() > 25 && *denied > 0 && *received > 100;
    assert!(is_enough, "{coverage:?}");
    compare(&[lines], RANDOM_CLIENTS);
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn runs_with_random_restores_have_the_recorded_hashes() {
    let mut lines = String::new();
    for seed in 0..RANDOM_RESTORES_RUNS {
        let mut run = Run::new(chaos::setup(), seed).expect("the setup is valid");
        let mut dice = Dice::new(seed);
        let mut restores = RandomRestores::default();
        let mut restored = 0;
        while run.trace().len() < EVENTS {
            restored += restores.disturb(&mut run, &mut dice, 200);
        }
        assert!(restored > 10, "seed {seed}: {restored}");
        let hash = trace_hash(&run);
        writeln!(lines, "{seed} {} {hash}", hash.events())
            .expect("writing to a string cannot fail");
    }
    compare(&[lines], RANDOM_RESTORES);
}

/// The table is written as a link records it, so this also checks that the words of orders keep their meaning.
#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn runs_of_the_papers_raft_have_the_recorded_hashes() {
    const ORDERS: [(u8, &str); 6] = [
        (
            1,
            "load 1,2,4/4/n1/1/4,3,4,4,4/up 1,2/4/n1/1/-/up 1,2/4/n1/0/-/up 1/3/n5/0/-/up 1,3/3/n5/0/-/down",
        ),
        (1, "set fast-back-up on"),
        (1, "propose 2"),
        (1, "replicate-once n2 4"),
        (4, "hand n1 append-entries 4 1 1 2 1"),
        (3, "stand 6 n2,n4"),
    ];
    let mut lines = String::new();
    for seed in 0..PAPER_RAFT_RUNS {
        let mut run =
            Run::new(Setup::of_system(SystemKind::Raft), seed).expect("the setup is valid");
        for (node, order) in ORDERS {
            let words = std::iter::once("raftctl").chain(order.split(' '));
            let node = n(node);
            let words = words.map(str::to_owned).collect();
            run.act(stored_words::read(node, words)).expect(order);
        }
        let mut dice = Dice::new(seed);
        while run.trace().len() < EVENTS {
            run.advance(run.now() + dice.roll(300_000));
            let node = n(dice.choose(&[1, 2, 3, 4, 5]));
            let _may_be_refused = run.act(match dice.roll(8) {
                0 => Action::Crash { node },
                1..=3 => Action::Restart { node },
                _ => chaos::random_fault(dice.draw(), run.frame()),
            });
        }
        let hash = trace_hash(&run);
        writeln!(lines, "{seed} {} {hash}", hash.events())
            .expect("writing to a string cannot fail");
    }
    compare(&[lines], PAPER_RAFT);
}

/// What a question shows and asks, without its sentences, which may be improved.
fn essence(question: &Question) -> String {
    let mut text = format!("{} {}", question.id(), question.right());
    for row in question.rows() {
        text += &format!("; {} {:?} {}", row.node(), row.log(), row.is_leader());
        text.extend(row.facts().iter().map(|fact| format!(" {fact}")));
    }
    let fields = question.message().into_iter().flat_map(Message::fields);
    text.extend(fields.map(|field| format!("; {field}")));
    // These name the nodes and the entry in question.
    let labels = question.parts().iter().map(Part::label);
    for sentence in labels.chain([question.prompt()]) {
        text.extend(sentence.to_string().chars().filter(char::is_ascii_digit));
    }
    text.extend(question.poll().answers().iter().map(|it| format!("; {it}")));
    text
}

/// Teachers print the key long after the sheet, so these hashes are never recorded anew: a generator that gives other
/// questions needs a new version.
#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn sheets_of_questions_have_the_released_hashes() {
    const SHEETS: [(u64, u32, u64); 5] = [
        (0, 1, 0xcd6d_151b_60e9_f8dc),
        (1, 1, 0x2c09_9453_19eb_58cc),
        (1, 2, 0x8ee2_5da5_1094_3ddb),
        (2026, 1_000, 0x5e14_8eed_0555_b9e7),
        (u64::MAX, 7, 0x64fe_bf0c_da04_59b7),
    ];
    let hash = |seed, kinds: &[Kind], number| {
        let variant = Sheet::new(seed, kinds, 60)
            .expect("a sheet")
            .variant(number);
        let text: String = variant.questions().iter().map(essence).collect();
        fnv(&text)
    };
    let found = SHEETS.map(|(seed, number, _)| (seed, number, hash(seed, &[], number)));
    assert_eq!(found, SHEETS, "seed, variant and hash");
    let further = [Kind::Membership, Kind::Snapshot, Kind::Timing];
    assert_eq!(hash(1, &further, 1), 0x1617_bb17_6d25_c6c4, "{further:?}");
}

/// Links that students have handed in depend on these lines, so they are never recorded anew. A new task adds its own.
#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn tasks_have_the_released_digests_and_variants() {
    let released = include_str!("variants.txt");
    let mut changed = Vec::new();
    for built_in in built_in_tasks() {
        let task = Task::parse(built_in.source).expect("the task is valid");
        let mut line = format!("{} {:08x}", built_in.name, task.rules_digest());
        for variant in [1, u64::MAX].map(|number| task.variant(number)) {
            let (run, _) = variant.prepare().expect("the variant is valid");
            line += &format!(
                "; {} {}",
                run.recording().seed,
                variant.renamed("n1 n2 n3 n4 n5 dune /shelf/4")
            );
        }
        if !released.lines().any(|known| known == line) {
            changed.push(line);
        }
    }
    assert!(changed.is_empty(), "{changed:#?}");
}

/// An address of an experiment gives the same measures in the browser as in the program.
#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
fn experiments_have_the_recorded_hashes() {
    for (line, expected) in [
        ("failover trials=50", 0x2f55_e604_6524_dd0f),
        (
            "failover trials=20 timeout=12..24 delay=2..15 seed=18446744073709551615",
            0xcf13_fb36_8b47_780a,
        ),
        ("figure-16-bottom trials=10", 0xe8b3_e615_c417_9397),
        ("write-cost trials=2", 0x6e99_0a7d_1be1_4431),
        ("data-centres trials=5", 0xe846_c964_7ba6_d11f),
    ] {
        let experiment: Experiment = line.parse().expect("the line is valid");
        let mut rows = String::new();
        for series in experiment.series() {
            let mut sample = Sample::new(experiment.trials());
            sample.advance(&series, || false);
            rows += &csv_rows(&series, sample.measures());
        }
        assert_eq!(fnv(&rows), expected, "{line}");
    }
}

fn fnv(text: &str) -> u64 {
    let add = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    text.bytes().fold(0xcbf2_9ce4_8422_2325, add)
}

/// Compares the hashes with the recorded files, or writes the files.
fn compare<const N: usize>(all: &[String; N], files: [(&str, &str); N]) {
    for (lines, (name, golden)) in all.iter().zip(files) {
        #[cfg(not(target_arch = "wasm32"))]
        if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
            let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/golden");
            let path = std::path::Path::new(folder).join(name);
            std::fs::write(path, lines).expect("the hashes can be written");
            continue;
        }
        for (got, wanted) in lines.lines().zip(golden.lines()) {
            assert_eq!(got, wanted, "{name}: seed, events and hash");
        }
        assert_eq!(lines.lines().count(), golden.lines().count(), "{name}");
    }
}
