//! ZooKeeper, version 3.8.
//!
//! Each node runs a server. The servers elect a leader. It orders all changes, and a majority logs each of
//! them before it counts (Zab, the ZooKeeper Atomic Broadcast). Every server answers reads from its own copy.
//!
//! - `tree/`: the nodes, and the changes that all servers apply in the same order;
//! - `storage.rs`: the log of changes on the disk;
//! - `server/`: elections, leaders and followers, sessions and requests;
//! - `watches.rs`: the watches of a server's clients;
//! - `node.rs`: the server on one node, as the world calls it;
//! - `clients/`: `zkCli.sh`, `nc` and the clients of the workload;
//! - `contents.rs`: what frames show of a node.
//!
//! # Simplifications
//! The servers use the ports of an ensemble on one machine: 2181 for the clients of n1, one more on each
//! further node, and the settings of the sample configuration. A crash ends the process, so its connections
//! close at once. `DIFF`, the changes behind it and `NEWLEADER` are one message. There are no observers,
//! permissions or quotas, and the ensemble cannot be changed. `ls -R` and `deleteall` read a subtree with one
//! request.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod address;
mod clients;
mod contents;
mod date;
mod effects;
mod ids;
mod message;
mod node;
pub mod promises;
mod request;
mod server;
mod storage;
mod tree;
mod watches;

pub use clients::is_request_name;
pub use contents::ZooKeeperContents;
pub use ids::{SessionId, Zxid};
pub use request::{ErrorCode, WatchEvent, WatchMode};
pub use tree::{Change, DataTree, Lifetime, Operation, Path, Stat, Znode};
pub use watches::Watches;

use glassraft_world::{Event, Setup, SetupError, Simulation, SystemInfo, World};

/// An ensemble of ZooKeeper servers.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ZooKeeper {}

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<ZooKeeper>::new(setup, seed, events)?))
}

/// What the list of systems says about ZooKeeper.
pub const INFO: SystemInfo = SystemInfo {
    programs: &["zkCli.sh", "zkCli", "nc"],
    split_line: Some(clients::split_line),
    help: "\
create PATH DATA            create a znode via the server in the prompt (-e ephemeral, -s sequential)
set PATH DATA, get PATH     write or read a znode; `get -w' also sets a watch
ls PATH, delete PATH        list a znode's children, or delete a znode
sync PATH                   wait for the server to catch up with its leader
zkCli.sh                    open a separate session; `-server 127.0.0.1:2182' connects to n2
nc 127.0.0.1 2181           send n1 a four-letter word, as in `echo srvr | nc 127.0.0.1 2181'
",
    operation: clients::operation,

    messages: message::NAMES,
};
