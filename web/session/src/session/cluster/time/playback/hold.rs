//! What playback remembers about holding at outcomes.

use glassraft_base::Micros;

/// Whether playing has stopped at an outcome, and which one the user has let it pass.
#[derive(Default)]
pub(super) struct Hold {
    /// Whether the user has asked to go on, and playback has yet to see from where.
    pub(super) is_released: bool,
    /// The time of the outcome from which the user has gone on.
    pub(super) passed: Option<Micros>,
    /// Whether playing has stopped, until the store has taken note.
    pub(super) has_stopped: bool,
}
