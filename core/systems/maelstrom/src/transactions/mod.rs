//! Judges transactions by their dependencies, as in A. Adya, "Weak Consistency" (MIT, 1999), and K. Kingsbury and
//! P. Alvaro, "Elle" (VLDB 2020). No value is written twice to a key, so a read names its writer.
//!
//! - `history.rs`: the transactions;
//! - `analysis.rs`: their reads and writes, by key;
//! - `reads.rs`: the anomalies that need no graph;
//! - `dependencies.rs`: which transaction has to precede which;
//! - `write_order.rs`: the order of writes that no read reveals directly, and `choices.rs`: the search among the orders
//!   that remain possible;
//! - `cycles.rs`: the shortest cycle among these dependencies;
//! - `judge.rs`: what each consistency model forbids.

mod analysis;
mod choices;
mod components;
mod cycles;
mod dependencies;
mod history;
mod judge;
mod reads;
mod write_order;

pub use cycles::Dependency;
pub use judge::{Cycle, Transactions};
