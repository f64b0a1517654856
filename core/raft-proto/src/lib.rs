//! The messages of the raft crate.
//!
//! The published crate of this name generates them with a protobuf compiler, which every user would have to
//! install. Here they are written by hand, with the same fields, numbers and functions, so `cargo build` needs
//! nothing but Rust. `[patch.crates-io]` in the workspace puts this crate in place of the published one.
//!
//! [`eraftpb`] has the messages. `conf_change` says what the changes of members mean.

mod conf_change;
pub mod eraftpb;

pub use conf_change::{ConfChangeI, conf_state_eq, new_conf_change_single};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

/// The names that `raft::prelude` passes on.
pub mod prelude {
    pub use crate::eraftpb::{
        ConfChange, ConfChangeSingle, ConfChangeTransition, ConfChangeType, ConfChangeV2,
        ConfState, Entry, EntryType, HardState, Message, MessageType, Snapshot, SnapshotMetadata,
    };
}
