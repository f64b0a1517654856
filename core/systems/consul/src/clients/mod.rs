//! The clients of a Consul cluster: `consul`, `curl`, and those of the workload.
//!
//! A program and its node are on the same machine, so requests and responses take no time, and no partition
//! separates them. Each program is a [`Task`](task::Task): it makes requests, waits for responses and times,
//! and prints.

mod catalog;
mod command;
mod curl;
mod flags;
mod help;
mod import;
mod input;
mod kv;
mod lock;
mod parse;
mod run;
mod standard_input;
mod state;
mod table;
mod task;
mod watch;
mod workload;

pub use curl::curl_refusal;
pub(super) use parse::operation;
pub use parse::refusal;
pub(crate) use run::{close_connections, on_response};
pub(super) use state::{AgentRequest, ClientTimer, Process};
pub(crate) use workload::{on_client_timer, start_operation};
