//! The content of the Raft log (`etcdserverpb/raft_internal.proto`).

use super::schema::messages;
use super::{
    AlarmRequest, AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleDeleteRequest,
    AuthRoleGetRequest, AuthRoleGrantPermissionRequest, AuthRoleListRequest,
    AuthRoleRevokePermissionRequest, AuthStatusRequest, AuthUserAddRequest,
    AuthUserChangePasswordRequest, AuthUserDeleteRequest, AuthUserGetRequest,
    AuthUserGrantRoleRequest, AuthUserListRequest, AuthUserRevokeRoleRequest,
    ClusterMemberAttrSetRequest, CompactionRequest, DeleteRangeRequest, LeaseGrantRequest,
    LeaseRevokeRequest, PutRequest, Request, TxnRequest,
};

messages! {
    /// Identifies a request in the Raft log (`etcdserverpb.RequestHeader`).
    RequestHeader {
        /// The identifier, unique over all members and their restarts.
        id("ID"): uint64 = 1,
        /// The user; empty while auth is disabled.
        username: string = 2,
        /// The auth revision at the time of the proposal; 0 without a user.
        auth_revision: uint64 = 3,
    }

    /// An [`super::AuthenticateRequest`] with the token that the member has chosen
    /// (`etcdserverpb.InternalAuthenticateRequest`).
    InternalAuthenticateRequest {
        /// The user.
        name: string = 1,
        password: string = 2,
        /// The token.
        simple_token: string = 3,
    }
}

/// The content of a log entry (`etcdserverpb.InternalRaftRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct InternalRaftRequest {
    /// The identifier and the user.
    #[prost(message, optional, tag = "100")]
    pub header: Option<RequestHeader>,
    /// The operation. etcd has a field for each, of which one is set.
    #[prost(
        oneof = "Operation",
        tags = "4, 5, 6, 7, 8, 9, 10, 1000, 1011, 1012, 1013, 1100, 1101, 1102, 1103, 1104, 1105, 1106, \
                1107, 1200, 1201, 1202, 1203, 1204, 1301"
    )]
    pub operation: Option<Operation>,
}

/// An operation in the Raft log.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum Operation {
    /// Writes a key.
    #[prost(message, tag = "4")]
    Put(PutRequest),
    /// Deletes keys.
    #[prost(message, tag = "5")]
    DeleteRange(DeleteRangeRequest),
    /// Runs a transaction.
    #[prost(message, tag = "6")]
    Txn(TxnRequest),
    /// Compacts the store.
    #[prost(message, tag = "7")]
    Compaction(CompactionRequest),
    /// Grants a lease.
    #[prost(message, tag = "8")]
    LeaseGrant(LeaseGrantRequest),
    /// Revokes a lease.
    #[prost(message, tag = "9")]
    LeaseRevoke(LeaseRevokeRequest),
    /// Activates or deactivates an alarm.
    #[prost(message, tag = "10")]
    Alarm(AlarmRequest),
    /// Enables auth.
    #[prost(message, tag = "1000")]
    AuthEnable(AuthEnableRequest),
    /// Disables auth.
    #[prost(message, tag = "1011")]
    AuthDisable(AuthDisableRequest),
    /// Reads whether auth is enabled.
    #[prost(message, tag = "1013")]
    AuthStatus(AuthStatusRequest),
    /// Authenticates a user.
    #[prost(message, tag = "1012")]
    Authenticate(InternalAuthenticateRequest),
    /// Adds a user.
    #[prost(message, tag = "1100")]
    UserAdd(AuthUserAddRequest),
    /// Deletes a user.
    #[prost(message, tag = "1101")]
    UserDelete(AuthUserDeleteRequest),
    /// Reads a user's roles. etcd sends such reads through the log.
    #[prost(message, tag = "1102")]
    UserGet(AuthUserGetRequest),
    /// Changes a password.
    #[prost(message, tag = "1103")]
    UserChangePassword(AuthUserChangePasswordRequest),
    /// Grants a role to a user.
    #[prost(message, tag = "1104")]
    UserGrantRole(AuthUserGrantRoleRequest),
    /// Revokes a role from a user.
    #[prost(message, tag = "1105")]
    UserRevokeRole(AuthUserRevokeRoleRequest),
    /// Lists the users.
    #[prost(message, tag = "1106")]
    UserList(AuthUserListRequest),
    /// Lists the roles.
    #[prost(message, tag = "1107")]
    RoleList(AuthRoleListRequest),
    /// Adds a role.
    #[prost(message, tag = "1200")]
    RoleAdd(AuthRoleAddRequest),
    /// Deletes a role.
    #[prost(message, tag = "1201")]
    RoleDelete(AuthRoleDeleteRequest),
    /// Reads a role's permissions.
    #[prost(message, tag = "1202")]
    RoleGet(AuthRoleGetRequest),
    /// Grants a permission to a role.
    #[prost(message, tag = "1203")]
    RoleGrantPermission(AuthRoleGrantPermissionRequest),
    /// Revokes a permission from a role.
    #[prost(message, tag = "1204")]
    RoleRevokePermission(AuthRoleRevokePermissionRequest),
    /// Publishes the attributes of a member.
    #[prost(message, tag = "1301")]
    Attributes(ClusterMemberAttrSetRequest),
}

/// Converts between requests and operations that have the same name and message.
macro_rules! operations {
    ($($name:ident),+) => {
        impl Operation {
            /// The operation to propose for a request. `None` for requests that a member serves
            /// itself, and for membership changes, which have their own type of entry.
            #[must_use]
            pub fn of(request: Request) -> Option<Self> {
                match request {
                    $(Request::$name(request) => Some(Self::$name(request)),)+
                    _ => None,
                }
            }

            /// The request of this operation; `None` if a member has proposed it by itself.
            #[must_use]
            pub fn request(&self) -> Option<Request> {
                match self {
                    $(Self::$name(request) => Some(Request::$name(request.clone())),)+
                    Self::Authenticate(_) | Self::Attributes(_) => None,
                }
            }
        }
    };
}

operations!(
    Put,
    DeleteRange,
    Txn,
    Compaction,
    LeaseGrant,
    LeaseRevoke,
    Alarm,
    AuthEnable,
    AuthDisable,
    AuthStatus,
    UserAdd,
    UserGet,
    UserList,
    UserDelete,
    UserChangePassword,
    UserGrantRole,
    UserRevokeRole,
    RoleAdd,
    RoleGet,
    RoleList,
    RoleDelete,
    RoleGrantPermission,
    RoleRevokePermission
);

impl InternalRaftRequest {
    /// Creates a request with the identifier `id`.
    #[must_use]
    pub fn new(id: u64, operation: Operation) -> Self {
        Self {
            header: Some(RequestHeader {
                id,
                ..RequestHeader::default()
            }),
            operation: Some(operation),
        }
    }

    /// The identifier; 0 without a header.
    #[must_use]
    pub fn id(&self) -> u64 {
        self.header.as_ref().map_or(0, |header| header.id)
    }
}
