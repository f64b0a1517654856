//! What is known about a student's program that runs as the nodes.

pub(crate) mod client_requests;
pub(crate) mod conflict;
pub(crate) mod moments_chart;
pub(crate) mod output;
mod violation;
mod workloads;
