//! The whole system, as the world calls it.

use glassraft_base::{Clock, NodeId};
use glassraft_world::raft_log::EntryPool;
use glassraft_world::{Action, ActionError, Parts, Setup, System, World, ensure_valid};

use crate::client::{self, Client, ClientRequest, Cluster, Heard, Timer};
use crate::machine::Machine;
use crate::name::PaperRaft;
use crate::node::RaftNode;
use crate::operator;
use crate::rpc::Rpc;
use crate::server::Host;

impl Parts for PaperRaft {
    type Node = RaftNode;
    type Message = Rpc;
    type Clients = Cluster;
    type Program = Client;
    type Heard = Heard;
    type Pool = EntryPool;
    type ClientMessage = ClientRequest;
    type Timer = Timer;

    const CAN_BE_INSTANT: bool = true;
}

impl System for PaperRaft {
    fn new_clients(_: u64) -> Cluster {
        Cluster::default()
    }

    fn start_node(
        node: NodeId,
        setup: &Setup,
        seed: u64,
        clock: Clock,
        host: &mut Host<'_>,
    ) -> RaftNode {
        host.environment.clients = Cluster {
            nodes: setup.nodes,
            patience_us: setup.options.election_timeout_us(),
            has_outsiders: false,
        };
        RaftNode::start(Machine::new(node, setup, seed, clock), host)
    }

    fn fork(world: &World<Self>) -> Option<World<Self>> {
        Some(world.clone())
    }

    fn check(world: &World<Self>, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Campaign { node } => operator::check_candidate(world, *node),
            Action::ElectionTimeout { node, ticks } => {
                let least = operator::active(world, *node)?.machine.election_ticks;
                ensure_valid(
                    (least..2 * least).contains(ticks),
                    "an election timeout",
                    "at least the minimum timeout (10 ticks by default) and less than twice that",
                )
            }
            Action::Reseed { .. } => Ok(()),
            Action::TimeoutRange(timeouts) => {
                world.member(action.node())?;
                timeouts.check()
            }
            Action::Order { node, order } => operator::check(world, *node, order),
            _ => Err(ActionError::NotSupported),
        }
    }

    fn execute(world: &mut World<Self>, action: &Action) {
        match action {
            Action::Reseed { number } => world.reseed(*number, RaftNode::reseed),
            Action::TimeoutRange(timeouts) => {
                for node in timeouts.nodes(world.members.len()) {
                    operator::set_timeouts(world, node, Vec::new(), timeouts.range);
                }
            }
            Action::Order { node, order } => operator::execute(world, *node, order.clone()),
            Action::ElectionTimeout { node, ticks } => {
                let (member, mut host) = world.member_and_host(*node);
                member.step(&mut host, |server, host| server.set_timeout(*ticks, host));
            }
            Action::Campaign { node } => {
                let (member, mut host) = world.member_and_host(*node);
                member.step(&mut host, |server, host| server.stand(|_| true, host));
            }
            _ => {}
        }
    }

    fn start_operation(world: &mut World<Self>, client: u32) {
        client::start_operation(world, client);
    }

    fn on_client_timer(world: &mut World<Self>, timer: Timer) {
        client::on_timer(world, timer);
    }

    /// Does nothing, because a client learns of a crash only by the missing response.
    fn disconnect_clients(_: &mut World<Self>, _: NodeId) {}
}
