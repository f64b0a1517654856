//! What systems promise, and the verdict on each promise.
//!
//! Each system has a `Checker` in its crate, which reads the events of a run and shares no code with what it judges.

mod checker;
mod equal_states;
mod evidence;
mod first_seen;
mod promise;
mod verdict;

pub use checker::{Checker, GivenAnswer};
pub use equal_states::{EqualStates, Replicated, changed_keys, maps_stay_equal, sets_stay_equal};
pub use evidence::Evidence;
pub use first_seen::FirstSeen;
pub use promise::Promise;
pub use verdict::{Reporter, Verdict, Verdicts};
