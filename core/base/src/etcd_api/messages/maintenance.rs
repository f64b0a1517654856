//! Messages about maintenance (`etcdserverpb/rpc.proto`).

use crate::etcd_api::schema::messages;

use super::ResponseHeader;

messages! {
    /// The type of an alarm (`AlarmType`).
    enumeration AlarmType "etcdserverpb.AlarmType" {
        /// No type; in a request, any type.
        None("NONE") = 0,
        /// A member has used up its quota.
        NoSpace("NOSPACE") = 1,
        /// The store of a member differs from the others.
        Corrupt("CORRUPT") = 2,
    }

    /// The action of a request about alarms (`AlarmRequest.AlarmAction`).
    enumeration AlarmAction "etcdserverpb.AlarmRequest_AlarmAction" {
        /// Lists alarms.
        Get("GET") = 0,
        /// Activates an alarm.
        Activate("ACTIVATE") = 1,
        /// Deactivates an alarm.
        Deactivate("DEACTIVATE") = 2,
    }

    /// Lists, activates or deactivates alarms (`etcdserverpb.AlarmRequest`).
    AlarmRequest {
        /// An [`AlarmAction`].
        action: enumeration AlarmAction = 1,
        /// The member; 0 for all.
        member_id("memberID"): uint64 = 2,
        /// An [`AlarmType`].
        alarm: enumeration AlarmType = 3,
    }

    /// An alarm of a member (`etcdserverpb.AlarmMember`).
    AlarmMember {
        /// The member.
        member_id("memberID"): uint64 = 1,
        /// An [`AlarmType`].
        alarm: enumeration AlarmType = 2,
    }

    /// The response to an [`AlarmRequest`].
    AlarmResponse {
        header: optional ResponseHeader = 1,
        /// The active alarms, or those that the request has changed.
        alarms: repeated AlarmMember = 2,
    }

    /// Asks a member for its status (`etcdserverpb.StatusRequest`).
    StatusRequest {}

    /// The response to a [`StatusRequest`].
    StatusResponse {
        header: optional ResponseHeader = 1,
        /// The version of etcd.
        version: string = 2,
        /// The size of the store, in bytes.
        db_size("dbSize"): int64 = 3,
        /// The leader as the member knows it; 0 for none.
        leader: uint64 = 4,
        /// The last log index.
        raft_index("raftIndex"): uint64 = 5,
        /// The current term.
        raft_term("raftTerm"): uint64 = 6,
        /// The applied index.
        raft_applied_index("raftAppliedIndex"): uint64 = 7,
        /// The active alarms and a missing leader.
        errors: repeated string = 8,
        /// The part of `db_size` that is in use, in bytes.
        db_size_in_use("dbSizeInUse"): int64 = 9,
        /// Whether the member is a learner.
        is_learner("isLearner"): bool = 10,
        /// The version of etcd that the database file is for.
        storage_version("storageVersion"): string = 11,
        /// The storage quota, in bytes.
        db_size_quota("dbSizeQuota"): int64 = 12,
        /// Whether the cluster is being downgraded.
        downgrade_info("downgradeInfo"): optional DowngradeInfo = 13,
    }

    /// A downgrade of the cluster (`etcdserverpb.DowngradeInfo`). Nodes here have one version, so there is none.
    DowngradeInfo {
        enabled: bool = 1,
        /// The version to downgrade to.
        target_version("targetVersion"): string = 2,
    }

    /// Asks for the hash of all versions up to a revision (`etcdserverpb.HashKVRequest`).
    HashKvRequest {
        /// The revision; 0 for the newest.
        revision: int64 = 1,
    }

    /// The response to a [`HashKvRequest`].
    HashKvResponse {
        header: optional ResponseHeader = 1,
        /// The CRC-32C of the versions (`mvcc/kvstore.go`, `hashByRev`).
        hash: uint32 = 2,
        /// The last compacted revision when the hash was computed.
        compact_revision: int64 = 3,
        /// The revision up to which versions are hashed.
        hash_revision: int64 = 4,
    }

    /// Asks for the hash of the whole store (`etcdserverpb.HashRequest`).
    HashRequest {}

    /// The response to a [`HashRequest`].
    HashResponse {
        header: optional ResponseHeader = 1,
        hash: uint32 = 2,
    }

    /// Defragments a member's database file (`etcdserverpb.DefragmentRequest`).
    DefragmentRequest {}

    /// Transfers the leadership (`etcdserverpb.MoveLeaderRequest`).
    MoveLeaderRequest {
        /// The new leader.
        target_id("targetID"): uint64 = 1,
    }

    /// Asks for a snapshot of the store (`etcdserverpb.SnapshotRequest`).
    SnapshotRequest {}

    /// The response to a [`SnapshotRequest`]. etcd splits it; here one response has the whole
    /// snapshot.
    SnapshotResponse {
        header: optional ResponseHeader = 1,
        /// The number of bytes that follow.
        remaining_bytes: uint64 = 2,
        /// The snapshot.
        blob: bytes = 3,
        /// The version of etcd that the snapshot is for.
        version: string = 4,
    }
}
