//! The findings for people.

use std::collections::BTreeSet;

use glassraft_diagnosis::{CHECKED, Departure, Test, Trace, UNSEEN, Verdict};

use super::logs;
use crate::output::wrapped;

pub(super) fn report(trace: &Trace, verdicts: &[Verdict]) -> String {
    let mut paragraphs = Vec::new();
    for (number, (test, verdict)) in (1_usize..).zip(trace.tests.iter().zip(verdicts)) {
        let name = test.name.as_ref().map_or_else(
            || format!("Test {number}"),
            |name| name.escape_debug().to_string(),
        );
        let nodes = if test.nodes == 1 {
            "1 node".to_owned()
        } else {
            format!("{} nodes", test.nodes)
        };
        paragraphs.push(format!(
            "{name} ({nodes}, lines {} to {})\n",
            test.line,
            test.last_line()
        ));
        paragraphs.extend(findings(test, verdict));
        paragraphs.extend(verdict.caveats.iter().map(|caveat| indented(caveat)));
    }
    paragraphs.extend(
        trace
            .cut_line
            .map(|line| format!("Line {line} is cut off, so the trace was read up to there.\n")),
    );
    if verdicts.iter().any(Verdict::is_clean) {
        paragraphs.push(wrapped("", &format!("{CHECKED} {UNSEEN}")));
    }
    paragraphs.join("\n")
}

fn indented(text: &str) -> String {
    wrapped("  ", text)
}

fn findings(test: &Test, verdict: &Verdict) -> Vec<String> {
    if verdict.is_clean() {
        return vec![indented(
            "No departure from Figure 2 was found, and no property was violated.",
        )];
    }
    let mut paragraphs = match verdict.departures.first() {
        Some(first) => first_departure(test, first),
        None => vec![indented(
            "The trace does not show which step departed from Figure 2.",
        )],
    };
    match &verdict.violation {
        Some(of) => {
            paragraphs.push(indented(&format!(
                "The first violated property is {}, in line {}. {}",
                of.property.name(),
                of.line,
                of.text
            )));
            if verdict
                .departures
                .first()
                .is_none_or(|first| first.line != of.line)
            {
                paragraphs.push(logs::table(&test.moment(of.line)));
            }
        }
        None => paragraphs.push(indented(
            "The trace shows no violated property, so this run may have got away with it.",
        )),
    }
    let mut rules = BTreeSet::new();
    let others: String = verdict
        .departures
        .iter()
        .filter(|of| rules.insert(of.rule))
        .skip(1)
        .map(|of| wrapped("  - ", &format!("Line {}: {}", of.line, of.text)))
        .collect();
    if !others.is_empty() {
        paragraphs
            .push(indented("Other rules were broken later, perhaps as a consequence:") + &others);
    }
    paragraphs
}

fn first_departure(test: &Test, of: &Departure) -> Vec<String> {
    let mut paragraphs = vec![
        indented(&format!(
            "The first departure is in line {}. {}",
            of.line, of.text
        )),
        indented(&format!("{} ({})", of.rule.demand(), of.rule.source())),
        logs::table(&test.moment(of.line)),
    ];
    paragraphs.extend(of.change.map(|change| {
        indented("The app plays a short run with a mistake of this kind:")
            + &format!("    glassraft open '#change={change}'\n")
    }));
    paragraphs
}
