//! Nodes that run programs of students, which speak the protocol of Maelstrom: lines of JSON.
//!
//! A node is a process outside of the simulation, which `glassraft live --program` starts. Its messages travel through
//! the simulated network. The world knows of a program only what it prints ([`Action::Output`]), and reports what it
//! hears ([`NodeEvent::Heard`]). So a recorded run needs no program, and the app repeats it.
//!
//! What runs:
//! - `message.rs`: the lines that a program writes and reads, and `line.rs`: their sender and type, for those who watch;
//! - `node.rs`: a node, which passes lines on, and `hints.rs`: what it says about usual mistakes;
//! - `report.rs`: what a program says of itself on standard error;
//! - `services.rs`: messages to and from services, and `stores.rs`: what these answer;
//! - `clients.rs`: the clients of a node, with `request.rs`, `reply.rs`, and `workload_mix.rs`: what workloads ask;
//! - `exact_json.rs`: values exactly as a program wrote them;
//! - `state.rs`: what the world keeps of clients and services.
//!
//! What judges:
//! - `promises.rs`: what Raft promises, judged by the reports. It calls the other checks;
//! - `answers.rs`: the simple workloads, and `fault_free_period.rs`: since when no fault hinders them;
//! - `counter.rs`: the values that a counter can have;
//! - `operations.rs`: requests with their answers, the end of a test, and its availability;
//! - `kafka.rs`: logs and offsets;
//! - `transactions/`: isolation;
//! - `figures.rs`: messages and latencies.
//!
//! [`Action::Output`]: glassraft_world::Action::Output
//! [`NodeEvent::Heard`]: glassraft_world::NodeEvent::Heard
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod answers;
mod clients;
mod counter;
mod exact_json;
mod fault_free_period;
pub mod figures;
mod hints;
mod host_note;
pub mod kafka;
pub mod line;
mod message;
mod node;
mod operations;
mod promises;
mod reply;
mod report;
mod request;
mod services;
mod state;
mod stores;
pub mod transactions;
mod workload_mix;

pub use fault_free_period::RECOVERY_US;
pub use host_note::HostNote;
pub use promises::ProgramChecker;
pub use report::{Report, ReportShortener};
pub use request::{is_request, is_request_name, is_worker};

use glassraft_world::{Event, Setup, SetupError, Simulation, SystemInfo, World};

/// Nodes that run programs of students.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Maelstrom {}

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<Maelstrom>::new(setup, seed, events)?))
}

/// What the list of systems says about such nodes.
pub const INFO: SystemInfo = SystemInfo {
    programs: &["client"],
    split_line: Some(request::split_line),
    help: "\
read KEY                    read a key
write KEY VALUE             write a key
cas KEY FROM TO             compare-and-swap: write TO if the value is FROM
echo TEXT                   ask for the same text back
generate                    request a unique identifier
broadcast NUMBER, read      broadcast a number, or read all numbers received
add NUMBER, read            add to the counter, or read it
insert ELEMENT, read        add to the set, or read it
send KEY MESSAGE            append to a log
poll KEY OFFSET …           read logs starting at these offsets
commit KEY OFFSET …         commit offsets; `committed KEY …' lists them
txn r KEY w KEY VALUE …     run a transaction, which may also `append KEY VALUE'
{\"type\": …}                 send this message body as it is
",
    operation: request::operation,

    messages: message::TYPES,
};
