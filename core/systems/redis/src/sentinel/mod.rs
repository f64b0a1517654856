//! A `redis-sentinel`: it watches the servers, and replaces a primary that is down.
//!
//! Each sentinel is on its own. One that gets no reply for a while thinks that the primary is down
//! (`+sdown`). If enough others agree (`+odown`), it asks all for their votes, and the one with a
//! majority promotes a replica (`failover.rs`). The others learn the result from its next hello.
//!
//! - `state.rs`: the sentinel, and what happens to it;
//! - `instance.rs`: what it knows of a server, of another sentinel, and of its own failover;
//! - `watch.rs`: questions, replies and opinions;
//! - `election.rs` and `failover.rs`: the replacement of a primary;
//! - `commands.rs` and `descriptions.rs`: what clients can ask, and what they are told.

mod commands;
mod descriptions;
mod election;
mod failover;
mod instance;
mod state;
mod watch;

pub(super) use instance::Step;
pub(super) use state::{Memory, Sentinel, id};
