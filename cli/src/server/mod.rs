//! What the servers of the app, of a class and of a live cluster share.

mod authority;
mod connections;
mod cross_origin;
mod local;

pub(crate) use connections::{accept, accept_with};
pub(crate) use cross_origin::{foreign, is_foreign};
pub(crate) use local::{run, start, start_with_token};
