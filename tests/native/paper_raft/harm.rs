//! The verdicts on the changes to the paper's Raft, and the scripts that show their harm.

use glassraft_lessons::harm::{ChangeVerdict, Comparison, Script, conditions, has_task};
use glassraft_lessons::search::question_about;
use glassraft_raft::RuleChanges;
use glassraft_run::check::RunObserver;
use glassraft_sample::sample;
use glassraft_share::TableStart;
use glassraft_tests::hardships::{trials, worse_than};
use glassraft_tests::harmful::{is_fair_start, shows, smaller, violated};
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

const RUNS: &str = include_str!("../../../core/teaching/lessons/src/harm/runs.txt");

fn harmful() -> impl Iterator<Item = (RuleChange, ChangeVerdict, Script)> {
    let all = RuleChange::ALL.iter().copied();
    all.filter_map(|change| Some((change, ChangeVerdict::of(change), Script::of(change)?)))
}

fn script(table: &str, steps: &[&str]) -> Script {
    let steps = steps.iter().map(|step| (*step).to_owned());
    Script::new(table.parse().expect("the table is valid"), steps.collect())
}

/// A misspelt name or verdict would otherwise pass for harmless.
#[test]
fn each_change_has_a_verdict_and_each_harmful_one_a_script() {
    for &change in RuleChange::ALL {
        let is_harmless = RUNS.lines().any(|line| line == format!("{change}: none"));
        assert_eq!(
            ChangeVerdict::of(change) == ChangeVerdict::NotFound,
            is_harmless,
            "{change}"
        );
        assert_eq!(Script::of(change).is_none(), is_harmless, "{change}");
        let sentences = match ChangeVerdict::of(change) {
            ChangeVerdict::Progress | ChangeVerdict::Safety(Promise::PersistentVote) => 1,
            ChangeVerdict::Safety(_) => 0,
            _ => 2,
        };
        assert_eq!(
            conditions(change).len(),
            sentences,
            "{change} in conditions.rs"
        );
    }
}

/// A misspelt or misplaced fact would otherwise be ignored.
#[test]
fn each_fact_beside_a_change_takes_effect() {
    for section in RUNS.split("\n\n") {
        let mut headings = section.lines().filter_map(|line| line.split_once(": "));
        let named = headings.find_map(|(name, _)| RuleChange::from_name(name));
        for fact in section.lines().filter_map(|line| line.strip_prefix("* ")) {
            let change = named.expect("a fact belongs to a change");
            let asked = question_about(change);
            let start = match fact.split_once(": ").unwrap_or((fact, "")) {
                ("no task", _) => {
                    assert!(!has_task(change), "{change}");
                    continue;
                }
                ("head start", "") => "1 - -".parse().unwrap(),
                ("distant", "") => Script::of(change).unwrap().start().clone(),
                ("distant", details) => {
                    let terms = asked.bounds.terms;
                    let entries = asked.bounds.entries;
                    let bounds = format!("{terms} terms and {entries} entries from ");
                    details.strip_prefix(&bounds).expect(fact).parse().unwrap()
                }
                _ => panic!("{change} has an unknown fact: {fact}"),
            };
            assert_eq!(asked.table, Some(start), "{change}");
        }
    }
}

/// The named harm occurs with the change, and none without it, from a table that correct Raft can reach.
#[test]
fn each_script_does_its_harm_only_with_its_change() {
    let failures = harmful().filter_map(|(change, harm, script)| {
        if !is_fair_start(script.start()) {
            let error = script.start().to_start().err();
            return Some(format!("{change}: the start is unfair: {error:?}"));
        }
        let Some(both) = Comparison::of(change) else {
            return Some(format!("{change}: no step goes differently"));
        };
        let is_named = match harm {
            ChangeVerdict::Safety(promise) => !both.changed.observer().verdict(promise).is_held(),
            ChangeVerdict::Time => {
                both.changed.success_after_us() > both.correct.success_after_us()
            }
            _ => true,
        };
        let is_safe = both.correct.observer().violations() == 0
            && (matches!(harm, ChangeVerdict::Safety(_))
                || both.changed.observer().violations() == 0);
        let outputs = both.changed.steps().iter().map(|step| &*step.output);
        (!(is_named && is_safe && shows(&script, change, harm))).then(|| {
            let found = violated(&both.changed);
            let printed = outputs.collect::<String>();
            format!("{change} with seed {}: {found:?}\n{printed}", Script::SEED)
        })
    });
    let all: Vec<String> = failures.collect();
    assert!(all.is_empty(), "{}", all.join("\n"));
}

/// Without any one of its steps or nodes, a script no longer shows its harm.
#[test]
fn no_script_can_lose_a_step_or_a_node() {
    let found = glassraft_sample::sample(25, harmful())
        .into_iter()
        .filter_map(|(change, harm, script)| {
            let less = smaller(&script, change, harm)?;
            Some(format!("{change}: {} {:?}", less.start(), less.steps()))
        });
    assert_eq!(found.collect::<Vec<_>>(), [""; 0]);
}

/// Long logs, configurations, snapshots, slow links, one-way cuts and unequal clocks bring out nothing worse.
#[test]
fn no_hardship_makes_a_mild_change_worse_than_its_verdict() {
    try_hardships(16, &[ChangeVerdict::Time, ChangeVerdict::NotFound]);
}

#[test]
fn no_hardship_turns_a_standstill_into_a_violation() {
    try_hardships(8, &[ChangeVerdict::Progress]);
}

fn try_hardships(count: usize, verdicts: &[ChangeVerdict]) {
    let all = trials();
    let changes = RuleChange::ALL
        .iter()
        .filter(|change| verdicts.contains(&ChangeVerdict::of(**change)));
    let cases = changes.flat_map(|change| all.iter().map(move |trial| (*change, trial)));
    for (change, trial) in sample(count, cases) {
        let found = worse_than(ChangeVerdict::of(change), change, trial);
        assert_eq!(
            found,
            None,
            "{change} from seed 1 on: {} {:?}",
            trial.start(),
            trial.steps()
        );
    }
}

/// These changes seem to cost only time in a calm cluster, and the trials are hard enough to expose each of them.
#[test]
fn hardships_stop_changes_that_work_in_a_calm_cluster() {
    let all = trials();
    let behind = "11111111111111111111 - -";
    let deaf = "cut n1 n2 > n3";
    let hasty = "clock n3 rate +200%";
    let cases = [
        (
            RuleChange::NextIndexFromStart,
            "1 1 1; first index 200",
            &["link all bandwidth 1kB/s"][..],
        ),
        (
            RuleChange::VoteInOldTerm,
            "- - -; term 900; n3 term 0",
            &[hasty, deaf],
        ),
        (
            RuleChange::IgnoreNewLeader,
            behind,
            &["clock n3 fast", "link n3 latency 500ms..500ms"],
        ),
        (
            RuleChange::SendWithHeartbeats,
            behind,
            &["clock n3 fast", deaf, "link all latency 5ms..5ms"],
        ),
    ];
    for (change, table, lines) in sample(1, cases) {
        let calm = script(table, &[Script::WRITE]);
        let hard = script(table, &[lines, &[Script::WRITE]].concat());
        assert!(all.contains(&calm) && all.contains(&hard), "{change}");
        let found = [calm, hard].map(|trial| worse_than(ChangeVerdict::Time, change, &trial));
        assert_eq!(found, [None, Some(ChangeVerdict::Progress)], "{change}");
    }
}

/// The changes also do their harm on the tables with which courses ask about them.
#[test]
fn the_harm_shows_on_larger_tables() {
    let figure_8 = script(
        "124 124 124 1 13; n1 leads term 4; commit 1",
        &["replicate followers", "expect commit = 3 on n1"],
    );
    let unchecked = script(
        "12 1 1; n1 leads term 2",
        &["replicate followers through 0 once", "expect commit = 0"],
    );
    for (change, run) in [
        (RuleChange::StopAtOlderTerm, figure_8),
        (RuleChange::SkipHeartbeatCheck, unchecked),
    ] {
        let succeeds = |changes| run.play(changes, 1).unwrap().success_after_us().is_some();
        assert!(succeeds(RuleChanges::default()), "{change}");
        let only = RuleChanges::from_iter([change]);
        assert!(!succeeds(only), "{change}");
    }
    let lost_tail = script(
        "2 2 -; n1 commit 1",
        &["kill n2; restart n2", "stand n3 asks n2"],
    );
    let harm = ChangeVerdict::Safety(Promise::LeaderCompleteness);
    assert!(shows(&lost_tail, RuleChange::ForgetLastEntry, harm));
}

/// A named leader sends at once, so the limit on its entries has to be part of the start.
#[test]
fn a_follower_commits_too_far_if_entries_come_one_at_a_time() {
    let table = "logs=1133+1133+1122;+n1+leads+term+3;+n1+commit+4;+n1+nextIndex+n3+2";
    for (variants, is_safe) in [
        ("max-entries=1", true),
        ("max-entries=1&break=take-leader-commit", false),
        ("max-entries=1&break=commit-to-end-of-log", false),
        ("max-entries=1&break=commit-to-end-of-log&manual=on", true),
    ] {
        let read = |address: &str| TableStart::from_address(address).unwrap().unwrap();
        let start = read(&format!("{table}&{variants}"));
        assert_eq!(read(&start.to_fragment()), start);
        let mut run = start.run().unwrap();
        let mut observer = RunObserver::new();
        run.advance(1_000_000);
        observer.catch_up(run.trace()).unwrap();
        assert_eq!(
            observer.verdict(Promise::StateMachineSafety).is_held(),
            is_safe,
            "{variants}"
        );
    }
}

/// The app says so when it explains why the first change alone is harmless.
#[test]
fn an_overstated_match_index_does_harm_once_old_entries_are_counted() {
    let elections = script("124 12 12 1 13", &["stand n1", "stand n5"]);
    let both = [RuleChange::MatchIndexFromEnd, RuleChange::CommitByCounting];
    let violates = |changes: &[RuleChange]| {
        violated(
            &elections
                .play(changes.iter().copied().collect(), 1)
                .unwrap(),
        )
        .is_some()
    };
    assert!(violates(&both) && !violates(&both[..1]) && !violates(&both[1..]));
}
