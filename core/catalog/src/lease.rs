//! Granting and revoking leases, and attaching keys to them (`lease/lessor.go`).

use std::sync::Arc;

use glassraft_base::etcd_api::{Changes, Error, Key, LeaseGrantResponse, ResponseHeader, Version};

use super::quota::LEASE_OVERHEAD_BYTES;
use super::{Catalog, Lease, SharedVersions};

/// The longest time to live of a lease, in seconds (`lease/lessor.go`, `MaxLeaseTTL`).
pub const MAX_LEASE_TTL_S: i64 = 9_000_000_000;

impl Catalog {
    /// All leases, by ascending identifier.
    pub fn leases(&self) -> impl Iterator<Item = (i64, &Lease)> {
        let leases = self.metadata.leases.iter();
        leases.map(|(&id, lease)| (id, &**lease))
    }

    /// The lease with this identifier.
    #[must_use]
    pub fn lease(&self, id: i64) -> Option<&Lease> {
        self.metadata.leases.get(&id).map(|lease| &**lease)
    }

    /// Grants a lease of `ttl` seconds, but at least `min_ttl` (`lease/lessor.go`, `Grant`).
    /// The member chooses an identifier before it proposes the request, so 0 is invalid here.
    ///
    /// # Errors
    /// The identifier is 0 or in use, or the time is above [`MAX_LEASE_TTL_S`].
    pub fn grant_lease(
        &mut self,
        id: i64,
        ttl: i64,
        min_ttl: i64,
    ) -> Result<LeaseGrantResponse, Error> {
        if id == 0 {
            return Err(Error::LeaseNotFound);
        }
        if ttl > MAX_LEASE_TTL_S {
            return Err(Error::LeaseTtlTooLarge);
        }
        if self.lease(id).is_some() {
            return Err(Error::LeaseExists);
        }
        let ttl = ttl.max(min_ttl);
        self.insert_lease(id, Lease::new(ttl));
        Ok(LeaseGrantResponse {
            header: Some(ResponseHeader {
                revision: self.revision(),
                ..ResponseHeader::default()
            }),
            id,
            ttl,
            error: String::new(),
        })
    }

    /// Revokes a lease: deletes its keys in one transaction, in ascending order. Returns the
    /// tombstones.
    ///
    /// # Errors
    /// The lease does not exist.
    pub fn revoke_lease(
        &mut self,
        id: i64,
        shared: Option<&mut SharedVersions>,
    ) -> Result<Changes, Error> {
        let lease = self.metadata.leases.get(&id).ok_or(Error::LeaseNotFound)?;
        let keys = lease.keys().cloned().collect::<Vec<Key>>();
        let mut txn = match shared {
            Some(shared) => self.write_sharing(shared),
            None => self.write(),
        };
        for key in &keys {
            txn.write_tombstone(&key.0);
        }
        let changes = txn.end();
        Arc::make_mut(&mut self.metadata).leases.remove(&id);
        self.cost_bytes -= LEASE_OVERHEAD_BYTES;
        Ok(changes)
    }

    pub(super) fn insert_lease(&mut self, id: i64, lease: Lease) {
        let leases = &mut Arc::make_mut(&mut self.metadata).leases;
        leases.insert(id, Arc::new(lease));
        self.cost_bytes += LEASE_OVERHEAD_BYTES;
    }

    /// Detaches a changed key from the lease of its previous version, and attaches it to that
    /// of its new one.
    pub(super) fn update_lease_keys(&mut self, version: &Version, previous: Option<&Version>) {
        let before = previous.map_or(0, |previous| previous.kv.lease);
        let now = version.kv.lease;
        // The common case: neither version has a lease.
        if before == now {
            return;
        }
        let leases = &mut Arc::make_mut(&mut self.metadata).leases;
        let key = Key::from(&version.kv.key);
        if let Some(lease) = leases.get_mut(&before) {
            Arc::make_mut(lease).detach(&key);
        }
        if let Some(lease) = leases.get_mut(&now) {
            Arc::make_mut(lease).attach(key);
        }
    }
}
