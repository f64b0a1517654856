//! The observer that judges a run by its events, and its verdicts.

pub use glassraft_run::check::{
    Access, Chronicle, ClientChecker, ClientHistory, ClientOperation, Completion, EventTime, Item,
    Linearizability, MissedEvents, OperationOutcome, OutsideFaults, RunObserver,
};
pub use glassraft_world::promises::{Evidence, Promise, Verdict};
