//! The findings for scripts.

use glassraft_diagnosis::{CHECKED, Departure, Observation, Outcome, UNSEEN, Violation};
use serde_json::{Value, json};

use super::case::{Case, Cases};

pub(super) fn json(cases: &Cases) -> String {
    let numbered = || (1_usize..).zip(cases.verdicts());
    let departures: Vec<_> = numbered()
        .flat_map(|(test, verdict)| verdict.departures.iter().map(move |of| departure(test, of)))
        .collect();
    let violations: Vec<_> = numbered()
        .filter_map(|(test, verdict)| Some(violation(test, verdict.violation.as_ref()?)))
        .collect();
    let observations: Vec<_> = numbered()
        .flat_map(|(test, verdict)| {
            verdict
                .observations
                .iter()
                .map(move |of| observation(test, of))
        })
        .collect();
    let tests: Vec<_> = cases.tests.iter().map(test_of).collect();
    let files: Vec<_> = cases
        .files
        .iter()
        .map(|of| json!({ "name": of.name, "cut_line": of.cut_line }))
        .collect();
    let whole = json!({
        "departures": departures,
        "violations": violations,
        "observations": observations,
        "tests": tests,
        "files": files,
        "cut_line": cases.files.first().and_then(|first| first.cut_line),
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

fn observation(test: usize, of: &Observation) -> Value {
    json!({
        "line": of.line,
        "node": of.node,
        "kind": of.kind.name(),
        "test": test,
        "text": of.text,
        "causes": of.causes,
        "possibility": of.is_possibility,
    })
}

fn test_of(case: &Case) -> Value {
    let outcome = match case.verdict.outcome {
        Outcome::Failed => "failed",
        Outcome::Unfinished => "unfinished",
        Outcome::Passed => "passed",
        Outcome::Unknown => "unknown",
    };
    json!({
        "name": case.name,
        "file": case.file + 1,
        "first_line": case.first_line,
        "last_line": case.last_line,
        "nodes": case.nodes,
        "outcome": outcome,
        "caveats": case.verdict.caveats,
    })
}
