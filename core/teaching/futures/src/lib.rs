//! The futures of a moment: one run, continued many times with other random numbers.
//!
//! - `question.rs`: what can be asked at a moment;
//! - `trial.rs`: runs one future, and `fate.rs` follows a write through it;
//! - `tally.rs`: counts the outcomes;
//! - `safety.rs`: what is certain about a write, which no sample can tell.
//!
//! A future runs on a copy of the world, because replaying would cost more the longer the run is. Its other random
//! numbers come from a recorded action (`core/world/src/reseed.rs`), so it has a link like any branch.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod fate;
mod question;
mod safety;
mod tally;
mod trial;

pub use question::{FuturesQuestion, Write};
pub use safety::Safety;
pub use tally::{Future, Group, Outcome, tally};
pub use trial::{FUTURES, Futures};
