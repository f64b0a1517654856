//! Versions that several catalogs share.

use std::sync::Arc;

use bytes::Bytes;

use glassraft_base::etcd_api::{KeyValue, Version, same_bytes};

/// The number of cached versions; a power of two.
const CACHED_VERSIONS: usize = 256;

/// A cache of the newest versions of several catalogs. All members apply the same changes
/// within a short time, so each holds the first member's copy instead of its own.
#[derive(Debug, Default)]
pub struct SharedVersions(Vec<Option<Arc<Version>>>);

/// The contents of a new version, borrowed: nothing is copied if the cache has an equal one.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Draft<'a> {
    pub(crate) key: &'a Bytes,
    pub(crate) value: &'a Bytes,
    pub(crate) create_revision: i64,
    pub(crate) mod_revision: i64,
    pub(crate) version: i64,
    pub(crate) lease: i64,
    pub(crate) sub: i64,
    pub(crate) deleted: bool,
}

impl Draft<'_> {
    fn matches(&self, other: &Version) -> bool {
        let kv = &other.kv;
        let revisions = (self.create_revision, self.mod_revision, self.sub);
        revisions == (kv.create_revision, kv.mod_revision, other.sub)
            && (self.version, self.lease, self.deleted) == (kv.version, kv.lease, other.deleted)
            && same_bytes(self.key, &kv.key)
            && same_bytes(self.value, &kv.value)
    }

    pub(crate) fn build(&self) -> Arc<Version> {
        Arc::new(Version {
            kv: KeyValue {
                key: self.key.clone(),
                create_revision: self.create_revision,
                mod_revision: self.mod_revision,
                version: self.version,
                value: self.value.clone(),
                lease: self.lease,
            },
            sub: self.sub,
            deleted: self.deleted,
        })
    }
}

impl SharedVersions {
    /// Returns the cached version equal to `draft`, or builds and caches it.
    pub(crate) fn share(&mut self, draft: &Draft<'_>) -> Arc<Version> {
        if self.0.is_empty() {
            self.0.resize(CACHED_VERSIONS, None);
        }
        let number = draft.mod_revision.wrapping_add(draft.sub);
        let slot = &mut self.0[usize::try_from(number).unwrap_or(0) % CACHED_VERSIONS];
        match slot {
            Some(known) if draft.matches(known) => Arc::clone(known),
            _ => Arc::clone(slot.insert(draft.build())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static KEY: Bytes = Bytes::from_static(b"key");
    static A: Bytes = Bytes::from_static(b"a");
    static B: Bytes = Bytes::from_static(b"b");

    fn draft(value: &'static Bytes, mod_revision: i64, sub: i64) -> Draft<'static> {
        Draft {
            key: &KEY,
            value,
            create_revision: 0,
            mod_revision,
            version: 0,
            lease: 0,
            sub,
            deleted: false,
        }
    }

    #[test]
    fn equal_versions_are_one_and_others_are_not() {
        let mut shared = SharedVersions::default();
        let first = shared.share(&draft(&A, 7, 0));
        assert!(Arc::ptr_eq(&first, &shared.share(&draft(&A, 7, 0))));
        // All of these take the same slot, and each differs in one field.
        let same = draft(&A, 7, 0);
        let others = [
            draft(&B, 7, 0),
            draft(&A, 6, 1),
            draft(&A, 7 + CACHED_VERSIONS as i64, 0),
            Draft {
                deleted: true,
                ..same
            },
            Draft { lease: 1, ..same },
            Draft { version: 2, ..same },
            Draft {
                create_revision: 3,
                ..same
            },
            Draft { key: &B, ..same },
        ];
        for other in others {
            shared.share(&same);
            assert_eq!(*shared.share(&other), *other.build());
        }
    }
}
