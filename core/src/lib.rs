//! An etcd-like cluster in virtual time. Every step of it can be watched and repeated.
//!
//! A run is a pure function of ([`world::Setup`], seed, actions). The world steps from event to event, and each event names its cause.
//! The state to show ([`trace::Frame`]) is computed from the events and nothing else. The core reads no clock and no system
//! randomness, starts no threads, and does no input or output, so a run gives the same trace natively and in wasm.
//!
//! Begin with the [`prelude`], which has the names that most programs need. The other modules have the types that appear in the
//! signatures of those, and [`practice`] judges answers to generated questions. `docs/library.md` in the repository explains how to
//! depend on this crate, and `examples/` has two small programs.
//!
//! This crate only re-exports items of the crates below `core/`. Whatever else is public in those is meant for the rest of Glassraft.

pub mod base;
pub mod check;
pub mod console;
pub mod etcd_api;
pub mod practice;
pub mod prelude;
pub mod share;
pub mod systems;
pub mod trace;
pub mod world;
