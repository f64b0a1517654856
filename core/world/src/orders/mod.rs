//! What a user can tell a cluster of the paper's Raft. An [`Action`](crate::Action) carries these types, so they are defined here,
//! and the crate `glassraft-raft` carries the orders out.

mod loaded_node;
mod order;
mod real_bugs;
mod rule_changes;
mod setting;

pub use loaded_node::LoadedNode;
pub use order::{Deferral, Order, Request};
pub use real_bugs::Report;
pub use rule_changes::{PaperRule, RuleChange};
pub use setting::Setting;
