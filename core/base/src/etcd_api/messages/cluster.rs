//! Messages about members of the cluster (`etcdserverpb/rpc.proto`, `membershippb`).

use crate::etcd_api::schema::messages;

use super::ResponseHeader;

messages! {
    /// A member of the cluster (`etcdserverpb.Member`).
    MemberInfo {
        /// The identifier.
        id("ID"): uint64 = 1,
        /// The name; empty until the member has started.
        name: string = 2,
        /// The addresses for other members.
        peer_urls("peerURLs"): repeated string = 3,
        /// The addresses for clients; empty until the member has started.
        client_urls("clientURLs"): repeated string = 4,
        /// Whether the member is a learner.
        is_learner("isLearner"): bool = 5,
    }

    /// Adds a member (`etcdserverpb.MemberAddRequest`).
    MemberAddRequest {
        /// The addresses for other members.
        peer_urls("peerURLs"): repeated string = 1,
        /// Whether to add it as a learner.
        is_learner("isLearner"): bool = 2,
    }

    /// The response to a [`MemberAddRequest`].
    MemberAddResponse {
        header: optional ResponseHeader = 1,
        /// The new member.
        member: optional MemberInfo = 2,
        /// All members, by identifier.
        members: repeated MemberInfo = 3,
    }

    /// Removes a member (`etcdserverpb.MemberRemoveRequest`).
    MemberRemoveRequest {
        /// The member.
        id("ID"): uint64 = 1,
    }

    /// Changes the peer addresses of a member (`etcdserverpb.MemberUpdateRequest`).
    MemberUpdateRequest {
        /// The member.
        id("ID"): uint64 = 1,
        /// The new addresses for other members.
        peer_urls("peerURLs"): repeated string = 2,
    }

    /// Promotes a learner to a voter (`etcdserverpb.MemberPromoteRequest`).
    MemberPromoteRequest {
        /// The learner.
        id("ID"): uint64 = 1,
    }

    /// Lists the members (`etcdserverpb.MemberListRequest`).
    MemberListRequest {
        /// Whether the list has to be the newest. Else the member returns its own, which may be stale.
        linearizable: bool = 1,
    }

    /// The response to all requests about members but [`MemberAddRequest`]. etcd has a message of its
    /// own for each, with the same fields.
    MembersResponse {
        header: optional ResponseHeader = 1,
        /// All members, by identifier.
        members: repeated MemberInfo = 2,
    }

    /// The attributes that a member publishes when it has started (`membershippb.Attributes`).
    Attributes {
        name: string = 1,
        /// The member's addresses for clients.
        client_urls("clientURLs"): repeated string = 2,
    }

    /// Publishes the attributes of a member (`membershippb.ClusterMemberAttrSetRequest`).
    ClusterMemberAttrSetRequest {
        /// The member.
        member_id("member_ID"): uint64 = 1,
        attributes: optional Attributes = 2,
    }
}
