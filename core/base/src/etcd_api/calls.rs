//! The calls of etcd's API: one table gives the types of all requests and responses.

use std::rc::Rc;

use prost::Message;

use super::schema::{Described as _, MessageSchema};
use super::{
    AlarmRequest, AlarmResponse, AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest,
    AuthRoleDeleteRequest, AuthRoleGetRequest, AuthRoleGetResponse, AuthRoleGrantPermissionRequest,
    AuthRoleListRequest, AuthRoleListResponse, AuthRoleRevokePermissionRequest, AuthStatusRequest,
    AuthStatusResponse, AuthUserAddRequest, AuthUserChangePasswordRequest, AuthUserDeleteRequest,
    AuthUserGetRequest, AuthUserGetResponse, AuthUserGrantRoleRequest, AuthUserListRequest,
    AuthUserListResponse, AuthUserRevokeRoleRequest, AuthenticateRequest, AuthenticateResponse,
    CompactionRequest, DefragmentRequest, DeleteRangeRequest, DeleteRangeResponse, EmptyResponse,
    Error, HashKvRequest, HashKvResponse, HashRequest, HashResponse, KeyValue, LeaseGrantRequest,
    LeaseGrantResponse, LeaseKeepAliveRequest, LeaseKeepAliveResponse, LeaseLeasesRequest,
    LeaseLeasesResponse, LeaseRevokeRequest, LeaseTimeToLiveRequest, LeaseTimeToLiveResponse,
    MAX_CLIENT_SEND_BYTES, MemberAddRequest, MemberAddResponse, MemberInfo, MemberListRequest,
    MemberPromoteRequest, MemberRemoveRequest, MemberUpdateRequest, MembersResponse,
    MoveLeaderRequest, PutRequest, PutResponse, RangeRequest, RangeResponse, ResponseHeader,
    SnapshotRequest, SnapshotResponse, StatusRequest, StatusResponse, TxnRequest, TxnResponse,
};

/// The response to a request, or the error that the client got.
pub type RequestResult = Rc<Result<Response, Error>>;

/// Defines [`Request`] and [`Response`] from a table of calls.
macro_rules! calls {
    ($($(#[doc = $doc:literal])+
       $call:ident = $number:literal, $label:literal, $path:literal, $method:literal,
       $request:ident => $response:ident;)+) => {
        /// A client's request to a member.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Request {
            $($(#[doc = $doc])+ $call($request),)+
        }

        /// A member's response.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Response {
            $(#[doc = concat!("The response to [`Request::", stringify!($call), "`].")] $call($response),)+
        }

        impl Request {
            /// The paths of all calls in etcd's JSON gateway, with their numbers.
            pub const PATHS: &'static [(&'static str, u8)] = &[$(($path, $number)),+];

            /// The gRPC services and methods of all calls, with their numbers.
            pub const METHODS: &'static [(&'static str, u8)] = &[$(($method, $number)),+];

            /// The number of the call. Files and links contain it, so it never changes.
            #[must_use]
            pub fn number(&self) -> u8 {
                match self {
                    $(Self::$call(_) => $number,)+
                }
            }

            /// The name of the call in traces and files.
            #[must_use]
            pub fn label(&self) -> &'static str {
                match self {
                    $(Self::$call(_) => $label,)+
                }
            }

            /// The path of the call in etcd's JSON gateway.
            #[must_use]
            pub fn path(&self) -> &'static str {
                match self {
                    $(Self::$call(_) => $path,)+
                }
            }

            /// The request with this number and only default fields; `None` if there is no such
            /// call.
            #[must_use]
            pub fn blank(number: u8) -> Option<Self> {
                Some(match number {
                    $($number => Self::$call($request::default()),)+
                    _ => return None,
                })
            }

            /// The number of the call with this name in traces and files.
            #[must_use]
            pub fn number_of(label: &str) -> Option<u8> {
                Some(match label {
                    $($label => $number,)+
                    _ => return None,
                })
            }

            /// The fields of the request and of the response with this number.
            pub(super) fn schemas(
                number: u8,
            ) -> Option<(&'static MessageSchema, &'static MessageSchema)> {
                Some(match number {
                    $($number => ($request::schema(), $response::schema()),)+
                    _ => return None,
                })
            }

            /// Encodes the message as protobuf.
            #[must_use]
            pub fn encode(&self) -> Vec<u8> {
                match self {
                    $(Self::$call(request) => request.encode_to_vec(),)+
                }
            }

            /// The size of the encoded message, in bytes.
            #[must_use]
            pub fn encoded_len(&self) -> usize {
                match self {
                    $(Self::$call(request) => request.encoded_len(),)+
                }
            }

            /// Decodes what [`Request::encode`] has written; `None` if the bytes are invalid.
            #[must_use]
            pub fn decode(number: u8, bytes: &[u8]) -> Option<Self> {
                Some(match number {
                    $($number => Self::$call(Message::decode(bytes).ok()?),)+
                    _ => return None,
                })
            }
        }

        impl Response {
            /// The number of the call.
            #[must_use]
            pub fn number(&self) -> u8 {
                match self {
                    $(Self::$call(_) => $number,)+
                }
            }

            /// The header.
            #[must_use]
            pub fn header(&self) -> Option<&ResponseHeader> {
                match self {
                    $(Self::$call(response) => response.header.as_ref(),)+
                }
            }

            /// Sets the header.
            pub fn set_header(&mut self, header: ResponseHeader) {
                match self {
                    $(Self::$call(response) => response.header = Some(header),)+
                }
            }

            /// Encodes the message as protobuf.
            #[must_use]
            pub fn encode(&self) -> Vec<u8> {
                match self {
                    $(Self::$call(response) => response.encode_to_vec(),)+
                }
            }

            /// Decodes what [`Response::encode`] has written; `None` if the bytes are invalid.
            #[must_use]
            pub fn decode(number: u8, bytes: &[u8]) -> Option<Self> {
                Some(match number {
                    $($number => Self::$call(Message::decode(bytes).ok()?),)+
                    _ => return None,
                })
            }
        }
    };
}

calls! {
    /// Read keys.
    Range = 0, "range", "/v3/kv/range", "KV/Range", RangeRequest => RangeResponse;
    /// Write a key.
    Put = 1, "put", "/v3/kv/put", "KV/Put", PutRequest => PutResponse;
    /// Delete keys.
    DeleteRange = 2, "delete-range", "/v3/kv/deleterange", "KV/DeleteRange", DeleteRangeRequest => DeleteRangeResponse;
    /// Run a transaction.
    Txn = 3, "txn", "/v3/kv/txn", "KV/Txn", TxnRequest => TxnResponse;
    /// Compact the store.
    Compaction = 4, "compaction", "/v3/kv/compaction", "KV/Compact", CompactionRequest => EmptyResponse;
    /// Grant a lease.
    LeaseGrant = 10, "lease-grant", "/v3/lease/grant", "Lease/LeaseGrant", LeaseGrantRequest => LeaseGrantResponse;
    /// Revoke a lease.
    LeaseRevoke = 11, "lease-revoke", "/v3/lease/revoke", "Lease/LeaseRevoke", LeaseRevokeRequest => EmptyResponse;
    /// Renew a lease once.
    LeaseKeepAlive = 12, "lease-keep-alive", "/v3/lease/keepalive", "Lease/LeaseKeepAlive", LeaseKeepAliveRequest => LeaseKeepAliveResponse;
    /// Read the remaining time of a lease.
    LeaseTimeToLive = 13, "lease-time-to-live", "/v3/lease/timetolive", "Lease/LeaseTimeToLive", LeaseTimeToLiveRequest => LeaseTimeToLiveResponse;
    /// List the leases.
    LeaseLeases = 14, "lease-leases", "/v3/lease/leases", "Lease/LeaseLeases", LeaseLeasesRequest => LeaseLeasesResponse;
    /// Add a member.
    MemberAdd = 20, "member-add", "/v3/cluster/member/add", "Cluster/MemberAdd", MemberAddRequest => MemberAddResponse;
    /// Remove a member.
    MemberRemove = 21, "member-remove", "/v3/cluster/member/remove", "Cluster/MemberRemove", MemberRemoveRequest => MembersResponse;
    /// Change the peer addresses of a member.
    MemberUpdate = 22, "member-update", "/v3/cluster/member/update", "Cluster/MemberUpdate", MemberUpdateRequest => MembersResponse;
    /// Promote a learner to a voter.
    MemberPromote = 23, "member-promote", "/v3/cluster/member/promote", "Cluster/MemberPromote", MemberPromoteRequest => MembersResponse;
    /// List the members.
    MemberList = 24, "member-list", "/v3/cluster/member/list", "Cluster/MemberList", MemberListRequest => MembersResponse;
    /// List, activate or deactivate alarms.
    Alarm = 30, "alarm", "/v3/maintenance/alarm", "Maintenance/Alarm", AlarmRequest => AlarmResponse;
    /// Read the status of a member.
    Status = 31, "status", "/v3/maintenance/status", "Maintenance/Status", StatusRequest => StatusResponse;
    /// Defragment a member's database file.
    Defragment = 32, "defragment", "/v3/maintenance/defragment", "Maintenance/Defragment", DefragmentRequest => EmptyResponse;
    /// Hash a member's whole store.
    Hash = 33, "hash", "/v3/maintenance/hash", "Maintenance/Hash", HashRequest => HashResponse;
    /// Hash all versions in a member's store.
    HashKv = 34, "hash-kv", "/v3/maintenance/hashkv", "Maintenance/HashKV", HashKvRequest => HashKvResponse;
    /// Read a snapshot of a member's store.
    Snapshot = 35, "snapshot", "/v3/maintenance/snapshot", "Maintenance/Snapshot", SnapshotRequest => SnapshotResponse;
    /// Transfer the leadership.
    MoveLeader = 36, "move-leader", "/v3/maintenance/transfer-leadership", "Maintenance/MoveLeader", MoveLeaderRequest => EmptyResponse;
    /// Enable auth.
    AuthEnable = 40, "auth-enable", "/v3/auth/enable", "Auth/AuthEnable", AuthEnableRequest => EmptyResponse;
    /// Disable auth.
    AuthDisable = 41, "auth-disable", "/v3/auth/disable", "Auth/AuthDisable", AuthDisableRequest => EmptyResponse;
    /// Get a token for a user and a password.
    Authenticate = 42, "authenticate", "/v3/auth/authenticate", "Auth/Authenticate", AuthenticateRequest => AuthenticateResponse;
    /// Read whether auth is enabled.
    AuthStatus = 43, "auth-status", "/v3/auth/status", "Auth/AuthStatus", AuthStatusRequest => AuthStatusResponse;
    /// Add a user.
    UserAdd = 50, "user-add", "/v3/auth/user/add", "Auth/UserAdd", AuthUserAddRequest => EmptyResponse;
    /// Read the roles of a user.
    UserGet = 51, "user-get", "/v3/auth/user/get", "Auth/UserGet", AuthUserGetRequest => AuthUserGetResponse;
    /// List the users.
    UserList = 52, "user-list", "/v3/auth/user/list", "Auth/UserList", AuthUserListRequest => AuthUserListResponse;
    /// Delete a user.
    UserDelete = 53, "user-delete", "/v3/auth/user/delete", "Auth/UserDelete", AuthUserDeleteRequest => EmptyResponse;
    /// Change the password of a user.
    UserChangePassword = 54, "user-change-password", "/v3/auth/user/changepw", "Auth/UserChangePassword", AuthUserChangePasswordRequest => EmptyResponse;
    /// Grant a role to a user.
    UserGrantRole = 55, "user-grant-role", "/v3/auth/user/grant", "Auth/UserGrantRole", AuthUserGrantRoleRequest => EmptyResponse;
    /// Revoke a role from a user.
    UserRevokeRole = 56, "user-revoke-role", "/v3/auth/user/revoke", "Auth/UserRevokeRole", AuthUserRevokeRoleRequest => EmptyResponse;
    /// Add a role.
    RoleAdd = 60, "role-add", "/v3/auth/role/add", "Auth/RoleAdd", AuthRoleAddRequest => EmptyResponse;
    /// Read the permissions of a role.
    RoleGet = 61, "role-get", "/v3/auth/role/get", "Auth/RoleGet", AuthRoleGetRequest => AuthRoleGetResponse;
    /// List the roles.
    RoleList = 62, "role-list", "/v3/auth/role/list", "Auth/RoleList", AuthRoleListRequest => AuthRoleListResponse;
    /// Delete a role.
    RoleDelete = 63, "role-delete", "/v3/auth/role/delete", "Auth/RoleDelete", AuthRoleDeleteRequest => EmptyResponse;
    /// Grant a permission to a role.
    RoleGrantPermission = 64, "role-grant-permission", "/v3/auth/role/grant", "Auth/RoleGrantPermission", AuthRoleGrantPermissionRequest => EmptyResponse;
    /// Revoke a permission from a role.
    RoleRevokePermission = 65, "role-revoke-permission", "/v3/auth/role/revoke", "Auth/RoleRevokePermission", AuthRoleRevokePermissionRequest => EmptyResponse;
}

impl Request {
    /// Applies the size limit of etcd's client.
    ///
    /// # Errors
    /// The request is larger than [`MAX_CLIENT_SEND_BYTES`].
    pub fn check_client_size(&self) -> Result<(), Error> {
        let bytes = self.encoded_len();
        if bytes > MAX_CLIENT_SEND_BYTES {
            return Err(Error::MessageTooLarge {
                bytes,
                limit: MAX_CLIENT_SEND_BYTES,
            });
        }
        Ok(())
    }

    /// Whether the request reads or changes the membership.
    #[must_use]
    pub fn is_about_members(&self) -> bool {
        matches!(
            self,
            Self::MemberAdd(_)
                | Self::MemberRemove(_)
                | Self::MemberUpdate(_)
                | Self::MemberPromote(_)
                | Self::MemberList(_)
        )
    }

    /// Whether etcd's client retries the request although it may have been applied
    /// (`client/v3/retry.go`, `repeatable`).
    #[must_use]
    pub fn is_repeatable(&self) -> bool {
        let is_repeatable_read = self.is_read() && !matches!(self, Self::AuthStatus(_));
        is_repeatable_read
            || matches!(
                self,
                Self::LeaseGrant(_)
                    | Self::LeaseRevoke(_)
                    | Self::LeaseKeepAlive(_)
                    | Self::Alarm(_)
                    | Self::Snapshot(_)
                    | Self::MoveLeader(_)
            )
    }

    /// Whether the request is a read.
    #[must_use]
    pub fn is_read(&self) -> bool {
        matches!(
            self,
            Self::Range(_)
                | Self::LeaseTimeToLive(_)
                | Self::LeaseLeases(_)
                | Self::MemberList(_)
                | Self::Status(_)
                | Self::Hash(_)
                | Self::HashKv(_)
                | Self::AuthStatus(_)
                | Self::UserGet(_)
                | Self::UserList(_)
                | Self::RoleGet(_)
                | Self::RoleList(_)
        )
    }
}

impl Response {
    /// The pairs in the response.
    #[must_use]
    pub fn kvs(&self) -> &[KeyValue] {
        match self {
            Self::Range(r) => &r.kvs,
            Self::Put(r) => r.prev_kv.as_slice(),
            Self::DeleteRange(r) => &r.prev_kvs,
            _ => &[],
        }
    }

    /// The members in the response.
    #[must_use]
    pub fn members(&self) -> &[MemberInfo] {
        match self {
            Self::MemberAdd(added) => &added.members,
            Self::MemberRemove(r)
            | Self::MemberUpdate(r)
            | Self::MemberPromote(r)
            | Self::MemberList(r) => &r.members,
            _ => &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Request;

    #[test]
    fn every_call_has_a_number_and_a_name_of_its_own() {
        for &(path, number) in Request::PATHS {
            let request = Request::blank(number).unwrap();
            assert_eq!(request.path(), path);
            assert_eq!(request.number(), number);
            assert_eq!(Request::number_of(request.label()), Some(number));
            assert_eq!(Request::decode(number, &request.encode()), Some(request));
        }
        assert_eq!(Request::blank(255), None);
    }
}
