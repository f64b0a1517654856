//! The type by which the world knows this system. `system.rs` gives it its parts.

/// A cluster that runs the paper's Raft.
#[derive(Clone, Copy, Debug)]
pub(crate) enum PaperRaft {}
