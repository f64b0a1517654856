//! What systems promise, and the verdict on each promise.
//!
//! [`glassraft_world::promises`] explains the design.

pub use glassraft_world::promises::{Promise, Verdict};
