//! The types that etcd brings to the world, and how the world passes actions and timers to it.

use crate::base::{Clock, NodeId, RequestId};
use crate::etcd_api::{Error, Response, StreamResponse};
use crate::raft_log::EntryPool;
use crate::world::{
    Action, ActionError, NodeHost, Parts, ProgramAction, ProgramHandler, Setup, System, World,
};

use super::catalog::SharedVersions;
use super::clients::{Caller, ClientMessage, ClientTimer, Clients};
use super::member::{Member, Message};
use super::{Etcd, Host};

impl Parts for Etcd {
    type Node = Member;
    type Message = Message;
    type Clients = Clients;
    type Program = NoProgram;
    type Heard = ();
    type Pool = Pool;
    type ClientMessage = ClientMessage;
    type Timer = ClientTimer;
}

/// What all members share, so that the cluster holds one copy of equal data.
#[derive(Debug, Default)]
pub(crate) struct Pool {
    pub(super) entries: EntryPool,
    pub(super) versions: SharedVersions,
}

/// No client program of etcd runs in the world: `etcdctl` runs on the console, and the world has its requests and
/// streams.
#[derive(Debug)]
pub(crate) enum NoProgram {}

impl ProgramHandler<Etcd> for NoProgram {}

impl System for Etcd {
    fn new_clients(_: u64) -> Clients {
        Clients::default()
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        seed: u64,
        clock: Clock,
        host: &mut NodeHost<'_, Self>,
    ) -> Member {
        Member::start(node, setup.nodes, setup.options.clone(), seed, clock, host)
    }

    fn check(world: &World<Self>, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Request { node, .. } => world.check_request(*node),
            Action::WithToken { token, action } => world.check_token(token, action),
            Action::External { action, .. } => world.check_external(action),
            Action::CancelRequest { request } => world.check_cancel_request(*request),
            Action::OpenStream { node, .. } => world.check_open_stream(*node),
            Action::SendOnStream { stream, request } => {
                world.check_send_on_stream(*stream, request)
            }
            Action::CloseStream { stream } => world.check_close_stream(*stream),
            Action::Program {
                program,
                input: ProgramAction::Pause | ProgramAction::Resume,
            } => world.check_close_stream(*program),
            Action::Campaign { node } => world.check_campaign(*node),
            Action::ElectionTimeout { node, ticks } => world.check_election_timeout(*node, *ticks),
            Action::TransferLeader { node, to } => world.check_transfer_leader(*node, *to),
            Action::Options { node, options } => world.check_options(*node, options),
            Action::Join { node } => world.check_join(*node),
            Action::Restore { node, config } => world.check_restore(*node, config),
            Action::Reconfigure {
                node,
                voters,
                learners,
            } => world.check_reconfigure(*node, voters, learners),
            _ => Err(ActionError::NotSupported),
        }
    }

    fn call(world: &mut World<Self>, action: Action) -> Option<RequestId> {
        match action {
            Action::Request {
                node,
                request,
                timeout_us,
            } => return Some(world.start_request(node, request, timeout_us, None)),
            Action::WithToken { token, action } => {
                world.environment.clients.caller.token = Some(token.into());
                let id = Self::call(world, *action);
                world.environment.clients.caller.token = None;
                return id;
            }
            Action::External {
                action,
                requires_leader,
            } => {
                let caller = &mut world.environment.clients.caller;
                caller.is_external = true;
                caller.requires_leader = requires_leader;
                let id = Self::call(world, *action);
                world.environment.clients.caller = Caller::default();
                return id;
            }
            Action::OpenStream { node, request } => return Some(world.open_stream(node, request)),
            Action::CancelRequest { request } => world.give_up_request(request, Error::Canceled),
            Action::SendOnStream { stream, request } => world.send_on_stream(stream, request),
            Action::CloseStream { stream } => world.close_stream(stream),
            Action::Program { program, input } => {
                world.pause_stream(program, input == ProgramAction::Pause);
            }
            _ => {}
        }
        None
    }

    fn execute(world: &mut World<Self>, action: &Action) {
        match action {
            Action::Campaign { node } => {
                let (member, mut host) = world.member_and_host(*node);
                member.campaign(&mut host);
            }
            Action::ElectionTimeout { node, ticks } => {
                let (member, mut host) = world.member_and_host(*node);
                member.set_election_timeout(*ticks, &mut host);
            }
            Action::TransferLeader { node, to } => {
                let (member, mut host) = world.member_and_host(*node);
                member.transfer_leader(*to, &mut host);
            }
            Action::Options { node, options } => {
                world.members[node.index()].set_options((**options).clone());
            }
            Action::Join { node } => world.join(*node),
            Action::Restore { node, config } => world.restore(*node, config),
            Action::Reconfigure {
                node,
                voters,
                learners,
            } => {
                let (member, mut host) = world.member_and_host(*node);
                member.reconfigure(voters, learners, &mut host);
            }
            _ => {}
        }
    }

    fn check_restart(world: &World<Self>, node: NodeId) -> Result<(), ActionError> {
        world.check_bootstrap(node)
    }

    fn prepare_restart(world: &mut World<Self>, node: NodeId) {
        world.prepare_bootstrap(node);
    }

    fn start_operation(world: &mut World<Self>, client: u32) {
        world.send_workload_request(client);
    }

    fn on_client_timer(world: &mut World<Self>, timer: ClientTimer) {
        match timer {
            ClientTimer::Retry(request) => world.on_request_retry(request),
            ClientTimer::Deadline(request) => world.on_request_deadline(request),
            ClientTimer::Stream(stream) => world.on_stream_timer(stream),
        }
    }

    fn disconnect_clients(world: &mut World<Self>, node: NodeId) {
        world.disconnect_requests(node);
        world.disconnect_streams(node);
    }
}

impl Host<'_> {
    /// Ends a client's request. A keep-alive on a lease stream is answered here, too, with the
    /// stream's number.
    pub(crate) fn respond(&mut self, request: RequestId, result: Result<Response, Error>) {
        if self.environment.clients.streams.contains_key(&request) {
            self.environment.on_keepalive_response(request, result);
            return;
        }
        match result {
            Ok(response) => self.environment.end_request(request, Ok(response)),
            Err(error) => self.environment.fail_request(request, error),
        }
    }

    /// Sends a response on a client's stream; an error ends the stream.
    pub(crate) fn respond_on_stream(
        &mut self,
        stream: RequestId,
        result: Result<StreamResponse, Error>,
    ) {
        self.environment.on_stream_response(stream, result);
    }
}
