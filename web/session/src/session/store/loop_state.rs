//! What the loop of [`frames`](super::frames) remembers from one turn to the next.

use gloo::render::AnimationFrame;
use gloo::timers::callback::Timeout;

use crate::session::clock::PaceMeter;

use super::change::Part;

/// Dropping this stops the loop.
#[derive(Default)]
pub(super) struct LoopState {
    /// The requested animation frame, and the timer that takes its place while the cluster is idle. Dropping either cancels it.
    pub(super) frame: Option<AnimationFrame>,
    pub(super) timer: Option<Timeout>,
    /// The time of the last turn; `None` before the first.
    pub(super) last_ms: Option<f64>,
    pub(super) meter: PaceMeter,
    /// When the coarse time was last renewed.
    pub(super) coarse_ms: f64,
    /// The number of turns since the throttled view was renewed.
    pub(super) since_renewal: u32,
    /// The components that have yet to hear of the last action. Each frame tells one part of them.
    pub(super) untold: Vec<Part>,
}
