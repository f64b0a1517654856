//! The findings for people. Each kind is told once, in the first test that has it.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_diagnosis::{
    CHECKED, Departure, Finding, Mistake, Outcome, Summary, UNSEEN, Verdict, counted,
};

use super::case::{Case, Cases};
use super::summary;
use crate::arguments::BaseUrl;
use crate::output::{listed, wrapped};

/// How many tests with the same finding are named. Further ones are only counted.
const MAX_NAMED_TESTS: usize = 3;

const UNFINISHED: &str = "A test that did not finish has hung, panicked or been stopped. It may also still be running, or its recording may have been cut off.";

const UNKNOWN: &str = "A trace of version 1 does not say whether a test failed. If it did, add --failed to see weaker signs too.";

pub(super) fn report(cases: &Cases, overview: &Summary<'_>, base: &BaseUrl) -> String {
    let mut paragraphs = summary::paragraphs(cases, overview);
    for mistakes in overview
        .mistakes
        .chunk_by(|left, right| left.tests[0] == right.tests[0])
    {
        paragraphs.extend(section(cases, mistakes, base));
    }
    paragraphs.extend(caveats(cases));
    for (position, file) in cases.files.iter().enumerate() {
        paragraphs.extend(file.cut_line.map(|line| {
            format!(
                "Trace line {line}{} is cut off, so the trace was read up to there.\n",
                cases.of_file(position)
            )
        }));
    }
    for (outcome, note) in [
        (Outcome::Unfinished, UNFINISHED),
        (Outcome::Unknown, UNKNOWN),
    ] {
        if cases
            .verdicts()
            .any(|of| of.outcome == outcome && of.observations.is_empty() && of.violation.is_none())
        {
            paragraphs.push(wrapped("", note));
        }
    }
    if cases.verdicts().any(Verdict::is_clean) {
        paragraphs.push(wrapped("", &format!("{CHECKED} {UNSEEN}")));
    }
    paragraphs.join("\n")
}

fn indented(text: &str) -> String {
    wrapped("  ", text)
}

/// Counts tests and names the first few, as in "5 tests (A, B, C and others)".
fn named(cases: &Cases, tests: &[usize], noun: &str) -> String {
    let mut seen = BTreeSet::new();
    let all = tests.iter().map(|test| cases.name(*test));
    let mut names: Vec<_> = all
        .filter(|name| seen.insert(name.clone()))
        .take(MAX_NAMED_TESTS + 2)
        .collect();
    if names.len() > MAX_NAMED_TESTS + 1 {
        names.splice(MAX_NAMED_TESTS.., ["others".to_owned()]);
    }
    format!("{} ({})", counted(tests.len(), noun), listed(&names))
}

/// The mistakes whose examples come from one test.
fn section(cases: &Cases, mistakes: &[Mistake<'_>], base: &BaseUrl) -> Vec<String> {
    let test = mistakes[0].tests[0];
    let case = &cases.tests[test];
    let mut paragraphs = vec![format!(
        "{} ({}, trace lines {} to {}{})\n",
        cases.name(test),
        counted(case.nodes, "node"),
        case.first_line,
        case.last_line,
        cases.of_file(case.file)
    )];
    let mut tables = case.tables.clone();
    for Mistake { example, tests } in mistakes {
        match example {
            Finding::Departure(of) => {
                paragraphs.extend(departure(case, base, of, tables.remove(&of.line)));
            }
            Finding::Violation(of) => {
                paragraphs.push(indented(&format!(
                    "The first violated property is {}, in trace line {}. {}",
                    of.property.name(),
                    of.line,
                    of.text
                )));
                paragraphs.extend(tables.remove(&of.line));
            }
            Finding::Observation(of) => {
                let label = if of.is_possibility {
                    "Possibility"
                } else {
                    "Observation"
                };
                paragraphs.extend([
                    indented(&format!("{label}: {}", of.text)),
                    indented(of.causes),
                ]);
            }
        }
        if tests.len() > 1 {
            paragraphs.push(indented(&format!(
                "This also occurs in {}.",
                named(cases, &tests[1..], "other test")
            )));
        }
    }
    let is_departure = |of: &Mistake<'_>| matches!(of.example, Finding::Departure(_));
    paragraphs.extend(
        match (&case.verdict.violation, case.verdict.outcome) {
            (Some(_), _) if case.verdict.departures.is_empty() => {
                Some("The trace does not show which step departed from Figure 2.")
            }
            (None, Outcome::Passed) => {
                Some("The test passed and no property was violated, so this run got away with it.")
            }
            (None, _) if mistakes.iter().any(is_departure) => {
                Some("The trace of this test shows no violated property.")
            }
            _ => None,
        }
        .map(indented),
    );
    paragraphs
}

fn departure(case: &Case, base: &BaseUrl, of: &Departure, table: Option<String>) -> Vec<String> {
    let is_first = case
        .verdict
        .departures
        .first()
        .is_some_and(|first| first.rule == of.rule);
    let subject = if is_first {
        "The first departure"
    } else {
        "A further departure, perhaps a consequence,"
    };
    let mut paragraphs = vec![
        indented(&format!(
            "{subject} is in trace line {}. {}",
            of.line, of.text
        )),
        indented(&format!("{} ({})", of.rule.demand(), of.rule.source())),
    ];
    paragraphs.extend(table);
    if is_first {
        paragraphs.extend(of.change.map(|change| {
            let link = base.or_hash(&format!("change={change}"));
            let line = if base.is_given() {
                link
            } else {
                format!("glassraft open '{link}'")
            };
            indented("The app plays a short run with a mistake of this kind:")
                + &format!("    {line}\n")
        }));
    }
    paragraphs
}

/// The caveats of all tests, without duplicates.
fn caveats(cases: &Cases) -> Vec<String> {
    let mut all = BTreeMap::<&str, Vec<usize>>::new();
    for (test, verdict) in cases.verdicts().enumerate() {
        for caveat in &verdict.caveats {
            all.entry(caveat).or_default().push(test);
        }
    }
    let paragraph = |(caveat, tests): (&str, Vec<usize>)| {
        if tests.len() == cases.tests.len() {
            wrapped("", caveat)
        } else {
            wrapped(
                "",
                &format!("{caveat} This concerns {}.", named(cases, &tests, "test")),
            )
        }
    };
    all.into_iter().map(paragraph).collect()
}
