//! Traces to which several runs have written at once.

use super::by_hand::{Lab, read};

/// The lines of three runs of the same test, in turns. The first has no `run`.
fn in_turns() -> Vec<String> {
    let copies = |line: &str| {
        let mut event: serde_json::Value = serde_json::from_str(line).unwrap();
        event.as_object_mut().unwrap().remove("t");
        let fields = event.to_string().split_off(1);
        ["", "\"run\":9,", "\"run\":4,"].map(|run| format!("{{\"t\":0,{run}{fields}\n"))
    };
    Lab::working().text().lines().flat_map(copies).collect()
}

/// Each run is judged by itself, and keeps the numbers that its lines have in the file.
#[test]
fn runs_are_told_apart() {
    let lines = in_turns();
    let trace = read(lines.concat().as_bytes(), &[]).unwrap();
    assert_eq!(trace.tests.len(), 3);
    for (first, test) in (1..).zip(&trace.tests) {
        assert_eq!((test.line, test.events.len()), (first, lines.len() / 3 - 1));
        assert!(test.events.iter().all(|event| event.line % 3 == first % 3));
        assert!(test.judge().is_clean());
    }
}

/// A run that is killed anywhere in a line loses only that line.
#[test]
fn a_torn_line_costs_the_others_nothing() {
    let mut lines = in_turns();
    let torn = lines.len() - 2;
    let events = lines.len() / 3 - 1;
    while lines[torn].pop().is_some() {
        let trace = read(lines.concat().as_bytes(), &[]).unwrap();
        let counts: Vec<_> = trace.tests.iter().map(|test| test.events.len()).collect();
        assert_eq!(counts, [events, events - 1, events], "{}", lines[torn]);
    }
}
