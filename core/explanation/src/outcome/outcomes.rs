//! The episodes of a run, and which outcome holds at a moment.

use std::collections::VecDeque;
use std::mem::take;
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::{Change, Micros, NodeOptions};
use glassraft_reasons::Moment;
use glassraft_run::{Frame, KeyIndex, Run, Trace};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, SystemKind};

use super::consul::{is_autopilot_settled, is_gossip_settled};
use super::episode::Episode;
use super::finding::{Finding, Outcome};
use super::handover::Handover;
use super::leadership::Leadership;
use super::ledger::Ledger;
use super::redis_writes::RedisWrites;
use super::requests::Requests;
use super::standing::{Catalogs, Leader, Standing};
use super::summary::Summary;
use crate::fact::Fact;
use crate::quorum::has_pre_vote;
use crate::stop::Tampered;

/// How many outcomes are kept, and how many stretches that a step passes over. The oldest are dropped.
const MAX_KEPT: usize = 1_024;

/// How far the latest episode has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// The user has not acted yet, or outcomes cannot be told.
    Idle,
    Open,
    /// The episode has an outcome, but may still come to rest.
    Overdue,
    Ended,
}

/// The outcomes of one run. Later events change one in only two cases. An action at the very instant at which an episode ends
/// continues that episode, and a leader that lasts ends the provisional outcome "no lasting leader" as of its candidacy.
#[derive(Clone, Debug)]
pub struct Outcomes {
    /// The options of the run's nodes; `None` for a student's program, which has no outcomes.
    options: Option<NodeOptions>,
    has_autopilot: bool,
    stage: Stage,
    episode: Episode,
    leadership: Leadership,
    requests: Requests,
    redis_writes: RedisWrites,
    ledger: Ledger,
    /// The latest transfer of the leadership that the user has ordered.
    handover: Option<Handover>,
    /// The outcomes so far, each with the number of events after which it no longer holds.
    told: VecDeque<(Rc<Outcome>, u64)>,
    /// The first event of the present step, and whether the step has had anything but routine messages and timers.
    step: u64,
    has_news: bool,
    repair: Repair,
}

/// Tracks the steps that can be skipped after a partition has healed. Dozens of stops can lie before the one that matters, at which a lost
/// write is deleted.
#[derive(Clone, Debug, Default)]
struct Repair {
    is_under_way: bool,
    /// Whether the present step is worth showing on the way.
    is_milestone: bool,
    /// The events of the steps that are not worth showing on the way.
    detours: VecDeque<Range<u64>>,
}

impl Outcomes {
    pub(crate) fn new(run: &Run, oldest: &Frame) -> Self {
        let mut leadership = Leadership::new(run.setup().system);
        leadership.update(oldest);
        let setup = run.setup();
        let mut requests = Requests::default();
        requests.is_unsound = is_unsound(oldest);
        Self {
            options: (setup.system != SystemKind::Maelstrom).then(|| setup.options.clone()),
            has_autopilot: setup.behaviour.has(Change::ConsulAutopilot),
            stage: Stage::Idle,
            episode: Episode::default(),
            leadership,
            requests,
            redis_writes: RedisWrites::default(),
            ledger: Ledger::default(),
            handover: None,
            told: VecDeque::new(),
            step: 0,
            has_news: false,
            repair: Repair::default(),
        }
    }

    /// The outcome that holds at a time, after this many events.
    #[must_use]
    pub fn at(&self, events: u64, now: Micros) -> Option<&Rc<Outcome>> {
        let (outcome, until) = self.told.iter().rfind(|(outcome, _)| outcome.at <= now)?;
        (outcome.events..=*until)
            .contains(&events)
            .then_some(outcome)
    }

    /// Where things stand in a frame whose events have been read; `None` for a student's program. `keys` is kept between calls, so
    /// that only the keys which have changed are compared.
    #[must_use]
    pub fn standing(&self, run: &Run, frame: &Frame, keys: &mut KeyIndex) -> Option<Standing> {
        self.options.as_ref()?;
        let leader = if self.has_usual_rules(frame) {
            Leader::of(Moment {
                frame,
                now: frame.at,
                ..Moment::of(run)
            })
        } else {
            Leader::Unknown
        };
        Some(Standing {
            claimants: leader.claimants(frame),
            catalogs: Catalogs::of(frame, &leader, keys),
            leader,
            requests: self.ledger.rows(frame),
        })
    }

    /// All outcomes, the oldest first.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Rc<Outcome>> {
        self.told.iter().map(|(outcome, _)| outcome)
    }

    /// Whether the last event that was read belongs to an episode without an outcome so far.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.stage == Stage::Open
    }

    /// Whether the last event that was read belongs to an episode that has not come to rest, even if it has a provisional outcome.
    #[must_use]
    pub fn is_unsettled(&self) -> bool {
        matches!(self.stage, Stage::Open | Stage::Overdue)
    }

    /// Whether a moment belongs to an episode that has no outcome by then.
    #[must_use]
    pub fn is_awaited(&self, events: u64, now: Micros) -> bool {
        let next = self
            .all()
            .rev()
            .take_while(|outcome| outcome.at > now)
            .last();
        next.map_or(self.is_open() && self.episode.start < events, |outcome| {
            outcome.start < events
        })
    }

    /// Whether a step forwards passes over an event on its way from a healed partition to the deletion of a lost write.
    #[must_use]
    pub fn is_detour(&self, id: EventId) -> bool {
        self.repair
            .detours
            .iter()
            .any(|events| events.contains(&id.0))
    }

    /// Whether the run has outcomes in this frame. It has none with Kubernetes, in manual mode, where a cluster is always at rest, or with
    /// changed rules, where the usual reasons do not hold.
    #[must_use]
    pub fn can_tell(&self, frame: &Frame) -> bool {
        let settings = frame.raft_settings();
        settings.timers()
            && settings.sending()
            && !frame.has_kubernetes()
            && self.has_usual_rules(frame)
    }

    fn has_usual_rules(&self, frame: &Frame) -> bool {
        self.options
            .as_ref()
            .is_some_and(|options| frame.broken_rule_names(options).is_empty())
    }

    /// Looks at the next event after a frame.
    pub(crate) fn prepare(
        &mut self,
        trace: &Trace,
        event: &Event,
        fact: &Fact<'_>,
        is_by_user: bool,
        before: &Frame,
    ) {
        if self.options.is_none() {
            return;
        }
        if event.is_first_of_step() {
            self.step = before.events;
        }
        let is_action = is_by_user && event.is_first_of_step()
            || matches!(fact, Fact::Acted(Action::Join { .. }));
        let tampered = (self.stage != Stage::Idle)
            .then(|| Tampered::of(trace, event, before))
            .flatten();
        let is_news = match fact {
            Fact::Moved { .. } => true,
            _ if before.workload.clients > 0 => {
                matches!(fact, Fact::Crashed { .. } | Fact::Configured(_))
            }
            Fact::Asked { .. } | Fact::Answered { .. } | Fact::Halted(_) | Fact::Crashed { .. } => {
                true
            }
            Fact::Appended { entries, .. } if entries.iter().all(is_housekeeping) => false,
            Fact::Committed { index, .. }
                if before
                    .node(event.node())
                    .and_then(|own| own.entry(*index))
                    .is_some_and(is_housekeeping) =>
            {
                false
            }
            Fact::Appended { .. } | Fact::Committed { .. } => {
                self.stage == Stage::Ended || self.requests.has_writes()
            }
            _ => tampered.is_some(),
        };
        if is_action || is_news && self.stage != Stage::Idle {
            self.open(event.at, before);
        }
        if is_action {
            self.episode.act(event.at, fact, &self.leadership, before);
            self.repair.is_under_way = matches!(
                fact,
                Fact::Acted(Action::Heal | Action::Partition { .. } | Action::Link { .. })
            );
        }
        if let Some(options) = &self.options {
            Handover::follow(&mut self.handover, event, fact, options);
        }
        if let Some(message) = tampered {
            self.episode.end_message(message);
        }
        self.repair.is_milestone |= is_action || tampered.is_some();
    }

    /// Ends the last outcome, and begins an episode unless one is under way.
    fn open(&mut self, at: Micros, before: &Frame) {
        let is_unseen = self
            .told
            .pop_back_if(|(outcome, _)| outcome.at > at)
            .is_some();
        if let Some((outcome, until @ u64::MAX)) = self.told.back_mut() {
            *until = self.step;
            self.requests.forget(&outcome.findings);
            self.redis_writes.forget(&outcome.findings);
        }
        if self.stage == Stage::Idle || before.workload.clients > 0 {
            self.requests.forget(&self.requests.fates(before));
        }
        if matches!(self.stage, Stage::Idle | Stage::Ended) && !is_unseen {
            self.episode = Episode::new(at, &self.leadership, before);
        }
        self.stage = Stage::Open;
    }

    /// Looks at the last event of a frame.
    pub(crate) fn observe(&mut self, trace: &Trace, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        if self.options.is_none() {
            return;
        }
        self.requests.is_unsound |= is_unsound(frame);
        if self.leadership.system == SystemKind::Redis {
            if let Fact::Answered { client, .. } = fact
                && self.redis_writes.has_executed()
            {
                self.requests.dismiss(*client);
            }
            self.redis_writes.observe(event, fact, frame);
            // A sentinel changes its mind without any other event.
            self.has_news |= matches!(
                event.kind,
                EventKind::Node {
                    event: NodeEvent::Updated(_),
                    ..
                }
            );
        }
        if !matches!(fact, Fact::Routine) {
            self.has_news = true;
            if self.repair.is_under_way {
                self.follow_repair(event, fact, frame);
            }
            self.requests.observe(trace, event, fact, frame);
            self.episode.observe(trace, event.node(), fact, frame);
        }
        let is_end_of_step = trace
            .get(EventId(frame.events))
            .is_none_or(Event::is_first_of_step);
        self.keep_ledger(event, fact, is_end_of_step, frame);
        if is_end_of_step {
            self.end_step(frame);
        }
    }

    fn keep_ledger(&mut self, event: &Event, fact: &Fact<'_>, is_end_of_step: bool, frame: &Frame) {
        let system = self.leadership.system;
        if !matches!(fact, Fact::Routine) {
            self.ledger
                .observe(system, event, fact, self.requests.committed.as_ref(), frame);
            if self.requests.is_unsound || !self.has_usual_rules(frame) {
                self.ledger.stop_proving(frame);
            }
        }
        // Even a routine step can decide a write, if it loses the last message that carries it.
        if self.has_news || is_end_of_step && self.ledger.has_undecided() {
            self.ledger
                .update(system, &self.redis_writes, is_end_of_step, frame);
        }
    }

    fn follow_repair(&mut self, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        let doomed = self.requests.doomed_nodes(frame);
        let deletes = matches!(
            fact,
            Fact::Appended { replaces: true, .. } | Fact::Installed(_)
        );
        self.repair.is_under_way = !doomed.is_empty() && !deletes;
        self.repair.is_milestone |= match fact {
            Fact::Followed { led, .. } => *led,
            Fact::Stood { .. } => !doomed.contains(&event.node()),
            Fact::Won { .. } | Fact::Answered { .. } | Fact::Halted(_) => true,
            _ => false,
        };
    }

    fn end_step(&mut self, frame: &Frame) {
        if !take(&mut self.repair.is_milestone) && self.repair.is_under_way && self.is_open() {
            let detours = &mut self.repair.detours;
            let start = detours
                .pop_back_if(|last| last.end == self.step)
                .map_or(self.step, |last| last.start);
            keep(detours, start..frame.events);
        }
        if take(&mut self.has_news) {
            if self.stage == Stage::Ended && self.leadership.has_changed(frame) {
                self.open(frame.at, frame);
            }
            self.leadership.update(frame);
            if self.stage != Stage::Idle && !self.can_tell(frame) {
                self.stage = Stage::Idle;
            }
        }
        if !self.is_unsettled() {
            return;
        }
        let Some((stage, findings)) = self.ending(frame) else {
            return;
        };
        // A link keeps messages in order by delivering them 1 µs apart, which leaves no instant for an outcome between them.
        if frame
            .in_flight
            .iter()
            .any(|flight| flight.arrives_at == Some(frame.at + 1))
        {
            return;
        }
        if stage == Stage::Overdue {
            self.episode.note_overdue(frame.at);
        } else if self.leadership.present.is_some() {
            self.end_instability();
        }
        if self.stage == Stage::Overdue && frame.workload.clients == 0 {
            // What the provisional outcome has told is no longer news.
            self.open(frame.at, frame);
            return self.conclude(stage, self.summary().at_rest(frame), frame);
        }
        self.conclude(stage, findings, frame);
    }

    /// Ends the episode's outcome "no lasting leader" where the election of the leader that has lasted began.
    fn end_instability(&mut self) {
        let candidacy = self.episode.before_candidacy;
        let Some((outcome, until)) = self.told.back_mut() else {
            return;
        };
        let is_unstable = matches!(outcome.findings[0], Finding::Unstable { .. });
        if !is_unstable || outcome.start != self.episode.start {
            return;
        }
        if outcome.events > candidacy {
            self.told.pop_back();
        } else {
            *until = candidacy.min(*until);
        }
    }

    /// Whether the episode waits for time to pass: for a client, for Consul's gossip, or to see whether its leader lasts.
    fn is_waiting(&self, frame: &Frame) -> bool {
        let leader = self
            .leadership
            .present
            .and_then(|(node, _)| frame.node(node));
        let awaits_gossip = leader.is_some_and(|own| !is_gossip_settled(frame, own));
        let awaits_autopilot =
            self.has_autopilot && leader.is_some_and(|own| !is_autopilot_settled(frame, own));
        (self.requests.is_waiting() || awaits_gossip)
            && self.episode.has_patience(self.leadership.system, frame)
            || awaits_autopilot
            || self.episode.is_probing(&self.leadership, frame)
    }

    /// How the episode ends with a frame, if it does.
    fn ending(&self, frame: &Frame) -> Option<(Stage, Vec<Finding>)> {
        let system = self.leadership.system;
        if frame.workload.clients > 0 {
            return Some((Stage::Ended, self.summary().under_load(frame)?));
        }
        if !self.is_waiting(frame) && self.episode.has_ended(system, frame) {
            return Some((Stage::Ended, self.summary().at_rest(frame)));
        }
        let finding = self
            .is_open()
            .then(|| self.episode.overdue(&self.leadership, frame))??;
        Some((Stage::Overdue, self.summary().provisional(finding, frame)))
    }

    fn summary(&self) -> Summary<'_> {
        Summary {
            episode: &self.episode,
            leadership: &self.leadership,
            requests: &self.requests,
            redis_writes: &self.redis_writes,
        }
    }

    fn conclude(&mut self, stage: Stage, mut findings: Vec<Finding>, frame: &Frame) {
        if self
            .options
            .as_ref()
            .is_some_and(|options| has_pre_vote(frame, options))
        {
            findings.retain(|finding| !matches!(finding, Finding::Deposed { .. }));
        }
        findings.extend(
            self.handover
                .as_mut()
                .and_then(|handover| handover.take_finding(&findings)),
        );
        self.stage = stage;
        self.repair.is_under_way = false;
        if !findings.is_empty() {
            if self.leadership.system != SystemKind::Redis
                && !findings.iter().any(Finding::is_about_request)
            {
                findings.extend(self.ledger.recent_writes(frame));
            }
            let outcome = Outcome {
                start: self.episode.start,
                events: frame.events,
                at: frame.at + 1,
                findings,
            };
            keep(&mut self.told, (Rc::new(outcome), u64::MAX));
        }
    }
}

fn is_housekeeping(entry: &LogEntry) -> bool {
    Subject::of_entry(entry).is_housekeeping()
}

fn keep<T>(queue: &mut VecDeque<T>, item: T) {
    if queue.len() == MAX_KEPT {
        queue.pop_front();
    }
    queue.push_back(item);
}

/// Whether Raft's guarantees may not hold. A table of logs need not be a possible one.
fn is_unsound(frame: &Frame) -> bool {
    frame.has_broken_assumptions() || frame.loaded_at().is_some()
}
