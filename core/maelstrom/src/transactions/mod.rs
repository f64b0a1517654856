//! Judges transactions by their dependencies, as in A. Adya, "Weak Consistency" (MIT, 1999), and K. Kingsbury and
//! P. Alvaro, "Elle" (VLDB 2020). No value is written twice to a key, so a read names its writer.
//!
//! - `history.rs`: the transactions;
//! - `dependencies.rs`: the anomalies of single reads, and which transaction has to precede which;
//! - `cycles.rs`: the shortest cycle among these dependencies;
//! - `judge.rs`: what each consistency model forbids.

mod cycles;
mod dependencies;
mod history;
mod judge;

pub use cycles::Dependency;
pub use judge::{Cycle, Transactions};
