//! The answer as JSON. `docs/formats.md` describes the fields.

use glassraft_base::{NodeId, Role};
use glassraft_explore::Outcome;
use glassraft_lessons::search::{Answer, BOUNDS, Finding, Moment};
use glassraft_raft::RuleChanges;
use glassraft_run::NodeFrame;
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;
use serde_json::{Value, json};

use super::options::Options;
use super::report::caption;

pub(super) fn json(options: &Options, outcome: &Outcome, answer: &Answer) -> String {
    let question = &options.question;
    let finding = answer.finding.as_ref();
    let is_decided = finding.is_some() || outcome.is_complete();
    let bounds: Value = BOUNDS
        .iter()
        .map(|bound| (bound.name, (bound.get)(&outcome.bounds)))
        .collect();
    let caveats: Value = answer.caveats.iter().map(ToString::to_string).collect();
    let object = json!({
        "violation": finding.and_then(|found| found.violation).map(Promise::name),
        "reached": (question.goal.is_some() && is_decided).then_some(finding.is_some()),
        "states": outcome.states,
        "complete": outcome.is_complete(),
        "answer": answer.headline.to_string(),
        "caveats": caveats,
        "unchecked": names(outcome.unseen),
        "table": question.table.as_ref().map(ToString::to_string),
        "remarks": options.remarks,
        "changes": names(question.changes),
        "goal": question.goal.as_ref().map(ToString::to_string),
        "bounds": bounds,
        "start": finding.map(|found| found.script.start().to_string()),
        "steps": finding.map(steps),
        "evidence": finding.and_then(Finding::evidence),
        "link": finding.and_then(Finding::link).map(|link| options.base.or_bare(&link)),
    });
    format!("{object:#}\n")
}

fn names(changes: RuleChanges) -> Value {
    changes.iter().map(RuleChange::name).collect()
}

fn steps(finding: &Finding) -> Value {
    let step = |(lines, moment): (&String, &Moment)| {
        let nodes: Value = moment.frame.nodes.iter().map(|own| node(own)).collect();
        json!({ "console": lines, "caption": caption(moment), "nodes": nodes })
    };
    let all = finding.script.steps().iter().zip(&finding.moments[1..]);
    all.map(step).collect()
}

fn node(own: &NodeFrame) -> Value {
    let numbers = |nodes: &[NodeId]| nodes.iter().copied().map(NodeId::number).collect::<Value>();
    json!({
        "role": own.role().map(Role::name),
        "term": own.term,
        "vote": own.vote.map(NodeId::number),
        "commit": own.commit,
        "log": Moment::terms(own),
        "first": own.first_index,
        "snapshot": own.snapshot_index,
        "members": numbers(&own.configuration.voters),
        "outgoing": numbers(&own.configuration.outgoing),
    })
}
