//! Tests that are made shorter.

use glassraft_lessons::lesson::Lesson;
use glassraft_run::soak::{FaultPlan, PlanOptions, PlannedFault};
use glassraft_world::SystemKind;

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

#[test]
fn a_shortened_fault_is_named_after_what_is_left() {
    let plan = FaultPlan {
        preparation: Vec::new(),
        faults: vec![fault(&["partition n1 | rest", "kill n2", "heal"])],
        ..FaultPlan::random(0, &PlanOptions::default())
    };
    let names = [0..1, 0..2, 2..3].map(|lines| plan.without_lines(lines).faults[0].name);
    assert_eq!(names, ["A node crashes", "No fault", "A fault"]);
}

#[test]
fn a_plan_can_have_any_length_and_number_of_clients() {
    let options = PlanOptions {
        nodes: 3,
        has_leader: true,
        ..PlanOptions::default()
    };
    for seconds in [1, 20, 300] {
        let text = FaultPlan::random_for(0, &options, seconds)
            .with_clients(9)
            .to_string();
        let sleeps = text
            .lines()
            .filter_map(|line| line.strip_prefix("sleep ")?.parse::<f64>().ok());
        assert!(
            (sleeps.sum::<f64>() - f64::from(seconds)).abs() < 0.1,
            "{text}"
        );
        assert!(
            text.contains("clients 9 ") && !text.contains("clients 6 "),
            "{text}"
        );
        Lesson::parse_on(&text, Some(SystemKind::Maelstrom)).expect("it is a lesson");
    }
}
