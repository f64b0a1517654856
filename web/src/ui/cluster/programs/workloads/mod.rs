//! What a test of a student's program shows beside the view, or in its place.
//!
//! - `request.rs`: one request across all nodes;
//! - `logs.rs`: the logs of the workload `kafka`;
//! - `cycle.rs`: a cycle of transactions;
//! - `figures.rs`: messages and latencies, in the panel.

mod cycle;
mod figures;
mod logs;
mod request;

pub(crate) use cycle::Cycle;
pub(crate) use figures::TestFigures;
pub(crate) use logs::Logs;
pub(crate) use request::Request;
