//! Passes timers, replies and broken connections to the kind of client that they concern.

use crate::Redis;
use crate::address::Process;
use crate::reply::Reply;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, World};

use super::cli::{disconnect, read_typed};
use super::state::{ClientTimer, Heard};
use super::workload::{disconnect_workers, give_up_worker_command, on_worker_reply, send_command};

pub(crate) fn on_client_timer(world: &mut World<Redis>, timer: ClientTimer) {
    match timer {
        ClientTimer::Disconnect(id) => disconnect(world, id),
        ClientTimer::ReadTyped(id) => read_typed(world, id),
        ClientTimer::Retry(id) => send_command(world, id),
        ClientTimer::Deadline(id, command) => {
            let worker = world.environment.clients.workers.get(&id);
            if worker.is_some_and(|worker| worker.commands == command && worker.command.is_some()) {
                disconnect(world, id);
                let text = "Error: timed out".to_owned();
                give_up_worker_command(&mut world.environment, id, text);
            }
        }
    }
}

/// Passes on the reply to a client's command.
pub(crate) fn pass_on_reply(environment: &mut Environment<Redis>, id: RequestId, reply: Reply) {
    if environment.clients.workers.contains_key(&id) {
        on_worker_reply(environment, id, &reply);
    } else {
        environment.tell_program(id, Heard::Reply(reply));
    }
}

/// Breaks the connections to a program that has stopped, or to both of a node.
pub(crate) fn close_connections(
    environment: &mut Environment<Redis>,
    node: NodeId,
    process: Option<Process>,
) {
    let open: Vec<RequestId> = environment
        .programs
        .iter()
        .filter(|(_, program)| {
            let cli = &program.state;
            let is_there = program.node == node
                && process.is_none_or(|process| process == cli.options.process);
            is_there && cli.waits_for.is_some()
        })
        .map(|(id, _)| id)
        .collect();
    for id in open {
        environment.tell_program(id, Heard::Closed);
    }
    disconnect_workers(environment, node);
}
