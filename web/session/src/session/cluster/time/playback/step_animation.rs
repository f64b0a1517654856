//! The animation of a step, forwards or back.
//!
//! A step changes what is shown only at its end. Until then, the view shows the moments in between, so that the
//! eye can follow.

use glassraft_base::Micros;
use glassraft_run::{Frame, StepBy};
use glassraft_world::EventId;

/// How long the animation takes, in ms.
const GLIDE_MS: f64 = 600.0;

/// A step that is under way.
pub(super) struct Glide {
    /// The moment at which the step began.
    origin: (Frame, Micros),
    /// The virtual time at which the step ends.
    to: Micros,
    target: GlideTarget,
    passed_ms: f64,
}

impl Glide {
    pub(super) fn new(origin: (Frame, Micros), to: Micros, target: GlideTarget) -> Self {
        Self {
            origin,
            to,
            target,
            passed_ms: 0.0,
        }
    }

    /// Lets real time pass. Returns the virtual time to show, or `None` if the animation is over.
    pub(super) fn advance(&mut self, passed_ms: f64) -> Option<Micros> {
        self.passed_ms += passed_ms;
        let part = self.passed_ms / GLIDE_MS;
        let from = self.origin.1;
        if part >= 1.0 {
            None
        } else if self.to >= from {
            Some(from + share(self.to - from, part))
        } else {
            Some(from - share(from - self.to, part))
        }
    }

    /// The moment at which the step began, and its end.
    pub(super) fn into_ends(self) -> ((Frame, Micros), GlideTarget) {
        (self.origin, self.target)
    }
}

/// The end of a step.
#[derive(Clone, Copy)]
pub(super) enum GlideTarget {
    /// The step by this kind ends with this event.
    Forward(StepBy, EventId),
    /// The moment after this many events.
    Back(StepBy, u64),
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a part of a time is not longer"
)]
fn share(time: Micros, part: f64) -> Micros {
    (time as f64 * part.clamp(0.0, 1.0)) as Micros
}
