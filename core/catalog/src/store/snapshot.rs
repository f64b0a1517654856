//! A store as the bytes of a snapshot.

use std::collections::BTreeSet;
use std::sync::Arc;

use prost::Message;

use glassraft_base::etcd_api::{AlarmMember, KeyValue, Revision, Version};

use super::super::auth::{AuthStore, FIRST_REVISION, Role, User};
use super::super::lease::MAX_LEASE_TTL_S;
use super::{Catalog, Lease, NEVER_COMPACTED};

/// A higher revision means that the snapshot is damaged: a billion writes a second would take
/// a century to get there.
pub(super) const MAX_REVISION: i64 = i64::MAX / 2;

/// One [`Version`].
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct VersionRecord {
    #[prost(message, optional, tag = "1")]
    pub(super) kv: Option<KeyValue>,
    #[prost(int64, tag = "2")]
    pub(super) sub: i64,
    #[prost(bool, tag = "3")]
    pub(super) deleted: bool,
}

/// One [`Lease`], without its keys: each pair names its lease.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct LeaseRecord {
    #[prost(int64, tag = "1")]
    pub(super) id: i64,
    #[prost(int64, tag = "2")]
    pub(super) ttl: i64,
}

/// A whole store.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct CatalogSnapshot {
    #[prost(int64, tag = "1")]
    pub(super) revision: i64,
    /// The compacted revision + 1; 0 before the first compaction.
    #[prost(int64, tag = "2")]
    pub(super) after_compacted: i64,
    /// The versions, by ascending revision.
    #[prost(message, repeated, tag = "3")]
    pub(super) changes: Vec<VersionRecord>,
    /// The leases, by ascending identifier.
    #[prost(message, repeated, tag = "4")]
    pub(super) leases: Vec<LeaseRecord>,
    /// The alarms, by type and member.
    #[prost(message, repeated, tag = "5")]
    pub(super) alarms: Vec<AlarmMember>,
    #[prost(bool, tag = "6")]
    pub(super) auth_enabled: bool,
    /// The number of changes of users and roles.
    #[prost(uint64, tag = "7")]
    pub(super) auth_changes: u64,
    #[prost(message, repeated, tag = "8")]
    pub(super) users: Vec<User>,
    #[prost(message, repeated, tag = "9")]
    pub(super) roles: Vec<Role>,
}

impl Catalog {
    /// Encodes the store, with every version kept.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        self.image().encode_to_vec()
    }

    /// Encodes the store as if it were compacted and held only the versions in `newest`, with the leases that they need.
    pub fn encode_with(&self, mut newest: Vec<Version>) -> Vec<u8> {
        newest.sort_by_key(Version::revision);
        let mut image = self.image_of(newest.iter());
        let needed: BTreeSet<i64> = newest.iter().map(|version| version.kv.lease).collect();
        image.leases.retain(|lease| needed.contains(&lease.id));
        image.after_compacted = self.revision() - NEVER_COMPACTED;
        image.encode_to_vec()
    }

    pub(super) fn image(&self) -> CatalogSnapshot {
        self.image_of(self.changes_since(0).map(|version| &**version))
    }

    fn image_of<'a>(&self, versions: impl Iterator<Item = &'a Version>) -> CatalogSnapshot {
        let changes = versions.map(|version| VersionRecord {
            kv: Some(version.kv.clone()),
            sub: version.sub,
            deleted: version.deleted,
        });
        let leases = self.leases().map(|(id, lease)| LeaseRecord {
            id,
            ttl: lease.ttl(),
        });
        CatalogSnapshot {
            revision: self.revision(),
            after_compacted: self.compacted() - NEVER_COMPACTED,
            changes: changes.collect(),
            leases: leases.collect(),
            alarms: self.alarms().to_vec(),
            auth_enabled: self.auth().enabled,
            auth_changes: self.auth().revision - FIRST_REVISION,
            users: self.auth().users.clone(),
            roles: self.auth().roles.clone(),
        }
    }

    /// Decodes what [`Catalog::encode`] has written. Returns `None` for damaged bytes, for
    /// revisions that do not ascend from 2 to the store's, and for a key with a missing lease.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        Self::from_image(CatalogSnapshot::decode(bytes).ok()?)
    }

    pub(super) fn from_image(image: CatalogSnapshot) -> Option<Self> {
        if image.revision > MAX_REVISION
            || !(0..=image.revision + 1).contains(&image.after_compacted)
        {
            return None;
        }
        let mut catalog = Self::new();
        catalog.compacted = image.after_compacted + NEVER_COMPACTED;
        for change in image.changes {
            catalog.load_change(change)?;
        }
        let newest = catalog.changes_since(0).last();
        if newest.map_or(1, |version| version.kv.mod_revision) > image.revision {
            return None;
        }
        catalog.set_revision(image.revision);
        catalog.load_leases(&image.leases)?;
        for alarm in image.alarms {
            catalog.raise_alarm(alarm);
        }
        let revision = image.auth_changes.checked_add(FIRST_REVISION)?;
        if revision > MAX_REVISION.unsigned_abs() {
            return None;
        }
        let auth = AuthStore::restore(image.auth_enabled, revision, image.users, image.roles)?;
        Arc::make_mut(&mut catalog.metadata).auth = Arc::new(auth);
        Some(catalog)
    }

    fn load_change(&mut self, change: VersionRecord) -> Option<()> {
        let kv = change.kv?;
        let version = Version {
            kv,
            sub: change.sub,
            deleted: change.deleted,
        };
        let newest = self
            .recent
            .last()
            .map(|last| last.revision())
            .or_else(|| Some(self.retained.get_max()?.0));
        if version.revision() <= newest.unwrap_or(Revision { main: 1, sub: 0 })
            || version.kv.key.is_empty()
            || !self.may_follow(&version)
        {
            return None;
        }
        // `may_follow` reads the next version's predecessor at this revision.
        self.set_revision(version.kv.mod_revision);
        self.load_version(Arc::new(version));
        Some(())
    }

    /// Whether a version may follow the current one of its key.
    fn may_follow(&self, version: &Version) -> bool {
        let kv = &version.kv;
        let is_compacted = kv.mod_revision <= self.compacted;
        match self.get(&kv.key) {
            // A compaction leaves at most one version of a key.
            Some(_) if is_compacted => false,
            Some(_) if version.deleted => true,
            Some(before) => {
                kv.create_revision == before.kv.create_revision
                    && before.kv.version.checked_add(1) == Some(kv.version)
            }
            // A compaction keeps the deletions in its revision.
            None if version.deleted => kv.mod_revision == self.compacted,
            None if is_compacted => {
                let puts = kv.mod_revision.checked_sub(kv.create_revision);
                kv.create_revision > 1
                    && puts.is_some_and(|puts| (1..=puts + 1).contains(&kv.version))
            }
            None => kv.create_revision == kv.mod_revision && kv.version == 1,
        }
    }

    fn load_leases(&mut self, leases: &[LeaseRecord]) -> Option<()> {
        let mut before = None;
        for lease in leases {
            let may_live = (1..=MAX_LEASE_TTL_S).contains(&lease.ttl);
            if lease.id == 0 || !may_live || before.is_some_and(|before| lease.id <= before) {
                return None;
            }
            before = Some(lease.id);
            self.insert_lease(lease.id, Lease::new(lease.ttl));
        }
        let leased: Vec<Arc<Version>> = self
            .iter()
            .filter(|version| version.kv.lease != 0)
            .cloned()
            .collect();
        for version in leased {
            self.lease(version.kv.lease)?;
            self.update_lease_keys(&version, None);
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::Catalog;
    use glassraft_base::etcd_api::{DeleteRangeRequest, PutRequest};

    fn store() -> Catalog {
        let mut catalog = Catalog::new();
        for (key, value) in [("a", "1"), ("b", "2"), ("a", "3")] {
            let mut txn = catalog.write();
            let put = PutRequest {
                key: key.into(),
                value: value.into(),
                ..PutRequest::default()
            };
            txn.put(&put).unwrap();
            let _changes = txn.end();
        }
        let mut txn = catalog.write();
        txn.delete_range(&DeleteRangeRequest {
            key: "a".into(),
            range_end: "c".into(),
            ..DeleteRangeRequest::default()
        });
        let _changes = txn.end();
        catalog
    }

    #[test]
    fn a_store_comes_back_from_its_bytes() {
        let mut catalog = store();
        assert_eq!(Catalog::decode(&catalog.encode()), Some(catalog.clone()));
        // Later changes have the same effect on both.
        let mut again = Catalog::decode(&catalog.encode()).unwrap();
        for store in [&mut catalog, &mut again] {
            let mut txn = store.write();
            let put = PutRequest {
                key: "b".into(),
                ..PutRequest::default()
            };
            txn.put(&put).unwrap();
            let _changes = txn.end();
        }
        assert_eq!(again, catalog);
    }

    #[test]
    fn damaged_bytes_are_refused() {
        let whole = store().encode();
        for end in 1..whole.len() {
            // Fewer changes may make a valid store, but another one.
            assert_ne!(Catalog::decode(&whole[..end]), Some(store()), "{end} bytes");
        }
        let image: super::CatalogSnapshot = prost::Message::decode(&whole[..]).unwrap();
        let backwards = super::CatalogSnapshot {
            revision: 1,
            ..image
        };
        let bytes = prost::Message::encode_to_vec(&backwards);
        assert_eq!(Catalog::decode(&bytes), None);
    }
}
