//! What etcdutl prints about files.

use serde_json::json;

use crate::etcdctl::go::humanize;
use glassraft_base::etcd_api::{CLUSTER_VERSION, HashKvResponse};

use super::fields::field;
use super::{Format, Formatted, Printer, table};

/// The status of a snapshot file (`snapshot.Status`).
#[derive(Clone, Copy, Debug)]
pub(crate) struct SnapshotStatus {
    pub(crate) hash: u32,
    pub(crate) revision: i64,
    pub(crate) keys: u64,
    pub(crate) size_bytes: i64,
}

const STATUS: &[&str] = &["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"];
const HASH: &[&str] = &["HASH", "HASH REVISION", "COMPACT REVISION"];

impl Printer {
    pub(crate) fn snapshot_status(self, status: SnapshotStatus) -> Formatted {
        let SnapshotStatus {
            hash,
            revision,
            keys,
            size_bytes,
        } = status;
        let row = vec![vec![
            format!("{hash:x}"),
            revision.to_string(),
            keys.to_string(),
            humanize::bytes(size_bytes),
            CLUSTER_VERSION.to_owned(),
        ]];
        Ok(match self.format {
            Format::Simple => table::comma_separated(&row),
            Format::Table => table::draw(STATUS, &row),
            Format::Fields => {
                let mut text = String::new();
                field(&mut text, "Hash", hash);
                field(&mut text, "Revision", revision);
                field(&mut text, "Keys", keys);
                field(&mut text, "Size", size_bytes);
                field(&mut text, "Version", CLUSTER_VERSION);
                text
            }
            Format::Json => json!({
                "hash": hash,
                "revision": revision,
                "totalKey": keys,
                "totalSize": size_bytes,
                "version": CLUSTER_VERSION,
            })
            .to_string(),
            Format::Protobuf => return Err(self.format.unsupported()),
        })
    }

    pub(crate) fn file_hash(self, response: &HashKvResponse) -> Formatted {
        let HashKvResponse {
            hash,
            hash_revision,
            compact_revision,
            ..
        } = *response;
        let row = vec![vec![
            hash.to_string(),
            hash_revision.to_string(),
            compact_revision.to_string(),
        ]];
        Ok(match self.format {
            Format::Simple => table::comma_separated(&row),
            Format::Table => table::draw(HASH, &row),
            Format::Fields => {
                let mut text = String::new();
                field(&mut text, "Hash", hash);
                field(&mut text, "Hash revision", hash_revision);
                field(&mut text, "Compact revision", compact_revision);
                text
            }
            Format::Json => json!({
                "hash": hash,
                "hashRevision": hash_revision,
                "compactRevision": compact_revision,
            })
            .to_string(),
            Format::Protobuf => return Err(self.format.unsupported()),
        })
    }
}
