//! The time from the text of a table of logs to its three answers, which the editor spends on each keystroke.

use std::hint::black_box;

use glassraft_logs::{Answers, Possibility, Table};

const TABLES: usize = 2_000;
const NODES: usize = 7;
const ENTRIES: usize = 12;

type Generator = fn(u64, usize, usize) -> Table;

/// A line for tables that Raft can reach, and one for tables of any shape.
pub(super) fn report(now_ms: &impl Fn() -> f64) -> impl Iterator<Item = String> {
    let kinds: [(&str, Generator); 2] =
        [("possible", Table::random), ("arbitrary", Table::arbitrary)];
    kinds.into_iter().map(move |(kind, generate)| {
        let mut times = Vec::new();
        let mut undecided = 0;
        for seed in (0..).take(TABLES) {
            let text = generate(seed, NODES, ENTRIES).to_string();
            let start = now_ms();
            let answers = Answers::of(&text.parse().expect("a table reads its own text"));
            times.push(now_ms() - start);
            undecided += usize::from(matches!(
                black_box(&answers).possible(),
                Possibility::Undecided { .. }
            ));
        }
        times.sort_by(f64::total_cmp);
        let [median, most, worst] =
            [TABLES / 2, TABLES * 99 / 100, TABLES - 1].map(|place| times[place]);
        format!(
            "answers for {TABLES} {kind} tables of {NODES} nodes and {ENTRIES} entries: \
             median {median:.2} ms, 99 % {most:.2} ms, worst {worst:.1} ms; {undecided} undecided"
        )
    })
}
