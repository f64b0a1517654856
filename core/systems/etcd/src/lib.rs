//! An etcd cluster in the world: its members, their clients and the actions of its administrator.
//!
//! - `member/`: one member, the raft crate with its log and its [catalog](glassraft_catalog);
//! - `message.rs`: how members send messages to each other;
//! - `clients/`: requests with their deadlines and retries, streams, and the workload;
//! - `admin.rs`: membership, leadership, options and restored clusters;
//! - `system.rs`: the dispatch of actions and timers to all of these.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod admin;
mod clients;
pub mod member;
mod message;
pub mod promises;
mod system;

pub use clients::{ClientLease, ClientLeases, ClientWatcher, ClientWatchers};

use glassraft_world::{Event, NodeHost, Setup, SetupError, Simulation, SystemInfo, World};

/// An etcd cluster: the [`System`](glassraft_world::System) that the world runs.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Etcd {}

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<Etcd>::new(setup, seed, events)?))
}

/// The world as one member sees it: its clock, network, disk and clients.
///
/// A member calls its host, in order, before a call to the member returns. A host never calls
/// the member back.
type Host<'a> = NodeHost<'a, Etcd>;

/// What the list of systems says about etcd. `etcdctl` runs on the console (`core/console/src/etcdctl/`).
pub const INFO: SystemInfo = SystemInfo {
    programs: &[],
    split_line: None,
    help: "",
    operation: |_| None,
    messages: &[],
};
