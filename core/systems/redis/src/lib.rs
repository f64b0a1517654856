//! Redis with Sentinel, version 7.0.
//!
//! Each node runs a `redis-server` and a `redis-sentinel`. One server is the primary: it executes a
//! write, sends it to its replicas, and answers without waiting for them. The sentinels watch the servers and replace
//! a primary that is down.
//!
//! - `server/`: commands, transactions, subscriptions and the replication;
//! - `data/`: the keys with their values;
//! - `sentinel/`: opinions, votes and failovers;
//! - `node.rs`: both programs on one node, as the world calls them;
//! - `clients/`: `redis-cli` and the clients of the workload;
//! - `contents.rs`: what frames show of a node.
//!
//! # Simplifications
//! The programs use the ports of a cluster on one machine: 6379 and 26379 on n1, one more on each
//! further node. A crash ends the process, so its connections close at once. Only `SAVE`, `BGSAVE`,
//! `SHUTDOWN` and a copy of the primary's data write to the disk, and with `appendonly` every write; the
//! rules of `save` need at least a minute. There is one database, and no Lua but the usual script that
//! releases a lock.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod address;
mod clients;
mod contents;
mod data;
mod effects;
mod long_id;
mod message;
mod node;
pub mod promises;
mod reply;
mod sentinel;
mod server;

pub use address::Process;
pub use contents::{RedisContents, ReplicaContents, SentinelContents, ServerContents};
pub use data::{Entry, Keyspace, Value};
pub use long_id::LongId;
pub use reply::Reply;
pub use server::is_request_name;

use glassraft_world::{Event, Setup, SetupError, Simulation, SystemInfo, World};

/// Redis servers with their sentinels.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Redis {}

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<Redis>::new(setup, seed, events)?))
}

/// What the list of systems says about Redis.
pub const INFO: SystemInfo = SystemInfo {
    programs: &["redis-cli", "redis-server"],
    split_line: Some(clients::split_line),
    help: "\
SET KEY VALUE               write a key (EX SECONDS, NX, XX, …) at the node in the prompt
GET KEY                     read a key
WAIT REPLICAS MS            wait for replicas to acknowledge the last write
MULTI, EXEC, WATCH KEY      run a transaction
SUBSCRIBE CHANNEL &         print messages in the background; stop with `kill %1'
ROLE, INFO replication      show the server's role and replication state
redis-cli                   open a separate session; `-p 6380' connects to n2
redis-cli -p 26379 SENTINEL get-master-addr-by-name mymaster
SHUTDOWN [NOSAVE]           stop the server but not its sentinel; `redis-server' restarts it
",
    operation: clients::operation,

    messages: message::NAMES,
};
