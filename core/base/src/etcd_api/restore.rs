//! The input of `etcdutl snapshot restore`.

use bytes::Bytes;

use crate::NodeId;

use super::member_id_with_token;

/// The maximum size of a snapshot to restore, in bytes. The recording of a run contains the snapshot once for each node, and a
/// recording with three copies has to fit in a file.
pub const MAX_SNAPSHOT_BYTES: usize = 1_792 * 1024;

/// The maximum length of a cluster's token, in bytes.
pub const MAX_TOKEN_BYTES: usize = 100;

/// A cluster to create from a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestoreConfig {
    /// The store, as a member answers a snapshot request; at most [`MAX_SNAPSHOT_BYTES`].
    pub snapshot: Bytes,
    /// The new members (etcd's `--initial-cluster`), sorted.
    pub members: Vec<NodeId>,
    /// etcd's `--initial-cluster-token`; at most [`MAX_TOKEN_BYTES`].
    pub token: String,
}

impl RestoreConfig {
    /// The term of the initial log (`saveWALAndSnap`).
    pub const TERM: u64 = 1;

    /// The last index of the initial log.
    #[must_use]
    pub fn index(&self) -> u64 {
        self.members.len() as u64
    }

    /// The vote that every member has in the initial term: the member with the lowest identifier.
    #[must_use]
    pub fn vote(&self) -> Option<NodeId> {
        let members = self.members.iter().copied();
        members.min_by_key(|member| member_id_with_token(member.raft_id(), &self.token))
    }
}
