//! The steps that lie within a phase. A class that steps wants to count each vote, and to see a message before its effect, whereas a
//! run that plays would only be held up by their captions.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{Frame, Trace};
use glassraft_world::{EventId, EventKind, MessageKind};

use super::phase::{Conflict, Content, Phase, Rank};
use crate::fact::Fact;
use crate::quorum::{has_quorum, working_leader};
use crate::story::recorded_story::News;
use crate::story::stage::Stage;
use crate::story::story_event::StoryEvent;

/// How far a message has come when a step shows it in the middle of its wire, and when it shows it about to arrive, in per cent.
pub(super) const MIDWAY_PERCENT: u64 = 55;
pub(super) const NEARLY_PERCENT: u64 = 85;

/// A message that has been delivered.
#[derive(Clone, Copy)]
pub(super) struct Flight {
    pub(super) kind: MessageKind,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) has_entries: bool,
    pub(super) is_refusal: bool,
    pub(super) sent_at: Micros,
    pub(super) arrives_at: Micros,
}

impl Flight {
    /// The message that arrives in an event.
    pub(super) fn ending_with(trace: &Trace, id: EventId) -> Option<Self> {
        let event = trace.get(id)?;
        let EventKind::Delivered { sent, packet, .. } = event.kind else {
            return None;
        };
        Some(Self {
            kind: packet.kind,
            from: packet.from,
            to: packet.to,
            has_entries: packet.entries > 0,
            is_refusal: packet.reject,
            sent_at: trace.get(sent)?.at,
            arrives_at: event.at,
        })
    }

    /// The time at which the message has come this far.
    pub(super) fn at(self, percent: u64) -> Micros {
        self.sent_at + (self.arrives_at - self.sent_at) * percent / 100
    }
}

/// The step at an acknowledgement or a vote that is counted during the `last` phase, and that decides nothing yet.
pub(super) fn count(last: &Phase, step: &[News<'_>], frame: &Frame) -> Option<Phase> {
    let is_counted = |news: &&News<'_>| match (&last.content, news.story_event) {
        (Content::Acknowledgements { leader, .. }, StoryEvent::Acknowledged) => {
            let own = &frame.nodes[leader.index()];
            !news.is_after_decision && own.configuration.is_voter(news.node)
        }
        (Content::Votes { candidate, .. }, StoryEvent::Counted(receiver)) => {
            receiver == candidate && frame.nodes[candidate.index()].role() == Some(Role::Candidate)
        }
        _ => false,
    };
    let counted = step.iter().find(is_counted)?;
    Some(Phase {
        stage: last.stage,
        content: Content::Stop,
        rank: Rank::Detail,
        events: frame.events,
        at: frame.at,
        event: Some(counted.event),
    })
}

/// What the class has to see before it can understand the next event after a frame, if that replaces entries or installs a snapshot.
pub(super) fn cause_of_repair(
    trace: &Trace,
    node: NodeId,
    fact: &Fact<'_>,
    before: &Frame,
) -> Option<Content> {
    if !matches!(
        fact,
        Fact::Appended { replaces: true, .. } | Fact::Installed(_)
    ) || !trace.system().has_raft_log()
    {
        return None;
    }
    let flight = Flight::ending_with(trace, trace.trigger(EventId(before.events)))?;
    let leader = flight.from;
    let Fact::Appended {
        entries: [first, ..],
        ..
    } = fact
    else {
        return (flight.kind == MessageKind::Snapshot)
            .then_some(Content::Snapshot { leader, node });
    };
    let index = first.index();
    let term = before.node(node)?.entry(index)?.term();
    let leaders_term = before.node(leader)?.entry(index)?.term();
    (term != leaders_term).then_some(Content::Conflict(Conflict {
        index,
        node,
        term,
        leader,
        leaders_term,
    }))
}

/// The step that shows the message which sets off the `next` phase while it is still under way.
pub(super) fn lead_in(
    trace: &Trace,
    last: &Phase,
    next: &Phase,
    cause: Option<Content>,
) -> Option<Phase> {
    let flight = Flight::ending_with(trace, trace.trigger(next.event?))?;
    let step = |stage, content, percent, event| {
        // A message may have left before the last phase began, as it does for a node that has just restarted.
        let rest = Flight {
            sent_at: flight.sent_at.max(last.at).min(flight.arrives_at),
            ..flight
        };
        let at = rest.at(percent).max(last.at + 1);
        (at < next.at).then(|| Phase {
            stage,
            content,
            rank: Rank::Detail,
            events: trace.count_until(at),
            at,
            event,
        })
    };
    match (&last.content, &next.content, cause) {
        (.., Some(conflict @ Content::Conflict(_))) => {
            step(Stage::Repair, conflict, NEARLY_PERCENT, None)
        }
        (.., Some(snapshot)) => step(Stage::Repair, snapshot, MIDWAY_PERCENT, None),
        (Content::Success(committed), Content::Catalogs(applied), None)
            if committed == applied && flight.sent_at >= last.at =>
        {
            step(
                Stage::Answer,
                Content::News(applied.clone()),
                MIDWAY_PERCENT,
                last.event,
            )
        }
        _ => None,
    }
}

/// Finds that a leader without a majority still runs beside its successor.
pub(super) fn two_leaders(frame: &Frame) -> Option<Content> {
    let leaders = frame
        .nodes
        .iter()
        .filter(|own| own.role() == Some(Role::Leader));
    if leaders.count() != 2 {
        return None;
    }
    let new = working_leader(frame)?;
    let old = frame.nodes.iter().find(|own| {
        own.role() == Some(Role::Leader) && own.term < new.term && !has_quorum(frame, own.node)
    })?;
    Some(Content::TwoLeaders {
        old: old.node,
        new: new.node,
    })
}
