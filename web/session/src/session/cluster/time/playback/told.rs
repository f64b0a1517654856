//! The caption that playback has chosen, and how far it has been read.

use std::rc::Rc;

use glassraft_explanation::outcome::Outcome;
use glassraft_explanation::story::{Course, Phase};
use glassraft_share::Position;

use crate::session::cluster::captions::told_phase::ToldPhase;

/// The phase or the outcome that takes the place of the narrator's sentence.
#[derive(Default)]
pub(crate) struct Told {
    pub(crate) phase: Option<Rc<ToldPhase>>,
    /// The outcome of the story, which is the caption unless there is a phase as well.
    pub(crate) outcome: Option<Rc<Outcome>>,
    /// Whether an outcome is still to come.
    pub(crate) awaits_outcome: bool,
    /// The stages since the latest action and those that are still to come; `None` where playback does not look ahead.
    pub(crate) course: Option<Course>,
    /// The latest phase that has begun. It differs from `phase` if it has the same words, or if an outcome has followed.
    pub(super) latest: Option<Phase>,
    /// How much longer the caption needs to be read, in ms of real time.
    pub(super) unread_ms: f64,
    /// How long ago the caption has been read, in ms of real time.
    pub(super) overtime_ms: f64,
    /// Whether the run has played to this moment, which then counts as no stop even if an event has just happened.
    pub(super) was_played: bool,
    /// The moment to which the phase and the outcome belong.
    pub(super) moment: Option<Position>,
}

impl Told {
    /// Lets real time pass, in which the caption is read.
    pub(super) fn pass(&mut self, passed_ms: f64) {
        self.overtime_ms += (passed_ms - self.unread_ms).max(0.0);
        self.unread_ms -= passed_ms;
        // The pace is divided by what is left, so a rounding error must not remain.
        if self.unread_ms < 0.01 {
            self.unread_ms = 0.0;
        }
    }

    pub(super) fn begin_reading(&mut self, needed_ms: f64) {
        self.unread_ms = needed_ms;
        self.overtime_ms = 0.0;
    }
}
