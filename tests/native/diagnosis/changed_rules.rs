//! The shortest run of each change that violates a property is diagnosed at the right step, or is a listed exception.

use glassraft_diagnosis::Verdict;
use glassraft_lessons::harm::{ChangeVerdict, Script};
use glassraft_run::Run;
use glassraft_world::orders::RuleChange;
use glassraft_world::{EventId, EventKind, NodeEvent};

use super::dialect::Dialect;
use super::exceptions::{OF_MEMBERSHIP, UNSEEN, is_exception};
use super::history::Played;
use super::judge;
use super::line::{Line, numbered};
use super::transcript::transcribe;

const EXPECTED: &str = include_str!("changed_rules.txt");

fn unsafe_changes() -> impl Iterator<Item = RuleChange> {
    let all = RuleChange::ALL.iter().copied();
    all.filter(|change| matches!(ChangeVerdict::of(*change), ChangeVerdict::Safety(_)))
}

fn shortest(change: RuleChange) -> Script {
    Script::of(change).expect("the change does harm")
}

fn diagnose(played: &Played) -> (Vec<Line>, Verdict) {
    let lines = transcribe(played.run());
    let verdict = judge(&Dialect::USUAL.write(played.run().setup().nodes, &lines));
    (lines, verdict)
}

/// The script with its change, which has to do the same harm as when it starts from its table.
fn harmful_run(script: &Script, change: RuleChange) -> Played {
    let played = Played::with(script, change);
    assert!(
        played.has_done_harm,
        "{change} does no harm after the history of its table"
    );
    played
}

/// The first event that the changed rule has caused, apart from the order to change it.
fn first_effect(changed: &Run, correct: &Run) -> Option<EventId> {
    let mut events = changed.trace().since(EventId(0));
    let (id, _) = events.find(|(id, event)| {
        !matches!(event.kind, EventKind::Acted { .. }) && correct.trace().get(*id) != Some(event)
    })?;
    Some(id)
}

/// The words of a row in `changed_rules.txt`.
fn first_departure(script: &Script, change: RuleChange) -> String {
    let played = harmful_run(script, change);
    let correct = Played::without(script, change);
    let (lines, verdict) = diagnose(&played);
    let Some(first) = verdict.departures.first() else {
        return format!("{change} is not diagnosed");
    };
    let line = numbered(&lines, first.line as usize);
    assert_eq!(line.node.index(), first.node, "{change}: {first:?}");
    let effect = first_effect(played.run(), correct.run()).expect("the change acts");
    assert!(
        effect <= line.event,
        "{change} is blamed in {:?}, but first acts in {effect:?}: {first:?}",
        line.event
    );
    let named = first.change.and_then(RuleChange::from_name);
    let link = match named {
        Some(same) if same == change => "=",
        Some(other) => other.name(),
        None => panic!("{change}: no rule change is named in {first:?}"),
    };
    let [acts, seen] =
        [effect, line.event].map(|id| played.step_of(id).expect("the rule is changed by then"));
    let node = line.node;
    let kind = line.kind.name();
    let rule = first.rule.name();
    format!("{change} {acts} {seen} {node} {kind} {rule} {link}")
}

/// The first departure never precedes the change's first effect, and has the step, the node and the rule of the table.
#[test]
fn each_unsafe_change_is_diagnosed_at_its_step() {
    let rows = EXPECTED.lines().filter(|row| !row.starts_with('#'));
    let expected: Vec<String> = rows
        .map(|row| Vec::from_iter(row.split_whitespace()).join(" "))
        .collect();
    let diagnosed = unsafe_changes().filter(|change| !is_exception(*change));
    let found: Vec<String> = diagnosed
        .map(|change| first_departure(&shortest(change), change))
        .collect();
    let new = found.iter().filter(|row| !expected.contains(row));
    assert!(found == expected, "found {:#?}", Vec::from_iter(new));
}

/// With the correct rule, the same histories and scripts are clean, unless they change the membership.
#[test]
fn no_script_is_blamed_without_its_change() {
    for change in unsafe_changes().filter(|change| !OF_MEMBERSHIP.contains(change)) {
        let (_, verdict) = diagnose(&Played::without(&shortest(change), change));
        assert!(verdict.is_clean(), "{change}: {verdict:#?}");
    }
}

/// An exception does its harm, but leaves no departure in the trace.
#[test]
fn no_exception_is_diagnosed() {
    for (reason, changes) in UNSEEN {
        for &change in *changes {
            let (_, verdict) = diagnose(&harmful_run(&shortest(change), change));
            assert!(
                verdict.departures.is_empty(),
                "{change} is diagnosed, although: {reason}\n{verdict:#?}"
            );
        }
    }
}

fn changes_members(run: &Run) -> bool {
    run.trace()
        .since(EventId(0))
        .any(|(_, event)| match &event.kind {
            EventKind::Node {
                event: NodeEvent::Configured { configuration },
                ..
            } => configuration.voters.len() < run.setup().nodes.into(),
            _ => false,
        })
}

/// The exceptions for membership do change the members.
#[test]
fn the_exceptions_for_membership_change_the_members() {
    for &change in OF_MEMBERSHIP {
        let played = harmful_run(&shortest(change), change);
        assert!(changes_members(played.run()), "{change}");
    }
}

/// The changes whose shortest run has a single node are diagnosed once there are three.
#[test]
fn entries_that_a_restart_loses_are_noticed_in_a_larger_cluster() {
    let table = "2 2 -; n1 commit 1".parse().expect("the table is valid");
    let steps = ["kill n2; restart n2", "stand n3 asks n2"];
    let script = Script::new(table, steps.map(str::to_owned).to_vec());
    let changes = [RuleChange::ForgetLog, RuleChange::ForgetLastEntry];
    assert_eq!(
        changes.map(|change| first_departure(&script, change)),
        [
            "forget-log 1 2 n2 save persist-log =",
            "forget-last-entry 1 2 n2 save persist-log forget-log"
        ]
    );
}
