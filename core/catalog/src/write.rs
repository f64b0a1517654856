//! Write transactions (`mvcc/kvstore_txn.go`, `etcdserver/txn/txn.go`).

use std::sync::Arc;

use bytes::Bytes;

use glassraft_base::etcd_api::{
    Changes, DeleteRangeRequest, DeleteRangeResponse, Error, KeyRange, PutRequest, PutResponse,
    ResponseHeader, Version,
};

use super::store::Draft;
use super::{Catalog, SharedVersions};

/// A write transaction. All its changes have the same main revision; a transaction without
/// changes takes none.
///
/// A request that fails has no effect on the transaction.
#[derive(Debug)]
pub struct WriteTxn<'a> {
    pub(super) catalog: &'a mut Catalog,
    /// The main revision of the changes.
    main: i64,
    pub(super) changes: Changes,
    /// The cache of versions, if this catalog shares them with others.
    shared: Option<&'a mut SharedVersions>,
}

impl Catalog {
    /// Starts a write transaction.
    pub fn write(&mut self) -> WriteTxn<'_> {
        let main = self.revision() + 1;
        WriteTxn {
            catalog: self,
            main,
            changes: Changes::new(),
            shared: None,
        }
    }

    /// Starts a write transaction whose versions are shared with other catalogs.
    pub fn write_sharing<'a>(&'a mut self, shared: &'a mut SharedVersions) -> WriteTxn<'a> {
        WriteTxn {
            shared: Some(shared),
            ..self.write()
        }
    }
}

impl WriteTxn<'_> {
    /// Ends the transaction and returns its changes.
    #[must_use]
    pub fn end(self) -> Changes {
        if !self.changes.is_empty() {
            self.catalog.set_revision(self.main);
        }
        self.changes
    }

    /// Puts a key.
    ///
    /// # Errors
    /// The lease does not exist; or the request keeps the value or the lease of a key that does
    /// not exist.
    pub fn put(&mut self, request: &PutRequest) -> Result<PutResponse, Error> {
        if request.lease != 0 && self.catalog.lease(request.lease).is_none() {
            return Err(Error::LeaseNotFound);
        }
        let main = self.main;
        let sub = self.next_sub();
        let shared = &mut self.shared;
        let next = |previous: Option<&Version>| {
            let previous = previous.map(|version| &version.kv);
            if previous.is_none() && (request.ignore_value || request.ignore_lease) {
                return Err(Error::KeyNotFound);
            }
            let value = match previous {
                Some(kept) if request.ignore_value => &kept.value,
                _ => &request.value,
            };
            let lease = match previous {
                Some(kept) if request.ignore_lease => kept.lease,
                _ => request.lease,
            };
            let draft = Draft {
                key: &request.key,
                value,
                create_revision: previous.map_or(main, |kv| kv.create_revision),
                mod_revision: main,
                version: previous.map_or(1, |kv| kv.version + 1),
                lease,
                sub,
                deleted: false,
            };
            Ok(share(shared, &draft))
        };
        let (version, previous) = self.catalog.append_version(&request.key, next)?;
        self.catalog
            .update_lease_keys(&version, previous.as_deref());
        self.changes.push(version);
        Ok(PutResponse {
            header: Some(self.header()),
            prev_kv: if request.prev_kv {
                previous.map(|previous| previous.kv.clone())
            } else {
                None
            },
        })
    }

    /// Deletes all keys of a range, in ascending order.
    pub fn delete_range(&mut self, request: &DeleteRangeRequest) -> DeleteRangeResponse {
        let range = KeyRange::new(&request.key, &request.range_end);
        let deleted: Vec<Arc<Version>> = self.catalog.visible(&range, self.main).cloned().collect();
        for version in &deleted {
            self.write_tombstone(&version.kv.key);
        }
        DeleteRangeResponse {
            header: Some(self.header()),
            deleted: i64::try_from(deleted.len()).unwrap_or(i64::MAX),
            prev_kvs: if request.prev_kv {
                deleted.iter().map(|version| version.kv.clone()).collect()
            } else {
                Vec::new()
            },
        }
    }

    /// Deletes a key that exists.
    pub(super) fn write_tombstone(&mut self, key: &Bytes) {
        let tombstone = Draft {
            key,
            value: &Bytes::new(),
            create_revision: 0,
            mod_revision: self.main,
            version: 0,
            lease: 0,
            sub: self.next_sub(),
            deleted: true,
        };
        let tombstone = share(&mut self.shared, &tombstone);
        if let Ok((version, previous)) = self.catalog.append_version(key, |_| Ok(tombstone)) {
            self.catalog
                .update_lease_keys(&version, previous.as_deref());
            self.changes.push(version);
        }
    }

    fn next_sub(&self) -> i64 {
        i64::try_from(self.changes.len()).unwrap_or(i64::MAX)
    }

    /// The newest revision as the transaction sees it: its own after its first change, before
    /// that the store's. Response headers have it.
    pub(super) fn revision(&self) -> i64 {
        if self.changes.is_empty() {
            self.catalog.revision()
        } else {
            self.main
        }
    }

    pub(super) fn header(&self) -> ResponseHeader {
        ResponseHeader {
            revision: self.revision(),
            ..ResponseHeader::default()
        }
    }
}

fn share(shared: &mut Option<&mut SharedVersions>, draft: &Draft<'_>) -> Arc<Version> {
    match shared {
        Some(shared) => shared.share(draft),
        None => draft.build(),
    }
}
