//! The components.
//!
//! [`App`] is the page. Each panel is a folder or a file; what several of them use is in
//! [`widgets`]. Components keep almost no state: they select from the view and send commands.

#![allow(
    clippy::shadow_unrelated,
    reason = "`html!` has a variable `node` for each element"
)]

mod app;
pub(crate) mod cluster;
mod exam;
mod learn;
mod shared;
mod teach;

pub(crate) use app::{App, AppProps};
#[cfg(all(test, not(target_family = "wasm")))]
pub(crate) use cluster::caption::current_caption;
