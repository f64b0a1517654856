//! Consul, version 1.16.
//!
//! Each node runs an agent, and each agent is a server. The servers replicate one log with Raft: keys,
//! sessions, services and health checks. The leader answers reads from its own state, trusting its lease;
//! a client can ask for a majority's consent instead, or for any server's state.
//!
//! - `server/`: the Raft library with the calls of clients;
//! - `configurations.rs`: which servers vote;
//! - `state/`: what the log's entries change;
//! - `http/`: the interface to clients;
//! - `gossip.rs`: which agents live;
//! - `agent.rs`: the services of a node;
//! - `node.rs`: an agent, as the world calls it;
//! - `clients/`: `consul`, `curl` and the clients of the workload;
//! - `contents.rs`: what frames show of a node.
//!
//! # Simplifications
//! The agents use the HTTP ports of a cluster on one machine: 8500 on n1, one more on each further node.
//! All time limits are the defaults (`raft_multiplier` 5). Only Autopilot changes the servers. Values
//! are text. Of the checks that an agent makes, only those with a TTL exist: nothing else runs on the
//! nodes that could be checked. There are no access rules, and one data centre.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod address;
mod agent;
mod call;
mod clients;
mod configurations;
mod contents;
mod duration;
mod effects;
mod gossip;
mod http;
mod message;
mod node;
pub mod promises;
mod server;
mod snapshot;
mod state;
mod uuid;

pub use call::CallId;
pub use clients::{curl_refusal, refusal};
pub use contents::ConsulContents;
pub use message::Liveness;
pub use state::{
    Behavior, Catalog, Check, CheckStatus, KeyEntry, Keys, NodeEntry, SERF_HEALTH, Service,
    Session, State,
};

use glassraft_world::{Event, Setup, SetupError, Simulation, SystemInfo, World};

/// A Consul cluster.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Consul {}

/// Starts the cluster of a setup, and appends its first events to `events`.
///
/// # Errors
/// A field of the setup is out of bounds.
pub fn start(
    setup: Setup,
    seed: u64,
    events: &mut Vec<Event>,
) -> Result<Box<dyn Simulation>, SetupError> {
    Ok(Box::new(World::<Consul>::new(setup, seed, events)?))
}

/// What the list of systems says about Consul.
pub const INFO: SystemInfo = SystemInfo {
    programs: &["consul", "curl"],
    split_line: None,
    help: "\
kv put KEY VALUE            write a key (-cas, -acquire, -release, -flags) at the node in the prompt
kv get KEY                  read a key (-detailed, -recurse, -keys, -stale)
consul kv get -http-addr=127.0.0.1:8501 KEY
                            read the key at n2
consul lock PREFIX sleep 60 &
                            hold a lock while a command runs; stop with `kill %1'
consul services register -name=web -port=80
consul members, consul catalog nodes, consul operator raft list-peers
curl -X PUT -d '{\"TTL\":\"15s\"}' http://127.0.0.1:8500/v1/session/create
curl 'http://127.0.0.1:8500/v1/kv/KEY?consistent&raw'
",
    operation: clients::operation,

    messages: message::NAMES,
};
