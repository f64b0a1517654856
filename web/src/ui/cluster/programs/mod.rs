//! What the app shows about a student's program that runs as the nodes.

mod repeatable_test;
pub(crate) mod violation;
pub(crate) mod workloads;
