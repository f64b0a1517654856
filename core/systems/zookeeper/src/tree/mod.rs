//! The tree of nodes that each server holds, and its changes.
//!
//! The leader turns a request into a [`Change`] (`prepare.rs`), and every server applies it in the same
//! way (`apply.rs`).

mod apply;
mod change;
mod compare;
mod data_tree;
mod paths;
mod prepare;
mod znode;

pub(super) use apply::Fired;
pub use change::{Change, Operation};
pub use data_tree::DataTree;
pub(super) use paths::{parent, validate};
pub use znode::{Lifetime, Path, Stat, Znode};
