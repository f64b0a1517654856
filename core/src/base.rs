//! The vocabulary that all layers share: nodes, roles, options and time.

pub use glassraft_base::stdio::Files;
pub use glassraft_base::{
    Behaviour, BrokenRule, BrokenRules, Change, Configuration, Contents, Fact, HaltReason,
    KeyStore, Micros, NodeContents, NodeId, NodeOptions, ReadMode, RequestId, Role, TimerKind,
    Wording,
};
