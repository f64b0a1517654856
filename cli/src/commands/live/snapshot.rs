//! The snapshot of a node as real clients get it: a database file of etcd, in parts.

use bytes::Bytes;
use glassraft_base::etcd_api::SnapshotResponse;
use glassraft_catalog::Catalog;

/// The size of a part (`etcdserver/api/v3rpc/maintenance.go`, `snapshotSendBufferSize`).
const PART_BYTES: usize = 32 * 1024;

/// The SHA-256 at the end of the file is a part of its own, which the other parts do not count.
const HASH_BYTES: usize = 32;

/// The responses of etcd for the one response of a simulated node.
pub(super) fn parts(whole: &SnapshotResponse) -> Vec<SnapshotResponse> {
    let catalog = Catalog::decode(&whole.blob).expect("a node has encoded it");
    let mut left = Bytes::from(catalog.to_file());
    let hash = left.split_off(left.len() - HASH_BYTES);
    let part = |blob, remaining: usize| SnapshotResponse {
        blob,
        remaining_bytes: remaining as u64,
        ..whole.clone()
    };
    let mut parts = Vec::new();
    while !left.is_empty() {
        let blob = left.split_to(left.len().min(PART_BYTES));
        parts.push(part(blob, left.len()));
    }
    parts.push(part(hash, 0));
    parts
}
