//! The commands of a server.
//!
//! - `table.rs`: all of them, and those that only the real server has;
//! - `run.rs`: what happens around each command;
//! - `call.rs`: what the function of a command sees;
//! - the others have the functions, by the kind of value or by topic.

mod admin;
mod blocking;
mod call;
mod config;
mod connection;
mod counters;
mod expiry;
mod hashes;
mod keys;
mod lists;
mod objects;
mod pubsub;
mod run;
mod scans;
mod score_ranges;
mod scripts;
mod sets;
mod slices;
mod sorted_sets;
mod strings;
mod substrings;
mod table;
mod transactions;

pub(super) use call::Call;
pub(crate) use connection::VERSION;
pub use table::is_request_name;
pub(crate) use table::{command_names, write_access};
