//! A round of messages, in which one node asks all the others. Their answers share a phase.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_reasons::refusal;
use glassraft_run::{Frame, InFlightMessage, Trace};
use glassraft_world::{Event, EventId, MessageKind, Packet};

use super::phase::{Ballots, Content, Phase, arriving};
use crate::narration::{Refusal, Subject, Tally};
use crate::story::recorded_story::News;
use crate::story::stage::Stage;
use crate::story::story_event::StoryEvent;

/// The part of its way that the first message of a phase travels under the previous caption, in per cent.
const HEAD_START_PERCENT: u64 = 30;
/// The votes are told once the deciding one has travelled this far, in per cent, even if a slow node has yet to answer.
const DECIDING_VOTE_PERCENT: u64 = 75;
/// The whole way of a message, in per cent.
const ARRIVED_PERCENT: u64 = 100;

/// The replication of one entry, until its acknowledgements have been told.
#[derive(Debug)]
pub(super) struct Replication {
    pub(super) leader: NodeId,
    pub(super) index: u64,
    pub(super) subject: Subject,
    /// The last event in which a node has appended or stored the entry.
    pub(super) event: EventId,
    pub(super) has_told_copies: bool,
    /// Whether the write waits for a majority. If not, as in Redis, the round ends with the copies.
    pub(super) needs_majority: bool,
}

impl Replication {
    /// Whether no phase of this round is left: the leader is gone, or the entry is committed (in Redis, its copies have been told).
    pub(super) fn is_over(&self, frame: &Frame) -> bool {
        let leader = &frame.nodes[self.leader.index()];
        leader.role() != Some(Role::Leader)
            || if self.needs_majority {
                leader.commit >= self.index
            } else {
                self.has_told_copies
            }
    }

    /// The phase of the copies, or that of the acknowledgements once the copies have been told.
    pub(super) fn next_phase(&self, frame: &Frame) -> Option<Phase> {
        let phase = if self.has_told_copies {
            self.acknowledgements(frame)
        } else {
            self.copies(frame)
        };
        Some(Phase {
            event: Some(self.event),
            ..phase?
        })
    }

    /// The phase in which the entry travels to the followers; `None` while no message carries it.
    fn copies(&self, frame: &Frame) -> Option<Phase> {
        let copies = Flights::of(frame, |packet| {
            packet.from == self.leader
                && frame.carries(packet, self.index)
                && (packet.label == 0 || frame.nodes[packet.to.index()].leader == Some(self.leader))
        });
        let content = Content::Copies {
            leader: self.leader,
            subject: self.subject.clone(),
        };
        Some(Phase {
            expected_end: copies.time_at_progress(usize::MAX, ARRIVED_PERCENT),
            ..Phase::scheduled(
                Stage::Copies,
                content,
                copies.time_at_progress(1, HEAD_START_PERCENT)?,
                frame,
            )
        })
    }

    /// The phase in which the acknowledgements travel to the leader; `None` while none is under way.
    fn acknowledgements(&self, frame: &Frame) -> Option<Phase> {
        let configuration = &frame.node(self.leader)?.configuration;
        let replies = Flights::of(frame, |packet| {
            (packet.kind, packet.to, packet.reject)
                == (MessageKind::AppendResponse, self.leader, false)
                && frame.last_entry_in(packet) >= Some(self.index)
        });
        let of = configuration.voters.len();
        let quorum = configuration.outgoing.is_empty().then_some(Tally {
            count: of / 2 + 1,
            of,
        });
        let content = Content::Acknowledgements {
            leader: self.leader,
            quorum,
        };
        Some(Phase {
            expected_end: replies.time_at_progress(1, ARRIVED_PERCENT),
            ..Phase::scheduled(
                Stage::Majority,
                content,
                replies.time_at_progress(1, HEAD_START_PERCENT)?,
                frame,
            )
        })
    }
}

/// The election for one term, with the answers that have not been told yet.
#[derive(Debug, Default)]
pub(super) struct Election {
    pub(super) term: u64,
    pub(super) candidates: Vec<NodeId>,
    ballots: Ballots,
    /// The answer that explains most: the last refusal, or else the last vote.
    event: Option<EventId>,
    has_told_votes: bool,
}

impl Election {
    pub(super) fn new(term: u64) -> Self {
        Self {
            term,
            ..Self::default()
        }
    }

    /// Whether a candidate has won or has dropped out, or a voter has moved on, after which the votes are no longer worth a phase.
    pub(super) fn is_over(&self, frame: &Frame) -> bool {
        let mut candidates = self
            .candidates
            .iter()
            .map(|node| &frame.nodes[node.index()]);
        let mut voters = self
            .ballots
            .granted
            .values()
            .flatten()
            .map(|node| &frame.nodes[node.index()]);
        voters.any(|own| own.term != self.term || own.vote.is_none())
            || candidates.any(|own| (own.role(), own.term) != (Some(Role::Candidate), self.term))
    }

    /// Notes a vote for one of the candidates, or a refusal because the voter's log is more up-to-date.
    pub(super) fn observe(&mut self, trace: &Trace, news: &News<'_>, frame: &Frame) {
        let (ballots, voter) = (&mut self.ballots, &frame.nodes[news.node.index()]);
        let has_newer_log = || {
            let request = trace
                .get(news.event)
                .and_then(Event::message)
                .map(|message| message.packet);
            request.is_some_and(|asked| {
                (asked.kind, u64::from(asked.term)) == (MessageKind::VoteRequest, self.term)
                    && matches!(
                        refusal(voter, &asked),
                        Some(Refusal::LaterTerm { .. } | Refusal::MoreEntries(_))
                    )
            })
        };
        match *news.story_event {
            _ if voter.term != self.term => {}
            StoryEvent::Voted(candidate) if self.candidates.contains(&candidate) => {
                ballots
                    .granted
                    .entry(candidate)
                    .or_default()
                    .insert(news.node);
                // A vote that comes after the others have been told needs no phase of its own.
                if ballots.refused.is_empty() && !self.has_told_votes {
                    self.event = Some(news.event);
                }
            }
            StoryEvent::Denied(candidate)
                if self.candidates.contains(&candidate) && has_newer_log() =>
            {
                ballots
                    .refused
                    .entry(candidate)
                    .or_default()
                    .insert(news.node);
                self.event = Some(news.event);
            }
            _ => {}
        }
    }

    /// The answers so far, which count as told from now on.
    pub(super) fn take_ballots(&mut self) -> Ballots {
        (self.event, self.has_told_votes) = (None, true);
        std::mem::take(&mut self.ballots)
    }

    /// The phase of the votes, which begins once all requests have arrived, or once the deciding vote is about to arrive.
    pub(super) fn next_phase(&self, frame: &Frame) -> Option<Phase> {
        let event = self.event?;
        let candidate = frame.node(*self.candidates.first()?)?;
        // The candidate's own vote completes the majority.
        let needed = candidate.configuration.voters.len() / 2;
        let is_of_term =
            |packet: &Packet, kind| (packet.kind, u64::from(packet.term)) == (kind, self.term);
        let open_requests = Flights::of(frame, |packet| {
            is_of_term(packet, MessageKind::VoteRequest)
                && frame.nodes[packet.to.index()].term < self.term
        });
        let replies = Flights::of(frame, |packet| {
            is_of_term(packet, MessageKind::VoteResponse)
                && (!packet.reject || !self.ballots.refused.is_empty())
        });
        let latest = replies.time_at_progress(needed, DECIDING_VOTE_PERCENT)?;
        let at = if open_requests.0.is_empty() {
            frame.at
        } else {
            latest
        };
        Some(Phase {
            event: Some(event),
            expected_end: replies.time_at_progress(needed, ARRIVED_PERCENT),
            ..Phase::scheduled(
                Stage::Votes,
                Content::Votes(self.ballots.clone()),
                at,
                frame,
            )
        })
    }
}

/// Messages in the order of their arrival.
struct Flights<'a>(Vec<(Micros, &'a InFlightMessage)>);

impl<'a> Flights<'a> {
    fn of(frame: &'a Frame, is_wanted: impl Fn(&Packet) -> bool) -> Self {
        let mut flights =
            Vec::from_iter(arriving(frame).filter(|(_, flight)| is_wanted(&flight.packet)));
        flights.sort_by_key(|(at, _)| *at);
        Self(flights)
    }

    /// When the last of the first `count` messages has travelled this part of its way.
    fn time_at_progress(&self, count: usize, per_cent: u64) -> Option<Micros> {
        let (arrival, flight) = self.0.iter().take(count).next_back()?;
        Some(flight.sent_at + (arrival - flight.sent_at) * per_cent / 100)
    }
}
