//! Where the app's steps stop. A phase begins with its movement, so its caption is best proved a little later, when its messages are on
//! their wires or its timers have nearly run out. That moment is its *still*.
//!
//! A step is a [`Phase`] that begins at such a still.

use glassraft_base::{Micros, NodeId};
use glassraft_run::Trace;
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent};

use super::details::{Flight, MIDWAY_PERCENT, NEARLY_PERCENT};
use super::phase::{Content, Phase, Rank};
use super::sequence::Phases;
use crate::story::stage::Stage;

/// How many events after the beginning of a phase are searched for its messages.
const MAX_SEARCHED: usize = 4_096;

impl Phases {
    /// The steps in their order. `trace` has the events from which the phases were read.
    pub fn steps<'a>(
        &'a self,
        trace: &'a Trace,
    ) -> impl DoubleEndedIterator<Item = PlannedStep<'a>> {
        let mut all = Vec::from_iter(
            self.all()
                .chain(self.details())
                .filter(|phase| phase.rank != Rank::Traffic),
        );
        all.sort_by_key(|phase| phase.at);
        // Of the phases of one instant, only the last can be seen.
        let mut seen = Vec::from_iter(
            all.chunk_by(|one, next| one.at == next.at)
                .filter_map(|same| same.last().copied()),
        );
        seen.dedup_by(|next, one| {
            matches!(one.content, Content::StandsInVain(_)) && one.content == next.content
        });
        let wanted = Vec::from_iter(
            (0..seen.len())
                .filter(|place| is_step(trace, &seen, *place))
                .map(|place| PlannedStep {
                    trace,
                    phase: seen[place],
                    end: seen.get(place + 1).map(|next| next.at),
                }),
        );
        wanted.into_iter()
    }
}

/// Whether the phase at this place adds enough to its neighbours to be a step.
fn is_step(trace: &Trace, phases: &[&Phase], place: usize) -> bool {
    let phase = phases[place];
    match phase.content {
        // A vote that only leads up to a split is shown together with the others.
        Content::Stop if phase.stage == Stage::Votes => phases
            .get(place + 1)
            .is_none_or(|next| !matches!(next.content, Content::Split(_))),
        // The next phase may begin while the first vote still waits for its disk, which leaves nothing to see.
        Content::Votes { candidate, .. }
            if phases
                .get(place + 1)
                .is_some_and(|next| !sends_vote(trace, phase, candidate, next.at)) =>
        {
            false
        }
        // If a rival interrupts the votes, they are shown afterwards.
        Content::Votes { .. } => {
            let mut later = phases[place + 1..].iter();
            let after_rivals = later.find(|other| !matches!(other.content, Content::Rival { .. }));
            after_rivals.is_none_or(|other| other.content != phase.content)
        }
        _ => true,
    }
}

/// Whether a vote for a candidate is sent between the beginning of a phase and a later time.
fn sends_vote(trace: &Trace, phase: &Phase, candidate: NodeId, end: Micros) -> bool {
    let later = trace
        .since(phase.event.unwrap_or(EventId(phase.events)))
        .take(MAX_SEARCHED);
    later
        .take_while(|(_, event)| event.at < end)
        .any(|(_, event)| match &event.kind {
            EventKind::Sent { packet, .. } => {
                packet.kind == MessageKind::VoteResponse && packet.to == candidate && !packet.reject
            }
            _ => false,
        })
}

/// A step whose still has yet to be looked up.
#[derive(Clone, Copy)]
pub struct PlannedStep<'a> {
    trace: &'a Trace,
    phase: &'a Phase,
    /// The time at which the next phase begins, if that is known.
    end: Option<Micros>,
}

impl PlannedStep<'_> {
    /// Whether the step's still may be later than this time.
    #[must_use]
    pub fn may_follow(self, at: Micros) -> bool {
        self.end.is_none_or(|end| end > at)
    }

    /// Whether the step's still may be earlier than this time.
    #[must_use]
    pub fn may_precede(self, at: Micros) -> bool {
        self.phase.at < at
    }

    /// The step at its still.
    #[must_use]
    pub fn at_still(self) -> Phase {
        let mut step = self.phase.clone();
        if let Some(end) = self.end {
            step.at = self
                .best_time(end)
                .map_or(step.at, |best| best.clamp(step.at, end - 1));
        }
        step.events = self.trace.count_until(step.at).max(step.events);
        if matches!(step.content, Content::Success(_)) && self.trace.system().has_raft_log() {
            // The stop's caption names the acknowledgement that has decided.
            step.content = Content::Stop;
            step.stage = Stage::Majority;
        }
        step
    }

    /// When the first of some candidates gives up, or else `end`. The raft crate's candidate does so once too many voters have refused it.
    fn end_of_candidacy(self, is_candidate: impl Fn(NodeId) -> bool, end: Micros) -> Micros {
        let gives_up = |event: &Event| matches!(event.kind, EventKind::Node { node, event: NodeEvent::Became { .. } } if is_candidate(node));
        let mut later = self
            .trace
            .since(EventId(self.phase.events))
            .take(MAX_SEARCHED);
        later
            .find(|(_, event)| gives_up(event))
            .map_or(end, |(_, event)| event.at.min(end))
    }

    /// The time at which the picture shows best what the caption says; `None` if that is the beginning of the phase.
    fn best_time(self, end: Micros) -> Option<Micros> {
        use MessageKind as M;
        let Phase {
            stage,
            content,
            rank,
            at,
            ..
        } = self.phase;
        let events = (self.phase.events..self.trace.len()).take(MAX_SEARCHED);
        let mut flights = events
            .filter_map(|id| Flight::ending_with(self.trace, EventId(id)))
            .filter(|flight| flight.sent_at < end && !flight.is_refusal);
        Some(match content {
            Content::Timers { .. } | Content::Patience(_) => at + (end - at) * NEARLY_PERCENT / 100,
            Content::Copies { leader, .. } => flights
                .find(|it| it.from == *leader && it.has_entries)?
                .at(MIDWAY_PERCENT),
            Content::Acknowledgements { leader, .. } => flights
                .find(|it| it.kind == M::AppendResponse && it.to == *leader && it.sent_at >= *at)?
                .at(NEARLY_PERCENT),
            Content::Votes { candidate, .. } => {
                let vote = flights.find(|it| it.kind == M::VoteResponse && it.to == *candidate)?;
                vote.at(NEARLY_PERCENT)
                    .min(self.end_of_candidacy(|node| node == *candidate, end) - 1)
            }
            Content::Split(ballots) => {
                let over = self.end_of_candidacy(|node| ballots.granted.contains_key(&node), end);
                flights
                    .take_while(|it| it.arrives_at < over)
                    .filter(|it| it.kind == M::VoteResponse)
                    .last()?
                    .arrives_at
            }
            Content::Stop | Content::Rival { .. }
                if *stage == Stage::Candidate && *rank != Rank::Action =>
            {
                let candidate = self.trace.get(self.phase.event?)?.node();
                flights
                    .find(|it| {
                        matches!(it.kind, M::VoteRequest | M::PreVoteRequest)
                            && it.from == candidate
                            && it.sent_at >= *at
                    })?
                    .at(MIDWAY_PERCENT)
            }
            _ => return None,
        })
    }
}
