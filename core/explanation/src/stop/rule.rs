//! The rule that explains a stop. It is the rule of the stop's Raft step, except that a read or a leader's own disk write has no such step.

use glassraft_raft::RuleChanges;
use glassraft_reasons::rules::{Check, Reasoning, Remark, Rule, compare, explain, set};
use glassraft_world::Setup;

use super::highlight::{Highlight, Verdict};
use super::reads::ReadStep;
use super::subject::Stop;

/// Why the node has done what the caption of a stop says.
#[must_use]
pub fn explain_stop(stop: &Stop, setup: &Setup) -> Reasoning {
    let without_step = || Reasoning {
        title: Remark::TitleOther { node: stop.node() },
        checks: Vec::new(),
        deciding: None,
        sentence: Remark::NoRule,
        note: None,
        changed: RuleChanges::default(),
    };
    let of_step = || {
        stop.step
            .as_ref()
            .map_or_else(without_step, |step| explain(step, setup))
    };
    let Some(point) = stop
        .highlights
        .iter()
        .find_map(|highlight| check(stop, highlight))
    else {
        return of_step();
    };
    let mut reasoning = of_step();
    reasoning.deciding = Some(point.rule);
    match reasoning
        .checks
        .iter_mut()
        .find(|made| made.rule == point.rule)
    {
        Some(made) if point.rule == Rule::OwnTerm => {
            made.values = [point.values, made.values.clone()].concat();
        }
        Some(made) => made.values = point.values,
        None => reasoning.checks.push(point),
    }
    reasoning
}

/// The check that a highlight is about, where a step of Raft would put another first.
fn check(stop: &Stop, highlight: &Highlight) -> Option<Check> {
    let (rule, values) = match highlight {
        Highlight::Counted(count) => {
            let rule = match count.verdict {
                Verdict::Commits(_) => Rule::OwnTerm,
                _ => stop.step.is_none().then_some(Rule::Majority)?,
            };
            (
                rule,
                vec![format!(
                    "matchIndex ≥ {}: {}",
                    count.index,
                    set(&count.counted)
                )],
            )
        }
        Highlight::Read(ReadStep::Asks(_)) => (Rule::AwaitIndex, Vec::new()),
        Highlight::Read(ReadStep::Receives { index, .. }) => (
            Rule::AwaitIndex,
            vec![compare(
                ("lastApplied", stop.is.applied),
                ("readIndex", *index),
            )],
        ),
        Highlight::Read(ReadStep::AwaitsCommit) if stop.step.is_none() => {
            (Rule::KnowCommit, Vec::new())
        }
        Highlight::Read(ReadStep::Checks(index)) => {
            (Rule::Confirm, vec![format!("readIndex {index}")])
        }
        Highlight::Read(ReadStep::Confirmed { by, .. }) => {
            (Rule::Confirm, vec![format!("confirmed {}", set(by.iter()))])
        }
        _ => return None,
    };
    Some(Check { rule, values })
}
