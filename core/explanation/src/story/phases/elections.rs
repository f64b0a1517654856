//! The phases of Raft's elections, and which of them turn out to matter.
//!
//! Everything that happens in an election is offered a phase at first. When a candidate wins, the phases that had no bearing on that
//! are withdrawn. When an election fails that was not the first, its phases merge with those of the other repetitions.

use std::collections::{BTreeSet, VecDeque};

use glassraft_base::{NodeId, Role};
use glassraft_reasons::refusal;
use glassraft_reasons::split_vote;
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, MessageKind};

use super::phase::{Ballots, Content, Phase, Rank, quorum_of};
use super::step::{Offer, Shared};
use crate::narration::Refusal;
use crate::quorum::{has_quorum, with_quorum};

use crate::story::recorded_story::News;
use crate::story::stage::Stage;
use crate::story::story_event::StoryEvent;

/// The elections since the last victory.
#[derive(Clone, Debug, Default)]
pub(super) struct Elections {
    /// The latest term for which a node with a quorum has stood.
    term: u64,
    /// The candidates for that term, in the order in which they have stood.
    candidates: Vec<NodeId>,
    /// The events in which a voter has ignored or refused one of them, each with that candidate.
    setbacks: Vec<(EventId, NodeId)>,
    /// Whether their votes are split, after which nothing in that term matters any more.
    is_split: bool,
    /// Whether there has been an election since the user's last action.
    has_tried: bool,
    /// The first candidacy of the second election since that action.
    first_retry: Option<EventId>,
    /// The candidacies that the latest victory has withdrawn. A class that steps still sees such a rival, so they remain steps.
    pub(super) idle_rivals: Vec<Phase>,
}

impl Elections {
    /// Has the next election told in full, because the user's action may have changed how it goes.
    pub(super) fn note_action(&mut self) {
        self.has_tried = false;
        self.first_retry = None;
        self.is_split = false;
    }

    /// Chooses the phase for the news of an election, for which `offer` is the usual one, and revises the phases that have `begun`.
    pub(super) fn follow(
        &mut self,
        trace: &Trace,
        news: &News<'_>,
        offer: Option<Offer>,
        begun: &mut VecDeque<Phase>,
        frame: &Frame,
    ) -> Option<Offer> {
        let last_stage = begun.back().map(|last| last.stage);
        let of_votes = |content| Offer::new(Stage::Votes, Rank::Detail, news.event).saying(content);
        let term = frame.node(news.node)?.term;
        let is_standing = |node: NodeId| {
            let own = frame.node(node);
            own.is_some_and(|it| it.role() == Some(Role::Candidate) && it.term == term)
        };
        match *news.story_event {
            // A candidate that cannot win must not interrupt the story of the majority.
            StoryEvent::Stood(_) | StoryEvent::Polled if !has_quorum(frame, news.node) => {
                let is_only_story =
                    with_quorum(frame).is_empty() || last_stage == Some(Stage::Rest);
                if is_only_story { offer } else { None }
            }
            StoryEvent::Stood(_)
            | StoryEvent::Voted(_)
            | StoryEvent::Denied(_)
            | StoryEvent::Ignored(_)
                if self.is_split && term == self.term =>
            {
                None
            }
            StoryEvent::Stood(_) if term > self.term => {
                self.begin(term, news, begun);
                offer
            }
            StoryEvent::Stood(_) if term == self.term => {
                let node = news.node;
                let has_rival = self.candidates.iter().any(|other| is_standing(*other));
                self.candidates.push(node);
                let content = if has_rival {
                    Content::Rival { node, term }
                } else {
                    Content::Stop
                };
                Some(offer?.saying(content))
            }
            StoryEvent::Voted(candidate)
                if is_standing(candidate) && has_quorum(frame, candidate) =>
            {
                let is_first_vote = voters_for(candidate, term, frame).len() == 1;
                let quorum = quorum_of(frame.node(candidate)?);
                (is_first_vote || last_stage == Some(Stage::Candidate))
                    .then(|| of_votes(Content::Votes { candidate, quorum }))
            }
            StoryEvent::Denied(candidate)
                if self.has_candidate(candidate) && self.is_refused_for_log(trace, news, frame) =>
            {
                self.setbacks.push((news.event, candidate));
                let voter = news.node;
                Some(of_votes(Content::Refusal { voter, candidate }).shared(Shared::Refusing))
            }
            StoryEvent::Ignored(candidate) if self.has_candidate(candidate) => {
                self.setbacks.push((news.event, candidate));
                offer
            }
            StoryEvent::Split(split) if split == self.term => {
                self.is_split = true;
                Some(offer?.saying(Content::Split(self.ballots(news.node, frame)?)))
            }
            StoryEvent::Split(_) => None,
            StoryEvent::Elected(winner) => {
                self.end(winner, begun, frame);
                offer
            }
            StoryEvent::Won => {
                self.end(news.node, begun, frame);
                offer
            }
            _ => offer,
        }
    }

    fn has_candidate(&self, node: NodeId) -> bool {
        self.candidates.contains(&node)
    }

    /// Begins the election for a new term, so the one before has failed if there was one.
    fn begin(&mut self, term: u64, news: &News<'_>, begun: &mut VecDeque<Phase>) {
        match self.first_retry {
            Some(first) => merge_retries(begun, first),
            None if self.has_tried => self.first_retry = Some(news.event),
            None => self.has_tried = true,
        }
        self.term = term;
        self.candidates = vec![news.node];
        self.setbacks.clear();
        self.is_split = false;
    }

    /// Withdraws the phases that have not mattered for a victory: the winner's setbacks, and all about a rival who has got no vote.
    fn end(&mut self, winner: NodeId, begun: &mut VecDeque<Phase>, frame: &Frame) {
        let is_idle_rival = |node: NodeId| {
            node != winner
                && self.candidates.first() != Some(&node)
                && voters_for(node, self.term, frame).is_empty()
        };
        let mut idle_rivals = Vec::new();
        begun.retain(|phase| {
            if let Content::Rival { node, term } = phase.content
                && term == self.term
                && is_idle_rival(node)
            {
                idle_rivals.push(phase.clone());
                return false;
            }
            let setback = self
                .setbacks
                .iter()
                .find(|(event, _)| phase.event == Some(*event));
            setback.is_none_or(|(_, node)| *node != winner && !is_idle_rival(*node))
        });
        // A latecomer who stands in the winner's term does not begin another election.
        *self = Self {
            term: frame.nodes[winner.index()].term,
            idle_rivals,
            ..Self::default()
        };
    }

    /// How the votes are split, now that `voter` has cast the last one that counts.
    fn ballots(&self, voter: NodeId, frame: &Frame) -> Option<Ballots> {
        let candidates = split_vote(frame, self.term)?.into_iter();
        let has_stood = frame.node(voter)?.vote == Some(voter);
        Some(Ballots {
            granted: candidates
                .map(|candidate| (candidate, voters_for(candidate, self.term, frame)))
                .collect(),
            latecomer: has_stood.then_some((voter, self.term)),
        })
    }

    /// Whether a voter has denied its vote in the latest term because its own log is more up-to-date.
    fn is_refused_for_log(&self, trace: &Trace, news: &News<'_>, frame: &Frame) -> bool {
        let Some(request) = trace.get(news.event).and_then(Event::message) else {
            return false;
        };
        let request = request.packet;
        let voter = &frame.nodes[news.node.index()];
        request.kind == MessageKind::VoteRequest
            && u64::from(request.term) == self.term
            && voter.term == self.term
            && frame.nodes[request.from.index()].role() == Some(Role::Candidate)
            && matches!(
                refusal(voter, &request),
                Some(Refusal::LaterTerm { .. } | Refusal::MoreEntries(_))
            )
    }
}

/// What it offers that `node` stands for election in the next event after a frame, if it cannot win and the `last` phase tells its
/// previous candidacy. The story lists only the first of such candidacies, but the caption must not go on naming an old term.
pub(super) fn repeated_candidacy(
    trace: &Trace,
    node: NodeId,
    last: &Phase,
    before: &Frame,
) -> Option<Offer> {
    let told = trace.get(last.event?)?;
    let is_repeated =
        (last.stage, &last.content, told.node()) == (Stage::Candidate, &Content::Stop, node);
    let offer = Offer::new(Stage::Candidate, Rank::Detail, EventId(before.events));
    (is_repeated && !has_quorum(before, node)).then(|| offer.saying(Content::StandsInVain(node)))
}

/// The other nodes that have voted for a candidate in a term.
fn voters_for(candidate: NodeId, term: u64, frame: &Frame) -> BTreeSet<NodeId> {
    let others = frame.nodes.iter().filter(|own| own.node != candidate);
    others
        .filter(|own| own.term == term && own.vote == Some(candidate))
        .map(|own| own.node)
        .collect()
}

/// Replaces the phases of all elections from the candidacy `first` on with a single one.
fn merge_retries(begun: &mut VecDeque<Phase>, first: EventId) {
    let mut is_first = true;
    begun.retain_mut(|phase| {
        let is_retry = phase.events > first.0
            && phase.rank == Rank::Detail
            && matches!(phase.stage, Stage::Timers | Stage::Candidate | Stage::Votes);
        if !is_retry {
            return true;
        }
        phase.content = Content::Retries;
        std::mem::take(&mut is_first)
    });
}
