//! Why a node did what it did in a step of Raft: the rules that it checked, their values, and a remark.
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
//! - `remark` and `plain`: what can be said about a step, and how to say it without the paper's variables.

mod changed;
mod election;
mod follower;
mod leader;
mod members;
mod plain;
mod queries;
mod reasoning;
mod remark;
mod rule;
mod snapshots;
mod state;
mod step;

pub use leader::uncommitted;
pub use plain::plain_sentence;
pub use reasoning::{Check, Note, Reasoning, compare, set};
pub use remark::{Entries, Remark};
pub use rule::{Group, Rule};
pub use state::on_disk;
pub use step::explain;
