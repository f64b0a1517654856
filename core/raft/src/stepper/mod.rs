//! Real nodes for an exhaustive search, which gives them one input at a time.
//!
//! - `values.rs`: states, inputs and messages as plain values;
//! - `real.rs`: runs a node on such values;
//! - `outlook.rs`: which inputs a node can get, and which of them can matter.
//!
//! The search knows nothing else about the nodes. New state belongs in [`NodeState`], and a new kind of step in [`Input`]
//! and [`Stepper::moves`]. The compiler points out what a new kind of message needs.

mod outlook;
mod real;
mod values;

pub use real::{SteppedNode, Stepper};
pub use values::{EntryId, Envelope, Input, NodeState, Reaction};
