//! The replicated state beside the key-value pairs: leases, alarms, users and roles.

use std::sync::Arc;

use imbl::{OrdMap, OrdSet};

use glassraft_base::etcd_api::{AlarmMember, Key};

use super::super::auth::AuthStore;

/// The replicated state that changes seldom.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Metadata {
    pub(crate) leases: OrdMap<i64, Arc<Lease>>,
    /// The active alarms, ascending by type and member, without duplicates.
    pub(crate) alarms: Vec<AlarmMember>,
    pub(crate) auth: Arc<AuthStore>,
}

/// A lease as it is replicated: its time to live and its keys (`lease/lessor.go`). Only the
/// leader knows the remaining time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lease {
    ttl: i64,
    keys: OrdSet<Key>,
}

impl Lease {
    pub(crate) fn new(ttl: i64) -> Self {
        Self {
            ttl,
            keys: OrdSet::new(),
        }
    }

    /// The granted time to live, in seconds.
    #[must_use]
    pub fn ttl(&self) -> i64 {
        self.ttl
    }

    /// The attached keys, in ascending order. They are deleted with the lease.
    pub fn keys(&self) -> impl Iterator<Item = &Key> {
        self.keys.iter()
    }

    pub(crate) fn attach(&mut self, key: Key) {
        self.keys.insert(key);
    }

    pub(crate) fn detach(&mut self, key: &Key) {
        self.keys.remove(key);
    }
}
