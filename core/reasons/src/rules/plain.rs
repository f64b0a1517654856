//! The sentence about a step for those who do not know the paper's variables.

use glassraft_run::RaftStep;
use glassraft_world::{MessageKind, Packet, PeerProgress, ProgressState, Setup};

use super::reasoning::{Reasoning, named_entries};
use super::remark::{Remark, remark};
use super::rule::Rule;
use super::step::explain;

/// The sentence about a step outside the Logs view. It names the paper's variables only if the user has changed a rule.
#[must_use]
pub fn plain_sentence(step: &RaftStep, setup: &Setup) -> Remark {
    let reasoning = explain(step, setup);
    without_variables(step, &reasoning).unwrap_or(reasoning.sentence)
}

/// The sentence about a step without the paper's variables; `None` if the usual sentence has no variables.
fn without_variables(step: &RaftStep, reasoning: &Reasoning) -> Option<Remark> {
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
            return Some(remark!(ProbesPlain, node, to));
        };
        let entries = named_entries(
            &step.after,
            &(u64::from(index) + 1..=u64::from(index) + u64::from(count)),
        );
        return Some(remark!(SendsPlain, node, to, entries));
    }
    let received = step.received()?.packet;
    let index = u64::from(received.index);
    let from = received.from;
    Some(match rule {
        Rule::BackUp if reasoning.check(Rule::SendSnapshot).is_some() => {
            remark!(BacksUpToSnapshotPlain, node, from)
        }
        Rule::BackUp => remark!(
            BacksUpPlain,
            node,
            from,
            index,
            next = step.progress(from).1?.next_index()
        ),
        Rule::Outdated if received.reject => remark!(NoLongerAsks, node, from),
        Rule::Acknowledged if received.kind == MessageKind::AppendResponse => {
            remark!(RecordsPlain, node, from, index)
        }
        Rule::CommittedPrefix | Rule::OldSnapshot => {
            remark!(SkipsPlain, node, from, commit = step.before.commit)
        }
        _ => return None,
    })
}
