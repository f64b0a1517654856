//! A Consul server: the Raft library with a state machine, and calls from clients and other servers.
//!
//! A call goes to the leader, unless the read may be stale ([`Server::dispatch`]). The leader appends a
//! write to its log, and responds when it has applied the entry. Every input ends with
//! [`Server::settle`], which handles what has become ready.

mod agent_calls;
mod autopilot;
mod calls;
mod election;
mod leader;
mod lease;
mod raft;
mod raft_node;
mod reads;
mod state;

pub(super) use state::Server;
