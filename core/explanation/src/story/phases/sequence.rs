//! The phases of one run, in their order.

use std::collections::VecDeque;
use std::mem::take;

use glassraft_base::{Micros, RequestId};
use glassraft_run::{Frame, Trace};
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, SystemKind};

use super::details;
use super::elections::{Elections, repeated_candidacy};
use super::phase::{Content, Phase, Rank};
use super::replication::Replication;
use super::series::Series;
use super::silence;
use super::step::{Offer, Shared};
use crate::fact::{Fact, sets_timeouts};
use crate::outcome::is_at_rest;
use crate::story::milestones::notable;
use crate::story::recorded_story::News;
use crate::story::stage::Stage;
use crate::story::story_event::{StoryEvent, Topic};

/// How many phases are kept. The oldest are dropped.
const MAX_PHASES: usize = 4_096;
/// The least time from any phase to a sample of the simulated clients' writes, in µs.
const TRAFFIC_INTERVAL_US: Micros = 4_000_000;

/// The phases among the events that have been read.
#[derive(Clone, Debug)]
pub struct Phases {
    system: SystemKind,
    begun: VecDeque<Phase>,
    /// The phase that begins next, unless an event comes first.
    scheduled: Option<Phase>,
    /// The steps within the phases.
    details: VecDeque<Phase>,
    /// What has to be seen before the present step of the world, because that repairs a log.
    cause_of_repair: Option<Content>,
    /// The two leaders at the end of the last step of the world.
    two_leaders: Option<Content>,
    /// What the events of the present step have offered.
    offers: Vec<Offer>,
    /// What has been told since the user's last action, or since the last election.
    shared: Vec<Shared>,
    /// The first event of the request that is told in detail. Of earlier ones, only the results are told.
    followed: Option<EventId>,
    /// The user's latest client.
    client: Option<RequestId>,
    replication: Option<Replication>,
    elections: Elections,
    series: Series,
    /// Whether the present wait for a leader has had its phase.
    has_told_timers: bool,
    has_set_timeouts: bool,
    /// Whether the cluster may have changed since it was last found at rest.
    has_changed: bool,
}

impl Phases {
    pub(in crate::story) fn new(system: SystemKind) -> Self {
        Self {
            system,
            begun: VecDeque::new(),
            scheduled: None,
            details: VecDeque::new(),
            cause_of_repair: None,
            two_leaders: None,
            offers: Vec::new(),
            shared: Vec::new(),
            followed: None,
            client: None,
            replication: None,
            elections: Elections::default(),
            series: Series::default(),
            has_told_timers: false,
            has_set_timeouts: false,
            has_changed: false,
        }
    }

    /// The phases that have begun by the moment that `events` and `now` name, the latest first.
    pub fn until(&self, events: u64, now: Micros) -> impl Iterator<Item = &Phase> {
        let count = self
            .begun
            .partition_point(|phase| phase.has_begun(events, now));
        let scheduled = self
            .scheduled
            .iter()
            .filter(move |phase| phase.has_begun(events, now));
        scheduled.chain(self.begun.range(..count).rev())
    }

    /// The phases that are known to begin after the moment that `events` and `now` name, the earliest first.
    pub fn after(&self, events: u64, now: Micros) -> impl Iterator<Item = &Phase> {
        let count = self
            .begun
            .partition_point(|phase| phase.has_begun(events, now));
        let scheduled = self
            .scheduled
            .iter()
            .filter(move |phase| !phase.has_begun(events, now));
        self.begun.range(count..).chain(scheduled)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Phase> {
        self.begun.iter().chain(&self.scheduled)
    }

    pub(super) fn details(&self) -> impl Iterator<Item = &Phase> {
        self.details.iter()
    }

    /// Whether further phases are due after the events that have been read, because the cluster has not come to rest. Simulated clients
    /// never let it rest, so nothing counts as due among them.
    pub(in crate::story) fn is_under_way(&self, frame: &Frame) -> bool {
        self.scheduled.is_some() || self.has_changed && frame.workload.clients == 0
    }

    /// Begins the scheduled phase if its time has come, and collects the phases that the next event after a frame offers.
    pub(in crate::story) fn prepare(
        &mut self,
        trace: &Trace,
        event: &Event,
        fact: &Fact<'_>,
        is_by_user: bool,
        before: &Frame,
    ) {
        if let Some(phase) = self.scheduled.take().filter(|phase| phase.at <= event.at) {
            self.begin(phase);
        }
        self.series.observe(fact, is_by_user, event.at);
        if let Some(cause) = details::cause_of_repair(trace, event.node(), fact, before) {
            self.cause_of_repair = Some(cause);
        }
        if is_by_user && event.is_first_of_step() {
            self.elections.note_action();
        }
        match (fact, &event.kind) {
            (_, EventKind::Requested { id, .. } | EventKind::Program { id, .. }) if is_by_user => {
                self.client = Some(*id);
            }
            (Fact::Answered { client, .. }, _) if self.client == Some(*client) => {
                self.offers.push(Offer::new(
                    Stage::Answer,
                    Rank::Result,
                    EventId(before.events),
                ));
            }
            (Fact::Acted(action), _) => self.has_set_timeouts |= sets_timeouts(action),
            (_, EventKind::Node { event: inner, .. }) => {
                self.has_changed |=
                    !matches!(inner, NodeEvent::TimerReset { .. } | NodeEvent::TimedOut(_));
            }
            _ => {}
        }
        // While an outcome is awaited, a phase of rest has no caption, so that of the phase before it is still shown.
        if let Fact::Stood { .. } = fact
            && let Some(last) = self.begun.iter().rfind(|own| own.stage != Stage::Rest)
            && self.system.has_raft_log()
            && before.changed_rules().is_empty()
        {
            self.offers
                .extend(repeated_candidacy(trace, event.node(), last, before));
        }
        for (node, milestone) in notable(event, before) {
            self.offers
                .push(Offer::of_milestone(node, milestone, EventId(before.events)));
        }
        self.offers
            .extend(Offer::of_fact(trace, event, fact, before));
    }

    /// Makes sure that the step with this event has a phase, because the last outcome no longer holds.
    pub(in crate::story) fn follow_outcome(&mut self, event: EventId) {
        self.offers
            .insert(0, Offer::new(Stage::Incident, Rank::Result, event));
    }

    /// Begins the most important phase that a step has offered, and schedules the next. `frame` is the end of the step, and `action` is
    /// its first event, if the user has set it off.
    pub(in crate::story) fn end_step(
        &mut self,
        trace: &Trace,
        step: &[News<'_>],
        action: Option<EventId>,
        frame: &Frame,
    ) {
        for news in step {
            self.collect_offers(trace, news, step, action.is_some(), frame);
        }
        let mut offers = take(&mut self.offers);
        self.replication.take_if(|round| round.is_over(frame));
        if let Some(round) = &mut self.replication {
            round.has_told_copies &= !round.has_lost_all_copies(frame);
            offers.extend(round.acknowledgements(frame));
        }
        if self.series.is_under_way() {
            if action.is_some() {
                offers.clear();
            }
            let later = step.iter().filter(|news| Some(news.story) > self.followed);
            self.series.condense(&mut offers, later, frame.at);
        }
        offers.retain(|offer| {
            offer
                .shared
                .is_none_or(|shared| !self.shared.contains(&shared))
        });
        self.shared
            .extend(offers.iter().filter_map(|offer| offer.shared));
        let best = offers
            .into_iter()
            .max_by_key(|offer| (offer.rank, offer.content != Content::Stop));
        let chosen = match action {
            Some(first) if !self.series.is_under_way() => {
                self.offer_of_action(trace, first, best, step)
            }
            _ => best.filter(|offer| self.may_follow_last_phase(offer, frame)),
        };
        let next = chosen.map(|offer| Phase {
            at: self.beginning(&offer, frame),
            stage: offer.stage,
            content: offer.content,
            rank: offer.rank,
            events: frame.events,
            event: Some(offer.event),
        });
        self.add_details(trace, step, next.as_ref(), frame);
        // Nothing is known about the stories of a student's program.
        if let Some(phase) = next
            && self.system != SystemKind::Maelstrom
        {
            self.begin(phase);
        }
        self.schedule(frame);
    }

    /// Adds the steps that lie within the last phase, given the phase that begins `next` with the present step of the world.
    fn add_details(
        &mut self,
        trace: &Trace,
        step: &[News<'_>],
        next: Option<&Phase>,
        frame: &Frame,
    ) {
        let cause = self.cause_of_repair.take();
        let two_leaders = self.two_leaders.take();
        let Some(last) = self.begun.back() else {
            return;
        };
        if !frame.changed_rules().is_empty() {
            return;
        }
        let detail = match (next, two_leaders) {
            // The last moment with two leaders shows most: by then, each may have a write of its own.
            (Some(phase), Some(content))
                if phase.stage == Stage::Incident && phase.at > last.at + 1 =>
            {
                Some(Phase {
                    stage: last.stage,
                    content,
                    rank: Rank::Detail,
                    events: trace.count_until(phase.at - 1),
                    at: phase.at - 1,
                    event: None,
                })
            }
            (Some(phase), _) => details::lead_in(trace, last, phase, cause),
            (None, _) => details::count(last, step, frame),
        };
        self.details.extend(take(&mut self.elections.idle_rivals));
        self.details.extend(detail);
        self.details
            .drain(..self.details.len().saturating_sub(MAX_PHASES));
        if self.system.has_raft_log() {
            self.two_leaders = details::two_leaders(frame);
        }
    }

    /// Collects the phase that the news of a story offers. Only one request at a time is told in detail.
    fn collect_offers(
        &mut self,
        trace: &Trace,
        news: &News<'_>,
        step: &[News<'_>],
        is_by_user: bool,
        frame: &Frame,
    ) {
        let is_raft = self.system.has_raft_log() && frame.changed_rules().is_empty();
        let offer = Offer::of_news(news, step, self.system, frame);
        match news.topic {
            Topic::Election if is_raft => {
                let told = self
                    .elections
                    .follow(trace, news, offer, &mut self.begun, frame);
                self.offers.extend(told);
            }
            Topic::Election | Topic::Recovery(_) => self.offers.extend(offer),
            // Autopilot's milestones tell each of its changes in a single phase.
            Topic::Members(_) if self.system == SystemKind::Consul => {}
            Topic::Write(..) | Topic::Read(_) | Topic::Members(_) => {
                let is_busy = frame.workload.clients > 0;
                let is_new = news.event == news.story && !self.series.is_under_way();
                if is_new && (is_by_user || !is_busy) {
                    self.followed = Some(news.story);
                    self.replication = None;
                }
                if self.followed == Some(news.story) {
                    self.follow_replication(news, frame);
                    self.offers.extend(offer);
                } else if !is_busy {
                    self.offers
                        .extend(offer.filter(|it| it.rank > Rank::Detail));
                } else if news.story_event.is_decision()
                    && self
                        .begun
                        .back()
                        .is_none_or(|last| frame.at >= last.at + TRAFFIC_INTERVAL_US)
                {
                    self.offers.push(Offer {
                        content: Content::Caption,
                        ..Offer::new(Stage::Majority, Rank::Traffic, news.event)
                    });
                }
                self.replication
                    .take_if(|_| !frame.changed_rules().is_empty());
            }
        }
    }

    /// Keeps track of the entry that is told in detail, from when its leader appends it.
    fn follow_replication(&mut self, news: &News<'_>, frame: &Frame) {
        match (news.topic, news.story_event, &mut self.replication) {
            (
                Topic::Write(subject, _) | Topic::Members(subject),
                first @ (StoryEvent::Appended(_) | StoryEvent::ExecutedFirst),
                round,
            ) => {
                *round = Some(Replication {
                    leader: news.node,
                    index: match first {
                        StoryEvent::Appended(index) => *index,
                        _ => frame.nodes[news.node.index()].last_index(),
                    },
                    needs_majority: self.system != SystemKind::Redis,
                    subject: subject.clone(),
                    event: news.event,
                    has_told_copies: false,
                });
            }
            (_, StoryEvent::Stored, Some(round)) if news.node != round.leader => {
                round.event = news.event;
            }
            _ => {}
        }
    }

    /// The time at which an offered phase begins with the last step of a frame. The console sends a waiting request at the very instant
    /// at which the one before it has its answer, so the new phase leaves that instant to the answer.
    fn beginning(&self, offer: &Offer, frame: &Frame) -> Micros {
        let Some(last) = self.begun.back() else {
            return frame.at;
        };
        let is_request = offer.rank == Rank::Action && offer.stage == Stage::Request;
        let follows_answer =
            is_request && last.stage == Stage::Answer || offer.content == Content::Series;
        if follows_answer && last.at == frame.at {
            frame.at + 1
        } else {
            frame.at.max(last.at)
        }
    }

    /// Whether an offer may end the last phase. What follows from an action or a membership change at the same instant would
    /// take its place before it is seen.
    fn may_follow_last_phase(&self, offer: &Offer, frame: &Frame) -> bool {
        offer.stage == Stage::Request
            || self.begun.back().is_none_or(|last| {
                last.at < frame.at
                    || (last.stage, offer.stage) == (Stage::Request, Stage::Answer)
                    || last.rank <= offer.rank && last.stage != Stage::Members
            })
    }

    /// The phase of the user's action, which takes its stage from the `best` offer of its step.
    fn offer_of_action(
        &self,
        trace: &Trace,
        first: EventId,
        best: Option<Offer>,
        step: &[News<'_>],
    ) -> Option<Offer> {
        let event = trace.get(first)?;
        // A new member is put on its side of a partition as it starts.
        let is_placement = matches!(&event.kind, EventKind::Acted { action, .. } if matches!(**action, Action::Link { .. }))
            && self.begun.back().is_some_and(|last| {
                last.at == event.at
                    && last.rank < Rank::Action
                    && matches!(last.stage, Stage::Members | Stage::Restart)
            });
        let stage = match best {
            _ if is_placement => return None,
            Some(
                offer @ Offer {
                    content: Content::Request { .. },
                    ..
                },
            ) => {
                return Some(Offer {
                    rank: Rank::Action,
                    ..offer
                });
            }
            _ if step
                .iter()
                .any(|news| *news.story_event == StoryEvent::Asked) =>
            {
                Stage::Request
            }
            other => other.map_or(Stage::Incident, |offer| offer.stage),
        };
        Some(Offer::new(stage, Rank::Action, first))
    }

    /// Adds a phase to those that have begun, and notes what it tells, so that this is not told again.
    fn begin(&mut self, phase: Phase) {
        match (&phase.content, &mut self.replication) {
            (Content::Copies { .. }, Some(round)) => round.has_told_copies = true,
            (Content::Acknowledgements { .. }, round) => *round = None,
            (Content::Timers { .. } | Content::Patience(_), _) => self.has_told_timers = true,
            _ => {}
        }
        if phase.rank == Rank::Action || phase.stage == Stage::Winner && self.system.has_raft_log()
        {
            self.shared.clear();
            self.has_told_timers &= phase.stage == Stage::Request;
        }
        if self.begun.len() == MAX_PHASES {
            self.begun.pop_front();
        }
        self.has_changed = true;
        self.series.note_phase(&phase);
        self.begun.push_back(phase);
    }

    /// Chooses the phase that begins next unless an event comes first: that of the copies, of a wait for a leader, or of rest.
    fn schedule(&mut self, frame: &Frame) {
        let Some(last) = self.begun.back() else {
            return;
        };
        let copies = self
            .replication
            .as_ref()
            .and_then(|round| round.copies(frame));
        let mut next = Vec::from_iter(copies);
        if !self.has_told_timers
            && self.system.has_raft_log()
            && frame.changed_rules().is_empty()
            && frame.raft_settings().timers()
        {
            next.extend(silence::timers(frame, last.at, !self.has_set_timeouts));
        }
        if !self.has_told_timers && !self.system.has_raft_log() {
            next.extend(silence::patience(frame, last.at));
        }
        if next.is_empty() && self.has_changed && is_at_rest(self.system, frame) {
            next.extend(silence::rest(frame, self.system, last));
            self.has_changed = !next.is_empty();
        }
        self.scheduled = next.into_iter().min_by_key(|phase| phase.at);
    }
}
