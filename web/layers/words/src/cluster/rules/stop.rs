//! The rule that explains a stop. It is the rule of the stop's Raft step, except that a read or a leader's own disk write has no such step.

use glassraft_explanation::stop::{Highlight, ReadStep, Stop, Verdict};
use glassraft_raft::RuleChanges;
use glassraft_run::RaftStep;
use glassraft_world::{MessageKind, Packet, PeerProgress, ProgressState, Setup};

use crate::texts::{Phrase, phrase, raft_rules, story_lines};

use super::reasoning::{Check, Reasoning, compare, named_entries, set};
use super::rule::Rule;
use super::step::explain;

/// Why the node has done what the caption of a stop says.
pub fn explain_stop(stop: &Stop, setup: &Setup) -> Reasoning {
    let without_step = || Reasoning {
        title: raft_rules::title_other(stop.node()),
        checks: Vec::new(),
        deciding: None,
        sentence: story_lines::no_rule().into(),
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

/// The sentence about a step outside the Logs view. It names the paper's variables only if the user has changed a rule.
pub fn plain_sentence(step: &RaftStep, setup: &Setup) -> Phrase {
    let reasoning = explain(step, setup);
    without_variables(step, &reasoning).unwrap_or(reasoning.sentence)
}

/// The sentence about a step without the paper's variables; `None` if the usual sentence has no variables.
fn without_variables(step: &RaftStep, reasoning: &Reasoning) -> Option<Phrase> {
    let node = step.node;
    if !reasoning.changed.is_empty() {
        return None;
    }
    let rule = reasoning.deciding?;
    if matches!(rule, Rule::Send | Rule::ProbeAgain) {
        let append = step
            .sent
            .iter()
            .map(|message| message.packet)
            .find(|packet| packet.kind == MessageKind::Append);
        let Some(Packet {
            to,
            index,
            entries: count @ 1..,
            ..
        }) = append
        else {
            let probed = step.progress_after.iter().find(|peer| {
                peer.state() == ProgressState::Probe && !step.progress_before.contains(peer)
            });
            let to = append
                .map(|packet| packet.to)
                .or(probed.map(PeerProgress::peer))?;
            return Some(phrase!(raft_rules::ProbesPlain, node, to));
        };
        let entries = named_entries(
            &step.after,
            &(u64::from(index) + 1..=u64::from(index) + u64::from(count)),
        );
        return Some(phrase!(raft_rules::SendsPlain, node, to, entries));
    }
    let received = step.received()?.packet;
    let index = u64::from(received.index);
    let from = received.from;
    Some(match rule {
        Rule::BackUp if reasoning.check(Rule::SendSnapshot).is_some() => {
            phrase!(raft_rules::BacksUpToSnapshotPlain, node, from)
        }
        Rule::BackUp => phrase!(
            raft_rules::BacksUpPlain,
            node,
            from,
            index,
            next = step.progress(from).1?.next_index()
        ),
        Rule::Outdated if received.reject => phrase!(raft_rules::NoLongerAsks, node, from),
        Rule::Acknowledged if received.kind == MessageKind::AppendResponse => {
            phrase!(raft_rules::RecordsPlain, node, from, index)
        }
        Rule::CommittedPrefix | Rule::OldSnapshot => phrase!(
            raft_rules::SkipsPlain,
            node,
            from,
            commit = step.before.commit
        ),
        _ => return None,
    })
}
