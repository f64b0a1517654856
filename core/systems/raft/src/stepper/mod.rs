//! Real nodes for an exhaustive search, which gives them one input at a time.
//!
//! - `entries.rs`, `values.rs`: entries, states, inputs and messages as plain values;
//! - `commands.rs`, `timeless_node.rs`: run a node on such values;
//! - `remaining_steps.rs`: which inputs a node can get, and which of them can matter.
//!
//! The search knows nothing else about the nodes. New state belongs in [`NodeState`], and a new kind of step in [`Input`]
//! and [`Stepper::moves`]. The compiler points out what a new kind of message needs.

mod commands;
mod entries;
mod remaining_steps;
mod timeless_node;
mod values;

pub use entries::{EntryId, Members, NodeSet, SnapshotId};
pub use remaining_steps::Room;
pub use timeless_node::{SteppedNode, Stepper};
pub use values::{Envelope, Input, NodeState, Reaction};
