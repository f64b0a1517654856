//! The findings for scripts.

use glassraft_diagnosis::{CHECKED, Departure, Test, Trace, UNSEEN, Verdict, Violation};
use serde_json::{Value, json};

pub(super) fn json(trace: &Trace, verdicts: &[Verdict]) -> String {
    let numbered = || (1_usize..).zip(verdicts);
    let departures: Vec<_> = numbered()
        .flat_map(|(test, verdict)| verdict.departures.iter().map(move |of| departure(test, of)))
        .collect();
    let violations: Vec<_> = numbered()
        .filter_map(|(test, verdict)| Some(violation(test, verdict.violation.as_ref()?)))
        .collect();
    let tests: Vec<_> = trace.tests.iter().zip(verdicts).map(test_of).collect();
    let whole = json!({
        "departures": departures,
        "violations": violations,
        "tests": tests,
        "cut_line": trace.cut_line,
        "checked": CHECKED,
        "unseen": UNSEEN,
    });
    format!("{whole:#}\n")
}

fn departure(test: usize, of: &Departure) -> Value {
    json!({
        "line": of.line,
        "node": of.node,
        "rule": of.rule.name(),
        "test": test,
        "text": of.text,
        "demand": of.rule.demand(),
        "source": of.rule.source(),
        "change": of.change,
    })
}

fn violation(test: usize, of: &Violation) -> Value {
    json!({ "line": of.line, "property": of.property.name(), "test": test, "text": of.text })
}

fn test_of((test, verdict): (&Test, &Verdict)) -> Value {
    json!({
        "name": test.name,
        "first_line": test.line,
        "last_line": test.last_line(),
        "nodes": test.nodes,
        "caveats": verdict.caveats,
    })
}
