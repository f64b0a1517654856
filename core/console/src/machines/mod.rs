//! The machines of an etcd cluster as a guide sees them: with names, addresses and data directories of its own choice.
//!
//! The simulation knows only nodes, each with one disk. What connects the two views is kept in the run's
//! [memos](glassraft_run::Memos), so it follows links, branches and undo.
//!
//! - `state.rs`: [`Machines`], which every other file extends, and `memo_key.rs`: what its memos are about;
//! - `address.rs` and `naming.rs`: addresses, and the nodes that they stand for;
//! - `members.rs`: what the running members know, and how they are presented;
//! - `path.rs`, `directories.rs` and `tree.rs`: paths, data directories, and everything that a path can name.

mod address;
mod backup;
mod directories;
mod members;
mod memo_key;
mod naming;
pub(crate) mod path;
mod state;
mod tree;

pub(crate) use address::Address;
pub(crate) use backup::Backup;
pub(crate) use directories::Directory;
pub(crate) use members::{client_urls, presented};
pub(crate) use memo_key::Fact;
pub(crate) use naming::NamedMember;
pub(crate) use state::{Machines, note};
pub(crate) use tree::{Item, Kind, MANIFEST};
