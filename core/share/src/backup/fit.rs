//! Makes the store of a backup small enough for a simulated cluster.

use bytes::Bytes;
use prost::Message as _;
use serde::{Deserialize, Serialize};

use glassraft_base::etcd_api::{KeyValue, MAX_SNAPSHOT_BYTES, Version};
use glassraft_catalog::{Catalog, StoredCatalog};

/// What the record of a version needs beside its pair, at most: two tags with sizes, the place in its transaction, and the
/// tag and size of its value.
const RECORD_BYTES: usize = 18;

/// The most bytes that the record of a lease needs.
const LEASE_BYTES: usize = 24;

/// How the cluster differs from the backup.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fit {
    /// Whether authentication was enabled in the backup, and is disabled in the cluster.
    pub lost_passwords: bool,
    /// Whether the cluster has only the newest version of each key, although the backup has more.
    pub lost_history: bool,
    /// How many keys have an empty value in place of their own.
    pub emptied: u64,
    /// How many keys are missing.
    pub left_out: u64,
}

impl Fit {
    /// Leaves out what does not fit: first old versions, then the largest values, and then the last keys.
    pub(super) fn of(stored: StoredCatalog, keys_only: bool) -> (Vec<u8>, Self) {
        let StoredCatalog {
            catalog,
            lost_passwords,
            ..
        } = stored;
        let mut fit = Self {
            lost_passwords,
            ..Self::default()
        };
        let all: usize = catalog
            .changes_since(0)
            .map(|version| version.kv.encoded_len())
            .sum();
        let whole = (!keys_only && all <= MAX_SNAPSHOT_BYTES).then(|| catalog.encode());
        if let Some(snapshot) = whole.filter(|bytes| bytes.len() <= MAX_SNAPSHOT_BYTES) {
            return (snapshot, fit);
        }
        let newest: Vec<&Version> = catalog.iter().map(|version| &**version).collect();
        fit.lost_history = newest.len() < catalog.version_count();
        let Some(mut room) = MAX_SNAPSHOT_BYTES.checked_sub(catalog.encode_with(Vec::new()).len())
        else {
            // The backup's users and roles alone are too large.
            fit.left_out = newest.len() as u64;
            return (Catalog::new().encode(), fit);
        };
        let mut takes = |bytes: usize| room.checked_sub(bytes).map(|rest| room = rest).is_some();
        let empty = newest.iter().map(|version| Version {
            kv: KeyValue {
                value: Bytes::new(),
                ..version.kv.clone()
            },
            ..**version
        });
        let mut kept: Vec<Version> = empty
            .take_while(|version| {
                takes(
                    version.kv.encoded_len()
                        + RECORD_BYTES
                        + usize::from(version.kv.lease != 0) * LEASE_BYTES,
                )
            })
            .collect();
        fit.left_out = (newest.len() - kept.len()) as u64;
        let mut by_size: Vec<_> = kept.iter_mut().zip(&newest).collect();
        by_size.sort_by_key(|(_, own)| own.kv.value.len());
        for (version, own) in by_size {
            let value = &own.kv.value;
            if !keys_only && takes(value.len()) {
                version.kv.value = value.clone();
            } else {
                fit.emptied += u64::from(!value.is_empty());
            }
        }
        (catalog.encode_with(kept), fit)
    }
}
