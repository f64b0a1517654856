//! The safety checks on constructed histories: each violation is found, and similar valid histories
//! pass. `logs.rs` has those for log matching.

use glassraft_etcd::promises::{MAX_REMEMBERED, MAX_TERMS};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, NodeEvent};

use super::history::{History, catalog, change, entry, node};

#[test]
fn two_leaders_in_one_term_violate_election_safety() {
    let mut history = History::default();
    history.leads(1, 3);
    history.follows(1, 4);
    let second = history.leads(2, 3);
    let evidence = history.assert_only_violation(Promise::ElectionSafety, second);
    assert_eq!(
        evidence,
        "n2 is the leader of term 3, which already had n1 as its leader (event 0)"
    );
}

#[test]
fn an_election_in_a_forgotten_term_is_undecided() {
    let mut history = History::default();
    for term in 1..=MAX_TERMS as u64 + 1 {
        history.leads(1, term);
    }
    assert_eq!(history.checks.undecided(), []);
    history.leads(2, 1);
    assert_eq!(history.checks.undecided(), [Promise::ElectionSafety]);
}

/// A repeated event for the same leader and term is no new election.
#[test]
fn one_leader_per_term_is_valid() {
    let mut history = History::default();
    history.leads(1, 1);
    history.leads(1, 1);
    history.leads(2, 2);
    history.leads(1, 3);
    history.assert_no_violation();
}

#[test]
fn a_leader_must_not_overwrite_an_entry() {
    let mut history = History::default();
    let had = entry(2, 1, "had");
    let has = entry(2, 2, "has");
    history.appends(1, &[&entry(1, 1, "a"), &had]);
    history.leads(1, 2);
    let event = history.appends(1, &[&has]);
    let evidence = history.assert_only_violation(Promise::LeaderAppendOnly, event);
    assert_eq!(
        evidence,
        "n1, the leader of term 2, had `put had' from term 1 at index 2, and now has `put has' \
         from term 2"
    );
}

#[test]
fn a_leader_must_not_delete_entries() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    let b = entry(2, 1, "b");
    let c = entry(3, 1, "c");
    history.leads(1, 1);
    history.appends(1, &[&a, &b, &c]);
    let event = history.appends(1, &[&b]);
    let evidence = history.assert_only_violation(Promise::LeaderAppendOnly, event);
    assert_eq!(
        evidence,
        "n1, the leader of term 1, had `put c' from term 1 at index 3, and now has nothing there"
    );
}

#[test]
fn a_leader_must_not_replace_its_log_by_an_older_snapshot() {
    let mut history = History::default();
    history.leads(1, 2);
    history.appends(1, &[&entry(1, 2, "a"), &entry(2, 2, "b")]);
    let event = history.restores(1, 1, 1, &catalog(&[]));
    history.assert_only_violation(Promise::LeaderAppendOnly, event);
}

#[test]
fn followers_and_former_leaders_can_overwrite_entries() {
    let mut history = History::default();
    let old = entry(1, 1, "old");
    let new = entry(1, 2, "new");
    for leader in 1..=2 {
        history.leads(leader, u64::from(leader));
        history.appends(leader, &[&old, &entry(2, 1, "more")]);
    }
    history.crashes(1, 1, 3, &[]);
    history.starts(1, 1);
    history.appends(1, &[&new]);
    history.follows(2, 3);
    history.appends(2, &[&new]);
    history.leads(3, 4);
    history.appends(3, &[&old]);
    history.halts(3);
    history.appends(3, &[&new]);
    // After a crash, a snapshot can replace entries of the log.
    history.leads(4, 5);
    history.appends(4, &[&old, &entry(2, 1, "more")]);
    history.crashes(4, 5, 3, &[]);
    history.restores(4, 1, 2, &catalog(&[]));
    history.assert_no_violation();
}

#[test]
fn a_leader_can_rewrite_an_identical_entry() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    let b = entry(2, 1, "b");
    history.leads(1, 1);
    history.appends(1, &[&a]);
    history.appends(1, &[&entry(1, 1, "a"), &b]);
    history.assert_no_violation();
}

#[test]
fn a_new_leader_without_a_committed_entry_violates_leader_completeness() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    let b = entry(2, 1, "b");
    history.leads(1, 1);
    history.appends(1, &[&a, &b]);
    history.appends(2, &[&a]);
    history.commits(1, 2);
    let event = history.leads(2, 2);
    let evidence = history.assert_only_violation(Promise::LeaderCompleteness, event);
    assert_eq!(
        evidence,
        "n2 is the leader of term 2 but lacks `put b' from term 1 at index 2, which was committed \
         in term 1 (n1, event 3); it has nothing there"
    );
}

/// Figure 8 of the Raft paper: a leader counts replicas to commit an entry of an earlier term. Then
/// a node with a later entry at the same index wins the election.
#[test]
fn figure_8_violates_leader_completeness() {
    let mut history = History::default();
    let one = entry(1, 1, "1");
    let two = entry(2, 2, "2");
    let three = entry(2, 3, "3");
    for node in 1..=5 {
        history.appends(node, &[&one]);
    }
    history.leads(1, 2);
    history.commits(1, 1);
    history.appends(1, &[&two]);
    history.appends(2, &[&two]);
    history.crashes(1, 2, 3, &[]);
    history.leads(5, 3);
    history.appends(5, &[&three]);
    history.crashes(5, 3, 3, &[]);
    history.starts(1, 2);
    history.leads(1, 4);
    history.appends(1, &[&entry(3, 4, "4")]);
    history.appends(3, &[&two]);
    history.assert_no_violation();
    history.commits(1, 2);
    history.crashes(1, 4, 4, &[]);
    history.starts(5, 3);
    let event = history.leads(5, 5);
    let evidence = history.assert_only_violation(Promise::LeaderCompleteness, event);
    assert_eq!(
        evidence,
        "n5 is the leader of term 5 but lacks `put 2' from term 2 at index 2, which was committed \
         in term 4 (n1, event 17); it has `put 3' from term 3 there"
    );
}

#[test]
fn a_late_commit_by_an_old_leader_violates_leader_completeness() {
    let mut history = History::default();
    history.leads(1, 1);
    history.appends(1, &[&entry(1, 1, "a")]);
    history.leads(2, 2);
    let event = history.commits(1, 1);
    history.assert_only_violation(Promise::LeaderCompleteness, event);
}

#[test]
fn old_halted_and_restored_leaders_do_not_violate_leader_completeness() {
    let mut history = History::default();
    let log = [&entry(1, 1, "a"), &entry(2, 3, "b")];
    history.leads(1, 3);
    history.appends(1, &log);
    history.appends(2, &log);
    history.commits(1, 1);
    history.leads(3, 2);
    history.halts(3);
    history.commits(1, 2);
    history.restores(4, 2, 3, &catalog(&[]));
    history.leads(4, 4);
    history.leads(2, 5);
    history.restores(5, 9, 5, &catalog(&[]));
    history.leads(5, 6);
    history.assert_no_violation();
    // A second leader in the term of the commit violates election safety.
    let event = history.leads(3, 3);
    history.assert_only_violation(Promise::ElectionSafety, event);
}

#[test]
fn a_wiped_disk_can_violate_leader_completeness() {
    for erased in [
        Action::Wipe { node: node(1) },
        Action::Join { node: node(1) },
    ] {
        let mut history = History::default();
        history.leads(1, 1);
        history.appends(1, &[&entry(1, 1, "a")]);
        history.commits(1, 1);
        history.crashes(1, 1, 2, &[]);
        history.acts(erased);
        history.assert_no_violation();
        history.starts(1, 0);
        let event = history.leads(1, 2);
        history.assert_only_violation(Promise::LeaderCompleteness, event);
    }
}

#[test]
fn a_lying_disk_can_violate_leader_completeness() {
    let mut history = History::default();
    history.leads(1, 1);
    history.appends(1, &[&entry(1, 1, "a"), &entry(2, 1, "b")]);
    history.commits(1, 2);
    history.crashes(1, 0, 2, &[]);
    history.starts(1, 0);
    let event = history.leads(1, 2);
    history.assert_only_violation(Promise::LeaderCompleteness, event);
}

#[test]
fn different_applied_entries_violate_state_machine_safety() {
    let mut history = History::default();
    history.appends(1, &[&entry(1, 1, "a")]);
    history.appends(2, &[&entry(1, 2, "b")]);
    history.applies(1, 1, &[]);
    let event = history.applies(2, 1, &[]);
    let evidence = history.assert_only_violation(Promise::StateMachineSafety, event);
    assert_eq!(
        evidence,
        "at index 1, n1 applied `put a' from term 1 (event 2), but n2 applied `put b' from term 2 \
         (event 3)"
    );
}

#[test]
fn different_changes_by_one_entry_violate_state_machine_safety() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    for node in 1..=3 {
        history.appends(node, &[&a]);
    }
    history.applies(1, 1, &[change(2, "a", "1")]);
    history.applies(2, 1, &[change(2, "a", "1")]);
    history.assert_no_violation();
    let event = history.applies(3, 1, &[change(2, "a", "2")]);
    history.assert_violation(Promise::SameRevisions, event);
    let evidence = history.assert_violation(Promise::StateMachineSafety, event);
    assert_eq!(
        evidence,
        "n3 applied `put a' from term 1 (event 5) at index 1, but the catalog changed differently \
         from when n1 applied `put a' from term 1 (event 3)"
    );
}

#[test]
fn a_restarted_node_must_apply_the_same_entries() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    let b = entry(1, 2, "b");
    history.appends(1, &[&a]);
    history.applies(1, 1, &[]);
    history.crashes(1, 1, 2, &[]);
    history.starts(1, 1);
    history.applies(1, 1, &[]);
    history.assert_no_violation();
    history.crashes(1, 1, 2, &[]);
    history.starts(1, 1);
    history.appends(1, &[&b]);
    let event = history.applies(1, 1, &[]);
    history.assert_only_violation(Promise::StateMachineSafety, event);
}

#[test]
fn a_snapshot_must_contain_the_result_of_its_entries() {
    let right = [("a", "1"), ("b", "2"), ("b", ""), ("a", "3"), ("c", "4")];
    let changes: Vec<_> = catalog(&right)
        .changes_since(0)
        .map(|version| (**version).clone())
        .collect();
    assert_eq!(changes.len(), right.len());
    let wrong = |place: usize, put| {
        let mut puts = right;
        puts[place] = put;
        puts
    };
    for (puts, is_right) in [
        (&right[..], true),
        (&right[..4], false),
        (&wrong(4, ("c", "5")), false),
        (&wrong(4, ("d", "4")), false),
        // The same keys and values, with a different history.
        (&wrong(0, ("c", "1")), false),
        (&wrong(2, ("b", "3")), false),
        (&wrong(1, ("d", "2")), false),
    ] {
        let mut history = History::default();
        for (index, change) in (1..).zip(&changes) {
            history.appends(1, &[&entry(index, 1, "k")]);
            history.applies(1, index, std::slice::from_ref(change));
        }
        let event = history.restores(2, 5, 1, &catalog(puts));
        if is_right {
            history.assert_no_violation();
        } else {
            let evidence = history.assert_only_violation(Promise::StateMachineSafety, event);
            let said = "the snapshot that n2 installed at index 5 differs from n1's catalog";
            assert!(evidence.starts_with(said), "{evidence}");
        }
    }
}

#[test]
fn entries_after_a_snapshot_are_compared() {
    let mut history = History::default();
    history.restores(1, 7, 1, &catalog(&[("a", "1")]));
    history.appends(1, &[&entry(8, 1, "b")]);
    history.applies(1, 8, &[change(3, "b", "1")]);
    history.restores(2, 8, 1, &catalog(&[("a", "1"), ("b", "1")]));
    history.assert_no_violation();
    let event = history.restores(3, 8, 1, &catalog(&[("a", "2"), ("b", "1")]));
    history.assert_only_violation(Promise::StateMachineSafety, event);
}

#[test]
fn losing_unsynced_entries_violates_nothing() {
    let mut history = History::default();
    let a = entry(1, 1, "a");
    let lost = entry(2, 1, "lost");
    let new = entry(2, 2, "new");
    history.leads(1, 1);
    history.appends(1, &[&a]);
    history.appends(2, &[&a]);
    history.commits(1, 1);
    history.applies(1, 1, &[]);
    history.appends(1, &[&lost]);
    history.crashes(1, 1, 2, &[]);
    history.leads(2, 2);
    history.appends(2, &[&new]);
    history.starts(1, 1);
    history.follows(1, 2);
    history.appends(1, &[&new]);
    history.commits(2, 2);
    history.commits(1, 2);
    for node in [2, 1] {
        history.applies(node, 1, &[]);
        history.applies(node, 2, &[]);
    }
    history.assert_no_violation();
}

#[test]
fn only_the_first_violation_is_kept_and_others_are_counted() {
    let mut history = History::default();
    history.leads(1, 1);
    let first = history.leads(2, 1);
    history.leads(2, 1);
    history.leads(3, 1);
    let last = history.leads(4, 1);
    history.assert_only_violation(Promise::ElectionSafety, first);
    let verdict = history.checks.verdict(Promise::ElectionSafety);
    assert!(matches!(verdict, Verdict::Violated { later: 2, .. }));
    assert_eq!(history.checks.violations(), 3);
    let broken = Some((Promise::ElectionSafety, first));
    assert_eq!(history.checks.first_violation(), broken);
    assert!(verdict.is_violated_at(last) && verdict.is_violated_at(first));
    assert!(!verdict.is_violated_at(glassraft_world::EventId(first.0 - 1)));
}

/// The checker remembers a limited number of entries, so a property that depends on older ones is undecided.
#[test]
fn the_newest_entries_of_a_long_log_are_compared() {
    let mut history = History::default();
    let length = MAX_REMEMBERED as u64 + 1_000;
    let log: Vec<LogEntry> = (1..=length).map(|index| entry(index, 1, "k")).collect();
    for entry in &log {
        history.appends(1, &[entry]);
        history.appends(2, &[entry]);
    }
    assert_eq!(history.checks.undecided(), []);
    for entry in &log[..1_500] {
        history.appends(4, &[entry]);
    }
    history.commits(1, length);
    for index in 1..=length {
        history.applies(1, index, &[]);
    }
    // Equal entries in different allocations: the comparison must not rely on pointers.
    history.crashes(1, 1, 1_001, &[&entry(1_001, 1, "k"), &log[1_001]]);
    history.assert_no_violation();
    let rest: Vec<&LogEntry> = log[1_002..].iter().collect();
    history.appends(1, &rest);
    history.leads(2, 2);
    history.acts(Action::Wipe { node: node(4) });
    history.appends(3, &[&entry(1, 1, "forgotten")]);
    history.applies(3, 1, &[]);
    assert_eq!(
        history.checks.undecided(),
        [Promise::LogMatching, Promise::StateMachineSafety]
    );
    history.assert_no_violation();
    let event = history.appends(2, &[&entry(length + 1, 2, "a")]);
    history.appends(1, &[&entry(length + 1, 2, "a")]);
    history.assert_no_violation();
    assert!(event.0 > length);
    history.follows(2, 3);
    let other = history.appends(2, &[&entry(length, 1, "other")]);
    history.assert_only_violation(Promise::LogMatching, other);
    let election = history.leads(2, 4);
    history.assert_violation(Promise::LeaderCompleteness, election);
    let applied = history.applies(2, length, &[]);
    history.assert_violation(Promise::StateMachineSafety, applied);
}

#[test]
fn the_first_remembered_missing_entry_is_reported() {
    let forgotten = 1_000;
    let length = MAX_REMEMBERED as u64 + forgotten;
    let log: Vec<LogEntry> = (1..=length).map(|index| entry(index, 1, "k")).collect();
    let mut beginning = History::default();
    for entry in &log {
        beginning.appends(1, &[entry]);
    }
    beginning.commits(1, length);
    for left in [0, 1, forgotten - 1, forgotten, length - 1] {
        let mut history = beginning.clone();
        for (entry, _) in log.iter().zip(0..left) {
            history.appends(2, &[entry]);
        }
        history.crashes(1, 1, 1, &[]);
        let event = history.leads(2, 2);
        let evidence = history.assert_only_violation(Promise::LeaderCompleteness, event);
        let missing = (left + 1).max(forgotten + 1);
        let said = format!("but lacks `put k' from term 1 at index {missing}, ");
        assert!(evidence.contains(&said), "{evidence}");
    }
}

#[test]
fn gaps_in_the_events_are_tolerated() {
    let mut history = History::default();
    history.appends(1, &[&entry(5, 1, "a"), &entry(9, 1, "b")]);
    history.appends(2, &[&entry(9, 1, "b")]);
    history.commits(2, 9);
    history.commits(3, 40);
    history.appends(4, &[&entry(1, 1, "a"), &entry(2, 1, "b")]);
    history.appends(4, &[&entry(3, 1, "a"), &entry(4, 1, "b")]);
    history.appends(4, &[&entry(5, 1, "a"), &entry(6, 1, "b")]);
    history.appends(5, &[&entry(5, 1, "a")]);
    history.applies(1, 9, &[]);
    history.restores(3, 9, 1, &catalog(&[("a", "1")]));
    history.applies(2, 11, &[]);
    let snapshot = 70;
    let first = 60;
    history.node_event(1, NodeEvent::Compacted { snapshot, first });
    history.appends(1, &[&entry(60, 1, "c")]);
    history.crashes(2, 1, 0, &[]);
    history.restores(1, 5, 1, &catalog(&[]));
    history.assert_no_violation();
}
