//! Stepping from one event of a kind to the next or the previous one.

use crate::Trace;
use glassraft_base::Micros;
use glassraft_world::{Event, EventId};

use super::steps::{StepBy, StepKind, StepMatcher};
use super::{Run, STEPS_PER_CHECK, SeekError};

/// How far a [`Search`] lets the world run, in µs. Most requests end within this time, and an
/// election that is under way, too.
pub const SEARCH_LIMIT_US: Micros = 6_000_000;

impl Run {
    /// The first event of a kind after the first `events` events; `None` if there is none yet. A
    /// [`Search`] also lets the world run on.
    ///
    /// # Errors
    /// Events in between were dropped, or there are fewer than `events` events.
    pub fn next_event_of(&self, kind: StepKind, events: u64) -> Result<Option<EventId>, SeekError> {
        self.next_step_end(kind.into(), events)
    }

    /// The last event of the next step after the first `events` events; `None` if there is none yet.
    ///
    /// # Errors
    /// Events in between were dropped, or there are fewer than `events` events.
    pub fn next_step_end(&self, by: StepBy, events: u64) -> Result<Option<EventId>, SeekError> {
        let mut matcher = self.step_ends_after(by, events)?;
        let mut later = self.trace.since(EventId(events));
        let next = later.find(|(id, event)| matcher.matches(&self.trace, *id, event));
        Ok(next.map(|(id, _)| id))
    }

    /// The last event of a kind among the first `events - 1` events; `None` if there is none.
    /// Scans the events in between, and up to a chunk of the trace more.
    ///
    /// # Errors
    /// Events in between were dropped, or there are fewer than `events` events.
    pub fn previous_event_of(
        &self,
        kind: StepKind,
        events: u64,
    ) -> Result<Option<EventId>, SeekError> {
        if events > self.frame.events {
            return Err(SeekError::Future);
        }
        let mut end = events.saturating_sub(1);
        while end > 0 {
            // Scan forward from the key frame before, and continue before that if nothing matches.
            let frame = self.nearest_cached_frame(end - 1);
            if frame.events < self.trace.dropped() {
                return Err(SeekError::Dropped);
            }
            let mut matcher = StepMatcher::new(kind, &frame);
            let scanned = self.trace.since(EventId(frame.events));
            let last = scanned
                .take_while(|(id, _)| id.0 < end)
                .filter(|(id, event)| matcher.matches(&self.trace, *id, event))
                .last();
            if let Some((id, _)) = last {
                return Ok(Some(id));
            }
            end = frame.events;
        }
        Ok(None)
    }

    /// The last event of the latest step that has ended among the first `events - 1` events; `None` if there is none.
    ///
    /// # Errors
    /// Events in between were dropped, or there are fewer than `events` events.
    pub fn previous_step_end(&self, by: StepBy, events: u64) -> Result<Option<EventId>, SeekError> {
        if let Some(kind) = by.kind() {
            return self.previous_event_of(kind, events);
        }
        if events > self.frame.events {
            return Err(SeekError::Future);
        }
        let dropped = self.trace.dropped();
        let mut earlier = (dropped..events.saturating_sub(1)).rev().map(EventId);
        match earlier.find(|id| self.trace.raft_step_ending(*id).is_some()) {
            None if dropped > 0 => Err(SeekError::Dropped),
            found => Ok(found),
        }
    }

    fn step_ends_after(&self, by: StepBy, events: u64) -> Result<StepEnds, SeekError> {
        match by {
            StepBy::Kind(kind) => self.matcher_after(kind, events).map(StepEnds::Kind),
            StepBy::Raft if events < self.trace.dropped() => Err(SeekError::Dropped),
            StepBy::Raft if events > self.frame.events => Err(SeekError::Future),
            StepBy::Raft => Ok(StepEnds::Raft),
        }
    }

    /// A matcher for the events after the first `events`.
    fn matcher_after(&self, kind: StepKind, events: u64) -> Result<StepMatcher, SeekError> {
        if events < self.trace.dropped() {
            return Err(SeekError::Dropped);
        }
        // The other kinds do not depend on the state.
        let needs_state = matches!(kind, StepKind::Role | StepKind::Commit | StepKind::Change);
        if !needs_state && events <= self.frame.events {
            return Ok(StepMatcher::new(kind, &self.frame));
        }
        Ok(StepMatcher::new(kind, &self.frame_after(events)?))
    }
}

/// Tells which events end a step. It has to be shown every event.
#[derive(Clone, Debug)]
enum StepEnds {
    Kind(StepMatcher),
    Raft,
}

impl StepEnds {
    fn matches(&mut self, trace: &Trace, id: EventId, event: &Event) -> bool {
        match self {
            Self::Kind(matcher) => matcher.matches(trace, id, event),
            Self::Raft => event.ends_raft_step() && trace.raft_step_ending(id).is_some(),
        }
    }
}

/// The state of a [`Search`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchProgress {
    /// The event was found. The world is at the end of the step that the event belongs to.
    Found(EventId),
    /// The search ran out of budget and can be continued.
    Searching,
    /// There is no such event within [`SEARCH_LIMIT_US`].
    NotFound,
}

/// A search for the next event of a kind that lets the world run on where the trace ends.
#[derive(Clone, Debug)]
pub struct Search {
    matcher: StepEnds,
    /// The number of events searched so far.
    searched: u64,
    until: Micros,
}

impl Search {
    /// Starts a search after the first `events` events.
    ///
    /// # Errors
    /// Later events were dropped, or there are fewer than `events` events.
    pub fn new(run: &Run, kind: StepKind, events: u64) -> Result<Self, SeekError> {
        Self::by(run, kind.into(), events)
    }

    /// Starts a search for the end of the next step after the first `events` events.
    ///
    /// # Errors
    /// Later events were dropped, or there are fewer than `events` events.
    pub fn by(run: &Run, by: StepBy, events: u64) -> Result<Self, SeekError> {
        Ok(Self {
            matcher: run.step_ends_after(by, events)?,
            searched: events,
            until: run.now().saturating_add(SEARCH_LIMIT_US),
        })
    }

    /// Continues until the event is found or `over_budget` returns `true`. It has to be the same
    /// run each time.
    pub fn advance(
        &mut self,
        run: &mut Run,
        mut over_budget: impl FnMut() -> bool,
    ) -> SearchProgress {
        loop {
            for _ in 0..STEPS_PER_CHECK {
                for (id, event) in run.trace.since(EventId(self.searched)) {
                    self.searched = id.0 + 1;
                    if self.matcher.matches(&run.trace, id, event) {
                        return SearchProgress::Found(id);
                    }
                }
                if run.now() >= self.until || run.step().is_none() {
                    return SearchProgress::NotFound;
                }
            }
            if over_budget() {
                return SearchProgress::Searching;
            }
        }
    }
}
