//! Builds the app, for `cargo run`, for `cargo install` and for the chores of `cargo xtask`.
//!
//! A newcomer waits for this crate before anything else happens, so it has few dependencies, and leaves the work to cargo and
//! to `web/bundler/`.
//!
//! [`launch()`] is what `cargo run` does. It serves a waiting page while an [`App`] is built for its [`Purpose`], and an [`Observer`]
//! passes the progress on to that page and to the terminal. The app opens as soon as its first screen can run.

mod app;
mod cargo_output;
mod launch;
mod observer;
mod progress;
mod purpose;
mod toolchain;
mod waiting_page;

pub use app::App;
pub use launch::launch;
pub use observer::Observer;
pub use purpose::Purpose;
pub use toolchain::{
    WASM, command, ensure_wasm_target, low_priority_command, remove_native_settings,
};
