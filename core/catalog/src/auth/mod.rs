//! Users, roles and permissions (`auth/store.go`), as far as they are replicated. Each member
//! keeps its own tokens.
//!
//! Every change takes the next *auth revision*. A write carries the revision at which it was
//! proposed. If users or roles have changed when it is applied, it fails
//! (`ErrAuthOldRevision`).
//!
//! [`AuthStore`] has the state and its changes, `operations.rs` applies the requests about it,
//! and `access.rs` checks the permissions of all others.

mod access;
mod operations;
mod password;
mod permissions;
mod roles;
mod users;

pub use access::AuthInfo;
pub use password::hash_password;

use glassraft_base::etcd_api::{Error, Permission};
use glassraft_base::invariant;

use password::Password;

/// The user that must exist while auth is enabled, and the role that allows everything.
pub(crate) const ROOT: &str = "root";

/// All users and roles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct AuthStore {
    pub(crate) enabled: bool,
    pub(crate) revision: u64,
    /// The users, ascending by name and without duplicates.
    pub(crate) users: Vec<User>,
    /// The roles, ascending by name and without duplicates.
    pub(crate) roles: Vec<Role>,
}

impl Default for AuthStore {
    fn default() -> Self {
        Self {
            enabled: false,
            revision: FIRST_REVISION,
            users: Vec::new(),
            roles: Vec::new(),
        }
    }
}

/// The auth revision before the first change.
pub(crate) const FIRST_REVISION: u64 = 1;

#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(crate) struct User {
    #[prost(string, tag = "1")]
    pub(crate) name: String,
    #[prost(message, optional, tag = "2")]
    pub(crate) password: Option<Password>,
    /// The names of the user's roles, ascending and without duplicates.
    #[prost(string, repeated, tag = "3")]
    pub(crate) roles: Vec<String>,
    #[prost(bool, tag = "4")]
    pub(crate) no_password: bool,
}

#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(crate) struct Role {
    #[prost(string, tag = "1")]
    pub(crate) name: String,
    /// The role's permissions, ascending by key. Those of one key are in the order of their grants.
    #[prost(message, repeated, tag = "2")]
    pub(crate) permissions: Vec<Permission>,
}

impl AuthStore {
    /// Restores the state from a snapshot. Returns `None` if names are not in order, or if auth
    /// is enabled without a root user.
    pub(crate) fn restore(
        enabled: bool,
        revision: u64,
        users: Vec<User>,
        roles: Vec<Role>,
    ) -> Option<Self> {
        let auth = Self {
            enabled,
            revision,
            users,
            roles,
        };
        let has_root = auth.user(ROOT).is_some_and(|root| root.has_role(ROOT));
        (auth.has_names_in_order() && (has_root || !enabled)).then_some(auth)
    }

    fn has_names_in_order(&self) -> bool {
        let are_ascending = |names: &mut dyn Iterator<Item = &String>| {
            let mut names = names.peekable();
            names.peek().is_none_or(|first| !first.is_empty()) && names.is_sorted_by(|a, b| a < b)
        };
        are_ascending(&mut self.users.iter().map(|user| &user.name))
            && are_ascending(&mut self.roles.iter().map(|role| &role.name))
            && self
                .users
                .iter()
                .all(|user| are_ascending(&mut user.roles.iter()))
    }

    /// Ends a change by taking the next auth revision.
    fn finish_change(&mut self) {
        self.revision += 1;
        invariant!(self.has_names_in_order());
    }

    fn user_index(&self, name: &str) -> Result<usize, usize> {
        self.users.binary_search_by(|user| user.name[..].cmp(name))
    }

    fn role_index(&self, name: &str) -> Result<usize, usize> {
        self.roles.binary_search_by(|role| role.name[..].cmp(name))
    }

    pub(crate) fn user(&self, name: &str) -> Option<&User> {
        Some(&self.users[self.user_index(name).ok()?])
    }

    pub(crate) fn role(&self, name: &str) -> Option<&Role> {
        Some(&self.roles[self.role_index(name).ok()?])
    }

    /// Enables auth. It needs a root user, who can disable it again.
    pub(crate) fn enable(&mut self) -> Result<(), Error> {
        if self.enabled {
            return Ok(());
        }
        let root = self.user(ROOT).ok_or(Error::RootUserNotExist)?;
        if !root.has_role(ROOT) {
            return Err(Error::RootRoleNotExist);
        }
        self.enabled = true;
        Ok(())
    }

    pub(crate) fn disable(&mut self) {
        if self.enabled {
            self.enabled = false;
            self.revision += 1;
        }
    }
}

impl User {
    pub(crate) fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|granted| granted == role)
    }
}
