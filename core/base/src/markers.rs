//! Words that one crate prints and another one recognises.
//!
//! Like their real counterparts, the simulated client programs print text, and the logs of the other systems hold commands as
//! text. Whatever recognises such a text takes it from here, as its writer does. Because it enters the hashes of saved runs,
//! rewording it needs a [`Change`](crate::Change).

/// How a client of the paper's Raft begins the remark that it is sending a command again.
pub const RETRY: &str = "-> no response";

/// The first of the two words with which a client of the workload starts. The second is its number.
pub const WORKER: &str = "client";

/// What the client of a student's program prints for a successful reply that has no value.
pub const PROGRAM_SUCCESS: &str = "OK";

/// How `consul kv` begins the confirmation of a write.
pub const CONSUL_SUCCESS: &str = "Success!";

/// The first word of the entry with which ZooKeeper opens a session.
pub const CREATE_SESSION: &str = "createSession";

/// The first word of the entry with which ZooKeeper closes a session.
pub const CLOSE_SESSION: &str = "closeSession";

/// The first word of the entry that ZooKeeper logs for a refused write.
pub const REFUSED_WRITE: &str = "refused:";

/// The first word of the entry with which Consul registers a node or a service.
pub const REGISTER: &str = "register";

/// What follows the node in Consul's `register` entry if the entry records the health of a server.
pub const SERVER_HEALTH: &str = "consul serfHealth=";

/// The first word of an entry with a configuration, in the paper's Raft and in Consul. The voters follow it.
pub const MEMBERS: &str = "members";

/// The word between the voters and the other servers in a configuration of Consul.
pub const NON_VOTERS: &str = "non-voters";
