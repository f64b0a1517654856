//! Observers that judge a run by its events.
//!
//! [`glassraft_run::check`] explains the design.

pub use glassraft_run::check::{
    Client, ClientChecker, ClientHistory, ClientOperation, Completion, Effect, EventTime,
    Explanation, Heard, KeySpan, Linearizability, LinearizabilityChecker, LostWrite,
    MAX_HISTORY_BYTES, MissedEvents, Moment, Operation, OperationOutcome, Outcome, Pair,
    RunObserver, Step, What, explain, smallest_conflict, spread, to_explain, without_events,
};
