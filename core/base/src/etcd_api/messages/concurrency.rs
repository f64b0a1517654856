//! Messages about locks and elections (`v3lockpb/v3lock.proto`, `v3electionpb/v3election.proto`).

use crate::etcd_api::schema::messages;

use super::{KeyValue, ResponseHeader};

messages! {
    /// Waits for a lock (`v3lockpb.LockRequest`).
    LockRequest {
        /// The name of the lock.
        name: bytes = 1,
        /// The lease of the client; 0 for a new one.
        lease: int64 = 2,
    }

    /// The client has the lock (`v3lockpb.LockResponse`).
    LockResponse {
        header: optional ResponseHeader = 1,
        /// The key that holds the lock.
        key: bytes = 2,
    }

    /// Releases a lock (`v3lockpb.UnlockRequest`).
    UnlockRequest {
        /// The key that holds the lock.
        key: bytes = 1,
    }

    /// The key of the leader of an election (`v3electionpb.LeaderKey`).
    LeaderKey {
        /// The name of the election.
        name: bytes = 1,
        key: bytes = 2,
        /// The revision at which the key was created.
        rev: int64 = 3,
        /// The lease of the leader.
        lease: int64 = 4,
    }

    /// Waits to become the leader (`v3electionpb.CampaignRequest`).
    CampaignRequest {
        /// The name of the election.
        name: bytes = 1,
        /// The lease of the client; 0 for a new one.
        lease: int64 = 2,
        /// What the client announces as the leader.
        value: bytes = 3,
    }

    /// The client is the leader (`v3electionpb.CampaignResponse`).
    CampaignResponse {
        header: optional ResponseHeader = 1,
        /// The key of the leader.
        leader: optional LeaderKey = 2,
    }

    /// The leader announces another value (`v3electionpb.ProclaimRequest`).
    ProclaimRequest {
        /// The key of the leader.
        leader: optional LeaderKey = 1,
        /// The new value.
        value: bytes = 2,
    }

    /// Reads or observes the leader (`v3electionpb.LeaderRequest`).
    LeaderRequest {
        /// The name of the election.
        name: bytes = 1,
    }

    /// The leader and its value (`v3electionpb.LeaderResponse`).
    LeaderResponse {
        header: optional ResponseHeader = 1,
        /// The key of the leader with its value.
        kv: optional KeyValue = 2,
    }

    /// The leader resigns (`v3electionpb.ResignRequest`).
    ResignRequest {
        /// The key of the leader.
        leader: optional LeaderKey = 1,
    }
}
