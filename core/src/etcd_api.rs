//! etcd's requests, responses and errors.
//!
//! [`glassraft_base::etcd_api`] explains the design.

pub use glassraft_base::etcd_api::{
    ALL_WATCHERS, AlarmAction, AlarmMember, AlarmRequest, AlarmResponse, AlarmType, Attributes,
    AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleDeleteRequest,
    AuthRoleGetRequest, AuthRoleGetResponse, AuthRoleGrantPermissionRequest, AuthRoleListRequest,
    AuthRoleListResponse, AuthRoleRevokePermissionRequest, AuthStatusRequest, AuthStatusResponse,
    AuthUserAddRequest, AuthUserChangePasswordRequest, AuthUserDeleteRequest, AuthUserGetRequest,
    AuthUserGetResponse, AuthUserGrantRoleRequest, AuthUserListRequest, AuthUserListResponse,
    AuthUserRevokeRoleRequest, AuthenticateRequest, AuthenticateResponse, CLUSTER_TOKEN,
    CLUSTER_VERSION, CampaignRequest, CampaignResponse, Changes, ClusterMemberAttrSetRequest, Code,
    CompactionRequest, Compare, CompareResult, CompareTarget, DefragmentRequest,
    DeleteRangeRequest, DeleteRangeResponse, DowngradeInfo, EmptyResponse, Error, Event, EventType,
    FilterType, HashKvRequest, HashKvResponse, HashRequest, HashResponse,
    InternalAuthenticateRequest, InternalRaftRequest, Key, KeyRange, KeyValue, LeaderKey,
    LeaderRequest, LeaderResponse, LeaseGrantRequest, LeaseGrantResponse, LeaseKeepAliveRequest,
    LeaseKeepAliveResponse, LeaseLeasesRequest, LeaseLeasesResponse, LeaseRevokeRequest,
    LeaseStatus, LeaseTimeToLiveRequest, LeaseTimeToLiveResponse, LockRequest, LockResponse,
    MAX_CLIENT_SEND_BYTES, MAX_REQUEST_BYTES, MAX_SNAPSHOT_BYTES, MAX_TOKEN_BYTES, MAX_TXN_DEPTH,
    MAX_TXN_OPS, MemberAddRequest, MemberAddResponse, MemberInfo, MemberListRequest,
    MemberPromoteRequest, MemberRemoveRequest, MemberUpdateRequest, MembersResponse,
    MoveLeaderRequest, Operation, Permission, PermissionType, ProclaimRequest, PutRequest,
    PutResponse, QueueKey, RangeRequest, RangeResponse, RangeStreamResponse, Request,
    RequestHeader, RequestOp, RequestResult, RequestUnion, ResignRequest, Response, ResponseHeader,
    ResponseOp, ResponseUnion, RestoreConfig, Revision, SnapshotRequest, SnapshotResponse,
    SortOrder, SortTarget, StatusRequest, StatusResponse, StreamRequest, StreamResponse,
    StreamUpdate, TargetUnion, TxnRequest, TxnResponse, UnlockRequest, UserAddOptions, VERSION,
    Version, WatchCancelRequest, WatchCreateRequest, WatchProgressRequest, WatchRequest,
    WatchRequestUnion, WatchResponse, added_member_id, client_url, cluster_id, gateway, lock_name,
    member_id, member_id_with_token, node_of_peer_url, peer_url, prefix_range_end, same_bytes,
    watch_from,
};
