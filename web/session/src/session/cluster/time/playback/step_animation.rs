//! The animation of a step, forwards or back.
//!
//! A step changes the caption only at its end. Until then, the view shows the moments in between, so that the eye can follow. A wait
//! for a timer gets no more of the animation than the flight of a message, which would otherwise pass within a single frame.

use std::f64::consts::PI;

use glassraft_base::Micros;
use glassraft_explanation::story::Phase;
use glassraft_run::{Frame, Run, StepBy};
use glassraft_world::EventId;

use crate::session::cluster::time::pace::{is_notable, mean_flight_us, whole_us};

/// How long the animation takes forwards and back, in ms.
const FORWARDS_MS: f64 = 1_000.0;
const BACK_MS: f64 = 600.0;

/// How many events of a step are looked at to divide its time. A longer step passes the rest evenly.
const MAX_EVENTS: usize = 4_096;

/// A step that is under way.
pub(super) struct Glide {
    /// The moment at which the step began.
    origin: (Frame, Micros),
    /// The virtual times that the step passes in ascending order, each with the length of the animation before it, in any unit.
    marks: Vec<(Micros, f64)>,
    is_back: bool,
    target: GlideTarget,
    passed_ms: f64,
}

impl Glide {
    pub(super) fn new(run: &Run, origin: (Frame, Micros), to: Micros, target: GlideTarget) -> Self {
        let earliest = to.min(origin.1);
        let latest = to.max(origin.1);
        let trace = run.trace();
        let events = trace
            .since(EventId(trace.count_until(earliest)))
            .take(MAX_EVENTS)
            .map(|(_, event)| event);
        let notable = events
            .take_while(|event| event.at < latest)
            .filter(|event| is_notable(trace.system(), &event.kind));
        let flight_us = mean_flight_us(run.setup());
        let mut marks = vec![(earliest, 0.0)];
        for at in notable.map(|event| event.at).chain([latest]) {
            let (last, length) = marks[marks.len() - 1];
            if at > last {
                marks.push((at, length + flight_us.min((at - last) as f64)));
            }
        }
        Self {
            is_back: to < origin.1,
            origin,
            marks,
            target,
            passed_ms: 0.0,
        }
    }

    /// Lets real time pass. Returns the virtual time to show, or `None` if the animation is over.
    pub(super) fn advance(&mut self, passed_ms: f64) -> Option<Micros> {
        self.passed_ms += passed_ms;
        let part = self.passed_ms / if self.is_back { BACK_MS } else { FORWARDS_MS };
        if part >= 1.0 {
            return None;
        }
        let eased = (1.0 - (PI * part).cos()) / 2.0;
        let (_, whole) = *self.marks.last()?;
        let length = whole * if self.is_back { 1.0 - eased } else { eased };
        let [(from, before), (to, after)] = *self
            .marks
            .array_windows()
            .find(|[_, (_, end)]| *end >= length)?;
        Some(from + whole_us((to - from) as f64 * (length - before) / (after - before)))
    }

    /// The moment at which the step began, and its end.
    pub(super) fn into_ends(self) -> ((Frame, Micros), GlideTarget) {
        (self.origin, self.target)
    }
}

/// The end of a step.
pub(super) enum GlideTarget {
    /// The end of a usual step, in either direction.
    Still(Destination),
    /// The step by this kind ends with this event.
    Forward(StepBy, EventId),
    /// The moment after this many events.
    Back(StepBy, u64),
}

/// Where a usual step leads.
pub(super) enum Destination {
    /// The still of a phase.
    Step(Phase),
    /// The outcome that is shown from this time on.
    Outcome(Micros),
}

impl Destination {
    pub(super) fn at(&self) -> Micros {
        match self {
            Self::Step(step) => step.at,
            Self::Outcome(at) => *at,
        }
    }
}
