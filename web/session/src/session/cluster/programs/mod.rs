//! What is known about a student's program that runs as the nodes.

pub(crate) mod client_requests;
pub(crate) mod conflict;
pub(crate) mod moments_chart;
pub(crate) mod output;
mod violation;
mod workloads;

use super::player::Player;

/// What a run says about the programs that are its nodes.
pub struct Programs<'a>(pub(crate) &'a Player);
