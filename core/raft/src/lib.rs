//! Raft as in the paper: the algorithm of Figure 2 in "In Search of an Understandable Consensus Algorithm" (Ongaro and
//! Ousterhout, 2014), with a plain key-value store and the clients of §8.
//!
//! The raft crate makes every decision about votes, logs and commits. It is written for production, so it is adjusted
//! from outside wherever it differs from the paper.
//!
//! - `rpc.rs`: the four messages;
//! - `adjusted.rs`: the raft crate with its adjustments;
//! - `server.rs`, `machine.rs`: a running node, with its timers, its disk and its clients, and what it runs on;
//! - `replication.rs`: when a leader sends what;
//! - `store.rs`: the state machine;
//! - `client.rs`, `commands.rs`: the client program, and the clients of the workload;
//! - `settings.rs`, `order.rs`, `operator.rs`: the variants, tables and hand-made messages;
//! - `changes/`: the rules that a user can break on purpose;
//! - `stepper/`: single nodes, as an exhaustive search calls them;
//! - `node.rs`, `system.rs`: a node and the whole system, as the world calls them.
//!
//! # Simplifications
//! The members of a cluster never change, and there are no snapshots. Reads go through the log. The store remembers
//! every client for ever.

mod adjusted;
mod changes;
mod client;
mod commands;
mod machine;
mod name;
mod node;
mod operator;
mod order;
mod replication;
mod rpc;
mod server;
mod settings;
mod stepper;
mod store;
mod system;

pub use changes::{PaperRule, RuleChange, RuleChanges};
pub use node::inspect;
pub use order::{LoadedNode, Order, Request};
pub use settings::{Setting, Settings};
pub use stepper::{EntryId, Envelope, Input, NodeState, Reaction, SteppedNode, Stepper};
pub use store::{RaftContents, TABLE_KEYS};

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
get KEY                     read a key; the read goes through the log
append KEY VALUE            add to the end of a value, and print the result
del KEY                     delete a key
kv put KEY VALUE            send one command as a new client
",
    operation: commands::operation,
    value: commands::value,
    messages: &[],
};
