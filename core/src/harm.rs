//! What each change to the paper's Raft does to a cluster, and a short run that shows it.
//!
//! [`glassraft_lessons::harm`] explains the design.

pub use glassraft_lessons::harm::{Comparison, Harm, PlayedScript, Script, ScriptStep};
