//! The replicated state: keys, sessions, nodes, services and checks.
//!
//! Every change is an entry of the Raft log, and its index is the `ModifyIndex` of what it changes. All
//! servers apply the same entries, so they have the same state at the same index. Copies share what does
//! not change.

mod catalog;
mod command;
mod keys;
mod operation;
mod session;
mod store;

pub(crate) use catalog::CONSUL_SERVICE;
pub use catalog::{Catalog, Check, CheckStatus, NodeEntry, SERF_HEALTH, Service};
pub use keys::{KeyEntry, Keys};
pub use session::{Behavior, Session};
pub use store::State;

pub(super) use command::{Command, Registration};
pub(super) use operation::{KeyOperation, Verb, base64_text};
pub(super) use store::CommandResult;
