//! Checks that follow a run while it advances.

use std::any::Any;
use std::borrow::Cow;
use std::fmt;

use crate::systems;
use crate::{Run, Trace};
use glassraft_base::Micros;
use glassraft_maelstrom::ProgramChecker;
use glassraft_world::promises::{Checker, GivenAnswer, Promise, Reporter, Verdict, Verdicts};
use glassraft_world::{Event, EventId, EventKind, SystemKind};

use super::chronicle::Chronicle;
use super::history::ClientHistory;
use super::linearizability::{ClientChecker, Linearizability};
use super::outside_faults::OutsideFaults;
use super::programs::{Observed, ProgramOperations};

/// The checks of one run, from its first event on.
///
/// Pass them each event ([`Self::observe`]), or call [`Self::catch_up`] before the run's trace
/// drops events, or let the run advance through [`Self::advance`].
#[derive(Clone, Debug)]
pub struct RunObserver {
    system: SystemKind,
    verdicts: Verdicts,
    checker: Box<dyn Checker>,
    programs: ProgramOperations,
    /// The crashes, elections, reads and writes that conditions count.
    pub chronicle: Chronicle,
    /// The faults that the guarantees do not cover.
    pub outside_faults: OutsideFaults,
    /// The operations of the clients.
    pub history: ClientHistory,
    /// Checks whether the clients' operations are linearizable.
    pub linearizability: ClientChecker,
    /// The number of events observed.
    seen: u64,
}

/// Events that were dropped from the trace before they were observed. The results of the checks
/// are valid up to these events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MissedEvents {
    /// The first missed event.
    pub first: EventId,
    /// The oldest event in the trace.
    pub oldest: EventId,
}

impl fmt::Display for MissedEvents {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "the stored trace begins at event {}, so nothing was checked from event {} onwards",
            self.oldest.0, self.first.0
        )
    }
}

impl std::error::Error for MissedEvents {}

impl Default for RunObserver {
    fn default() -> Self {
        Self::of_system(SystemKind::default())
    }
}

impl RunObserver {
    /// An observer for a run of this system, whose events are passed one by one.
    #[must_use]
    pub fn of_system(system: SystemKind) -> Self {
        Self {
            system,
            verdicts: Verdicts::default(),
            checker: systems::checker(system),
            programs: ProgramOperations::default(),
            chronicle: Chronicle::default(),
            outside_faults: OutsideFaults::default(),
            history: ClientHistory::default(),
            linearizability: ClientChecker::default(),
            seen: 0,
        }
    }

    /// An observer for a run that has not started.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// The number of events observed.
    #[must_use]
    pub fn seen(&self) -> u64 {
        self.seen
    }

    /// The verdict on each promise.
    pub fn verdicts(&self) -> impl Iterator<Item = (Promise, &Verdict)> {
        let promises = Promise::of_system(self.system)
            .iter()
            .filter(|promise| self.checker.judges(**promise));
        promises.map(|promise| (*promise, self.verdict(*promise)))
    }

    /// The verdict on one promise.
    #[must_use]
    pub fn verdict(&self, promise: Promise) -> &Verdict {
        self.verdicts.get(promise)
    }

    /// The promises for which no violation was found, but whose checks could not judge everything. This may search for
    /// an order of the latest operations, so call it for a report rather than after every event.
    #[must_use]
    pub fn undecided(&self) -> Vec<Promise> {
        self.all_undecided(true)
    }

    /// The undecided promises, without the search that [`Self::undecided`] makes, for a display that follows the run. Operations that
    /// overlap a request in flight are judged once it has ended.
    #[must_use]
    pub fn undecided_so_far(&self) -> Vec<Promise> {
        self.all_undecided(false)
    }

    fn all_undecided(&self, is_final: bool) -> Vec<Promise> {
        self.held()
            .filter(|promise| {
                self.is_partly_unseen(*promise) || self.is_inconclusive(*promise, is_final)
            })
            .collect()
    }

    /// The first promise whose check has tried and failed to reach a verdict. Only a final answer includes the operations
    /// that wait for a request in flight, because it has to search for their order.
    #[must_use]
    pub fn inconclusive(&self, is_final: bool) -> Option<Promise> {
        self.held()
            .find(|promise| self.is_inconclusive(*promise, is_final))
    }

    /// Whether there was a command that no check follows, or transactions are waiting for the next batch.
    fn is_partly_unseen(&self, promise: Promise) -> bool {
        match promise {
            Promise::Linearizability => {
                self.linearizability.has_given_up() || self.programs.has_skipped_read
            }
            Promise::Isolation => self.programs().is_some_and(ProgramChecker::has_backlog),
            _ => false,
        }
    }

    fn is_inconclusive(&self, promise: Promise, is_final: bool) -> bool {
        match promise {
            Promise::Linearizability if self.programs().is_some_and(ProgramChecker::is_counter) => {
                false
            }
            Promise::Linearizability if is_final => !self.linearizability.has_order(),
            Promise::Linearizability => !self.linearizability.has_settled_order(),
            _ => self.verdicts.undecided.contains(&promise) || self.checker.is_undecided(promise),
        }
    }

    /// The system's promises for which no violation was found.
    fn held(&self) -> impl Iterator<Item = Promise> {
        let held = self
            .verdicts()
            .filter(|(promise, verdict)| verdict.is_held() && promise.is_promised_by(self.system));
        held.map(|(promise, _)| promise)
    }

    /// The checks after they have also judged the latest transactions of students' programs, which otherwise wait for
    /// the next batch. This may search the whole history, so call it for a report rather than after every event.
    #[must_use]
    pub fn concluded(&self) -> Cow<'_, Self> {
        if !self.programs().is_some_and(ProgramChecker::has_backlog) {
            return Cow::Borrowed(self);
        }
        let mut copy = self.clone();
        let event = EventId(self.seen.saturating_sub(1));
        let programs = (&mut *copy.checker as &mut dyn Any).downcast_mut::<ProgramChecker>();
        if let Some(evidence) = programs.and_then(|checks| checks.conclude(event)) {
            let verdicts = &mut copy.verdicts;
            Reporter { event, verdicts }.violation(Promise::Isolation, evidence);
        }
        Cow::Owned(copy)
    }

    /// The system that is judged.
    #[must_use]
    pub fn system(&self) -> SystemKind {
        self.system
    }

    /// What is known of the programs of students, if these are the system.
    #[must_use]
    pub fn programs(&self) -> Option<&ProgramChecker> {
        (&*self.checker as &dyn Any).downcast_ref()
    }

    /// The number of answers to clients that were judged.
    #[must_use]
    pub fn judged_answers(&self) -> u64 {
        self.linearizability.judged() + self.checker.judged_answers()
    }

    /// The number of violations of any promise.
    #[must_use]
    pub fn violations(&self) -> u64 {
        self.verdicts.violations
    }

    /// The promise that was violated first, and the event that violated it.
    #[must_use]
    pub fn first_violation(&self) -> Option<(Promise, EventId)> {
        let verdicts = self.verdicts();
        let violated = verdicts
            .filter(|(promise, _)| promise.is_promised_by(self.system))
            .filter_map(|(promise, verdict)| match verdict {
                Verdict::Violated { at, .. } => Some((promise, *at)),
                Verdict::Held => None,
            });
        violated.min_by_key(|(_, at)| *at)
    }

    /// Checks the next event. Ignores events that were observed before.
    pub fn observe(&mut self, id: EventId, event: &Event) {
        if id.0 < self.seen {
            return;
        }
        self.seen = id.0 + 1;
        if self.outside_faults.observe(self.system, id, event) {
            self.verdicts.outside_faults = self.outside_faults.describe(id);
        }
        self.chronicle.observe(self.system, id, event);
        let mut report = Reporter {
            event: id,
            verdicts: &mut self.verdicts,
        };
        self.checker.observe(event, &mut report);
        if let EventKind::Acted { action, .. } = &event.kind {
            self.programs.observe_action(action);
        }
        if let EventKind::Program { .. } = &event.kind {
            match self.programs.observe(self.system, event) {
                Some(Observed::Operation(operation)) => self.observe_client(id, &operation),
                Some(Observed::OtherWrite) => self.linearizability.give_up(),
                None => {}
            }
            return;
        }
        self.observe_client(id, event);
    }

    /// Checks what a client has asked or heard.
    fn observe_client(&mut self, id: EventId, event: &Event) {
        let mut report = Reporter {
            event: id,
            verdicts: &mut self.verdicts,
        };
        self.history.observe(id, event);
        self.linearizability.observe(id, event);
        if let EventKind::Responded {
            id: request,
            result,
            ..
        } = &event.kind
        {
            if let Ok(response) = &**result
                && let Some(operation) = self.history.get(*request)
            {
                let told = GivenAnswer {
                    node: operation.node,
                    request: &operation.request,
                    asked_at: operation.start.at,
                    response,
                    at: event.at,
                };
                self.checker.respond(&told, &mut report);
            }
            self.check_order();
        }
    }

    /// Reports when the operations have no order any more. A counter answers `read` too, so for a student's program the
    /// report waits until that has turned out to be a key-value store, and the promise is undecided in the meantime.
    fn check_order(&mut self) {
        if let Linearizability::No { at } = self.linearizability.verdict()
            && self.verdict(Promise::Linearizability).is_held()
            && self.programs().is_none_or(ProgramChecker::is_store)
        {
            let id = EventId(at);
            let conflict = self.linearizability.find_conflict(&self.history, id);
            let started = conflict.iter().map(|operation| operation.start.event);
            let evidence = no_order(&started.collect::<Vec<EventId>>());
            let mut report = Reporter {
                event: id,
                verdicts: &mut self.verdicts,
            };
            report.violation(Promise::Linearizability, evidence);
        }
    }

    /// Checks the new events of a trace.
    ///
    /// # Errors
    /// The trace has dropped some of them. None was observed.
    pub fn catch_up(&mut self, trace: &Trace) -> Result<(), MissedEvents> {
        if self.system != trace.system() {
            self.system = trace.system();
            self.checker = systems::checker(self.system);
        }
        if trace.dropped() > self.seen {
            return Err(MissedEvents {
                first: EventId(self.seen),
                oldest: EventId(trace.dropped()),
            });
        }
        for (id, event) in trace.since(EventId(self.seen)) {
            self.observe(id, event);
        }
        Ok(())
    }

    /// Advances a run to the time `at` and checks everything that happens.
    ///
    /// # Errors
    /// The trace had dropped unobserved events before. The run has not advanced.
    pub fn advance(&mut self, run: &mut Run, at: Micros) -> Result<(), MissedEvents> {
        self.catch_up(run.trace())?;
        // The run checks its budget every few steps, long before its trace drops new events.
        while !run.advance_to(at, || true) {
            self.catch_up(run.trace())?;
        }
        self.catch_up(run.trace())
    }
}

/// The evidence against linearizability: the operations that started in these events.
fn no_order(started: &[EventId]) -> String {
    let events: Vec<String> = started.iter().map(|event| event.0.to_string()).collect();
    let events = match &events[..] {
        [only] => return format!("no write explains the response to the request at event {only}"),
        [first @ .., last] if !first.is_empty() => format!("{} and {last}", first.join(", ")),
        _ => events.join(""),
    };
    format!(
        "no order that respects real time explains the responses to the requests at events {events}"
    )
}
