//! Raft as in the paper: the algorithm of Figure 2 in "In Search of an Understandable Consensus Algorithm" (Ongaro and
//! Ousterhout, 2014), with a plain key-value store, and with the membership changes, snapshots and clients of §6 to §8.
//!
//! The raft crate makes every decision about votes, logs and commits. It is written for production, so it is adjusted
//! from outside wherever it differs from the paper.
//!
//! - `rpc.rs`: the six messages;
//! - `adjusted/`: the raft crate with its adjustments;
//! - `server.rs`: a running node. Start here, with the course of an election and of an entry;
//! - `timers.rs`, `log.rs`, `machine.rs`: a node's timers, its disk, and what it runs on;
//! - `lifecycle.rs`, `reporting.rs`: how a node starts and crashes, and the events that show its state;
//! - `membership.rs`, `configuration.rs`: changes of the membership (§6);
//! - `snapshots.rs`, `queries.rs`: snapshots (§7) and read-only queries (§8);
//! - `candidate.rs`, `replication.rs`: whom a candidate asks, and when a leader sends what;
//! - `store.rs`, `status.rs`: the state machine, and what a node shows beside it;
//! - `client.rs`, `commands.rs`: the client program, and the clients of the workload;
//! - `settings.rs`, `deferral.rs`, `operator.rs`: the variants, and what the user's [orders](glassraft_world::orders) do;
//! - `table_row.rs`, `hand_made.rs`, `manual_mode.rs`: the rows of tables, hand-made messages, and what a node does only when told to;
//! - `changes/`: the rules that a user can break on purpose;
//! - `stepper/`: single nodes, as an exhaustive search calls them;
//! - `node.rs`, `system.rs`: a node and the whole system, as the world calls them.
//!
//! # Simplifications
//! A configuration is a subset of the nodes with which the run began, so tables, the search and the pictures keep one
//! row for each node, and a node outside the configuration idles until a leader adds it. A snapshot travels in one chunk. The store
//! remembers every client for ever.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod adjusted;
mod candidate;
mod changes;
mod client;
mod commands;
mod configuration;
mod deferral;
mod hand_made;
mod lifecycle;
mod log;
mod machine;
mod manual_mode;
mod membership;
mod name;
mod node;
mod operator;
mod queries;
mod replication;
mod reporting;
mod rpc;
mod server;
mod settings;
mod snapshots;
mod status;
mod stepper;
mod store;
mod system;
mod table_row;
mod timers;

pub use changes::{Leftovers, RuleChanges};
pub use commands::{command_in, is_local_read, is_request_name};
pub use configuration::{configuration_of, has_majority};
pub use node::inspect;
pub use rpc::answers_snapshot;
pub use settings::Settings;
pub use status::{PendingQuery, SnapshotInfo};
pub use stepper::{
    EntryId, Envelope, Input, Members, NodeSet, NodeState, Reaction, Room, SnapshotId, SteppedNode,
    Stepper,
};
pub use store::{RaftContents, TABLE_KEYS};
pub use table_row::load_order;

use glassraft_world::{Event, Setup, SetupError, Simulation, SystemInfo, World};

use name::PaperRaft;

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<PaperRaft>::new(setup, seed, events)?))
}

/// What the list of systems says about the paper's Raft.
pub const INFO: SystemInfo = SystemInfo {
    programs: &[commands::PROGRAM],
    split_line: Some(commands::split_line),
    help: "\
put KEY VALUE               write a key, as the client at the node in the prompt
get KEY                     read a key; by default, the read goes through the log
get KEY --local             read this node's own copy, which may be stale
append KEY VALUE            add to the end of a value, and print the result
del KEY                     delete a key
kv put KEY VALUE            send one command as a new client
",
    operation: commands::operation,

    messages: &[],
};
