//! Messages about leases (`etcdserverpb/rpc.proto`).

use crate::etcd_api::schema::messages;

use super::ResponseHeader;

messages! {
    /// Grants a lease (`etcdserverpb.LeaseGrantRequest`).
    LeaseGrantRequest {
        /// The requested time to live, in seconds.
        ttl("TTL"): int64 = 1,
        /// The identifier; 0 if the member shall choose one.
        id("ID"): int64 = 2,
    }

    /// The response to a [`LeaseGrantRequest`].
    LeaseGrantResponse {
        header: optional ResponseHeader = 1,
        /// The lease.
        id("ID"): int64 = 2,
        /// The granted time to live, in seconds. It has a minimum.
        ttl("TTL"): int64 = 3,
        /// Unused by etcd.
        error: string = 4,
    }

    /// Revokes a lease and deletes its keys (`etcdserverpb.LeaseRevokeRequest`).
    LeaseRevokeRequest {
        /// The lease.
        id("ID"): int64 = 1,
    }

    /// Renews a lease (`etcdserverpb.LeaseKeepAliveRequest`).
    LeaseKeepAliveRequest {
        /// The lease.
        id("ID"): int64 = 1,
    }

    /// The response to a [`LeaseKeepAliveRequest`].
    LeaseKeepAliveResponse {
        header: optional ResponseHeader = 1,
        /// The lease.
        id("ID"): int64 = 2,
        /// The new time to live, in seconds; 0 if the lease does not exist.
        ttl("TTL"): int64 = 3,
    }

    /// Asks for the remaining time of a lease (`etcdserverpb.LeaseTimeToLiveRequest`).
    LeaseTimeToLiveRequest {
        /// The lease.
        id("ID"): int64 = 1,
        /// Whether to return the attached keys.
        keys: bool = 2,
    }

    /// The response to a [`LeaseTimeToLiveRequest`].
    LeaseTimeToLiveResponse {
        header: optional ResponseHeader = 1,
        /// The lease.
        id("ID"): int64 = 2,
        /// The remaining time, in seconds; -1 if the lease does not exist.
        ttl("TTL"): int64 = 3,
        /// The granted time to live, in seconds.
        granted_ttl("grantedTTL"): int64 = 4,
        /// The attached keys, if requested.
        keys: repeated bytes = 5,
    }

    /// Lists the leases (`etcdserverpb.LeaseLeasesRequest`).
    LeaseLeasesRequest {}

    /// A lease in a list (`etcdserverpb.LeaseStatus`).
    LeaseStatus {
        /// The lease.
        id("ID"): int64 = 1,
    }

    /// The response to a [`LeaseLeasesRequest`].
    LeaseLeasesResponse {
        header: optional ResponseHeader = 1,
        /// The leases, ascending by remaining time.
        leases: repeated LeaseStatus = 2,
    }
}
