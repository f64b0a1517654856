//! Why a node did what it did in a step of Raft: the rules that it checked, their values, and a sentence.
//!
//! The functions follow `Raft::step` of the raft crate, so that checks appear in the order in which the node made them.
//! Wherever a step shows which branch the node took, as a reply does, they go by that.
//!
//! # Modules
//! - `rule`: the rules and their groups;
//! - `reasoning`: the result, and the record of checks from which it is made;
//! - `step`: what a step begins with, and the comparison of terms that every message passes;
//! - `follower`, `election` and `leader`: the rules of each role;
//! - `members`, `snapshots` and `queries`: sections 6 to 8 in the paper's Raft;
//! - `changed`: steps in which a node comes to a rule that the user has changed;
//! - `state`: crashes, starts, applied entries and configurations;
//! - `stop`: the rule of a stop.

mod changed;
mod election;
mod follower;
mod leader;
mod members;
mod queries;
mod reasoning;
mod rule;
mod snapshots;
mod state;
mod step;
mod stop;

pub use leader::uncommitted;
pub use reasoning::{Check, Note, Reasoning, entries};
pub use rule::{Group, Rule};
pub use state::on_disk;
pub use step::explain;
pub use stop::explain_stop;
pub use stop::plain_sentence;
