//! The clients of an ensemble: `zkCli.sh`, `nc`, and those of the workload.
//!
//! A client and its server are on the same machine, so requests and responses take no time, and no partition
//! separates them.
//!
//! - `state.rs`: all clients, and what each remembers of its session;
//! - `connection.rs`: connecting and sending;
//! - `session.rs`: pings, timers, and what a server tells;
//! - `program.rs`: what the world calls when a program starts, reads a line or ends;
//! - `options.rs`, `command_table.rs`, `arguments.rs`, `older_forms.rs`, `commands.rs`, `print.rs`: the command lines,
//!   and what is printed;
//! - `cli.rs`, `endings.rs`: `zkCli.sh`, and the ends of its sessions;
//! - `netcat.rs`: `nc`;
//! - `workload.rs`: the clients of the workload.

mod arguments;
mod cli;
mod command_table;
mod commands;
mod connection;
mod endings;
mod netcat;
mod older_forms;
mod options;
mod print;
mod program;
mod session;
mod split;
mod state;
mod workload;

pub use command_table::is_request_name;
pub(super) use commands::operation;
pub(crate) use session::{close_connections, on_client_timer};
pub(super) use split::split_line;
pub(super) use state::{Client, ClientTimer, Clients, Heard, Sent};
pub(crate) use workload::start_operation;
