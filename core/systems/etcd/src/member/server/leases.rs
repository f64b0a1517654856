//! Leases: keep-alives, time to live, and the revocation of expired leases
//! (`etcdserver/v3_server.go`, `etcdserver/api/v3rpc/lease.go`).

use std::rc::Rc;

use prost::Message as _;
use raft::eraftpb::Message;

use crate::Host;
use crate::clients::respond;
use crate::message::send_message;
use glassraft_base::etcd_api::{
    Error, InternalRaftRequest, LeaseKeepAliveResponse, LeaseLeasesResponse, LeaseRevokeRequest,
    LeaseStatus, LeaseTimeToLiveResponse, Operation, Request, Response,
};
use glassraft_base::{BrokenRule, Change, Micros, NodeOptions, RequestId};
use glassraft_catalog::Lease;
use glassraft_world::{LEASE_REQUEST, LEASE_RESPONSE, LeaseDeadline, NodeEvent};

use super::Server;
use super::state::lease_calls::{
    DueLeaseCall, LeaseCaller, LeaseClient, LeaseOutcome, LeaseRequest, LeaseResponse,
    REFUSED_RETRY_US, RETRY_US, lease_message,
};

/// The shortest time to live of a lease, in seconds: one and a half election timeouts, so that a
/// lease can outlive a change of leader (`etcdserver/server.go`, `NewServer`).
pub(super) fn min_ttl_s(options: &NodeOptions) -> i64 {
    let ticks = u64::from(3 * options.election_ticks / 2);
    let seconds = (ticks * options.tick_us).div_ceil(1_000_000);
    i64::try_from(seconds).unwrap_or(i64::MAX)
}

/// Whether a call has to wait for a leader whose lessor is promoted, because no other member knows when a lease expires.
fn needs_primary(request: &LeaseRequest, host: &Host<'_>) -> bool {
    request.renew || host.environment.behaviour.has(Change::LeaderlessCalls)
}

impl Server {
    /// Handles a client's keep-alive, or its request for a time to live.
    pub(super) fn start_lease_call(
        &mut self,
        id: RequestId,
        request: Request,
        host: &mut Host<'_>,
    ) -> Result<(), Error> {
        self.requests.check_limit()?;
        let client = LeaseClient {
            id,
            request,
            header: self.header(self.catalog.revision()),
            started_at: host.now(),
        };
        self.serve_or_forward(client, host);
        Ok(())
    }

    /// Serves a client's call if this node leads, or forwards it to the leader.
    fn serve_or_forward(&mut self, client: LeaseClient, host: &mut Host<'_>) {
        let request = LeaseRequest::new(0, &client.request);
        let is_served_here = if needs_primary(&request, host) {
            self.lessor.is_primary()
        } else {
            self.raft.is_leader()
        };
        if is_served_here {
            self.serve_lease_request(&request, LeaseCaller::Client(client), host);
            return;
        }
        let call = self.requests.next_id();
        self.requests.lease_calls.forward(call, client);
        self.send_to_leader(call, host);
    }

    fn send_to_leader(&mut self, call: u64, host: &mut Host<'_>) {
        let Some(client) = self.requests.lease_calls.get(call) else {
            return;
        };
        let own = self.raft.id();
        let leader = self.raft.leader_id();
        let pause_us = if !self.raft.has_leader() {
            self.identity.options.election_timeout_us()
        } else if leader == own {
            REFUSED_RETRY_US
        } else {
            let request = LeaseRequest::new(call, &client.request);
            send_message(
                host,
                &mut lease_message(own, leader, LEASE_REQUEST, &request),
            );
            RETRY_US
        };
        let retry_at = host.now() + pause_us;
        self.requests.lease_calls.retry_at(call, retry_at);
    }

    /// Sends forwarded calls again, and fails those whose time limit has passed.
    pub(super) fn drive_lease_calls(&mut self, host: &mut Host<'_>) {
        let limit_us = self.identity.options.request_timeout_us();
        while let Some(due) = self.requests.lease_calls.next_due(host.now(), limit_us) {
            match due {
                DueLeaseCall::Expire(client) => {
                    let error = if self.raft.has_leader() {
                        Error::Timeout
                    } else {
                        Error::NoLeader
                    };
                    respond(host, client.id, Err(error));
                }
                // This node has become the leader since.
                DueLeaseCall::Send(call) if self.lessor.is_primary() => {
                    if let Some(client) = self.requests.lease_calls.take(call) {
                        self.serve_or_forward(client, host);
                    }
                }
                DueLeaseCall::Send(call) => self.send_to_leader(call, host),
            }
        }
    }

    /// Handles a call that another member forwards.
    pub(super) fn handle_lease_request(&mut self, message: &Message, host: &mut Host<'_>) {
        let Ok(request) = LeaseRequest::decode(&message.context[..]) else {
            return;
        };
        let caller = LeaseCaller::Peer {
            node: message.from,
            call: request.call,
        };
        match self.requests.check_limit() {
            Ok(()) => self.serve_lease_request(&request, caller, host),
            Err(_) => {
                let response = LeaseResponse::without_lease(LeaseOutcome::Refused);
                self.respond_about_lease(caller, response, host);
            }
        }
    }

    /// Handles the leader's response to a forwarded call.
    pub(super) fn handle_lease_response(&mut self, message: &Message, host: &mut Host<'_>) {
        let Ok(response) = LeaseResponse::decode(&message.context[..]) else {
            return;
        };
        let calls = &mut self.requests.lease_calls;
        if response.outcome() == LeaseOutcome::Refused {
            calls.retry_at(response.call, host.now() + REFUSED_RETRY_US);
        } else if let Some(client) = calls.take(response.call) {
            self.respond_about_lease(LeaseCaller::Client(client), response, host);
        }
    }

    /// Serves a call at the leader. A keep-alive of an expired lease waits until the lease is
    /// revoked.
    fn serve_lease_request(
        &mut self,
        request: &LeaseRequest,
        caller: LeaseCaller,
        host: &mut Host<'_>,
    ) {
        let id = request.lease;
        let now = host.now();
        let response = if needs_primary(request, host) && !self.lessor.is_primary() {
            LeaseResponse::without_lease(LeaseOutcome::Refused)
        } else if let Some(lease) = self.catalog.lease(id) {
            let granted_ttl = lease.ttl();
            let mut response = LeaseResponse {
                granted_ttl,
                ..LeaseResponse::without_lease(LeaseOutcome::Found)
            };
            if !request.renew {
                response.ttl = self.lessor.remaining_s(now, id);
                if request.keys {
                    response.keys = lease.keys().map(|key| key.0.clone()).collect();
                }
            } else if self.lessor.has_expired(now, id) {
                self.requests.lease_calls.await_revocation(caller, id);
                return;
            } else {
                self.renew_lease(id, granted_ttl, host);
                response.ttl = granted_ttl;
            }
            response
        } else {
            LeaseResponse::without_lease(LeaseOutcome::NotFound)
        };
        self.respond_about_lease(caller, response, host);
    }

    fn respond_about_lease(
        &self,
        caller: LeaseCaller,
        response: LeaseResponse,
        host: &mut Host<'_>,
    ) {
        let outcome = response.outcome();
        let client = match caller {
            LeaseCaller::Client(client) => client,
            LeaseCaller::Peer { node, call } => {
                let response = LeaseResponse { call, ..response };
                let own = self.raft.id();
                let mut message = lease_message(own, node, LEASE_RESPONSE, &response);
                message.reject = outcome != LeaseOutcome::Found;
                send_message(host, &mut message);
                return;
            }
        };
        let response = match client.request {
            Request::LeaseTimeToLive(request) => {
                Response::LeaseTimeToLive(LeaseTimeToLiveResponse {
                    header: Some(self.header(self.catalog.revision())),
                    id: request.id,
                    ttl: match outcome {
                        LeaseOutcome::Found => response.ttl,
                        LeaseOutcome::NotFound | LeaseOutcome::Refused => -1,
                    },
                    granted_ttl: response.granted_ttl,
                    keys: response.keys,
                })
            }
            request => Response::LeaseKeepAlive(LeaseKeepAliveResponse {
                header: Some(client.header),
                id: LeaseRequest::new(0, &request).lease,
                ttl: response.ttl,
            }),
        };
        respond(host, client.id, Ok(response));
    }

    fn renew_lease(&mut self, lease: i64, ttl: i64, host: &mut Host<'_>) {
        let expires_at = Some(self.lessor.renew(host.now(), lease, ttl));
        Self::report_lease_deadline(lease, ttl, expires_at, host);
    }

    fn report_lease_deadline(
        lease: i64,
        ttl_s: i64,
        expires_at: Option<Micros>,
        host: &mut Host<'_>,
    ) {
        let deadlines = Rc::new([LeaseDeadline {
            lease,
            ttl_s,
            expires_at,
        }]);
        host.emit(NodeEvent::LeasesTimed { deadlines });
    }

    /// Reports the expiry of all leases.
    pub(super) fn report_lease_deadlines(&self, host: &mut Host<'_>) {
        let deadlines: Rc<[LeaseDeadline]> = self
            .lessor
            .deadlines()
            .into_iter()
            .map(|(expires_at, lease)| LeaseDeadline {
                lease,
                ttl_s: self.catalog.lease(lease).map_or(0, Lease::ttl),
                expires_at: Some(expires_at),
            })
            .collect();
        if !deadlines.is_empty() {
            host.emit(NodeEvent::LeasesTimed { deadlines });
        }
    }

    /// Starts the expiry of leases, if this node leads. It has then applied the first entry of its
    /// term, and so knows the leases of all former leaders.
    pub(super) fn promote_lessor(&mut self, host: &mut Host<'_>) {
        if !self.raft.is_leader() {
            return;
        }
        let extension_us = self.identity.options.election_timeout_us();
        let knows_leases = !self.breaks(BrokenRule::ForgetLeases);
        let leases = self
            .catalog
            .leases()
            .filter(|_| knows_leases)
            .map(|(id, lease)| (id, lease.ttl()));
        self.lessor.promote(host.now(), extension_us, leases);
        self.report_lease_deadlines(host);
    }

    /// Stops the expiry of leases. Waiting keep-alives go to the new leader.
    pub(super) fn demote_lessor(&mut self, host: &mut Host<'_>) {
        self.lessor.demote();
        for caller in self.requests.lease_calls.take_awaiting_revocation(None) {
            match caller {
                LeaseCaller::Client(client) => self.serve_or_forward(client, host),
                LeaseCaller::Peer { .. } => {
                    let response = LeaseResponse::without_lease(LeaseOutcome::Refused);
                    self.respond_about_lease(caller, response, host);
                }
            }
        }
    }

    pub(super) fn on_lease_granted(&mut self, id: i64, ttl: i64, host: &mut Host<'_>) {
        if self.lessor.is_primary() {
            self.renew_lease(id, ttl, host);
        }
    }

    pub(super) fn on_lease_revoked(&mut self, id: i64, host: &mut Host<'_>) {
        if self.lessor.remove(id) {
            Self::report_lease_deadline(id, 0, None, host);
        }
        for caller in self.requests.lease_calls.take_awaiting_revocation(Some(id)) {
            let response = LeaseResponse::without_lease(LeaseOutcome::NotFound);
            self.respond_about_lease(caller, response, host);
        }
    }

    /// Proposes to revoke the expired leases.
    pub(super) fn revoke_expired_leases(&mut self, now: Micros) {
        if !self.lessor.is_primary() {
            return;
        }
        for id in self.lessor.take_expired(now) {
            let header = self.root_caller().into_header(self.requests.next_id());
            let revoke = InternalRaftRequest {
                header: Some(header),
                operation: Some(Operation::LeaseRevoke(LeaseRevokeRequest { id })),
            };
            // The lessor returns the lease again if the proposal is dropped.
            self.raft.propose(revoke.encode_to_vec());
        }
    }

    /// The known leases; at the leader in the order of their expiry.
    pub(super) fn list_leases(&self) -> Response {
        let status = |id| LeaseStatus { id };
        let leases = if self.lessor.is_primary() {
            let deadlines = self.lessor.deadlines().into_iter();
            deadlines.map(|(_, id)| status(id)).collect()
        } else {
            self.catalog.leases().map(|(id, _)| status(id)).collect()
        };
        Response::LeaseLeases(LeaseLeasesResponse {
            header: Some(self.header(self.catalog.revision())),
            leases,
        })
    }
}
