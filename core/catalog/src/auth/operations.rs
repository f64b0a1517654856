//! The requests about users and roles, and authentication by password (`auth/store.go`).

use std::sync::Arc;

use bytes::Bytes;

use glassraft_base::etcd_api::{
    AuthRoleGetRequest, AuthRoleGetResponse, AuthRoleListResponse, AuthStatusResponse,
    AuthUserGetRequest, AuthUserGetResponse, AuthUserListResponse, Error, Operation, Permission,
    PermissionType,
};

use super::super::Catalog;
use super::{AuthStore, ROOT};

impl Catalog {
    /// Whether auth is enabled.
    #[must_use]
    pub fn is_auth_enabled(&self) -> bool {
        self.auth().enabled
    }

    /// The auth revision, counted from 1.
    #[must_use]
    pub fn auth_revision(&self) -> u64 {
        self.auth().revision
    }

    pub(crate) fn auth(&self) -> &AuthStore {
        &self.metadata.auth
    }

    /// Applies an operation that changes users or roles; returns `None` for any other. `index` is
    /// the log index of the operation. It salts a password that the log has in plain text.
    ///
    /// # Errors
    /// The operation is invalid; the store is unchanged.
    pub fn apply_auth(&mut self, operation: &Operation, index: u64) -> Option<Result<(), Error>> {
        if !is_auth_operation(operation) {
            return None;
        }
        let auth = Arc::make_mut(&mut Arc::make_mut(&mut self.metadata).auth);
        Some(match operation {
            Operation::AuthEnable(_) => auth.enable(),
            Operation::AuthDisable(_) => {
                auth.disable();
                Ok(())
            }
            Operation::UserAdd(add) => auth.add_user(add, index),
            Operation::UserDelete(delete) => auth.delete_user(delete),
            Operation::UserChangePassword(change) => auth.change_password(change, index),
            Operation::UserGrantRole(grant) => auth.grant_role(grant),
            Operation::UserRevokeRole(revoke) => auth.revoke_role(revoke),
            Operation::RoleAdd(add) => auth.add_role(add),
            Operation::RoleDelete(delete) => auth.delete_role(delete),
            Operation::RoleGrantPermission(grant) => auth.grant_permission(grant),
            Operation::RoleRevokePermission(revoke) => auth.revoke_permission(revoke),
            _ => return None,
        })
    }

    /// Whether auth is enabled, as the response to a client.
    #[must_use]
    pub fn auth_status(&self) -> AuthStatusResponse {
        AuthStatusResponse {
            header: None,
            enabled: self.is_auth_enabled(),
            auth_revision: self.auth_revision(),
        }
    }

    /// The roles of a user.
    ///
    /// # Errors
    /// The user does not exist.
    pub fn user(&self, request: &AuthUserGetRequest) -> Result<AuthUserGetResponse, Error> {
        let user = self.auth().user(&request.name).ok_or(Error::UserNotFound)?;
        Ok(AuthUserGetResponse {
            header: None,
            roles: user.roles.clone(),
        })
    }

    /// All users, by name.
    #[must_use]
    pub fn users(&self) -> AuthUserListResponse {
        let users = self.auth().users.iter();
        AuthUserListResponse {
            header: None,
            users: users.map(|user| user.name.clone()).collect(),
        }
    }

    /// Authenticates a user by password and returns the auth revision. If that has changed when
    /// the token is applied, the member checks the password again.
    ///
    /// # Errors
    /// Auth is disabled, the user does not exist or has no password, or the password is wrong.
    pub fn check_password(&self, name: &str, password: &str) -> Result<u64, Error> {
        let user = self.auth().user(name);
        if self.is_auth_enabled() && user.is_some_and(|user| user.no_password) {
            return Err(Error::NoPasswordUser);
        }
        self.check_user(name)?;
        let stored = user.and_then(|user| user.password.as_ref());
        if stored.is_some_and(|stored| stored.matches(password)) {
            Ok(self.auth_revision())
        } else {
            Err(Error::AuthFailed)
        }
    }

    /// Checks that a user can authenticate by password at all. This is repeated when the token
    /// is applied (`auth/store.go`, `Authenticate`).
    ///
    /// # Errors
    /// Auth is disabled, or the user does not exist or has no password.
    pub fn check_user(&self, name: &str) -> Result<(), Error> {
        let auth = self.auth();
        if !auth.enabled {
            return Err(Error::AuthNotEnabled);
        }
        if auth.user(name).is_some_and(|user| !user.no_password) {
            Ok(())
        } else {
            Err(Error::AuthFailed)
        }
    }

    /// The permissions of a role, by ascending key.
    ///
    /// # Errors
    /// The role does not exist.
    pub fn role(&self, request: &AuthRoleGetRequest) -> Result<AuthRoleGetResponse, Error> {
        let role = self.auth().role(&request.role).ok_or(Error::RoleNotFound)?;
        let perm = if role.name == ROOT {
            // The role `root` allows everything, whatever was granted to it.
            vec![Permission {
                perm_type: PermissionType::ReadWrite.into(),
                range_end: Bytes::from_static(b"\0"),
                ..Permission::default()
            }]
        } else {
            role.permissions.clone()
        };
        Ok(AuthRoleGetResponse { header: None, perm })
    }

    /// All roles, by name.
    #[must_use]
    pub fn roles(&self) -> AuthRoleListResponse {
        let roles = self.auth().roles.iter();
        AuthRoleListResponse {
            header: None,
            roles: roles.map(|role| role.name.clone()).collect(),
        }
    }
}

/// Whether an operation reads or changes users, roles, or whether auth is enabled.
pub(crate) fn is_auth_operation(operation: &Operation) -> bool {
    !matches!(
        operation,
        Operation::Put(_)
            | Operation::DeleteRange(_)
            | Operation::Txn(_)
            | Operation::Compaction(_)
            | Operation::LeaseGrant(_)
            | Operation::LeaseRevoke(_)
            | Operation::Alarm(_)
            | Operation::Authenticate(_)
            | Operation::AuthStatus(_)
            | Operation::Attributes(_)
    )
}
