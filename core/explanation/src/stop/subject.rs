//! What a stop is about.

use std::ops::Range;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeFrame, RaftStep, Run, StepBy, StepKind, Trace};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Event, EventId, EventKind, MessageKind, NodeEvent, Outcome, ProgramEvent, RaftMessage,
};

use super::change::Change;
use super::finder::{has_own_stops, stops};
use super::highlight::Highlight;
use super::instant::{appended, earlier, node_event, span, step_end};
use super::reads::ReadStep;
use crate::fact::Fact;
use crate::narration::{Caption, Narrator, Subject, last_written, writes_need_keys};

/// What the world has done at once, and how the app explains it.
#[derive(Clone, Debug)]
pub struct Stop {
    pub events: Range<u64>,
    pub at: Micros,
    /// The node that has acted, before and after these events.
    pub was: Rc<NodeFrame>,
    pub is: Rc<NodeFrame>,
    /// The sentences of the caption; never empty.
    pub highlights: Vec<Highlight>,
    /// The step of Raft that explains the stop. If a disk write decides nothing, that is the earlier step which has waited for it.
    pub step: Option<Rc<RaftStep>>,
    /// The message that has set off the stop or is lost in it, with the event of its arrival or loss.
    pub message: Option<(RaftMessage, EventId)>,
    pub meter: Option<Meter>,
    /// Whether the default step of some view stops here.
    pub is_step: bool,
    /// The number of nodes.
    pub nodes: usize,
    /// Whether a value needs its key beside it.
    pub names_keys: bool,
}

/// What a leader's meter counts at a stop.
#[derive(Clone, Debug, PartialEq)]
pub enum Meter {
    /// The acknowledgements of this entry.
    Entry(LogEntry),
    /// The votes for this node.
    Votes(NodeId),
    /// The nodes that have confirmed the node of the stop for a read.
    Confirmations(Rc<[NodeId]>),
}

impl Stop {
    /// The stop to which an event belongs; `None` if its events are no longer recorded.
    #[must_use]
    pub fn around(run: &Run, id: EventId) -> Option<Self> {
        let trace = run.trace();
        let at = trace.get(id)?.at;
        let ids = span(trace, id);
        let events = Vec::from_iter(
            trace
                .since(EventId(ids.start))
                .take_while(|(each, _)| each.0 < ids.end),
        );
        let before = run.frame_after(ids.start).ok()?;
        let (after, facts, sentences) = narrate(trace, &before, &events);
        let stepping = events
            .iter()
            .rev()
            .find_map(|(_, event)| event.begins_raft_step());
        let node = stepping.unwrap_or(events.first()?.1.node());
        let is = after.node(node).or(after.nodes.first())?;
        let was = before.node(node).unwrap_or(is);
        let mut steps = events
            .iter()
            .filter_map(|(each, _)| trace.raft_step_ending(*each));
        let own = steps
            .next()
            .filter(|_| steps.next().is_none())
            .and_then(|step| run.raft_step_at(step.end))
            .map(Rc::new);
        let change = Change {
            trace,
            events,
            before: &before,
            after: &after,
            was,
            is,
            step: own.as_deref(),
            facts,
            sentences,
        };
        let highlights = change.highlights();
        let step = own
            .clone()
            .or_else(|| waiting_step(run, &change, &highlights[0]).map(Rc::new));
        let stops_here = |by: StepBy| {
            has_own_stops(run, by) && stops(trace, by, before.clone(), ids.end).next().is_some()
        };
        Some(Self {
            at,
            was: Rc::clone(was),
            is: Rc::clone(is),
            message: message(&change, step.as_deref(), &highlights[0]),
            meter: highlights
                .iter()
                .find_map(|highlight| meter(&change, highlight)),
            is_step: [StepKind::Change.into(), StepBy::Raft]
                .into_iter()
                .any(stops_here),
            nodes: after.nodes.len(),
            names_keys: writes_need_keys(&after),
            events: ids,
            highlights,
            step,
        })
    }

    /// The node that has acted.
    #[must_use]
    pub fn node(&self) -> NodeId {
        self.is.node
    }

    /// Whether the stop's message has not arrived.
    #[must_use]
    pub fn is_loss(&self) -> bool {
        matches!(
            self.highlights[0],
            Highlight::Narrated(Caption::MessageLost { .. }, _)
        )
    }

    /// The step of Raft, if it has happened at this stop.
    #[must_use]
    pub fn own_step(&self) -> Option<&Rc<RaftStep>> {
        self.step
            .as_ref()
            .filter(|step| self.events.contains(&step.events.start))
    }
}

/// The frame after some events, their facts, and the narrator's sentences about them.
fn narrate<'a>(
    trace: &Trace,
    before: &Frame,
    events: &[(EventId, &'a Event)],
) -> (Frame, Vec<Fact<'a>>, Vec<(EventId, Caption)>) {
    let mut facts = Vec::new();
    let mut narrator = Narrator::at(before);
    let mut frame = before.clone();
    let mut sentences = Vec::new();
    for (id, event) in events {
        let previous = frame.clone();
        let fact = Fact::of(trace.system(), event, &frame);
        if matches!(fact, Fact::Followed { led: true, .. }) {
            earlier(trace, *id).for_each(|(_, past)| narrator.recall_handover(past));
        }
        facts.push(fact);
        frame.apply(event);
        sentences.extend(
            narrator
                .narrate(event, &previous, &frame)
                .filter(|sentence| sentence.is_caption(trace.system()))
                .map(|sentence| (*id, sentence)),
        );
    }
    (frame, facts, sentences)
}

/// The step that has appended the entry which a disk write stores, or has made the vote or the refusal which it releases. One write
/// can serve several steps, so the cause of the write does not tell.
fn waiting_step(run: &Run, change: &Change<'_>, told: &Highlight) -> Option<RaftStep> {
    let trace = run.trace();
    let is = change.is;
    let mut own = earlier(trace, change.events[0].0).filter(|(_, event)| event.node() == is.node);
    let (id, _) = match told {
        Highlight::Stored { .. } | Highlight::Narrated(Caption::Persisted { .. }, _) => {
            own.find(|(_, event)| {
                appended(event)
                    .iter()
                    .any(|entry| entry.index() == is.synced)
            })
        }
        Highlight::SentVote(_) => {
            let vote = change.granted_vote()?;
            own.find(|(_, event)| {
                event
                    .waiting_messages()
                    .any(|waiting| waiting.packet == vote)
            })
        }
        Highlight::StoredSnapshot(_) => own.find(|(_, event)| {
            matches!(
                node_event(event),
                Some(NodeEvent::Restored(_) | NodeEvent::LogReset { .. })
            )
        }),
        Highlight::Narrated(Caption::RejectedVote { .. }, sent) => {
            let refusal = trace.get(*sent)?.message()?;
            own.find(|(_, event)| event.waiting_messages().any(|waiting| waiting == refusal))
        }
        _ => None,
    }?;
    run.raft_step_at(trace.raft_step_ending(step_end(trace, id)?.0)?.end)
}

fn message(
    change: &Change<'_>,
    step: Option<&RaftStep>,
    told: &Highlight,
) -> Option<(RaftMessage, EventId)> {
    let is_arrival = |id: &EventId| {
        change
            .trace
            .get(*id)
            .is_some_and(|event| matches!(event.kind, EventKind::Delivered { .. }))
    };
    let id = match (told, step) {
        (Highlight::Narrated(Caption::MessageLost { .. }, lost), _) => *lost,
        (_, Some(step)) => step.events.clone().map(EventId).find(is_arrival)?,
        _ => change.arrival()?.0,
    };
    Some((change.trace.get(id)?.message()?, id))
}

fn meter(change: &Change<'_>, told: &Highlight) -> Option<Meter> {
    let was = change.was;
    let is = change.is;
    let entry = |index| is.entry(index).or(was.entry(index));
    let named = |first: u64, last: u64, subject: &Subject| {
        (first..=last)
            .rev()
            .filter_map(entry)
            .find(|own| Subject::of_entry(own) == *subject)
    };
    let counted = match told {
        Highlight::Vote { .. } | Highlight::Narrated(Caption::Elected { .. }, _) => {
            return Some(Meter::Votes(is.node));
        }
        Highlight::Narrated(Caption::Voted { candidate, .. }, _)
        | Highlight::SentVote(candidate) => {
            return Some(Meter::Votes(*candidate));
        }
        Highlight::Read(ReadStep::Checks(_)) => {
            return Some(Meter::Confirmations([is.node].into()));
        }
        Highlight::Read(ReadStep::Confirmed { by, .. }) => {
            return Some(Meter::Confirmations(Rc::clone(by)));
        }
        Highlight::Repeated(_) => entry(is.last_index()),
        Highlight::Counted(count) => entry(count.index),
        Highlight::Applied {
            entries,
            subject: Some(subject),
            ..
        } => named(*entries.start(), *entries.end(), subject),
        // What matters then is the entry that has been deleted, which no meter counts.
        Highlight::Received { replaces: true, .. } => None,
        Highlight::Received { entries, .. }
        | Highlight::Stored { entries, .. }
        | Highlight::Applied { entries, .. } => entry(*entries.end()),
        Highlight::Narrated(Caption::Proposed { subject, .. }, _) => {
            named(was.last_index() + 1, is.last_index(), subject)
        }
        Highlight::Narrated(Caption::Persisted { .. }, _) => entry(is.synced),
        Highlight::Narrated(Caption::Committed { .. }, _) => entry(is.commit),
        Highlight::Narrated(Caption::Applied { .. }, _) => {
            last_written(is, was.applied + 1, is.applied)
        }
        Highlight::Narrated(
            Caption::Program {
                event: ProgramEvent::Printed(output),
                ..
            },
            _,
        ) if output.outcome == Some(Outcome::Done) => entry(is.applied),
        Highlight::Decision if is.commit > was.commit => entry(is.commit),
        Highlight::Decision => {
            let (_, reply) = change.arrival().filter(|(_, packet)| {
                packet.kind == MessageKind::AppendResponse && !packet.reject
            })?;
            entry(reply.index.into())
        }
        _ => None,
    };
    counted.cloned().map(Meter::Entry)
}
