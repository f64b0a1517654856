//! What the app shows in place of the view: a backup, or a part of a test of a student's program.

use glassraft_world::EventId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inspection {
    /// The view, also when there is an anomaly to show.
    Views,
    /// The messages of the request in this event.
    Request(EventId),
    /// The backup with which the run has begun.
    Backup,
    /// The logs of the workload `kafka`.
    Logs,
    /// A cycle of transactions.
    Cycle,
}
