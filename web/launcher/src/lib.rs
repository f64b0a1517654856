//! Builds the app, for `cargo run`, for `cargo install` and for the chores of `cargo xtask`.
//!
//! A newcomer waits for this crate before anything else happens, so it has few dependencies, and leaves the work to cargo and
//! to `web/bundler/`.

mod app;
mod cargo_output;
mod launch;
mod observer;
mod progress;
mod toolchain;
mod waiting_page;

pub use app::{App, Purpose};
pub use launch::launch;
pub use observer::Observer;
pub use toolchain::{WASM, command, ensure_wasm_target, patient_command, remove_native_settings};
