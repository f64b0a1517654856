//! The files from which a cluster can be restored: snapshots, and the databases of members.

use bytes::Bytes;
use glassraft_catalog::{Catalog, bbolt::Database};

/// What precedes the catalog in the database of a simulated member. etcd tells its own from a snapshot by the missing hash.
const DATABASE_MARK: &[u8] = b"member's database\n";

/// The content of the file `member/snap/db` of a member with this encoded catalog.
pub(super) fn database(catalog: &[u8]) -> Bytes {
    [DATABASE_MARK, catalog].concat().into()
}

/// A file that has been read.
pub(crate) struct Backup {
    pub(crate) catalog: Catalog,
    /// Why etcd restores it only with `--skip-hash-check`, in the words of `etcdutl/snapshot/v3_snapshot.go`.
    pub(crate) refusal: Option<String>,
}

impl Backup {
    /// Reads a file of a real or a simulated etcd; `None` if it is neither.
    pub(crate) fn read(file: &Bytes) -> Option<Self> {
        let missing = || Some("snapshot missing hash but --skip-hash-check=false".to_owned());
        if file.starts_with(DATABASE_MARK) {
            return Some(Self {
                catalog: Catalog::from_snapshot(&file.slice(DATABASE_MARK.len()..))?,
                refusal: missing(),
            });
        }
        let refusal = match Database::open(file.clone()) {
            Ok(real) if !real.has_hash() => missing(),
            Ok(real) => real.differing_hashes().map(|[stored, computed]| {
                let list = |hash: Vec<u8>| Vec::from_iter(hash.iter().map(u8::to_string)).join(" ");
                format!(
                    "expected sha256 [{}], got [{}]",
                    list(stored),
                    list(computed)
                )
            }),
            Err(_) => None,
        };
        let catalog = Catalog::from_snapshot(file)?;
        Some(Self { catalog, refusal })
    }
}
