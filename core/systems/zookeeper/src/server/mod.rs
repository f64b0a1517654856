//! A running server.
//!
//! - `state.rs`: what it remembers in each phase;
//! - `election.rs`: LOOKING, the fast leader election;
//! - `follower.rs`: FOLLOWING;
//! - `leader.rs`: LEADING, from the new epoch to the majority that has its history;
//! - `synchronization.rs`: how a leader brings a follower up to date;
//! - `broadcast.rs`: proposals, acknowledgements and commits;
//! - `ticks.rs`: what is due at a time;
//! - `clients.rs`: the requests of clients, their sessions and their watches;
//! - `packet_size.rs`: the limit on requests and responses;
//! - `four_letter_words.rs`: the four-letter words.

mod broadcast;
mod clients;
mod election;
mod follower;
mod four_letter_words;
mod leader;
mod packet_size;
mod state;
mod synchronization;
mod ticks;

pub(super) use state::Server;
