//! Sessions, by which clients hold locks.

use serde::{Deserialize, Serialize};

/// What happens to the locked keys of a session that ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Behavior {
    /// The keys stay, and their locks are released.
    #[default]
    Release,
    /// The keys are deleted.
    Delete,
}

/// A session, in the form of the HTTP interface.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub struct Session {
    /// The identifier.
    #[serde(rename = "ID")]
    pub id: String,
    /// A name for people.
    pub name: String,
    /// The node to which the session belongs.
    pub node: String,
    /// For how long the keys cannot be locked again after the session has ended by force, in ns.
    pub lock_delay: u64,
    /// What happens to the locked keys when the session ends.
    pub behavior: Behavior,
    /// The time without a renewal after which the session may end; empty for no limit.
    #[serde(rename = "TTL")]
    pub ttl: String,
    /// The checks of the node that keep the session alive.
    pub node_checks: Vec<String>,
    /// The index at which the session was created.
    pub create_index: u64,
    /// The index of the last change, which equals `create_index` because a session never changes.
    pub modify_index: u64,
}

impl Session {
    /// The lock delay in ms.
    #[must_use]
    pub fn lock_delay_ms(&self) -> u64 {
        self.lock_delay / 1_000_000
    }
}
