//! Permission checks (`etcdserver/apply/auth.go`, `etcdserver/v3_server.go`, `etcdserver/api/v3rpc/maintenance.go`).
//!
//! Everything is allowed while auth is disabled.

use glassraft_base::etcd_api::{
    AlarmAction, DeleteRangeRequest, Error, Operation, PermissionType, PutRequest, RangeRequest,
    Request, RequestOp, RequestUnion, TxnRequest, WatchCreateRequest,
};

use super::super::{Catalog, Lease};
use super::ROOT;
use super::operations::is_auth_operation;

/// The user that a client's token belongs to. The default is a client without a token.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AuthInfo<'a> {
    /// The user.
    pub username: &'a str,
    /// The auth revision when the member received the request; 0 without a token.
    pub revision: u64,
}

impl Catalog {
    /// Checks a request when a member receives it. Writes pass here; [`Catalog::check_write_permission`] checks them
    /// when they are applied.
    ///
    /// # Errors
    /// The user lacks the permission, or the client has no valid user.
    pub fn check_permission(&self, user: AuthInfo<'_>, request: &Request) -> Result<(), Error> {
        let Some(access) = self.access_of(user) else {
            return Ok(());
        };
        match request {
            Request::Range(range) => access.range(range),
            Request::Txn(txn) if txn.is_read_only() => access.txn(txn),
            Request::Status(_)
            | Request::MemberList(_)
            | Request::LeaseGrant(_)
            | Request::LeaseRevoke(_) => access.any_user(),
            Request::Alarm(alarm) if alarm.action() == AlarmAction::Get => access.any_user(),
            Request::LeaseTimeToLive(lease) if !lease.keys => access.any_user(),
            Request::LeaseTimeToLive(lease) => access.read_keys_of(self.lease(lease.id)),
            Request::LeaseLeases(_) => access.read_keys_of(self.leases().map(|(_, lease)| lease)),
            Request::LeaseKeepAlive(lease) => {
                access.any_user()?;
                access.lease(lease.id)
            }
            Request::Alarm(_)
            | Request::Compaction(_)
            | Request::Defragment(_)
            | Request::Snapshot(_)
            | Request::Hash(_)
            | Request::HashKv(_)
            | Request::MoveLeader(_)
            | Request::MemberAdd(_)
            | Request::MemberRemove(_)
            | Request::MemberUpdate(_)
            | Request::MemberPromote(_) => access.admin(),
            _ => Ok(()),
        }
    }

    /// Checks a write when it is applied.
    ///
    /// Both branches of a transaction are checked, with their nested transactions.
    ///
    /// # Errors
    /// The user lacks the permission, or the client has no valid user.
    pub fn check_write_permission(
        &self,
        user: AuthInfo<'_>,
        operation: &Operation,
    ) -> Result<(), Error> {
        let Some(access) = self.access_of(user) else {
            return Ok(());
        };
        match operation {
            Operation::Put(put) => access.put(put),
            Operation::DeleteRange(delete) => {
                access.write(&delete.key, &delete.range_end)?;
                access.prev_kvs(delete)
            }
            Operation::Txn(txn) => access.txn(txn),
            Operation::LeaseRevoke(revoke) => access.lease(revoke.id),
            // Users may read their own entry and the roles they have.
            Operation::UserGet(get) if get.name == user.username => Ok(()),
            Operation::RoleGet(get) if access.has_role(&get.role) => Ok(()),
            other if is_auth_operation(other) => access.admin(),
            _ => Ok(()),
        }
    }

    /// Checks a new watcher.
    ///
    /// # Errors
    /// The user lacks the permission, or the client has no valid user.
    pub fn check_watch_permission(
        &self,
        user: AuthInfo<'_>,
        create: &WatchCreateRequest,
    ) -> Result<(), Error> {
        let Some(access) = self.access_of(user) else {
            return Ok(());
        };
        let key: &[u8] = if create.key.is_empty() {
            b"\0"
        } else {
            &create.key
        };
        access.read(key, &create.range_end)
    }

    /// The access of a user; `None` while auth is disabled.
    fn access_of<'a>(&'a self, user: AuthInfo<'a>) -> Option<Access<'a>> {
        self.is_auth_enabled().then_some(Access {
            catalog: self,
            user,
        })
    }
}

/// Checks what one user may do. Each method fails if the permission is missing.
#[derive(Debug)]
struct Access<'a> {
    catalog: &'a Catalog,
    user: AuthInfo<'a>,
}

impl Access<'_> {
    fn range(&self, range: &RangeRequest) -> Result<(), Error> {
        self.read(&range.key, &range.range_end)
    }

    /// Checks a put. Attaching a key to a lease needs write permission for all keys of the lease.
    fn put(&self, put: &PutRequest) -> Result<(), Error> {
        self.write(&put.key, b"")?;
        self.lease(put.lease)?;
        if put.prev_kv {
            self.read(&put.key, b"")
        } else {
            Ok(())
        }
    }

    fn prev_kvs(&self, delete: &DeleteRangeRequest) -> Result<(), Error> {
        if delete.prev_kv {
            self.read(&delete.key, &delete.range_end)
        } else {
            Ok(())
        }
    }

    /// Checks whether the user may write all keys of a lease.
    fn lease(&self, lease: i64) -> Result<(), Error> {
        if self.admin().is_ok() {
            return Ok(());
        }
        let mut keys = self.catalog.lease(lease).into_iter().flat_map(Lease::keys);
        keys.try_for_each(|key| self.write(key, b""))
    }

    /// Checks whether the user may read all keys of some leases.
    fn read_keys_of<'l>(&self, leases: impl IntoIterator<Item = &'l Lease>) -> Result<(), Error> {
        self.any_user()?;
        if self.admin().is_ok() {
            return Ok(());
        }
        let mut keys = leases.into_iter().flat_map(Lease::keys);
        keys.try_for_each(|key| self.read(key, b""))
    }

    fn txn(&self, txn: &TxnRequest) -> Result<(), Error> {
        for compare in &txn.compare {
            self.read(&compare.key, &compare.range_end)?;
        }
        let mut ops = txn.success.iter().chain(&txn.failure);
        ops.try_for_each(|op| self.op(op))
    }

    fn op(&self, op: &RequestOp) -> Result<(), Error> {
        match &op.request {
            Some(RequestUnion::Range(range)) => self.range(range),
            Some(RequestUnion::Put(put)) => self.put(put),
            Some(RequestUnion::DeleteRange(delete)) => {
                self.prev_kvs(delete)?;
                self.write(&delete.key, &delete.range_end)
            }
            Some(RequestUnion::Txn(inner)) => self.txn(inner),
            None => Ok(()),
        }
    }

    fn read(&self, key: &[u8], range_end: &[u8]) -> Result<(), Error> {
        self.keys(key, range_end, PermissionType::Read)
    }

    fn write(&self, key: &[u8], range_end: &[u8]) -> Result<(), Error> {
        self.keys(key, range_end, PermissionType::Write)
    }

    /// Checks a permission for a range of keys (`isOpPermitted`).
    fn keys(&self, key: &[u8], range_end: &[u8], kind: PermissionType) -> Result<(), Error> {
        if self.user.revision == 0 {
            return Err(Error::UserEmpty);
        }
        if self.user.revision < self.catalog.auth_revision() {
            return Err(Error::AuthOldRevision);
        }
        let auth = self.catalog.auth();
        let user = auth
            .user(self.user.username)
            .ok_or(Error::PermissionDenied)?;
        if user.has_role(ROOT) || auth.is_permitted(user, key, range_end, kind) {
            Ok(())
        } else {
            Err(Error::PermissionDenied)
        }
    }

    /// Checks that the request has a user (`requireAuthInfo`).
    fn any_user(&self) -> Result<(), Error> {
        if self.user.username.is_empty() {
            Err(Error::UserEmpty)
        } else {
            Ok(())
        }
    }

    /// Checks that the user is an administrator (`IsAdminPermitted`).
    fn admin(&self) -> Result<(), Error> {
        self.any_user()?;
        let user = self.catalog.auth().user(self.user.username);
        if user.ok_or(Error::UserNotFound)?.has_role(ROOT) {
            Ok(())
        } else {
            Err(Error::PermissionDenied)
        }
    }

    fn has_role(&self, role: &str) -> bool {
        let user = self.catalog.auth().user(self.user.username);
        user.is_some_and(|user| user.has_role(role))
    }
}
