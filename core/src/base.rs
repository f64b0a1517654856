//! The vocabulary that all layers share: nodes, roles, clocks and the numbers of requests.
//!
//! [`glassraft_base`] explains the design.

pub use glassraft_base::{
    Behaviour, BrokenRule, BrokenRules, Clock, Configuration, Contents, Fact, HaltReason,
    LocalTime, MAX_NODES, MAX_PROGRAM_NODES, Micros, NodeContents, NodeId, NodeOptions, ReadMode,
    RequestId, Role, TimerKind, Wording, cut, shorten,
};
