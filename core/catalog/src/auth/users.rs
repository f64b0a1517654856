//! Changes of users (`auth/store.go`).

use glassraft_base::etcd_api::{
    AuthUserAddRequest, AuthUserChangePasswordRequest, AuthUserDeleteRequest,
    AuthUserGrantRoleRequest, AuthUserRevokeRoleRequest, Error,
};

use super::{AuthStore, Password, ROOT, User};

impl AuthStore {
    pub(crate) fn add_user(&mut self, add: &AuthUserAddRequest, salt: u64) -> Result<(), Error> {
        if add.name.is_empty() {
            return Err(Error::UserEmpty);
        }
        let Err(index) = self.user_index(&add.name) else {
            return Err(Error::UserAlreadyExists);
        };
        let no_password = add.options.as_ref().is_some_and(|o| o.no_password);
        let user = User {
            name: add.name.clone(),
            password: (!no_password)
                .then(|| Password::of_request(&add.password, &add.hashed_password, salt)),
            roles: Vec::new(),
            no_password,
        };
        self.users.insert(index, user);
        self.finish_change();
        Ok(())
    }

    pub(crate) fn delete_user(&mut self, delete: &AuthUserDeleteRequest) -> Result<(), Error> {
        if self.enabled && delete.name == ROOT {
            return Err(Error::InvalidAuthManagement);
        }
        let index = self.user_index(&delete.name);
        self.users.remove(index.map_err(|_| Error::UserNotFound)?);
        self.finish_change();
        Ok(())
    }

    pub(crate) fn change_password(
        &mut self,
        change: &AuthUserChangePasswordRequest,
        salt: u64,
    ) -> Result<(), Error> {
        let user = self.user_mut(&change.name)?;
        // As in etcd, the user cannot log in after a change to an empty password.
        let is_empty = change.password.is_empty() && change.hashed_password.is_empty();
        user.password = (!is_empty)
            .then(|| Password::of_request(&change.password, &change.hashed_password, salt));
        self.finish_change();
        Ok(())
    }

    /// Grants a role to a user. The role `root` can be granted without existing, and granting a role twice changes nothing.
    pub(crate) fn grant_role(&mut self, grant: &AuthUserGrantRoleRequest) -> Result<(), Error> {
        let role_exists = grant.role == ROOT || self.role(&grant.role).is_some();
        let user = self.user_mut(&grant.user)?;
        if !role_exists {
            return Err(Error::RoleNotFound);
        }
        if let Err(index) = user.roles.binary_search(&grant.role) {
            user.roles.insert(index, grant.role.clone());
            self.finish_change();
        }
        Ok(())
    }

    pub(crate) fn revoke_role(&mut self, revoke: &AuthUserRevokeRoleRequest) -> Result<(), Error> {
        if self.enabled && revoke.name == ROOT && revoke.role == ROOT {
            return Err(Error::InvalidAuthManagement);
        }
        let user = self.user_mut(&revoke.name)?;
        let index = user.roles.binary_search(&revoke.role);
        user.roles.remove(index.map_err(|_| Error::RoleNotGranted)?);
        self.finish_change();
        Ok(())
    }

    fn user_mut(&mut self, name: &str) -> Result<&mut User, Error> {
        let index = self.user_index(name).map_err(|_| Error::UserNotFound)?;
        Ok(&mut self.users[index])
    }
}
