//! The rules that nodes can break: which promise each one protects.
//!
//! Each lesson about a rule is played, with the rule broken. Then its actions are repeated at the same
//! times, with the same seed, by nodes that keep the rule.

use std::collections::BTreeSet;

use glassraft_base::{BrokenRule, BrokenRules, NodeOptions};
use glassraft_lessons::lesson::{BuiltInLesson, Lesson, LessonPlayer, built_in_lessons};
use glassraft_run::check::RunObserver;
use glassraft_run::{Recording, Run};
use glassraft_share::{Start, link};
use glassraft_tests::{Lab, n, printed};
use glassraft_world::promises::Promise;

/// How long the run continues after its last action, in µs.
const REST_US: u64 = 20_000_000;

/// The promises that are broken when these actions are repeated.
fn broken_promises(recording: &Recording) -> BTreeSet<Promise> {
    let mut run = Run::new(recording.setup.clone(), recording.seed).expect("the setup is valid");
    let mut observer = RunObserver::new();
    for recorded in &recording.actions {
        assert_eq!(observer.advance(&mut run, recorded.at), Ok(()));
        // Without the broken rule, some actions have become impossible.
        let _refused = run.act(recorded.action.clone());
    }
    let end = run.now() + REST_US;
    assert_eq!(observer.advance(&mut run, end), Ok(()));
    let broken = observer
        .verdicts()
        .filter(|(_, verdict)| !verdict.is_held());
    broken.map(|(promise, _)| promise).collect()
}

fn lesson_of(rule: BrokenRule) -> &'static BuiltInLesson {
    let name = format!("break-{}", rule.name());
    let lesson = built_in_lessons().find(|lesson| lesson.name == name);
    lesson.unwrap_or_else(|| panic!("there is no lesson {name}"))
}

/// The console, its help and the documentation know every rule.
#[test]
fn every_rule_is_documented_and_can_be_set() {
    let page = include_str!("../../../docs/exam-questions.md");
    let texts = include_str!("../../../web/texts/en/rules.ftl");
    let mut lab = Lab::with_leader(3, 7);
    let help = printed(&lab.type_line(n(1), "help set"));
    for rule in BrokenRule::ALL {
        let name = rule.name();
        let row = page
            .lines()
            .find(|line| line.starts_with(&format!("| `{name}` |")))
            .unwrap_or_else(|| panic!("{name} has no row"));
        assert!(row.contains("](scenes/break-"), "{row}");
        let has_source =
            |line: &str| line.starts_with(&format!("{name} = ")) && line.ends_with(')');
        assert!(
            texts.lines().any(has_source),
            "{name} has no text with a source"
        );
        assert!(help.contains(name), "{name}: {help}");
        let set = lab.type_line(n(1), &format!("set n1 break {name}"));
        assert_eq!(set.exit, Some(0), "{}", printed(&set));
    }
    assert_eq!(
        lab.run
            .frame()
            .broken_rules(&NodeOptions::default())
            .iter()
            .count(),
        10
    );
    assert!(lab.run.recording().breaks_rules());
}

/// A rule that is set during the run is judged, too: the checks know the election timeouts.
#[test]
fn forgotten_leases_are_found_in_a_run_that_sets_the_rule() {
    let mut lab = Lab::with_leader(3, 7);
    for line in [
        "set all break forget-leases",
        "kill all",
        "restart all",
        "until leader",
        "etcdctl lease grant 2",
        "kill leader",
        "until leader changes",
        "run 15s",
    ] {
        let entry = lab.type_line(n(1), line);
        assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    }
    let leader = lab.leader();
    lab.type_line(leader, "etcdctl put a 1");
    let verdict = lab.console.observer().verdict(Promise::LeaseLifetime);
    assert!(!verdict.is_held());
}

#[test]
fn each_rule_protects_a_promise() {
    for (rule, promise) in [
        (BrokenRule::ForgetVote, Promise::ElectionSafety),
        (BrokenRule::AcknowledgeUnsynced, Promise::Durability),
        (BrokenRule::AnswerEarly, Promise::Durability),
        (BrokenRule::CommitByCounting, Promise::LeaderCompleteness),
        (BrokenRule::ReadLocally, Promise::Linearizability),
        (BrokenRule::ReadByLease, Promise::Linearizability),
        (BrokenRule::ChangeAtOnce, Promise::StateMachineSafety),
        (BrokenRule::ApplyTwice, Promise::StateMachineSafety),
        (BrokenRule::DropWatchEvent, Promise::ReliableWatch),
        (BrokenRule::ForgetLeases, Promise::LeaseLifetime),
    ] {
        let lesson = Lesson::parse(lesson_of(rule).source).expect("the lesson is valid");
        let mut player = LessonPlayer::new(lesson).expect("the lesson is valid");
        while !player.advance(|| true).expect("the lesson holds") {}
        let mut recording = player.into_played().0.recording().clone();
        let rules: Vec<_> = recording.setup.options.all_broken_rules().iter().collect();
        assert_eq!(rules, [rule]);
        let link = link::encode(&recording).expect("the run is short");
        assert!(link.starts_with("modified-raft=1."), "{link}");
        assert_eq!(
            link::decode(&link, Start::default()).as_ref(),
            Ok(&recording)
        );
        // Older links do not say it.
        let older = link.replace("modified-raft", "run");
        assert_eq!(
            link::decode(&older, Start::default()).as_ref(),
            Ok(&recording)
        );
        let broken = broken_promises(&recording);
        assert!(broken.contains(&promise), "{}: {broken:?}", rule.name());

        recording.setup.options.broken_rules = BrokenRules::default();
        let still_broken = broken_promises(&recording);
        assert!(
            still_broken.is_empty(),
            "without {}: {still_broken:?}",
            rule.name()
        );
    }
}
