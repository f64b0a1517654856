//! The words that all layers share: nodes, roles, clocks, and numbers of requests.
//!
//! Most are the same for every system. [`NodeOptions`] and [`BrokenRule`] are those of etcd's members, and are here
//! because a setup holds them.
//!
//! Three modules add what events and commands carry: [`stdio`] has the output and the files of commands, [`etcd_api`]
//! has etcd's requests and responses, and [`kubernetes`] reads the objects that are stored in etcd. [`go`] reads
//! flags and durations for the programs that are written in Go.

mod behaviour;
mod clock;
mod contents;
mod date;
#[cfg(target_arch = "wasm32")]
mod entropy;
pub mod etcd_api;
pub mod go;
mod invariant;
pub mod json;
pub mod kubernetes;
pub mod markers;
mod node;
mod options;
mod request;
mod roles;
mod rules;
pub mod stdio;
pub mod text;
mod wording;

pub use behaviour::{Behaviour, Change};
pub use clock::{Clock, LocalTime, MAX_TIME_US, Micros, shown_us, virtual_us};
pub use contents::{Contents, Fact, KeyStore, NodeContents};
pub use date::Date;
pub use invariant::CHECKS_INVARIANTS;
pub use node::{HaltReason, MAX_NODES, MAX_PROGRAM_NODES, NodeId};
pub use options::{NodeOptions, ReadMode};
pub use request::RequestId;
pub use roles::{Configuration, Role, TimerKind};
pub use rules::{BrokenRule, BrokenRules};
pub use text::{cut, shorten};
pub use wording::Wording;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
