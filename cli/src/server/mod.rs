//! What the servers of the app, of a class and of a live cluster share.

mod authority;
mod connections;
mod local;
mod websites;

pub(crate) use connections::{accept, accept_with};
pub(crate) use local::{run, start};
pub(crate) use websites::{foreign, is_foreign};
