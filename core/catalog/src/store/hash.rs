//! Hashes by which members compare their stores.

use crc::{CRC_32_ISCSI, Crc, Digest};
use prost::Message as _;

use glassraft_base::etcd_api::{Error, HashKvResponse, KeyValue, Version};

use super::Catalog;
use super::version_chain::VersionChain;

/// CRC-32C (Castagnoli), etcd's checksum.
static CRC32C: Crc<u32> = Crc::<u32>::new(&CRC_32_ISCSI);

impl Catalog {
    /// Hashes all versions up to a revision; 0 means the newest (`mvcc/hash.go`). The hash covers the records of etcd's
    /// database file in their order, so it equals a real etcd's.
    ///
    /// A version up to the last compacted revision counts only if it is visible at `revision`.
    /// If no key exists at `revision`, all versions count.
    ///
    /// # Errors
    /// The revision is compacted, or in the future.
    pub fn hash_kv(&self, revision: i64) -> Result<HashKvResponse, Error> {
        if revision > 0 && revision < self.compacted {
            return Err(Error::Compacted);
        }
        if revision > self.revision() {
            return Err(Error::FutureRevision);
        }
        let until = match revision {
            0 => self.revision(),
            revision => revision,
        };
        let exists = |chain: &VersionChain| chain.at(until).is_some();
        Ok(self.hash_until(until, exists))
    }

    /// The hash that etcd keeps when it compacts a revision: that of all versions up to it, before the compaction.
    #[must_use]
    pub fn hash_for_compaction(&self, revision: i64) -> HashKvResponse {
        // A deletion in the last revision is kept.
        let is_kept = |chain: &VersionChain| {
            let last = chain.last_change_at(revision);
            last.is_some_and(|last| !last.deleted || last.kv.mod_revision == revision)
        };
        self.hash_until(revision, is_kept)
    }

    /// Hashes the versions up to `until`. `is_kept` tells for a key whether a compaction of `until` would keep a version of it.
    fn hash_until(&self, until: i64, is_kept: impl Fn(&VersionChain) -> bool) -> HashKvResponse {
        let is_visible = |version: &Version| {
            let visible = self.get_at(&version.kv.key, until);
            visible.is_some_and(|visible| visible.revision() == version.revision())
        };
        let keeps_any = self.by_key.values().any(|chain| is_kept(chain));
        let mut crc = CRC32C.digest();
        crc.update(b"key");
        for version in self.changes_since(0) {
            let main = version.kv.mod_revision;
            if main > until {
                break;
            }
            // Earlier versions of etcd do not keep this deletion, and their hashes have to be equal.
            let is_last_deletion = version.deleted && main == self.compacted;
            let is_counted = main > self.compacted || !keeps_any || is_visible(version);
            if is_counted && !is_last_deletion {
                add_version(&mut crc, version);
            }
        }
        HashKvResponse {
            header: None,
            hash: crc.finalize(),
            compact_revision: self.compacted,
            hash_revision: until,
        }
    }

    /// Hashes the whole replicated state. Members that applied the same entries have the same
    /// hash; etcd's hash is of the database file, which differs between members.
    #[must_use]
    pub fn hash(&self) -> u32 {
        snapshot_hash(&self.encode())
    }
}

/// Hashes a store that [`Catalog::encode`] has encoded.
#[must_use]
pub fn snapshot_hash(bytes: &[u8]) -> u32 {
    CRC32C.checksum(bytes)
}

/// Adds a version as etcd's database file has it: the revision with a mark for tombstones,
/// then the pair, of which a tombstone has only the key (`mvcc/revision.go`,
/// `mvcc/kvstore.go`).
fn add_version(crc: &mut Digest<'_, u32>, version: &Version) {
    let revision = version.revision();
    crc.update(&revision.main.to_be_bytes());
    crc.update(b"_");
    crc.update(&revision.sub.to_be_bytes());
    if version.deleted {
        crc.update(b"t");
        let pair = KeyValue {
            key: version.kv.key.clone(),
            ..KeyValue::default()
        };
        crc.update(&pair.encode_to_vec());
    } else {
        crc.update(&version.kv.encode_to_vec());
    }
}

#[cfg(test)]
mod tests {
    use super::CRC32C;

    #[test]
    fn the_checksum_is_castagnolis() {
        // RFC 3720, appendix B.4.
        let examples: [(&[u8], u32); 3] = [
            (&[0; 32], 0x8a91_36aa),
            (&[0xff; 32], 0x62a8_ab43),
            (b"123456789", 0xe306_9283),
        ];
        for (bytes, expected) in examples {
            assert_eq!(CRC32C.checksum(bytes), expected, "{bytes:?}");
        }
    }
}
