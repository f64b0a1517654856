//! Nodes that run programs of students, which speak the protocol of Maelstrom: lines of JSON.
//!
//! A node is a process outside of the simulation, which `glassraft live --program` starts. Its messages travel through
//! the simulated network. The world knows of a program only what it prints ([`Action::Output`]), and reports what it
//! hears ([`NodeEvent::Heard`]). So a recorded run needs no program, and a page repeats it.
//!
//! - `message.rs`: the lines that a program writes and reads;
//! - `line.rs`: the sender and the type of such a line, for those who only watch;
//! - `node.rs`: a node, which passes lines on;
//! - `report.rs`: what a program says of itself on standard error;
//! - `promises.rs`: what Raft promises, judged by these reports;
//! - `answers.rs`: what the simple workloads promise to clients, and `calm.rs`: since when no fault hinders that;
//! - `state.rs`: what the world keeps of clients;
//! - `clients.rs`: clients of a node, for the workloads `lin-kv`, `echo`, `unique-ids`, `broadcast` and `g-counter`.
//!
//! [`Action::Output`]: crate::world::Action::Output
//! [`NodeEvent::Heard`]: crate::world::NodeEvent::Heard

mod answers;
mod calm;
mod clients;
pub mod line;
mod message;
mod node;
mod promises;
mod report;
mod state;

pub use calm::MESSAGES_LEFT_OUT;
pub use clients::{is_request, is_worker};
pub(crate) use node::Maelstrom;
pub use node::NO_SUCH_NODE;
pub(super) use promises::ProgramChecker;
pub use report::{Report, ReportShortener};

use crate::world::SystemInfo;

/// How the line on standard error begins that says that a program has ended by itself.
pub const ENDED: &str = "the program has ended";

/// What the list of systems says about such nodes.
pub(crate) const INFO: SystemInfo = SystemInfo {
    programs: clients::PROGRAMS,
    split_line: Some(clients::split_line),
    help: "\
read KEY                    read a key
write KEY VALUE             write a key
cas KEY FROM TO             write a key if it still has a value
echo TEXT                   hear the same text
generate                    get a new identifier
broadcast NUMBER, read      tell all nodes a number, and read all numbers
add NUMBER, read            add to a counter, and read it
{\"type\": …}                 send this body, whatever it says
",
    operation: clients::operation,
    value: clients::value,
    messages: message::TYPES,
};
