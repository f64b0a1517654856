//! The point of no return: in the cases that make it subtle, and against the exhaustive search.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::Role;
use glassraft_explanation::story::Stories;
use glassraft_explanation::survival::NoReturn;
use glassraft_explore::{Budget, Goal, Search, SearchProblem};
use glassraft_lessons::harm::{PlayedScript, Script};
use glassraft_raft::RuleChanges;
use glassraft_run::{Frame, NodeFrame};
use glassraft_sample::{sample, seed, shuffled};

fn start(table: &str) -> PlayedScript {
    let script = Script::new(table.parse().unwrap(), Vec::new());
    script.play(RuleChanges::default(), seed().into()).unwrap()
}

fn point_of(played: &PlayedScript, index: u64, term: u64) -> Option<NoReturn> {
    let mut stories = Stories::new(played.run());
    stories.read(played.run(), u64::MAX);
    let points = stories.survival().near(u64::MAX);
    points
        .into_iter()
        .find(|point| (point.index, point.term) == (index, term))
}

/// Checks that entry 1 of term 1 is not certain to survive after some lines, but is after further ones.
fn decided(table: &str, before: &str, deciding: &str) -> (PlayedScript, NoReturn) {
    let mut played = start(table);
    let case = format!("{before} | {deciding}, seed {}", seed());
    played.play(before);
    assert_eq!(point_of(&played, 1, 1), None, "{case}");
    played.play(deciding);
    for step in played.steps() {
        assert!(step.is_successful, "{}: {case}", step.output);
    }
    let point = point_of(&played, 1, 1).expect(&case);
    (played, point)
}

/// It is the sync after which the nodes without the entry are no majority. With an even number, half of the disks suffice.
#[test]
fn a_write_is_certain_before_its_leader_knows() {
    for nodes in 1..=6_usize {
        let table = format!("{}; n1 leads term 1", "- ".repeat(nodes));
        let (played, point) = decided(&table, "set manual off", "kv put a 1");
        let frame = played.run().frame_after(point.events).unwrap();
        let disks = frame.nodes.iter().filter(|node| node.has_on_disk(1, 1));
        let found = (disks.count(), point.is_committed, frame.max_commit() > 0);
        assert_eq!(
            found,
            (nodes.div_ceil(2), nodes == 1, nodes == 1),
            "seed {}",
            seed()
        );
    }
}

/// In Figure 8, a majority has the entry, but only a later entry on that majority keeps the rival from winning.
#[test]
fn an_entry_of_an_earlier_term_needs_more_than_a_majority() {
    let table = "1 - 2; n1 leads term 3";
    let copy = "replicate n1 > n2";
    assert!(
        !decided(table, copy, "propose n1; replicate n1 > n2")
            .1
            .is_committed
    );
    decided(table, copy, "replicate n1 > n3");
    decided("1 - -; n1 leads term 3", "run 1s", copy);
}

/// A stale leader could still append a rival entry, and so could a candidate for whom a vote is in flight.
#[test]
fn a_leader_or_a_vote_of_a_later_term_keeps_it_open() {
    let table = "- - -; n1 leads term 1";
    let copy = "kill n1; restart n1; stand n1 term 3 asks n2; replicate n1 > n2";
    decided(
        table,
        &format!("propose n1; stand n3 term 2 asks n2; {copy}"),
        "kill n3",
    );
    let held = format!("propose n1; message next n2 > n3 hold; stand n3 term 2 asks n2; {copy}");
    decided(table, &held, "message held n2 > n3 drop");
}

/// A rival entry that no log has any more can come back with a delayed message.
#[test]
fn a_rival_entry_in_flight_keeps_it_open() {
    let lines = "propose n1; stand n5 term 2 asks n3 n4; propose n5; message next n5 > n4 hold; replicate n5 > n4 once; \
                 kill n1; restart n1; stand n1 term 3 asks n2 n3; replicate n1 > n2; replicate n1 > n5";
    decided(
        "- - - - -; n1 leads term 1",
        lines,
        "message held n5 > n4 drop",
    );
}

/// Only members count, and a node that lacks the entry knows nothing of a configuration after it.
#[test]
fn the_configuration_of_the_rival_counts() {
    let lines = "set members n1 n2 n3; stand n1 term 1 asks n2; propose n1; reconfigure n1 n4 n5; replicate n1 > n4; replicate n1 > n5";
    assert!(
        !decided("- - - - -", lines, "replicate n1 > n2 through 1")
            .1
            .is_committed
    );
}

/// After a joint configuration, either of its majorities can block a rival, also once the logs are compacted.
#[test]
fn a_joint_configuration_and_a_snapshot_are_respected() {
    let mut played = start("- - - - -");
    played.play(
        "set members n1 n2 n3; stand n1 term 1 asks n2; propose n1; replicate n1 > n2; snapshot n1; reconfigure n3 n4 n5; propose n1; \
         replicate n1 > n4; message next n5 > n1 hold; replicate n1 > n5 once",
    );
    assert_eq!(point_of(&played, 3, 1), None);
    played.play("replicate n1 > n2 through 2");
    assert_eq!(point_of(&played, 3, 1), None);
    played.play("replicate n1 > n5");
    assert!(!point_of(&played, 3, 1).unwrap().is_committed);
}

/// Nothing is promised in a run that breaks Raft's assumptions.
#[test]
fn broken_assumptions_withdraw_the_claim() {
    for lines in [
        "set break forget-log",
        "kill n2; wipe n2",
        "disk n2 lies",
        "hand n2 AppendEntries from n3 term 2 prevLogIndex 0 prevLogTerm 0 entries 2",
    ] {
        let (mut played, _) = decided("- - -; n1 leads term 1", "propose n1", "replicate n1 > n2");
        played.play(lines);
        assert_eq!(point_of(&played, 1, 1), None, "{lines}");
    }
}

/// The table of a cluster in which nothing is under way.
fn table_of(frame: &Frame) -> String {
    let row = |node: &NodeFrame| {
        let log: String = node
            .log
            .as_vector()
            .iter()
            .map(|entry| entry.term().to_string())
            .collect();
        let leads = if node.role() == Some(Role::Leader) {
            "leads"
        } else {
            ""
        };
        (
            format!("{log:-<1} "),
            format!("; {} {leads} term {}", node.node, node.term),
        )
    };
    let (logs, clauses): (String, String) = frame.nodes.iter().map(|node| row(node)).unzip();
    logs + &clauses
}

/// After any step of a random run, an entry has passed its point exactly if real nodes cannot lose it from there.
#[test]
fn the_search_can_lose_an_entry_exactly_until_its_point() {
    let mut cases = BTreeMap::new();
    for draws in sample(20, shuffled(0..3_600_usize).chunks(18)) {
        let mut played = start("- - -");
        for draw in draws {
            let node = &played.run().frame().nodes[draw % 3];
            let name = node.node;
            let peer = 1 + (draw + 1 + draw / 3 % 2) % 3;
            let leads = node.role() == Some(Role::Leader);
            let line = match draw / 6 % 4 {
                0 | 1 if leads && node.last_index() < 2 => format!("propose {name}"),
                _ if leads => format!("replicate {name} > n{peer}"),
                0 | 1 if node.term < 4 => {
                    format!("stand {name} term {} asks n{peer}", node.term + 1)
                }
                _ => continue,
            };
            played.play(&format!("{line}; run 100ms"));
            let frame = played.run().frame();
            let entries = frame.nodes.iter().flat_map(|each| each.newest_entries());
            for (index, term) in
                BTreeSet::from_iter(entries.map(|entry| (entry.index(), entry.term())))
            {
                let holders = frame
                    .nodes
                    .iter()
                    .filter(|each| each.has_on_disk(index, term))
                    .count();
                let is_certain = point_of(&played, index, term).is_some();
                let kind: &mut BTreeSet<_> = cases.entry((is_certain, holders)).or_default();
                kind.insert((
                    table_of(frame),
                    format!("entry {index} of term {term} is lost"),
                ));
            }
        }
    }
    assert!(cases.len() > 1, "seed {}", seed());
    for ((is_certain, _), kind) in cases {
        for (table, goal) in sample(3, shuffled(kind).into_iter().take(60)) {
            let mut question = SearchProblem::new(
                Some(table.parse().unwrap()),
                RuleChanges::default(),
                Goal::read(&goal).ok(),
            );
            question.bounds.entries = 2;
            question.bounds.messages = 0;
            let outcome = Search::new(&question, Budget::default()).unwrap().finish();
            assert_eq!(
                outcome.is_complete(),
                is_certain,
                "{goal} from {table}, seed {}",
                seed()
            );
        }
    }
}
