//! The first event in which two runs differ.

use std::rc::Rc;

use crate::run::STEPS_PER_CHECK;
use crate::{Frame, Recording, Replay, ReplayError, ReplayTarget, Run, TraceLimits};
use glassraft_world::{Event, EventId};

/// The limits of a run that is replayed only for its hash or to be compared.
pub(super) const REPLAY_LIMITS: TraceLimits = TraceLimits { max_events: 2_048 };

/// One of two runs at the first event in which they differ.
#[derive(Clone, Debug, PartialEq)]
pub struct DivergedRun {
    /// The event in this run.
    pub event: Event,
    /// The frame after the event.
    pub frame: Frame,
}

/// The first event in which two runs differ.
#[derive(Clone, Debug, PartialEq)]
pub struct Divergence {
    /// The id of the event. All earlier events are equal.
    pub event: EventId,
    /// The frame before the event.
    pub before: Frame,
    /// The two runs.
    pub sides: [DivergedRun; 2],
}

/// How far a comparison has come.
#[derive(Clone, Debug, PartialEq)]
pub enum ComparisonProgress {
    /// The comparison ran out of budget and can be continued.
    Comparing {
        /// The number of equal events so far.
        events: u64,
    },
    /// The shorter run equals the beginning of the longer one.
    Same {
        /// The number of equal events.
        events: u64,
    },
    /// The runs differ.
    Differs(Box<Divergence>),
}

/// A comparison of two runs, event by event.
///
/// Both runs are replayed from the start, side by side, so it does not matter which events their
/// traces have dropped.
pub struct RunComparison {
    sides: [Replay; 2],
    /// The frame after the last common event.
    common: Frame,
}

impl RunComparison {
    /// Starts to compare two recordings, each up to its target.
    ///
    /// # Errors
    /// A setup is invalid.
    pub fn new(sides: [(Rc<Recording>, ReplayTarget); 2]) -> Result<Self, ReplayError> {
        let [(first, first_end), (second, second_end)] = sides;
        let common = Frame::new(first.setup.nodes);
        Ok(Self {
            sides: [
                Replay::with_limits(first, first_end, REPLAY_LIMITS)?,
                Replay::with_limits(second, second_end, REPLAY_LIMITS)?,
            ],
            common,
        })
    }

    /// Continues until the runs differ, one of them ends, or `over_budget` returns `true`.
    ///
    /// # Errors
    /// A recording cannot be replayed.
    pub fn advance(
        &mut self,
        mut over_budget: impl FnMut() -> bool,
    ) -> Result<ComparisonProgress, ReplayError> {
        loop {
            for _ in 0..STEPS_PER_CHECK {
                if let Some(divergence) = self.compare_new_events() {
                    return Ok(ComparisonProgress::Differs(Box::new(divergence)));
                }
                let events = self.common.events;
                // Only advance a run whose events were all compared. The other one must not drop
                // events from its trace yet.
                let mut sides = self.sides.iter_mut();
                let behind = sides.find(|side| side.run().trace().len() == events);
                match behind.filter(|side| !side.progress().done) {
                    Some(behind) => behind.advance_steps(1)?,
                    None => return Ok(ComparisonProgress::Same { events }),
                }
            }
            if over_budget() {
                let events = self.common.events;
                return Ok(ComparisonProgress::Comparing { events });
            }
        }
    }

    /// After a divergence was found: continues until both runs reach their targets. Returns whether
    /// they did before `over_budget` returned `true`.
    ///
    /// # Errors
    /// A recording cannot be replayed.
    pub fn finish(&mut self, mut over_budget: impl FnMut() -> bool) -> Result<bool, ReplayError> {
        for side in &mut self.sides {
            if !side.advance(&mut over_budget)?.done {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Both runs, as far as they were replayed.
    #[must_use]
    pub fn runs(&self) -> [&Run; 2] {
        self.sides.each_ref().map(Replay::run)
    }

    fn compare_new_events(&mut self) -> Option<Divergence> {
        let [first, second] = self.sides.each_ref().map(|side| side.run().trace());
        let first_new = EventId(self.common.events);
        for ((id, event), (_, other)) in first.since(first_new).zip(second.since(first_new)) {
            if event != other {
                let sides = [event, other].map(|event| {
                    let mut frame = self.common.clone();
                    frame.apply(event);
                    let event = event.clone();
                    DivergedRun { event, frame }
                });
                return Some(Divergence {
                    event: id,
                    before: self.common.clone(),
                    sides,
                });
            }
            self.common.apply(event);
        }
        None
    }
}
