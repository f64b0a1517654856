//! Clients: the programs that users start, such as `redis-cli`, and those of the workload.
//!
//! A client runs beside a node, and a partition does not separate the two.

mod client_move;
mod exercise;
mod program_event;
mod programs;
mod runtime;
mod workload;

pub use client_move::{CallKind, ClientMove, MoveReason};
pub use exercise::{ConsistencyModel, Exercise, MaelstromOptions, Topology};
pub use program_event::{Meaning, Outcome, Output, ProgramAction, ProgramEvent};
pub(crate) use programs::Programs;
pub(crate) use workload::WorkloadClients;
pub use workload::{Operation, Workload};
