//! The clients of the workload. Each runs `consul kv` at the running servers in turn.

use crate::Consul;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Node as _, Operation, Outcome, Output, ScheduledEvent, World};

use super::run::{continue_program, end_program, launch, print};
use super::state::ClientTimer;

pub(crate) fn on_client_timer(world: &mut World<Consul>, timer: ClientTimer) {
    match timer {
        ClientTimer::Continue(id) => continue_program(world, id),
        ClientTimer::Deadline(id) => give_up(world, id),
    }
}

/// Begins the next command of a client, which has finished thinking.
pub(crate) fn start_operation(world: &mut World<Consul>, client: u32) {
    let next = world.environment.workload.next_operation(client);
    let Some(next) = next else {
        return;
    };
    let Operation {
        key,
        value,
        is_serializable,
        timeout_us,
        cause,
        sequence,
        ..
    } = next;
    world.environment.cause = Some(cause);
    // Keys of Consul do not begin with a slash.
    let path = key.trim_start_matches('/').to_owned();
    let mut words = vec!["consul".to_owned(), "kv".to_owned()];
    words.push(if value.is_some() { "put" } else { "get" }.to_owned());
    words.extend(is_serializable.then(|| "-stale".to_owned()));
    words.push(path);
    words.extend(value);
    let node = server_in_turn(world, sequence);
    let id = world.environment.programs.next_id();
    launch(world, id, node, &words, Some(client));
    let deadline = ScheduledEvent::Client(ClientTimer::Deadline(id));
    world.environment.schedule_after(timeout_us, deadline);
}

/// The running server whose turn it is, or any if none runs.
fn server_in_turn(world: &World<Consul>, sequence: u64) -> NodeId {
    let nodes = u8::try_from(world.members.len()).unwrap_or(u8::MAX);
    let running: Vec<NodeId> = NodeId::first(nodes)
        .filter(|node| world.members[node.index()].is_running())
        .collect();
    let turn = sequence % running.len().max(1) as u64;
    let turn = usize::try_from(turn).unwrap_or(0);
    let first = NodeId::new(1).expect("numbers start at 1");
    running.get(turn).copied().unwrap_or(first)
}

/// Ends a command that takes too long.
fn give_up(world: &mut World<Consul>, id: RequestId) {
    let error = Output::response("Error: timed out", Outcome::Unknown);
    print(&mut world.environment, id, error);
    end_program(&mut world.environment, id, 124);
}
