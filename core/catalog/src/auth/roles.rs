//! Changes of roles and their permissions (`auth/store.go`).

use glassraft_base::etcd_api::{
    AuthRoleAddRequest, AuthRoleDeleteRequest, AuthRoleGrantPermissionRequest,
    AuthRoleRevokePermissionRequest, Error, Permission,
};

use super::{AuthStore, ROOT, Role};

impl AuthStore {
    pub(crate) fn add_role(&mut self, add: &AuthRoleAddRequest) -> Result<(), Error> {
        if add.name.is_empty() {
            return Err(Error::RoleEmpty);
        }
        let Err(index) = self.role_index(&add.name) else {
            return Err(Error::RoleAlreadyExists);
        };
        let role = Role {
            name: add.name.clone(),
            permissions: Vec::new(),
        };
        self.roles.insert(index, role);
        self.finish_change();
        Ok(())
    }

    /// Deletes a role and revokes it from all users.
    pub(crate) fn delete_role(&mut self, delete: &AuthRoleDeleteRequest) -> Result<(), Error> {
        if self.enabled && delete.role == ROOT {
            return Err(Error::InvalidAuthManagement);
        }
        let index = self.role_index(&delete.role);
        self.roles.remove(index.map_err(|_| Error::RoleNotFound)?);
        for user in &mut self.users {
            user.roles.retain(|role| *role != delete.role);
        }
        self.finish_change();
        Ok(())
    }

    /// Grants a permission, or changes the type of the existing one with the same range. As in
    /// etcd, only the first permission of the key is compared: a later one with the same range
    /// stays, and a duplicate is added.
    pub(crate) fn grant_permission(
        &mut self,
        grant: &AuthRoleGrantPermissionRequest,
    ) -> Result<(), Error> {
        let permission = grant.perm.as_ref().ok_or(Error::PermissionNotGiven)?;
        if !is_valid_range(&permission.key, &permission.range_end) {
            return Err(Error::InvalidAuthManagement);
        }
        let role = self.role_mut(&grant.name)?;
        let permissions = &mut role.permissions;
        let first = permissions.partition_point(|known| known.key < permission.key);
        let has_same_range = |known: &&mut Permission| {
            known.key == permission.key && known.range_end == permission.range_end
        };
        match permissions.get_mut(first).filter(has_same_range) {
            Some(known) => known.perm_type = permission.perm_type,
            None => {
                let after = permissions.partition_point(|known| known.key <= permission.key);
                permissions.insert(after, permission.clone());
            }
        }
        self.finish_change();
        Ok(())
    }

    pub(crate) fn revoke_permission(
        &mut self,
        revoke: &AuthRoleRevokePermissionRequest,
    ) -> Result<(), Error> {
        let role = self.role_mut(&revoke.role)?;
        let before = role.permissions.len();
        role.permissions
            .retain(|known| known.key != revoke.key || known.range_end != revoke.range_end);
        if role.permissions.len() == before {
            return Err(Error::PermissionNotGranted);
        }
        self.finish_change();
        Ok(())
    }

    fn role_mut(&mut self, name: &str) -> Result<&mut Role, Error> {
        let index = self.role_index(name).map_err(|_| Error::RoleNotFound)?;
        Ok(&mut self.roles[index])
    }
}

/// Whether a permission covers any key (`auth/range_perm_cache.go`, `isValidPermissionRange`).
fn is_valid_range(key: &[u8], range_end: &[u8]) -> bool {
    let is_open = matches!(range_end, b"" | b"\0");
    !key.is_empty() && (is_open || key < range_end)
}
