//! The part of a student's run around the moments that explain a broken promise, for a chart with all its nodes.

use glassraft_base::{Micros, NodeId};
use glassraft_run::check::{ClientOperation, Moment, What};
use glassraft_run::{Run, TimelineSpan};
use glassraft_world::promises::Promise;
use glassraft_world::{Event, EventId, EventKind};

use super::Programs;

/// How much of the run is shown around a moment.
const AROUND_US: Micros = 300_000;

/// The longest time without a moment that the chart shows. Longer gaps are cut out.
const LONGEST_GAP_US: Micros = 1_500_000;

/// The maximum number of messages, and of client operations.
const MAX_MESSAGES: usize = 400;
const MAX_OPERATIONS: usize = 3;

/// What a node has heard this long before a moment can be its cause.
const CAUSE_US: Micros = 200_000;

/// What a chart of the moments shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MomentsChart {
    /// The shown parts of the run, each with its start and its end.
    pub parts: Vec<(Micros, Micros)>,
    /// The states of each node.
    pub lanes: Vec<Vec<TimelineSpan>>,
    pub messages: Vec<ChartMessage>,
    /// The operations of clients, if no order of them explains their results.
    pub operations: Vec<ClientOperation>,
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct ChartMessage {
    pub from: NodeId,
    pub to: NodeId,
    pub sent_at: Micros,
    pub ended_at: Micros,
    pub is_lost: bool,
    /// The message's type, if its receiver had heard it just before one of the moments.
    pub kind: Option<String>,
}

impl Programs<'_> {
    /// The chart for the present explanation. `None` if there is nothing to explain.
    pub fn story(&self) -> Option<MomentsChart> {
        let explanation = self.explanation()?;
        let run = self.0.run();
        let parts = parts(explanation.moments.iter().map(|moment| moment.when.at));
        let end = parts.last()?.1;
        let lanes = run.timeline().spans.iter().map(|spans| {
            let begun = spans.iter().filter(|span| span.since <= end);
            begun.copied().collect()
        });
        let observer = self.0.console.observer();
        let operations = match explanation.promise {
            Promise::Linearizability => {
                let history = &observer.history;
                let at = explanation.at.event;
                observer.linearizability.find_conflict(history, at)
            }
            _ => Vec::new(),
        };
        let skipped = operations.len().saturating_sub(MAX_OPERATIONS);
        Some(MomentsChart {
            lanes: lanes.collect(),
            messages: self.story_messages(&parts, &explanation.moments),
            operations: operations.into_iter().skip(skipped).cloned().collect(),
            parts,
        })
    }

    fn story_messages(&self, parts: &[(Micros, Micros)], moments: &[Moment]) -> Vec<ChartMessage> {
        let trace = self.0.run().trace();
        let causes: Vec<EventId> = moments
            .iter()
            .filter_map(|moment| last_heard(self.0.run(), moment))
            .collect();
        let is_shown = |at: Micros| parts.iter().any(|(from, to)| (*from..=*to).contains(&at));
        let mut messages = Vec::new();
        for (_, event) in trace.since(EventId(0)).rev() {
            let (sent, packet, is_lost) = match &event.kind {
                EventKind::Delivered { sent, packet, .. } => (*sent, packet, false),
                EventKind::Lost { sent, packet, .. } => (*sent, packet, true),
                _ => continue,
            };
            let Some(&Event { at: sent_at, .. }) = trace.get(sent) else {
                continue;
            };
            let is_cause = causes.contains(&sent);
            let is_faint = messages.len() < MAX_MESSAGES && is_shown(sent_at) && is_shown(event.at);
            if is_cause || is_faint {
                messages.push(ChartMessage {
                    from: packet.from,
                    to: packet.to,
                    sent_at,
                    ended_at: event.at,
                    is_lost,
                    kind: is_cause.then(|| self.message_type(sent)).flatten(),
                });
            }
        }
        messages
    }
}

/// The message that the node of a moment had heard just before. `None` for what a client has done.
fn last_heard(run: &Run, moment: &Moment) -> Option<EventId> {
    if !matches!(
        moment.what,
        What::Copied { .. } | What::Dropped { .. } | What::Led { .. }
    ) {
        return None;
    }
    let trace = run.trace();
    let node = trace.get(moment.when.event)?.node();
    let before = trace
        .since(EventId(0))
        .rev()
        .skip_while(|(id, _)| *id >= moment.when.event);
    let mut recent = before.take_while(|(_, event)| event.at + CAUSE_US >= moment.when.at);
    recent.find_map(|(_, event)| match &event.kind {
        EventKind::Delivered { sent, packet, .. } if packet.to == node => Some(*sent),
        _ => None,
    })
}

/// The parts of the run around some times, in the order of time.
fn parts(times: impl Iterator<Item = Micros>) -> Vec<(Micros, Micros)> {
    let mut parts: Vec<(Micros, Micros)> = Vec::new();
    for at in times {
        let from = at.saturating_sub(AROUND_US);
        let to = at + AROUND_US;
        match parts.last_mut() {
            Some((_, end)) if from <= *end + LONGEST_GAP_US => *end = to.max(*end),
            _ => parts.push((from, to)),
        }
    }
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_time_without_a_moment_is_cut_out() {
        let times = [1_000_000, 1_400_000, 9_000_000];
        let expected = [(700_000, 1_700_000), (8_700_000, 9_300_000)];
        assert_eq!(parts(times.into_iter()), expected);
    }
}
