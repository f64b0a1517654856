//! A `redis-server`: its clients, their commands, and its place in the replication.
//!
//! - `state.rs`: the server, and what happens to it;
//! - `commands/`: the table of commands and what each does;
//! - `session.rs`: the connection of a client, with its transaction;
//! - `subscriptions.rs`: what clients are told without asking;
//! - `replication.rs`, `stream.rs`, `replica.rs` and `primary.rs`: the stream of commands and both its
//!   ends;
//! - `blocked_clients.rs`: clients that wait for an item of a list;
//! - `random_choices.rs`: what commands such as `SPOP` draw;
//! - `config.rs`, `info.rs` and `info_sections.rs`: settings, and what `INFO` and `ROLE` say.

mod blocked_clients;
mod commands;
mod config;
mod execute;
mod info;
mod info_sections;
mod primary;
mod random_choices;
mod replica;
mod replication;
mod saved_files;
mod session;
mod state;
mod stream;
mod subscriptions;

pub use commands::is_request_name;
pub(super) use commands::{VERSION, command_names, write_access};
pub(super) use replication::Link;
pub(super) use saved_files::Saved;
pub(super) use state::Server;
