//! The point of no return: the step from which an entry of the paper's Raft is certain to survive.
//!
//! An entry can be lost for as long as a node without it can win a future election, because that leader could overwrite
//! every replica. This can end before any leader knows of it, and so before the commit.
//!
//! - `lineage.rs`: all logs of a run as one tree;
//! - `risk.rs`: whether a log without an entry can still win;
//! - `tracking.rs`: reads from the events what that depends on, and records the points.

mod lineage;
mod risk;
mod tracking;

pub use tracking::{NoReturn, Survival};
