//! The types that etcd brings to the world, and how the world passes actions and timers to it.

use glassraft_base::etcd_api::Error;
use glassraft_base::{Clock, NodeId, RequestId};
use glassraft_world::raft_log::EntryPool;
use glassraft_world::{
    Action, ActionError, NodeHost, Parts, ProgramAction, ProgramHandler, Setup, System, World,
};

use super::Etcd;
use super::admin::{
    check_bootstrap, check_campaign, check_election_timeout, check_join, check_new_cluster,
    check_options, check_reconfigure, check_restore, check_transfer_leader, found_cluster, join,
    prepare_bootstrap,
};
use super::clients::{Caller, ClientMessage, ClientTimer, Clients};
use super::clients::{
    check_cancel_request, check_close_stream, check_external, check_open_stream, check_request,
    check_send_on_stream, check_token, close_stream, disconnect_requests, disconnect_streams,
    give_up_request, on_ping_timer, on_request_deadline, on_request_retry, on_stream_timer,
    open_stream, pause_stream, send_on_stream, send_workload_request, start_request,
};
use super::member::{Member, Message};
use glassraft_catalog::SharedVersions;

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

/// What all members share, so that the cluster holds one copy of equal data. They share only what is equal byte for
/// byte, so the safety checks still see each member's own data.
#[derive(Debug, Default)]
pub(crate) struct Pool {
    pub(super) entries: EntryPool,
    pub(super) versions: SharedVersions,
}

/// No client program of etcd runs in the world: `etcdctl` runs on the console, and the world has its requests and
/// streams.
#[derive(Clone, Debug)]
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

    fn fork(world: &World<Self>) -> Option<World<Self>> {
        Some(world.clone())
    }

    fn check(world: &World<Self>, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Request { node, .. } => check_request(world, *node),
            Action::WithToken { token, action } => check_token(world, token, action),
            Action::External { action, .. } => check_external(world, action),
            Action::CancelRequest { request } => check_cancel_request(world, *request),
            Action::OpenStream { node, .. } => check_open_stream(world, *node),
            Action::SendOnStream { stream, request } => {
                check_send_on_stream(world, *stream, request)
            }
            Action::CloseStream { stream } => check_close_stream(world, *stream),
            Action::Program {
                program,
                input: ProgramAction::Pause | ProgramAction::Resume,
            } => check_close_stream(world, *program),
            Action::Campaign { node } => check_campaign(world, *node),
            Action::ElectionTimeout { node, ticks } => check_election_timeout(world, *node, *ticks),
            Action::TransferLeader { node, to } => check_transfer_leader(world, *node, *to),
            Action::Options { node, options } => check_options(world, *node, options),
            Action::Join { node } => check_join(world, *node),
            Action::Restore { node, config } => check_restore(world, *node, config),
            Action::NewCluster { node, cluster } => {
                check_new_cluster(world, *node, &cluster.config(*node))
            }
            Action::Reconfigure {
                node,
                voters,
                learners,
            } => check_reconfigure(world, *node, voters, learners),
            Action::Reseed { .. } => Ok(()),
            Action::Dial(dial) => dial.check(),
            Action::TimeoutRange(timeouts) => {
                world.member(action.node())?;
                timeouts.check()
            }
            _ => Err(ActionError::NotSupported),
        }
    }

    fn call(world: &mut World<Self>, action: Action) -> Option<RequestId> {
        match action {
            Action::Request {
                node,
                request,
                timeout_us,
            } => {
                let caller = world.environment.clients.take_caller();
                return Some(start_request(
                    world, node, request, timeout_us, None, caller,
                ));
            }
            Action::Dial(dial) => world.environment.clients.dial = Some(dial),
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
            Action::OpenStream { node, request } => return Some(open_stream(world, node, request)),
            Action::CancelRequest { request } => give_up_request(world, request, Error::Canceled),
            Action::SendOnStream { stream, request } => send_on_stream(world, stream, request),
            Action::CloseStream { stream } => close_stream(world, stream),
            Action::Program { program, input } => {
                pause_stream(world, program, input == ProgramAction::Pause);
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
            Action::Join { node } => join(world, *node),
            Action::Restore { node, config } => found_cluster(world, *node, config, None),
            Action::NewCluster { node, cluster } => {
                found_cluster(world, *node, &cluster.config(*node), Some(cluster));
            }
            Action::Reconfigure {
                node,
                voters,
                learners,
            } => {
                let (member, mut host) = world.member_and_host(*node);
                member.reconfigure(voters, learners, &mut host);
            }
            Action::Reseed { number } => world.reseed(*number, Member::reseed),
            Action::TimeoutRange(order) => {
                for node in order.nodes(world.members.len()) {
                    let (member, mut host) = world.member_and_host(node);
                    member.set_timeout_range(order.range, &mut host);
                }
            }
            _ => {}
        }
    }

    fn check_restart(world: &World<Self>, node: NodeId) -> Result<(), ActionError> {
        check_bootstrap(world, node)
    }

    fn prepare_restart(world: &mut World<Self>, node: NodeId) {
        prepare_bootstrap(world, node);
    }

    fn start_operation(world: &mut World<Self>, client: u32) {
        send_workload_request(world, client);
    }

    fn on_client_timer(world: &mut World<Self>, timer: ClientTimer) {
        match timer {
            ClientTimer::Retry(request) => on_request_retry(world, request),
            ClientTimer::Deadline(request) => on_request_deadline(world, request),
            ClientTimer::Stream(stream) => on_stream_timer(world, stream),
            ClientTimer::Ping(call) => on_ping_timer(world, call),
        }
    }

    fn disconnect_clients(world: &mut World<Self>, node: NodeId) {
        disconnect_requests(world, node);
        disconnect_streams(world, node);
    }
}
