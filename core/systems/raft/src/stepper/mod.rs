//! Real nodes for an exhaustive search, which gives them one input at a time.
//!
//! - `entries.rs`, `values.rs`: entries, states, inputs and messages as plain values;
//! - `commands.rs`, `real.rs`: run a node on such values;
//! - `outlook.rs`: which inputs a node can get, and which of them can matter.
//!
//! The search knows nothing else about the nodes. New state belongs in [`NodeState`], and a new kind of step in [`Input`]
//! and [`Stepper::moves`]. The compiler points out what a new kind of message needs.

mod commands;
mod entries;
mod outlook;
mod real;
mod values;

pub use entries::{EntryId, Members, NodeSet, SnapshotId};
pub use outlook::Room;
pub use real::{SteppedNode, Stepper};
pub use values::{Envelope, Input, NodeState, Reaction};
