//! How the app reaches a browser on this machine.
//!
//! `cargo run` and the program `glassraft` both serve the app, and agree on [its address](local) and on [how each file is
//! sent](files). The program uses axum for this. `cargo run` uses the [`Server`] of this crate, because a newcomer would have to
//! wait for an asynchronous runtime to compile.

pub mod files;
pub mod gzip;
pub mod local;
pub mod one_file;

mod folder;
mod request;
mod response;
mod server;

pub use folder::Folder;
pub use request::Request;
pub use response::Response;
pub use server::Server;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
