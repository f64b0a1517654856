//! Hard conditions under which a change to the paper's Raft may do more harm than it does in a calm cluster.

use glassraft_lessons::harm::{ChangeVerdict, PlayedScript, Script};
use glassraft_raft::RuleChanges;
use glassraft_world::orders::RuleChange;

use crate::harmful::{stays_stuck, violated};

/// Empty logs, long ones, followers that lack many entries, a node that has missed many terms, and then
/// configurations and snapshots.
const TABLES: [&str; 9] = [
    "- - -",
    "1 1 1; first index 200",
    "11111111111111111111 - -",
    "- - -; term 900; n3 term 0",
    // The stale leader needs a member that does not know that it is one.
    "11 11 -; entry 2 adds n3; n1 leads term 2; n2 n3 term 3; n2 is down",
    "11 1 1; entry 2 removes n1; n1 leads term 1; commit 1",
    "11 11 -; entry 2 is joint n1 n2 to n2 n3",
    "1111 1111 1; n1 n2 snapshot 3; n2 is down",
    "111 111 -; entry 2 adds n3; n1 snapshot 3",
];

/// A trial has at most one line from each group. Fast links count, because they help only nodes that do not wait.
const HARDSHIPS: [&[&str]; 3] = [
    &[
        "link all latency 5ms..5ms",
        "link n3 latency 500ms..500ms",
        "link all bandwidth 1kB/s",
        "link all loss 20% duplicate 50%",
    ],
    &["cut n1 n2 > n3", "cut n3 > n1 n2", "cut n1 > n2"],
    &["clock n3 fast", "clock n3 rate +200%", "clock n1 slow"],
];

/// Harm has to occur with so many seeds, because under these conditions correct nodes can be unlucky too.
const SEEDS: u64 = 4;

/// Every table with every combination of hardships, followed by a write.
#[must_use]
pub fn trials() -> Vec<Script> {
    let mut combinations = vec![vec![Script::WRITE]];
    for group in HARDSHIPS {
        for rest in combinations.clone() {
            combinations.extend(group.iter().map(|line| [&[*line], &rest[..]].concat()));
        }
    }
    let scripts = TABLES.iter().flat_map(|table| {
        combinations.iter().map(|lines| {
            let steps = lines.iter().map(|line| (*line).to_owned()).collect();
            Script::new(table.parse().expect("the table is valid"), steps)
        })
    });
    scripts.collect()
}

/// The harm that a change does in a trial, if it is worse than this verdict.
#[must_use]
pub fn worse_than(
    verdict: ChangeVerdict,
    change: RuleChange,
    trial: &Script,
) -> Option<ChangeVerdict> {
    let changed = |seed| play(trial, RuleChanges::from_iter([change]), seed);
    let correct_us = |seed| play(trial, RuleChanges::default(), seed).success_after_us();
    let is_stopped = |seed| correct_us(seed).is_some() && stays_stuck(changed(seed));
    let is_slower = |seed| {
        let changed_us = changed(seed).success_after_us();
        correct_us(seed).is_some_and(|usual| changed_us.is_none_or(|time| time * 5 > usual * 6))
    };
    if let Some(promise) = violated(&changed(Script::SEED)) {
        Some(ChangeVerdict::Safety(promise))
    } else if verdict != ChangeVerdict::Progress && (1..=SEEDS).all(is_stopped) {
        Some(ChangeVerdict::Progress)
    } else {
        (verdict == ChangeVerdict::NotFound && (1..=SEEDS).all(is_slower))
            .then_some(ChangeVerdict::Time)
    }
}

fn play(trial: &Script, changes: RuleChanges, seed: u64) -> PlayedScript {
    let played = trial
        .play(changes, seed)
        .expect("nodes can start from the table");
    for step in played.steps().iter().rev().skip(1) {
        assert!(step.is_successful, "{}", step.output);
    }
    played
}
