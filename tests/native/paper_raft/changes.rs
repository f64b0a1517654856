//! The changed rules: what each does, that none makes a node panic, and that the checks notice the harm.

use std::collections::BTreeSet;

use glassraft_console::{BlockingConsole, complete, current_table};
use glassraft_explanation::narration::Narrator;
use glassraft_logs::Table;
use glassraft_raft::{RuleChanges, load_order};
use glassraft_run::check::RunObserver;
use glassraft_run::soak::{SoakOptions, soak_with_changes};
use glassraft_run::{Frame, RaftStepTracker, Run};
use glassraft_sample::sample_size;
use glassraft_share::{TableStart, link};
use glassraft_tests::chaos::Dice;
use glassraft_tests::{Lab, n, printed, trace};
use glassraft_world::orders::{Order, PaperRule, RuleChange, Setting};
use glassraft_world::promises::Promise;
use glassraft_world::{Action, EventId, Setup, SystemKind, Workload};

use super::lab::{assert_frame_matches_nodes, random_node, random_request, setup};
use super::lockstep::{random_action, random_run};

fn start(table: &str) -> BlockingConsole {
    let start = TableStart::new(table.parse().expect("it is a table"), 1);
    BlockingConsole::with_run(start.run().expect("nodes can start from it"))
}

/// Runs lines that have to succeed, except those that begin with `try`, which correct nodes refuse.
fn play<'a>(console: &mut BlockingConsole, lines: impl IntoIterator<Item = &'a str>) {
    for line in lines {
        if let Some(attempt) = line.strip_prefix("try ") {
            console.run_line(attempt);
            continue;
        }
        let output = console.run_line(line).unwrap_or_default();
        let has_failed = output.contains("[exit ") && !output.ends_with("[exit 0]\n");
        assert!(!has_failed, "{output}");
    }
}

fn holds(console: &mut BlockingConsole, condition: &str) -> bool {
    let output = console.run_line(&format!("expect {condition}")).unwrap();
    assert!(!output.ends_with("[exit 2]\n"), "{output}");
    output.ends_with("[exit 0]\n")
}

fn random_changes(dice: &mut Dice) -> RuleChanges {
    let count = dice.choose(&[2, 3, 6, 20]);
    (0..count).map(|_| dice.choose(RuleChange::ALL)).collect()
}

/// The number and the case in each line of `real_bugs.txt`.
fn real_bugs() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = include_str!("real_bugs.txt").lines().skip(1);
    lines.map(|line| line.split_once(" | ").expect("it has a number"))
}

/// The next test plays their cases.
#[test]
fn thirty_real_bugs_have_a_change_with_a_report() {
    let mut numbers = BTreeSet::new();
    for (number, case) in real_bugs() {
        let change = case
            .split(' ')
            .next()
            .and_then(RuleChange::from_name)
            .unwrap();
        assert!(!change.reports().is_empty(), "{change}");
        numbers.insert(number.parse::<u32>().unwrap());
    }
    assert_eq!(numbers, (1..=30).collect());
}

#[test]
fn each_change_does_what_it_says() {
    let mut tried = BTreeSet::new();
    let reported = real_bugs().map(|(_, case)| case);
    for case in include_str!("changes.txt").lines().skip(1).chain(reported) {
        let [name, table, lines, condition] = case.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{case}");
        };
        for verb in ["break", "keep"] {
            let mut console = start(table);
            play(&mut console, [&*format!("set manual on {verb} {name}")]);
            play(&mut console, lines.split(" / "));
            let is_changed = verb == "break";
            assert_eq!(holds(&mut console, condition), is_changed, "{verb} {name}");
            assert_frame_matches_nodes(console.run(), name);
        }
        tried.extend(RuleChange::from_name(name));
    }
    assert_eq!(Vec::from_iter(tried), RuleChange::ALL);
}

#[test]
fn every_change_is_documented() {
    let mut lab = Lab::with_setup(setup(3), 1);
    let help = printed(&lab.type_line(n(1), "help set"));
    for change in PaperRule::ALL.iter().flat_map(|rule| rule.changes()) {
        assert!(help.contains(&format!("  {change} ")), "{change}");
        let line = format!("set break {change}");
        assert_eq!(complete(lab.run.frame(), &line)[0], line + " ");
    }
}

#[test]
fn the_examples_of_exam_questions_work() {
    let page = include_str!("../../../docs/exam-questions.md");
    let fenced = page.split("```").skip(1).step_by(2);
    let blocks: Vec<&str> = fenced.filter(|it| it.starts_with("console")).collect();
    assert!(blocks.len() > 10);
    for block in blocks {
        let first = block.lines().nth(1).expect("it names its cluster");
        let mut console = first.strip_prefix("# logs: ").map_or_else(
            || {
                let etcd = Setup {
                    nodes: 3,
                    ..Setup::default()
                };
                BlockingConsole::new(etcd, 1).expect("the setup is valid")
            },
            start,
        );
        play(&mut console, block.lines().skip(1));
    }
}

#[test]
fn a_run_stays_marked_after_its_rules_are_restored() {
    let mut console = start("1 1 1");
    assert!(!console.run().recording().breaks_rules());
    let lines = ["set all break forget-log, vote-twice", "set keep all"];
    play(&mut console, lines);
    let run = console.run();
    assert!(run.frame().raft_settings().broken().is_empty());
    let names = run.frame().broken_rule_names(&run.setup().options);
    assert_eq!(names, ["vote-twice", "forget-log"]);
    let address = link::encode(run.recording()).expect("it is short");
    assert!(address.starts_with("modified-raft=1."), "{address}");
}

#[test]
fn a_rule_of_the_other_system_is_refused_with_a_hint() {
    let cases = [
        (Lab::with_setup(setup(3), 1), "read-by-lease", "system etcd"),
        (Lab::new(3, 1), "vote-twice", "system Raft"),
    ];
    for (mut lab, name, hint) in cases {
        let entry = lab.type_line(n(1), &format!("set all break forget-vote,{name}"));
        assert!(printed(&entry).contains(hint), "{}", printed(&entry));
        assert!(!lab.run.recording().breaks_rules());
    }
}

#[test]
fn each_property_is_judged() {
    let cases = [
        (
            Promise::ElectionSafety,
            "- - -",
            "set break win-with-fewer-votes / stand n1 asks nobody / stand n3 term 1 asks nobody",
        ),
        (
            Promise::LogMatching,
            "12 11 1",
            "set break skip-prev-log-term / stand n1 / propose / replicate n2",
        ),
        (
            Promise::LeaderCompleteness,
            "111 12 12; n2 commit 2",
            "set break vote-for-longest-log / stand n1",
        ),
        (
            Promise::StateMachineSafety,
            "12 11 12; n1 commit 2",
            "set break commit-on-rejection / stand n1 asks n3 / replicate n2 once",
        ),
        (
            Promise::Linearizability,
            "- - -",
            "set break no-duplicate-filter / stand n1 / kv append k a & / run 1500ms / set sending on / wait / \
             append k b",
        ),
        (
            Promise::Linearizability,
            "- - -",
            "set break read-locally sending on / stand n1 / put k a / run 1s / cut n3 / del k / kill n1 n2 / \
             kv get k",
        ),
    ];
    for (promise, table, lines) in cases {
        let mut console = start(table);
        play(&mut console, ["set manual on"]);
        play(&mut console, lines.split(" / "));
        let first = console.observer().first_violation();
        assert_eq!(first.map(|(found, _)| found), Some(promise), "{lines}");
    }
}

/// A follower that never truncates rejects and accepts the same entries in turn, for ever.
#[test]
fn replicate_ends_if_a_repair_goes_round_in_circles() {
    let mut console = start("122 11 122");
    let settings = "set manual on max-entries 1 break truncate-never";
    play(&mut console, [settings, "stand n1", "replicate n2"]);
    assert!(holds(&mut console, "rejections > 10 and time < 10s"));
}

#[test]
fn every_change_survives_a_soak() {
    use RuleChange::{
        IgnoreNewLeader, KeepCommitIndex, NextIndexFromStart, RefuseRepeatedRequest,
        SendWithHeartbeats,
    };
    let options = SoakOptions::of_system(SystemKind::Raft, 2_000);
    let mut found = BTreeSet::new();
    for (seed, change) in (0..).zip(RuleChange::ALL) {
        let report = soak_with_changes(seed, options, [*change].into_iter().collect());
        assert!(report.recording.breaks_rules(), "seed {seed}");
        found.extend(report.broken.map(|broken| broken.promise.name()));
    }
    assert!(found.len() >= 3, "{found:?}");
    let harmless = [
        IgnoreNewLeader,
        KeepCommitIndex,
        NextIndexFromStart,
        RefuseRepeatedRequest,
        SendWithHeartbeats,
    ];
    for seed in 0..sample_size(3, 10) {
        let report = soak_with_changes(seed, options, harmless.into_iter().collect());
        assert_eq!(report.broken, None, "seed {seed}");
    }
}

/// Unlike a soak, these runs go on after a violation, and their rules change on the way.
#[test]
fn no_combination_of_changes_panics_a_node() {
    let runs = sample_size(45, 120);
    let violations = (0..).take(runs).filter(|seed| disturb(*seed)).count();
    assert!(violations > runs / 3, "{violations} violations");
}

/// Returns whether the run has violated a property.
fn disturb(seed: u64) -> bool {
    let mut dice = Dice::new(seed);
    let mut run = random_run(seed, &mut dice);
    let table = Table::random(seed, run.frame().nodes.len(), 8);
    let load = load_order(&table).expect("a random table is possible");
    change_rules(&mut run, random_changes(&mut dice));
    let workload = Workload {
        clients: 2,
        ..Workload::default()
    };
    for action in [load.action(), Action::Workload { workload }] {
        run.act(action).expect("nothing has happened");
    }
    let mut observer = RunObserver::new();
    for _ in 0..60 {
        let node = random_node(&mut dice, run.frame());
        match dice.roll(20) {
            0 => change_rules(&mut run, random_changes(&mut dice)),
            1..6 => {
                let hand = Order::Hand {
                    from: random_node(&mut dice, run.frame()),
                    request: random_request(&mut dice, &run.frame().nodes[node.index()]),
                };
                let _may_be_refused = run.act(hand.at(node));
            }
            6..10 => drop(run.act(Action::Restart { node })),
            _ => drop(run.act(random_action(&mut dice, &run))),
        }
        let until = run.now() + dice.choose(&[0, 20_000, 400_000]);
        observer
            .advance(&mut run, until)
            .expect("nothing is dropped");
        assert_frame_matches_nodes(&run, &format!("seed {seed}"));
    }
    tell(&run);
    observer.first_violation().is_some()
}

/// Puts a run into words, as the app does. That must cope with logs and terms that no correct node can have.
fn tell(run: &Run) {
    let mut narrator = Narrator::default();
    let mut frame = Frame::new(run.setup().nodes);
    let mut tracker = RaftStepTracker::default();
    let mut steps = 0;
    for (_, event) in run.trace().since(EventId(0)) {
        let before = frame.clone();
        frame.apply(event);
        narrator.narrate(event, &before, &frame);
        steps += u32::from(tracker.observe(event, &before, &frame));
    }
    assert!(steps > 0);
    let _may_be_too_large = current_table(SystemKind::Raft, &frame);
}

/// With any change, messages take another way through a node, which must not matter for the other rules.
#[test]
fn a_change_that_never_applies_changes_nothing() {
    for seed in 0..40 {
        let traces = [Setting::Break, Setting::Keep].map(|setting| {
            let mut dice = Dice::new(seed);
            let mut run = random_run(seed, &mut dice);
            let table = Table::random(seed, run.frame().nodes.len(), 8);
            let load = load_order(&table).expect("a random table is possible");
            for order in [Order::Set(setting(RuleChange::ReadAtLeader)), load] {
                run.act(order.action()).expect("nothing has happened");
            }
            for _ in 0..40 {
                let action = random_action(&mut dice, &run);
                // The change would apply to the reads of clients. And after a loss of data a node may halt, but only
                // one with changed rules writes its log first.
                if !matches!(action, Action::Disk { .. } | Action::Workload { .. }) {
                    let _may_be_refused = run.act(action);
                }
                run.advance(run.now() + 200_000);
            }
            trace(&run).replace("set break", "set keep")
        });
        assert!(traces[0] == traces[1], "seed {seed}");
    }
}

fn change_rules(run: &mut Run, changes: RuleChanges) {
    let kept = run
        .frame()
        .raft_settings()
        .broken()
        .iter()
        .map(Setting::Keep);
    for setting in kept.chain(changes.iter().map(Setting::Break)) {
        run.act(Order::Set(setting).action()).expect("it is valid");
    }
}
