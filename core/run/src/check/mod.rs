//! Checks that judge a run by its events, and share no code with what they judge.
//!
//! [`RunObserver`] holds a run to the promises of its system at every event ([`glassraft_world::promises`]). It reads nothing
//! but events, so it believes what each node says of itself, and finds contradictions between them.
//! Each promise has a verdict with the first event that violated it and the evidence.
//!
//! [`ClientHistory`] records the operations of clients, up to [`MAX_HISTORY_BYTES`]. [`LinearizabilityChecker`] judges
//! them, or any other history.
//!
//! [`explain`] finds the moments that show how a student's program has broken a promise, and [`spread`] the messages
//! of one request.

mod chronicle;
mod explanation;
mod history;
mod linearizability;
mod observer;
mod outside_faults;
mod programs;
pub mod spread;

pub use chronicle::{Access, Chronicle, Item};
pub use explanation::{Client, Explanation, Heard, LostWrite, Moment, What, explain, to_explain};
pub use history::{
    ClientHistory, ClientOperation, Completion, EventTime, MAX_HISTORY_BYTES, OperationOutcome,
};
pub use linearizability::{
    ClientChecker, Effect, KeySpan, Linearizability, LinearizabilityChecker, Operation, Outcome,
    Pair, Step, smallest_conflict,
};
pub use observer::{MissedEvents, RunObserver};
pub use outside_faults::OutsideFaults;
