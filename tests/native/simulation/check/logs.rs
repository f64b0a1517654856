//! Log matching on constructed histories.

use glassraft_world::promises::Promise;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, NodeEvent};

use super::history::{History, catalog, entry, node};

#[test]
fn different_entries_of_one_index_and_term_violate_log_matching() {
    let mut history = History::default();
    history.appends(1, &[&entry(1, 1, "a"), &entry(2, 1, "b")]);
    let event = history.appends(3, &[&entry(1, 1, "a"), &entry(2, 1, "c")]);
    let evidence = history.assert_only_violation(Promise::LogMatching, event);
    assert_eq!(
        evidence,
        "n3 and n1 both have an entry from term 1 at index 2, but at index 2 n3 has `put c' from \
         term 1 (event 1), whereas n1 has `put b' from term 1 (event 0)"
    );
}

#[test]
fn the_same_entry_after_different_logs_violates_log_matching() {
    let mut history = History::default();
    let common: Vec<LogEntry> = (1..=9).map(|index| entry(index, 1, "k")).collect();
    let last = entry(11, 3, "last");
    let log: Vec<&LogEntry> = common.iter().collect();
    history.appends(1, &log);
    history.appends(1, &[&entry(10, 1, "k")]);
    history.appends(1, &[&last]);
    history.appends(2, &log);
    history.appends(2, &[&entry(10, 2, "k")]);
    history.assert_no_violation();
    // The entry is an equal copy, so only the preceding entries can reveal the difference.
    let event = history.appends(2, &[&last]);
    let evidence = history.assert_only_violation(Promise::LogMatching, event);
    let said = "n2 and n1 both have an entry from term 3 at index 11, but at index 10 n2 has";
    assert!(evidence.starts_with(said), "{evidence}");
}

#[test]
fn entries_restored_from_disk_are_compared() {
    let mut history = History::default();
    history.appends(1, &[&entry(1, 1, "a")]);
    let event = history.crashes(2, 1, 1, &[&entry(1, 1, "b")]);
    history.assert_only_violation(Promise::LogMatching, event);
}

/// Overwritten entries and wiped logs are no longer compared.
#[test]
fn entries_of_different_terms_can_differ() {
    let mut history = History::default();
    history.appends(1, &[&entry(1, 1, "a")]);
    history.appends(2, &[&entry(1, 2, "b")]);
    history.appends(1, &[&entry(1, 3, "c")]);
    history.appends(3, &[&entry(1, 1, "d")]);
    history.acts(Action::Wipe { node: node(3) });
    history.appends(3, &[&entry(1, 2, "b")]);
    history.assert_no_violation();
}

#[test]
fn entries_after_a_snapshot_are_compared_and_older_ones_are_not() {
    let mut history = History::default();
    let log: Vec<LogEntry> = (1..=4).map(|index| entry(index, 1, "k")).collect();
    let all: Vec<&LogEntry> = log.iter().collect();
    history.appends(1, &all);
    history.commits(1, 4);
    let snapshot = 3;
    let first = 3;
    history.node_event(1, NodeEvent::Compacted { snapshot, first });
    history.restores(2, 3, 1, &catalog(&[]));
    history.appends(2, &[&entry(4, 1, "k"), &entry(5, 1, "k")]);
    history.appends(3, &[&entry(1, 1, "k"), &entry(2, 1, "other")]);
    history.assert_no_violation();
    let event = history.appends(1, &[&entry(5, 1, "other")]);
    history.assert_only_violation(Promise::LogMatching, event);
}

/// Other logs that contain the snapshot's last entry show which entries precede it.
#[test]
fn the_entries_before_a_snapshot_are_compared() {
    let mut history = History::default();
    let last = entry(3, 3, "last");
    history.appends(1, &[&entry(1, 1, "a"), &entry(2, 1, "b")]);
    history.restores(2, 1, 1, &catalog(&[]));
    history.appends(2, &[&entry(2, 2, "c"), &last]);
    history.assert_no_violation();
    let event = history.appends(1, &[&last]);
    let evidence = history.assert_only_violation(Promise::LogMatching, event);
    assert!(evidence.contains("but at index 2 "), "{evidence}");
}

#[test]
fn restoring_its_own_snapshot_keeps_the_rest_of_a_log() {
    let mut history = History::default();
    history.appends(
        1,
        &[&entry(1, 1, "a"), &entry(2, 1, "b"), &entry(3, 1, "c")],
    );
    history.commits(1, 3);
    history.restores(1, 2, 1, &catalog(&[]));
    history.leads(1, 2);
    history.restores(1, 1, 1, &catalog(&[]));
    history.assert_no_violation();
    let event = history.appends(1, &[&entry(3, 2, "d")]);
    history.assert_only_violation(Promise::LeaderAppendOnly, event);
}

#[test]
fn after_an_unknown_snapshot_only_the_entries_themselves_are_compared() {
    let mut history = History::default();
    history.restores(2, 3, 1, &catalog(&[]));
    history.appends(2, &[&entry(4, 2, "a")]);
    history.restores(3, 3, 1, &catalog(&[]));
    history.appends(3, &[&entry(4, 2, "a")]);
    history.assert_no_violation();
    let event = history.appends(1, &[&entry(4, 2, "b")]);
    history.assert_only_violation(Promise::LogMatching, event);
}
