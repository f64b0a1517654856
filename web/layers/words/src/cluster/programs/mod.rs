//! The words about a student's program that runs as the nodes.

pub(crate) mod program;
pub mod violation;
pub mod workloads;
