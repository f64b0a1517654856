//! How long the answer to a question and its forecast take with nine nodes, with short logs and with logs of 10,000 entries.
//! `cargo xtask bench why` runs it.

use std::hint::black_box;
use std::time::{Duration, Instant};

use glassraft_console::BlockingConsole;
use glassraft_reasons::{Moment, Question, forecast, latest_request, questions, why};
use glassraft_run::Run;
use glassraft_tests::n;
use glassraft_world::Setup;

/// The time that the app has for a frame, at 60 frames a second.
const FRAME: Duration = Duration::from_micros(16_667);

/// The time after which a forecast has to follow.
const PATIENCE: Duration = Duration::from_millis(500);

const REPETITIONS: u32 = 20;

fn main() {
    let short = stuck_cluster(10);
    let long = stuck_cluster(10_000);
    println!(
        "| question | 10 entries | 10,000 entries | share of a frame | its forecast | share of half a second |"
    );
    let rows = timings(short.run()).into_iter().zip(timings(long.run()));
    for ((name, with_few, _), (_, with_many, ahead)) in rows {
        let share = 100.0 * with_many.div_duration_f64(FRAME);
        let waited = 100.0 * ahead.div_duration_f64(PATIENCE);
        println!(
            "| {name} | {with_few:.1?} | {with_many:.1?} | {share:.1}% | {ahead:.1?} | {waited:.1}% |"
        );
    }
}

/// Nine nodes with this many entries, whose leader has lost its majority while a client waits. Only two repairs together help.
fn stuck_cluster(entries: u64) -> BlockingConsole {
    let setup = Setup {
        nodes: 9,
        ..Setup::default()
    };
    let mut console = BlockingConsole::when_ready(Run::new(setup, 7).expect("the setup is valid"));
    for line in ["transfer n1", "run 3s"] {
        console.run_line(line);
    }
    for number in 0..entries {
        console.run_line(&format!("etcdctl put x {number}"));
    }
    for line in [
        "kill n3",
        "etcdctl put x last",
        "kill n4 n5 n6 n7 n8",
        "etcdctl put x stuck &",
        "run 300ms",
    ] {
        console.run_line(line);
    }
    console
}

/// The time for each question's answer, and for its forecast.
fn timings(run: &Run) -> Vec<(&'static str, Duration, Duration)> {
    let moment = Moment::of(run);
    let committed = run.frame().max_commit();
    let entry = |index| Question::Entry { index, term: None };
    let request = latest_request(moment, None).expect("a client waits");
    let value = |node| Question::Value {
        key: "x".into(),
        node: n(node),
    };
    let asked = [
        ("the leader", Question::Leader),
        ("a vote", Question::Vote(n(2))),
        ("a committed entry", entry(committed)),
        ("an uncommitted entry", entry(committed + 1)),
        ("a request", Question::Request(request)),
        ("a current value", value(1)),
        ("a stale value", value(3)),
    ];
    let mut all = Vec::from_iter(asked.map(|(name, question)| {
        let ask = || why(moment, &question).expect("the subject exists");
        let answer = ask();
        (name, time(ask), time(|| forecast(&answer, run)))
    }));
    all.push((
        "the list of all questions",
        time(|| questions(moment)),
        Duration::ZERO,
    ));
    all
}

fn time<T>(work: impl Fn() -> T) -> Duration {
    let start = Instant::now();
    for _ in 0..REPETITIONS {
        black_box(work());
    }
    start.elapsed() / REPETITIONS
}
