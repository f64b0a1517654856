//! The clients of a Redis cluster: `redis-cli`, and those of the workload.
//!
//! A client and its node are on the same machine, so commands and replies take no time, and no
//! partition separates them.

mod cli;
mod dispatch;
mod help;
mod options;
mod redis_server;
mod split;
mod state;
mod workload;

pub(crate) use dispatch::{close_connections, on_client_timer, pass_on_reply};
pub(super) use options::operation;
pub(super) use split::split_line;
pub(super) use state::{Cli, ClientTimer, Clients, Heard, ToNode};
pub(crate) use workload::start_operation;
