//! The clients of the workload. Each asks a sentinel for the primary, as client libraries do.

use bytes::Bytes;

use crate::Redis;
use crate::address::Process;
use crate::reply::Reply;
use glassraft_base::markers::WORKER;
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{
    Environment, Operation, Outcome, Output, ProgramEvent, ScheduledEvent, World,
};

use super::state::{ClientTimer, ToNode, Worker};

/// The pause before a client asks a sentinel again.
const RETRY_US: Micros = 100_000;

/// Begins the next command of a client, which has finished thinking.
pub(crate) fn start_operation(world: &mut World<Redis>, client: u32) {
    let environment = &mut world.environment;
    let Some(next) = environment.workload.next_operation(client) else {
        return;
    };
    let Operation {
        key,
        value,
        timeout_us,
        cause,
        ..
    } = next;
    environment.cause = Some(cause);
    let words = match value {
        Some(value) => vec!["SET".to_owned(), key, value],
        None => vec!["GET".to_owned(), key],
    };
    let workers = environment.clients.workers.iter();
    let known = workers
        .filter(|(_, worker)| worker.number == client)
        .map(|(id, _)| *id)
        .next();
    let beside = NodeId::new(1).expect("numbers start at 1");
    let id = known.unwrap_or_else(|| {
        let id = environment.programs.next_id();
        let started = ProgramEvent::Started([WORKER.to_owned(), client.to_string()].into());
        environment.emit_program(id, beside, started);
        let worker = Worker {
            number: client,
            commands: 0,
            command: None,
            sent_to: None,
        };
        environment.clients.workers.insert(id, worker);
        id
    });
    environment.emit_program(id, beside, ProgramEvent::Typed(words.as_slice().into()));
    if let Some(worker) = environment.clients.workers.get_mut(&id) {
        worker.commands += 1;
        worker.command = Some(words);
        let deadline = ClientTimer::Deadline(id, worker.commands);
        environment.schedule_after(timeout_us, ScheduledEvent::Client(deadline));
    }
    send_command(world, id);
}

/// Sends a client's command to the primary that a sentinel names, or tries again later.
pub(super) fn send_command(world: &mut World<Redis>, id: RequestId) {
    let worker = world.environment.clients.workers.get_mut(&id);
    let Some(worker) = worker.filter(|worker| worker.sent_to.is_none()) else {
        return;
    };
    let Some(words) = worker.command.clone() else {
        return;
    };
    let number = worker.number as usize;
    let nodes = world.members.len();
    let order = (0..nodes).map(|step| (number + step) % nodes);
    let answers = order.filter(|index| world.environment.nodes[*index].backlog.is_none());
    let primary = answers
        .filter_map(|index| world.members[index].known_primary())
        .next()
        .filter(|node| world.members[node.index()].runs(Process::Server));
    let Some(primary) = primary else {
        retry(&mut world.environment, id);
        return;
    };
    worker.sent_to = Some(primary);
    let command = words
        .iter()
        .map(|word| Bytes::copy_from_slice(word.as_bytes()));
    let command = ToNode::Command(id, Process::Server, command.collect());
    // A client whose command was refused gives up after its timeout.
    let _was_taken = world.send_input(primary, command);
}

fn retry(environment: &mut Environment<Redis>, id: RequestId) {
    environment.schedule_after(RETRY_US, ScheduledEvent::Client(ClientTimer::Retry(id)));
}

pub(super) fn on_worker_reply(environment: &mut Environment<Redis>, id: RequestId, reply: &Reply) {
    let Some(worker) = environment.clients.workers.get_mut(&id) else {
        return;
    };
    if worker.command.is_none() {
        return;
    }
    if matches!(reply, Reply::Error(text) if text.starts_with("READONLY")) {
        // The server is no primary any more.
        worker.sent_to = None;
        retry(environment, id);
        return;
    }
    end_worker_command(environment, id, reply.printed_as(reply.for_terminal()));
}

/// Ends a client's command with an error, and without a reply. The command may take effect if it was sent.
pub(super) fn give_up_worker_command(
    environment: &mut Environment<Redis>,
    id: RequestId,
    error: String,
) {
    let worker = environment.clients.workers.get(&id);
    let outcome = if worker.is_some_and(|it| it.sent_to.is_some()) {
        Outcome::Unknown
    } else {
        Outcome::Refused
    };
    end_worker_command(environment, id, Output::response(error, outcome));
}

fn end_worker_command(environment: &mut Environment<Redis>, id: RequestId, response: Output) {
    let Some(worker) = environment.clients.workers.get_mut(&id) else {
        return;
    };
    worker.sent_to = None;
    worker.command = None;
    let number = worker.number;
    let beside = NodeId::new(1).expect("numbers start at 1");
    environment.emit_output(id, beside, response);
    let answered = environment.cause.unwrap_or(glassraft_world::EventId(0));
    environment.end_operation(number, answered);
}

/// Breaks the connections of the workload to a node.
pub(super) fn disconnect_workers(environment: &mut Environment<Redis>, node: NodeId) {
    let workers = environment.clients.workers.iter();
    let waiting: Vec<RequestId> = workers
        .filter(|(_, worker)| worker.sent_to == Some(node))
        .map(|(id, _)| *id)
        .collect();
    for id in waiting {
        let text = "Error: Server closed the connection".to_owned();
        give_up_worker_command(environment, id, text);
    }
}
