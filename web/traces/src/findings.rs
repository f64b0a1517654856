//! The findings of a test, in the order of the panel.

use glassraft_diagnosis::{self as diagnosis, Verdict};

use crate::moment::{Finding, Section};

/// The findings of a verdict. The checker decides whether an observation or a broken rule comes first.
pub(crate) fn findings(verdict: &Verdict) -> Vec<Finding> {
    let likeliest = match verdict.reason() {
        Some(diagnosis::Finding::Observation(first)) => Some(first),
        _ => None,
    };
    let mut observed: Vec<_> = verdict.observations.iter().collect();
    observed.sort_by_key(|it| !likeliest.is_some_and(|first| std::ptr::eq(first, *it)));
    let observations = observed.iter().enumerate().map(|(place, it)| Finding {
        line: it.line,
        section: if place == 0 {
            Section::Observation
        } else {
            Section::MoreObservations
        },
        is_possibility: it.is_possibility,
        title: it.kind.title().to_owned(),
        text: it.text.clone(),
        explanation: it.causes.to_owned(),
        change: String::new(),
    });
    let departures = verdict
        .departures
        .iter()
        .enumerate()
        .map(|(place, it)| Finding {
            line: it.line,
            section: if place == 0 {
                Section::FirstDeparture
            } else {
                Section::LaterDepartures
            },
            is_possibility: false,
            title: it.rule.source().to_owned(),
            text: it.text.clone(),
            explanation: it.rule.demand().to_owned(),
            change: it.change.unwrap_or_default().to_owned(),
        });
    let violation = verdict.violation.iter().map(|it| Finding {
        line: it.line,
        section: Section::Violation,
        is_possibility: false,
        title: it.property.name().to_owned(),
        text: it.text.clone(),
        explanation: String::new(),
        change: String::new(),
    });
    let broken = departures.chain(violation);
    if likeliest.is_some() {
        observations.chain(broken).collect()
    } else {
        broken.chain(observations).collect()
    }
}
