//! Finds the first departure from Figure 2 of the Raft paper in the trace of a student's lab.
//!
//! A [`Reader`] turns lines of JSON into a [`Trace`], whose tests can be [judged](Test::judge) and
//! [looked at](Test::moment). This is a checker of its own and not a replay on our nodes, because a lab may do anything
//! that Figure 2 allows.
//!
//! Above all, it must never blame a correct lab. A trace shows when a handler began and ended, but not when it held its
//! lock, so any state in between justifies its reply. Goroutines send late, so a request is never compared with the
//! present state of its sender. Whatever the trace leaves open is excused, and the verdict says what was not checked.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod describe;
mod entries;
mod judge;
mod layout;
mod moment;
mod observation;
mod observe;
mod read;
mod rule;
mod saved_state;
mod summary;
mod trace;
mod verdict;

pub use moment::{LaneState, NodeState, Role};
pub use observation::{Observation, Sign};
pub use observe::counted;
pub use read::{FieldNames, MAX_TRACE_BYTES, ReadError, Reader, is_trace};
pub use rule::Rule;
pub use summary::{Mistake, Summary};
pub use trace::{Call, End, EntryId, Event, Index, Reply, Request, Term, Test, Trace, What};
pub use verdict::{
    CHECKED, Departure, Finding, Outcome, Property, Topic, UNSEEN, Verdict, Violation,
};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
