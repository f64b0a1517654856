//! This crate has no code, only dependencies.
//!
//! Cargo chooses the features of a dependency by the packages that it is asked to build, and compiles the core again for
//! each choice. The manifest therefore asks for the features that the app and the program add to the core's dependencies,
//! so that `cargo xtask test` can reuse what a plain `cargo test` has built. `tests/structure/features.rs` names any that
//! are missing.

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
