//! The beginning of the report: how the tests ended, and what to look at first.

use std::collections::BTreeMap;

use glassraft_diagnosis::{Finding, Outcome, Summary, counted};

use super::case::Cases;
use crate::output::{listed, wrapped};

pub(super) fn paragraphs(cases: &Cases, summary: &Summary<'_>) -> Vec<String> {
    let departing = cases.verdicts().filter(|of| !of.is_clean()).count();
    let rules = match (departing, cases.tests.len()) {
        (0, _) => "No departure from Figure 2 was found, and no property was violated.".to_owned(),
        (_, 1) => "The lab departs from Figure 2.".to_owned(),
        _ => format!(
            "The lab departs from Figure 2 in {}.",
            counted(departing, "test")
        ),
    };
    let all = [
        wrapped("", &format!("{} {rules}", outcomes(cases))),
        failures(cases, summary),
    ];
    all.into_iter().filter(|text| !text.is_empty()).collect()
}

fn verb(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Failed => "failed",
        Outcome::Unfinished => "did not finish",
        Outcome::Passed => "passed",
        Outcome::Unknown => "left no result in the trace",
    }
}

fn outcomes(cases: &Cases) -> String {
    let total = cases.tests.len();
    let mut parts = Vec::new();
    for outcome in [
        Outcome::Failed,
        Outcome::Unfinished,
        Outcome::Passed,
        Outcome::Unknown,
    ] {
        match cases.verdicts().filter(|of| of.outcome == outcome).count() {
            0 => {}
            1 if total == 1 => return format!("The test {}.", verb(outcome)),
            count if count == total => return format!("The {total} tests {}.", verb(outcome)),
            count => parts.push(format!("{count} {}", verb(outcome))),
        }
    }
    format!("Of {total} tests, {}.", listed(&parts))
}

/// An item for each test that failed or seems to have, in which runs with the same reason are counted.
fn failures(cases: &Cases, summary: &Summary<'_>) -> String {
    let mut groups = BTreeMap::new();
    for (place, &test) in summary.order.iter().enumerate() {
        let verdict = &cases.tests[test].verdict;
        if verdict.outcome.is_failure()
            || !verdict.observations.is_empty()
            || verdict.violation.is_some()
        {
            let first = verdict.reason();
            let key = (
                cases.name(test),
                verb(verdict.outcome),
                first.map(Finding::topic),
            );
            groups.entry(key).or_insert((place, first, 0)).2 += 1;
        }
    }
    let mut items: Vec<_> = groups.into_values().collect();
    items.sort_by_key(|(place, ..)| *place);
    let item = |(place, first, runs): (usize, Option<Finding<'_>>, usize)| {
        let test = summary.order[place];
        let case = &cases.tests[test];
        let result = match case.verdict.outcome {
            Outcome::Unknown => "may have failed",
            known => verb(known),
        };
        let times = if runs > 1 {
            format!(" in {runs} runs")
        } else {
            String::new()
        };
        let reason = match first {
            Some(Finding::Departure(of)) if case.verdict.violation.is_none() => format!(
                "Node {} breaks the rule `{}', which is a possible reason",
                of.node,
                of.rule.name()
            ),
            Some(Finding::Departure(of)) => {
                format!("Node {} breaks the rule `{}'", of.node, of.rule.name())
            }
            Some(Finding::Violation(of)) => format!("{} is violated", of.property.name()),
            Some(Finding::Observation(of)) if of.is_possibility => {
                format!("{}, which is a possible reason", of.kind.title())
            }
            Some(Finding::Observation(of)) => of.kind.title().to_owned(),
            None => "No reason was found up to its last event".to_owned(),
        };
        let line = first.map_or(case.last_line, Finding::line);
        let file = cases.of_file(case.file);
        wrapped(
            "- ",
            &format!(
                "{} {result}{times}. {reason} (trace line {line}{file}).",
                cases.name(test)
            ),
        )
    };
    items.into_iter().map(item).collect()
}
