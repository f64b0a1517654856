//! Messages about users, roles and permissions (`etcdserverpb/rpc.proto`, `authpb/auth.proto`).

use crate::etcd_api::schema::messages;

use super::ResponseHeader;

messages! {
    /// The type of a permission (`authpb.Permission.Type`).
    enumeration PermissionType "authpb.Permission_Type" {
        /// Read.
        Read("READ") = 0,
        /// Write.
        Write("WRITE") = 1,
        /// Read and write.
        ReadWrite("READWRITE") = 2,
    }

    /// A permission for a key or a range of keys (`authpb.Permission`).
    Permission {
        /// A [`PermissionType`].
        perm_type("permType"): enumeration PermissionType = 1,
        /// The first key.
        key: bytes = 2,
        /// As in [`super::RangeRequest::range_end`].
        range_end: bytes = 3,
    }

    /// Options of a new user (`authpb.UserAddOptions`).
    UserAddOptions {
        /// Whether the user cannot authenticate by password.
        no_password: bool = 1,
    }

    /// Enables auth (`etcdserverpb.AuthEnableRequest`).
    AuthEnableRequest {}

    /// Disables auth (`etcdserverpb.AuthDisableRequest`).
    AuthDisableRequest {}

    /// Asks whether auth is enabled (`etcdserverpb.AuthStatusRequest`).
    AuthStatusRequest {}

    /// The response to an [`AuthStatusRequest`].
    AuthStatusResponse {
        header: optional ResponseHeader = 1,
        enabled: bool = 2,
        /// The number of changes of users and roles, from 1.
        auth_revision("authRevision"): uint64 = 3,
    }

    /// Asks for a token (`etcdserverpb.AuthenticateRequest`).
    AuthenticateRequest {
        /// The user.
        name: string = 1,
        password: string = 2,
    }

    /// The response to an [`AuthenticateRequest`].
    AuthenticateResponse {
        header: optional ResponseHeader = 1,
        /// The token, which later requests carry.
        token: string = 2,
    }

    /// Adds a user (`etcdserverpb.AuthUserAddRequest`).
    AuthUserAddRequest {
        /// The user.
        name: string = 1,
        /// The password; empty in the log, which has only the hash.
        password: string = 2,
        options: optional UserAddOptions = 3,
        /// The hash of the password, set by the member that proposes the request.
        hashed_password("hashedPassword"): string = 4,
    }

    /// Asks for the roles of a user (`etcdserverpb.AuthUserGetRequest`).
    AuthUserGetRequest {
        /// The user.
        name: string = 1,
    }

    /// The response to an [`AuthUserGetRequest`].
    AuthUserGetResponse {
        header: optional ResponseHeader = 1,
        roles: repeated string = 2,
    }

    /// Deletes a user (`etcdserverpb.AuthUserDeleteRequest`).
    AuthUserDeleteRequest {
        /// The user.
        name: string = 1,
    }

    /// Changes the password of a user (`etcdserverpb.AuthUserChangePasswordRequest`).
    AuthUserChangePasswordRequest {
        /// The user.
        name: string = 1,
        /// The new password; empty in the log, where the hash is.
        password: string = 2,
        /// The hash of the new password, set by the member that proposes the request.
        hashed_password("hashedPassword"): string = 3,
    }

    /// Grants a role to a user (`etcdserverpb.AuthUserGrantRoleRequest`).
    AuthUserGrantRoleRequest {
        user: string = 1,
        role: string = 2,
    }

    /// Revokes a role from a user (`etcdserverpb.AuthUserRevokeRoleRequest`).
    AuthUserRevokeRoleRequest {
        /// The user.
        name: string = 1,
        role: string = 2,
    }

    /// Lists the users (`etcdserverpb.AuthUserListRequest`).
    AuthUserListRequest {}

    /// The response to an [`AuthUserListRequest`].
    AuthUserListResponse {
        header: optional ResponseHeader = 1,
        users: repeated string = 2,
    }

    /// Adds a role (`etcdserverpb.AuthRoleAddRequest`).
    AuthRoleAddRequest {
        /// The role.
        name: string = 1,
    }

    /// Asks for the permissions of a role (`etcdserverpb.AuthRoleGetRequest`).
    AuthRoleGetRequest {
        role: string = 1,
    }

    /// The response to an [`AuthRoleGetRequest`].
    AuthRoleGetResponse {
        header: optional ResponseHeader = 1,
        /// The permissions.
        perm: repeated Permission = 2,
    }

    /// Lists the roles (`etcdserverpb.AuthRoleListRequest`).
    AuthRoleListRequest {}

    /// The response to an [`AuthRoleListRequest`].
    AuthRoleListResponse {
        header: optional ResponseHeader = 1,
        roles: repeated string = 2,
    }

    /// Deletes a role (`etcdserverpb.AuthRoleDeleteRequest`).
    AuthRoleDeleteRequest {
        role: string = 1,
    }

    /// Grants a permission to a role (`etcdserverpb.AuthRoleGrantPermissionRequest`).
    AuthRoleGrantPermissionRequest {
        /// The role.
        name: string = 1,
        /// The permission.
        perm: optional Permission = 2,
    }

    /// Revokes a permission from a role (`etcdserverpb.AuthRoleRevokePermissionRequest`).
    AuthRoleRevokePermissionRequest {
        role: string = 1,
        /// The first key of the permission.
        key: bytes = 2,
        /// The end of the permission's range.
        range_end: bytes = 3,
    }
}
