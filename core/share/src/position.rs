//! A position in a run.

use glassraft_base::Micros;

/// A position in a run, such as the one that a link or a saved session shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The number of events.
    pub events: u64,
    /// The time, in µs.
    pub at: Micros,
}
