//! Authentication and permissions (`auth/store.go`, `etcdserver/v3_server.go`,
//! `etcdserver/apply/auth.go`).
//!
//! The permission for a read is checked when it is served, the one for a write when it is applied:
//! with the user and the auth revision as of its proposal. If users or roles have changed since,
//! the write is refused.

use std::rc::Rc;

use prost::Message as _;

use crate::Host;
use crate::clients::respond;
use crate::member::identity::mix;
use glassraft_base::etcd_api::{
    AuthenticateRequest, AuthenticateResponse, Error, InternalAuthenticateRequest,
    InternalRaftRequest, Operation, Request, RequestHeader, Response, WatchCreateRequest,
};
use glassraft_base::{Micros, RequestId};
use glassraft_catalog::AuthInfo;

use super::Server;
use super::state::open_requests::{Proposal, Waiter};
use super::state::tokens::{index_of, random_letters};

/// The user that sends a request. The default is a client without a token.
#[derive(Clone, Debug, Default)]
pub(crate) struct Caller {
    username: String,
    /// The auth revision when the request arrived; 0 without a user.
    revision: u64,
}

impl Caller {
    fn info(&self) -> AuthInfo<'_> {
        AuthInfo {
            username: &self.username,
            revision: self.revision,
        }
    }

    pub(super) fn into_header(self, id: u64) -> RequestHeader {
        RequestHeader {
            id,
            username: self.username,
            auth_revision: self.revision,
        }
    }
}

impl Server {
    /// The user of a token, which is ignored while auth is disabled (`AuthInfoFromCtx`).
    pub(super) fn caller_of_token(&mut self, token: &str, now: Micros) -> Result<Caller, Error> {
        if token.is_empty() || !self.catalog.is_auth_enabled() {
            return Ok(Caller::default());
        }
        let username = self.tokens.resolve(token, now);
        Ok(Caller {
            username: username.ok_or(Error::InvalidAuthToken)?.to_owned(),
            revision: self.catalog.auth_revision(),
        })
    }

    /// Checks whether the user of a token may send a request.
    pub(super) fn check_permission(
        &mut self,
        request: &Request,
        token: &str,
        now: Micros,
    ) -> Result<(), Error> {
        let caller = self.caller_of_token(token, now)?;
        self.catalog.check_permission(caller.info(), request)
    }

    /// Checks whether the user of a token may create a watcher.
    pub(super) fn check_watch_permission(
        &mut self,
        create: &WatchCreateRequest,
        token: &str,
        now: Micros,
    ) -> Result<(), Error> {
        let caller = self.caller_of_token(token, now)?;
        self.catalog.check_watch_permission(caller.info(), create)
    }

    /// Checks whether the user of a committed request may execute its operation.
    pub(super) fn check_write_permission(
        &self,
        request: &InternalRaftRequest,
        operation: &Operation,
    ) -> Result<(), Error> {
        if !self.catalog.is_auth_enabled() {
            return Ok(());
        }
        let header = request.header.as_ref();
        let info = header.map_or(AuthInfo::default(), |header| AuthInfo {
            username: &header.username,
            revision: header.auth_revision,
        });
        self.catalog.check_write_permission(info, operation)
    }

    /// The index of the entry that created a token, if this node has not applied it yet.
    pub(super) fn index_of_unapplied_token(&self, token: &str) -> Option<u64> {
        let index = index_of(token).filter(|index| *index > self.applied);
        if !self.catalog.is_auth_enabled() {
            return None;
        }
        index
    }

    /// The user of the leader's own requests (`WithRoot`).
    pub(super) fn root_caller(&self) -> Caller {
        if self.catalog.is_auth_enabled() {
            Caller {
                username: "root".to_owned(),
                revision: self.catalog.auth_revision(),
            }
        } else {
            Caller::default()
        }
    }

    /// Authenticates a client: checks the password against the newest users, and proposes the
    /// request that creates a token. The log does not get the password.
    pub(super) fn authenticate(
        &mut self,
        id: RequestId,
        request: AuthenticateRequest,
        host: &mut Host<'_>,
    ) {
        let checked = self
            .catalog
            .check_password(&request.name, &request.password);
        let revision = match checked {
            Ok(revision) => revision,
            Err(error) => return respond(host, id, Err(error)),
        };
        let request_id = self.requests.next_id();
        let operation = Operation::Authenticate(InternalAuthenticateRequest {
            name: request.name.clone(),
            password: String::new(),
            simple_token: random_letters(mix(request_id ^ self.identity.cluster_id)),
        });
        let waiter = Waiter {
            login: Some(Rc::new((request, revision))),
            ..Waiter::new(id)
        };
        let encoded = InternalRaftRequest::new(request_id, operation).encode_to_vec();
        let proposal = Proposal::Request(encoded);
        self.requests
            .queue_proposal(request_id, proposal, waiter, host.now());
    }

    /// Creates the token of a client that has authenticated.
    pub(super) fn apply_authenticate(
        &mut self,
        request: &InternalAuthenticateRequest,
        now: Micros,
    ) -> Result<Response, Error> {
        self.catalog.check_user(&request.name)?;
        let token = format!("{}.{}", request.simple_token, self.applied);
        self.tokens
            .assign(self.applied, token.clone(), request.name.clone(), now);
        Ok(Response::Authenticate(AuthenticateResponse {
            header: None,
            token,
        }))
    }

    /// Revokes the tokens that an operation on users makes invalid.
    pub(super) fn revoke_tokens(&mut self, operation: &Operation) {
        match operation {
            Operation::UserDelete(delete) => self.tokens.revoke_user(&delete.name),
            Operation::UserChangePassword(change) => self.tokens.revoke_user(&change.name),
            Operation::AuthDisable(_) => self.tokens.clear(),
            _ => {}
        }
    }

    /// Authenticates a client once more if users or roles have changed since its password was checked. Returns its
    /// waiter otherwise.
    pub(super) fn retry_login(
        &mut self,
        waiter: Waiter,
        result: &Result<Response, Error>,
        host: &mut Host<'_>,
    ) -> Option<Waiter> {
        if let Some((request, checked)) = waiter.login.as_deref()
            && result.is_ok()
            && *checked != self.catalog.auth_revision()
        {
            self.authenticate(waiter.request, request.clone(), host);
            return None;
        }
        Some(waiter)
    }
}
