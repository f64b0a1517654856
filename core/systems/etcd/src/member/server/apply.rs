//! Applies committed requests to the catalog, and responds to their clients
//! (`etcdserver/apply/`).

use crate::Host;
use glassraft_base::etcd_api::{
    AlarmType, Changes, ClusterMemberAttrSetRequest, EmptyResponse, Error, InternalRaftRequest,
    LeaseRevokeRequest, Operation, PutRequest, Response,
};
use glassraft_catalog::operation_cost_bytes;
use glassraft_world::NodeEvent;

use glassraft_world::raft_log::LogEntry;

use super::Server;
use super::leases::min_ttl_s;

/// The path of a committed put, from the log to the response.
impl Server {
    /// Applies the committed entry at `index`, which must follow the last applied entry.
    pub(super) fn apply_entry(&mut self, index: u64, host: &mut Host<'_>) {
        self.write_database_if_due(host);
        self.applied = index;
        let entry = self.raft.log().entry(index).cloned();
        if let Some(change) = entry.as_ref().filter(|entry| entry.is_conf_change()) {
            self.apply_conf_change(change, host);
            return;
        }
        match entry.as_ref().and_then(LogEntry::request) {
            Some(request) => {
                let revision_before = self.catalog.revision();
                self.apply_request(request, host);
                self.apply_again_if_rule_is_broken(request, revision_before, host);
            }
            None => {
                // The no-op entry that begins a leader's term. All entries of earlier terms are now applied.
                self.report_applied(Changes::new(), host);
                self.promote_lessor(host);
            }
        }
    }

    /// Applies the request of the entry at `self.applied`, and responds to its client if the client
    /// waits at this member.
    pub(super) fn apply_request(&mut self, request: &InternalRaftRequest, host: &mut Host<'_>) {
        match &request.operation {
            Some(operation @ Operation::Put(put)) if self.needs_no_checks(operation) => {
                self.apply_plain_put(request.id(), put, host);
            }
            Some(Operation::Attributes(attributes)) => {
                self.apply_attributes(request.id(), attributes, host);
            }
            Some(operation) => self.apply_with_checks(request, operation, host),
            None => self.report_applied(Changes::new(), host),
        }
    }

    /// Applies a put where no alarm, quota or permission is in its way. This is the path of nearly
    /// every entry, so it is kept short.
    fn apply_plain_put(&mut self, id: u64, put: &PutRequest, host: &mut Host<'_>) {
        let mut txn = self
            .catalog
            .write_sharing(&mut host.environment.pool.versions);
        let result = txn.put(put);
        let changes = txn.end();
        self.publish_changes(changes, host);
        if let Some(waiter) = self.requests.take_write(id) {
            let result = result.map(|response| self.with_header(Response::Put(response)));
            waiter.respond(result, host);
        }
    }

    /// Reports the changes of the applied entry, and sends them to watchers.
    fn publish_changes(&mut self, changes: Changes, host: &mut Host<'_>) {
        let watched = self.changes_for_watchers(&changes);
        self.report_applied(changes, host);
        if let Some(watched) = watched {
            self.notify_watchers(&watched, host);
        }
        self.db_size_bytes = self.db_size_bytes.max(self.catalog.cost_bytes());
    }

    /// Reports that the entry at `self.applied` has been applied, and which keys it has changed.
    pub(super) fn report_applied(&self, changes: Changes, host: &mut Host<'_>) {
        let index = self.applied;
        host.emit(NodeEvent::Applied { index, changes });
    }
}

/// All other operations, and the special cases: alarms, permissions and broken rules.
impl Server {
    /// Whether an operation fits the quota, no alarm is raised, and auth is disabled.
    #[inline]
    fn needs_no_checks(&self, operation: &Operation) -> bool {
        self.is_within_quota(operation_cost_bytes(operation))
            && !self.catalog.has_alarm(AlarmType::NoSpace)
            && !self.catalog.has_alarm(AlarmType::Corrupt)
            && !self.catalog.is_auth_enabled()
    }

    /// Executes an operation if alarms and permissions allow it, and responds to its client. Raises the NOSPACE alarm
    /// if the operation exceeds the quota.
    fn apply_with_checks(
        &mut self,
        request: &InternalRaftRequest,
        operation: &Operation,
        host: &mut Host<'_>,
    ) {
        let fits_quota = self.is_within_quota(operation_cost_bytes(operation));
        let has_no_space_alarm = self.catalog.has_alarm(AlarmType::NoSpace);
        let (changes, mut result) = match self.check_apply(request, operation) {
            Ok(()) => self.execute(operation, host),
            Err(error) => (Changes::new(), Err(error)),
        };
        self.publish_changes(changes, host);
        self.update_lessor(operation, &result, host);
        let waiter = self.requests.take_write(request.id());
        if result.is_ok() && !fits_quota {
            // The quota was exceeded after the request was proposed. The request takes effect, and
            // its client gets an error all the same.
            result = Err(Error::NoSpace);
            if !has_no_space_alarm {
                self.raise_no_space_alarm(waiter.map(|waiter| waiter.request), host.now());
                return;
            }
        }
        if let Some(waiter) = waiter.and_then(|waiter| self.retry_login(waiter, &result, host)) {
            let result = result.map(|response| self.with_header(response));
            waiter.respond(result, host);
        }
    }

    /// Records the attributes that a member has published about itself.
    fn apply_attributes(
        &mut self,
        id: u64,
        attributes: &ClusterMemberAttrSetRequest,
        host: &mut Host<'_>,
    ) {
        let is_own = self.identity.is_own_request(id);
        self.cluster.set_attributes(attributes, is_own);
        self.report_applied(Changes::new(), host);
        self.update_own_membership(self.cluster.membership().changed_at());
    }

    /// Checks whether alarms and permissions let an operation take effect (`etcdserver/apply/uber_applier.go`).
    fn check_apply(
        &self,
        request: &InternalRaftRequest,
        operation: &Operation,
    ) -> Result<(), Error> {
        if is_refused_when_corrupt(operation) && self.catalog.has_alarm(AlarmType::Corrupt) {
            return Err(Error::Corrupt);
        }
        let needs_space = operation_cost_bytes(operation).is_some();
        if needs_space && self.catalog.has_alarm(AlarmType::NoSpace) {
            return Err(Error::NoSpace);
        }
        self.check_write_permission(request, operation)
    }

    /// Executes an operation. Returns the changed keys and the response.
    pub(super) fn execute(
        &mut self,
        operation: &Operation,
        host: &mut Host<'_>,
    ) -> (Changes, Result<Response, Error>) {
        let now = host.now();
        let shared = &mut host.environment.pool.versions;
        let result = match operation {
            Operation::Put(put) => {
                let mut txn = self.catalog.write_sharing(shared);
                let result = txn.put(put).map(Response::Put);
                return (txn.end(), result);
            }
            Operation::DeleteRange(delete) => {
                let mut txn = self.catalog.write_sharing(shared);
                let response = Response::DeleteRange(txn.delete_range(delete));
                return (txn.end(), Ok(response));
            }
            Operation::Txn(request) => {
                let mut txn = self.catalog.write_sharing(shared);
                let result = txn.txn(request).map(Response::Txn);
                return (txn.end(), result);
            }
            Operation::LeaseRevoke(revoke) => {
                return match self.catalog.revoke_lease(revoke.id, Some(shared)) {
                    Ok(changes) => (changes, Ok(Response::LeaseRevoke(EmptyResponse::default()))),
                    Err(error) => (Changes::new(), Err(error)),
                };
            }
            Operation::Compaction(compaction) => self.compact(compaction.revision),
            Operation::LeaseGrant(grant) => {
                let min_ttl = min_ttl_s(&self.identity.options);
                let granted = self.catalog.grant_lease(grant.id, grant.ttl, min_ttl);
                granted.map(Response::LeaseGrant)
            }
            Operation::Alarm(alarm) => Ok(Response::Alarm(self.catalog.alarm(alarm))),
            Operation::Authenticate(request) => self.apply_authenticate(request, now),
            Operation::AuthStatus(_) => Ok(Response::AuthStatus(self.catalog.auth_status())),
            Operation::UserGet(get) => self.catalog.user(get).map(Response::UserGet),
            Operation::UserList(_) => Ok(Response::UserList(self.catalog.users())),
            Operation::RoleGet(get) => self.catalog.role(get).map(Response::RoleGet),
            Operation::RoleList(_) => Ok(Response::RoleList(self.catalog.roles())),
            operation => self.execute_auth(operation),
        };
        (Changes::new(), result)
    }

    /// Changes users or roles, or enables or disables auth.
    fn execute_auth(&mut self, operation: &Operation) -> Result<Response, Error> {
        let changed = self.catalog.apply_auth(operation, self.applied);
        // `None` stands for an operation that is not about auth. All of those are handled above.
        changed.unwrap_or(Err(Error::InvalidAuthManagement))?;
        self.revoke_tokens(operation);
        let done = EmptyResponse::default();
        Ok(match operation {
            Operation::AuthEnable(_) => Response::AuthEnable(done),
            Operation::AuthDisable(_) => Response::AuthDisable(done),
            Operation::UserAdd(_) => Response::UserAdd(done),
            Operation::UserDelete(_) => Response::UserDelete(done),
            Operation::UserChangePassword(_) => Response::UserChangePassword(done),
            Operation::UserGrantRole(_) => Response::UserGrantRole(done),
            Operation::UserRevokeRole(_) => Response::UserRevokeRole(done),
            Operation::RoleAdd(_) => Response::RoleAdd(done),
            Operation::RoleDelete(_) => Response::RoleDelete(done),
            Operation::RoleGrantPermission(_) => Response::RoleGrantPermission(done),
            _ => Response::RoleRevokePermission(done),
        })
    }

    /// Starts or stops the expiry of a lease that was granted or revoked.
    fn update_lessor(
        &mut self,
        operation: &Operation,
        result: &Result<Response, Error>,
        host: &mut Host<'_>,
    ) {
        match (operation, result) {
            (_, Ok(Response::LeaseGrant(granted))) => {
                self.on_lease_granted(granted.id, granted.ttl, host);
            }
            (&Operation::LeaseRevoke(LeaseRevokeRequest { id }), Ok(_)) => {
                self.on_lease_revoked(id, host);
            }
            _ => {}
        }
    }

    /// Applies a request a second time if it is the first to change the catalog after a restart
    /// ([`glassraft_base::BrokenRule::ApplyTwice`]).
    fn apply_again_if_rule_is_broken(
        &mut self,
        request: &InternalRaftRequest,
        revision_before: i64,
        host: &mut Host<'_>,
    ) {
        if self.applies_next_twice && self.catalog.revision() > revision_before {
            self.applies_next_twice = false;
            self.apply_request(request, host);
        }
    }
}

/// Whether an operation is refused while the CORRUPT alarm is raised (`etcdserver/apply/corrupt.go`).
/// Only clients raise it: a member does not compare its hash with those of the others by itself.
fn is_refused_when_corrupt(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::Put(_)
            | Operation::DeleteRange(_)
            | Operation::Txn(_)
            | Operation::Compaction(_)
            | Operation::LeaseGrant(_)
            | Operation::LeaseRevoke(_)
    )
}
