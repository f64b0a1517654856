//! Tests that are made shorter.

use glassraft_core::soak::{FaultPlan, PlannedFault};

fn fault(lines: &[&str]) -> PlannedFault {
    PlannedFault {
        name: "A fault",
        lines: lines.iter().map(|line| (*line).to_owned()).collect(),
    }
}

/// A shorter test is none if a step that it leaves out has named a node for a later one.
#[test]
fn a_shorter_test_has_all_names() {
    let whole = FaultPlan {
        title: "Two faults".to_owned(),
        nodes: 3,
        counts_from_zero: false,
        latency: None,
        preparation: Vec::new(),
        faults: vec![
            fault(&["let leader-1 = {leader}", "kill {leader-1}"]),
            fault(&["partition {leader-1} | rest"]),
        ],
    };
    let without = |place: usize| {
        let mut shorter = whole.clone();
        shorter.faults.remove(place);
        shorter.lacks_names(&whole)
    };
    assert!(without(0) && !without(1));
}

/// Lines can be left out, and so can the names and the faults that nothing needs then.
#[test]
fn a_test_can_lose_single_lines() {
    let plan = FaultPlan {
        title: "Two faults".to_owned(),
        nodes: 3,
        counts_from_zero: false,
        latency: None,
        preparation: vec!["clients 3".to_owned()],
        faults: vec![
            fault(&["let leader-1 = {leader}", "kill {leader-1}", "sleep 1"]),
            fault(&["partition {leader-1} | rest"]),
        ],
    };
    assert_eq!(plan.line_count(), 5);
    let shorter = plan.without_lines(2..4);
    assert_eq!(shorter.faults.len(), 2);
    assert_eq!(shorter.faults[0].lines, ["let leader-1 = {leader}"]);
    let shortest = plan.without_lines(3..5);
    assert_eq!(
        shortest.faults,
        [fault(&["let leader-1 = {leader}", "kill {leader-1}"])]
    );
    // A name whose last use was removed is removed, too.
    assert!(shortest.without_lines(2..3).faults.is_empty());
}
