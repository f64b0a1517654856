//! What a run is going to do, unless the user acts again.
//!
//! A run is deterministic, so a disposable copy can find out when each phase begins, which phases matter, and how the story ends.
//! The run itself stays where it is.

use glassraft_base::Micros;
use glassraft_run::{Run, Trace};
use glassraft_world::EventId;

use super::stories::Stories;
use crate::outcome::LONGEST_EPISODE_US;

/// How many events the copy may be ahead of the shown moment. An idle cluster of five nodes has about 200 in a second, so this is far
/// beyond the end of nearly every story. A longer story is looked at piece by piece, as the shown moment moves on.
pub const MAX_EVENTS_AHEAD: u64 = 20_000;

/// How far the copy is ahead while no story is under way, in µs, so that a story which begins by itself is seen in time.
const LEAD_US: Micros = 1_000_000;

/// How many recorded events are read, and how much time is simulated at most, between two checks of the budget.
const EVENTS_PER_CHECK: u64 = 256;
const US_PER_CHECK: Micros = 100_000;

/// A copy of a run that is ahead of it, with the stories of both the past and the future.
#[derive(Debug)]
pub struct LookAhead {
    copy: Run,
    stories: Stories,
}

impl LookAhead {
    /// Begins to look ahead from where the `stories` of a run have got to; `None` if its world cannot be copied.
    #[must_use]
    pub fn new(run: &Run, stories: &Stories) -> Option<Self> {
        Some(Self {
            copy: run.fork()?,
            stories: stories.clone(),
        })
    }

    /// Whether this still tells the future of its run after `shown` events. It does not once the run has another action, or has been
    /// shown beyond the copy.
    #[must_use]
    pub fn is_valid(&self, run: &Run, shown: u64) -> bool {
        self.copy.action_count() == run.action_count() && self.stories.events() >= shown
    }

    /// The stories, which are exact up to the [horizon](Self::horizon).
    #[must_use]
    pub fn stories(&self) -> &Stories {
        &self.stories
    }

    /// The events from which the stories were read.
    #[must_use]
    pub fn trace(&self) -> &Trace {
        self.copy.trace()
    }

    /// The time up to which all events are known.
    #[must_use]
    pub fn horizon(&self) -> Micros {
        let unread = self.copy.trace().get(EventId(self.stories.events()));
        let next = unread.map(|event| event.at).or(self.copy.next_at());
        next.map_or(Micros::MAX, |at| at.saturating_sub(1))
    }

    /// Whether the story at the time `now`, after `shown` events, is known to its end or up to the limit.
    #[must_use]
    pub fn is_complete(&self, shown: u64, now: Micros) -> bool {
        let lead_us = self.horizon().saturating_sub(now);
        lead_us >= LEAD_US && !self.stories.is_under_way()
            || lead_us > LONGEST_EPISODE_US
            || lead_us > 0 && self.stories.events() >= shown + MAX_EVENTS_AHEAD
    }

    /// Advances until it [is complete](Self::is_complete), and returns whether it was before `over_budget` returned `true`. It makes some
    /// progress even without any budget.
    pub fn advance(
        &mut self,
        shown: u64,
        now: Micros,
        mut over_budget: impl FnMut() -> bool,
    ) -> bool {
        while !self.is_complete(shown, now) {
            let read = self.stories.events();
            if read == self.copy.trace().len() {
                self.copy.advance_to(self.horizon() + US_PER_CHECK, || true);
            }
            self.stories.read(&self.copy, read + EVENTS_PER_CHECK);
            if over_budget() {
                return self.is_complete(shown, now);
            }
        }
        true
    }
}
