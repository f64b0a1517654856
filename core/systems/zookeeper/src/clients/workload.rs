//! The clients of the workload. Each has a session at one server, and moves to another if its own is down.
//!
//! It writes with `set`, creates the node if it does not exist, and reads from the copy of its server.

use crate::ZooKeeper;
use crate::request::{ErrorCode, Response, Socket};
use crate::tree::parent;
use glassraft_base::markers::WORKER;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, EventId, Operation, ProgramEvent, ScheduledEvent, World};

use super::cli::finish;
use super::commands::{Step, parse};
use super::connection::{connect, disconnect, send_later};
use super::state::user;
use super::state::{Client, ClientTimer, Pending, Session, User, Worker};

/// The timeout that the sessions ask for.
const TIMEOUT_MS: u64 = 10_000;

/// Begins the next operation of a client, which has finished thinking.
pub(crate) fn start_operation(world: &mut World<ZooKeeper>, number: u32) {
    let known = worker(&world.environment, number);
    let Some(next) = world.environment.workload.next_operation(number) else {
        // The workload has been replaced.
        if let Some(id) = known {
            end_worker(world, id);
        }
        return;
    };
    let Operation {
        key,
        value,
        timeout_us,
        cause,
        ..
    } = next;
    world.environment.cause = Some(cause);
    let id = known.unwrap_or_else(|| start_worker(world, number));
    let command = match value {
        Some(value) => vec!["set".to_owned(), key, value],
        None => vec!["get".to_owned(), key],
    };
    let Some(User::Worker(worker)) = user(&mut world.environment, id) else {
        return;
    };
    worker.operations += 1;
    worker.wanted.clone_from(&command);
    let deadline = ClientTimer::Deadline(id, worker.operations);
    world
        .environment
        .schedule_after(timeout_us, ScheduledEvent::Client(deadline));
    start_worker_command(&mut world.environment, id, command);
}

/// Starts a client beside a server.
fn start_worker(world: &mut World<ZooKeeper>, number: u32) -> RequestId {
    let count = world.members.len();
    let order = (0..count).map(|step| (number as usize + step) % count);
    let servers: Vec<NodeId> = order
        .filter_map(|index| NodeId::new(u8::try_from(index + 1).ok()?))
        .collect();
    let environment = &mut world.environment;
    let id = environment.programs.next_id();
    let node = servers[0];
    let words = [WORKER.to_owned(), number.to_string()];
    environment.emit_program(id, node, ProgramEvent::Started(words.as_slice().into()));
    let worker = Worker {
        number,
        operations: 0,
        wanted: Vec::new(),
        command: None,
    };
    let client = Client {
        session: Session::new(servers, TIMEOUT_MS),
        user: User::Worker(worker),
    };
    environment.programs.insert(id, node, client);
    connect(world, id);
    id
}

fn end_worker(world: &mut World<ZooKeeper>, id: RequestId) {
    if let Some(client) = world.environment.programs.remove(id) {
        let ended = ProgramEvent::Ended(0);
        world.environment.emit_program(id, client.node, ended);
        let attempt = client.state.session.attempt;
        let socket = Socket {
            client: id,
            attempt,
        };
        disconnect(world, socket, client.state.session.server());
    }
}

fn worker(environment: &Environment<ZooKeeper>, number: u32) -> Option<RequestId> {
    let mut clients = environment.programs.iter();
    let own = clients.find(|(_, client)| match &client.state.user {
        User::Worker(worker) => worker.number == number,
        User::Cli(_) | User::Netcat => false,
    });
    own.map(|(id, _)| id)
}

/// Sends a command as soon as the client is connected.
fn start_worker_command(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    command: Vec<String>,
) {
    let Ok(Step::Ask(request, print)) = parse(&command) else {
        return;
    };
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    client.state.session.ask(request, print);
    let node = client.node;
    let typed = ProgramEvent::Typed(command.as_slice().into());
    if let User::Worker(worker) = &mut client.state.user {
        worker.command = Some(command);
    }
    environment.emit_program(id, node, typed);
    send_later(environment, id);
}

/// Handles the response to a client's command.
pub(super) fn end_worker_command(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    pending: &Pending,
    result: &Result<Response, ErrorCode>,
) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let node = client.node;
    let User::Worker(worker) = &mut client.state.user else {
        return;
    };
    let Some(command) = worker.command.take() else {
        return;
    };
    let number = worker.number;
    let next = next_command(&command, &worker.wanted, result.as_ref().err().copied());
    environment.emit_output(id, node, finish(pending, result));
    if let Some(next) = next {
        start_worker_command(environment, id, next);
        return;
    }
    let answered = environment.cause.unwrap_or(EventId(0));
    if !environment.end_operation(number, answered) {
        // The client closes its session.
        environment.schedule_after(0, ScheduledEvent::Think(number));
    }
}

/// Opens a new session for a client of the workload whose session has expired.
pub(super) fn replace_session(environment: &mut Environment<ZooKeeper>, id: RequestId) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    if let User::Worker(_) = client.state.user {
        let old = &mut client.state.session;
        let new = Session {
            place: old.place,
            attempt: old.attempt,
            seen: old.seen,
            last_xid: old.last_xid,
            request: old.request.take(),
            ..Session::new(old.servers.clone(), TIMEOUT_MS)
        };
        client.state.session = new;
        let socket = Socket {
            client: id,
            attempt: client.state.session.attempt,
        };
        let connect = ScheduledEvent::Client(ClientTimer::Connect(socket));
        environment.schedule_after(0, connect);
    }
}

/// What a client does after a command: it creates a missing node, and a missing parent before that.
fn next_command(
    command: &[String],
    wanted: &[String],
    error: Option<ErrorCode>,
) -> Option<Vec<String>> {
    let [_, path, value] = wanted else {
        return None;
    };
    let create = |words: &[&str]| {
        let words = ["create"].iter().chain(words);
        Some(words.map(|word| (*word).to_owned()).collect())
    };
    match (command, error) {
        ([_, _], None | Some(ErrorCode::NodeExists)) => create(&[path, value]),
        ([name, ..], Some(ErrorCode::NoNode)) if name == "set" => create(&[path, value]),
        ([_, _, _], Some(ErrorCode::NoNode)) => create(&[parent(path)]),
        ([_, _, _], Some(ErrorCode::NodeExists)) => Some(wanted.to_vec()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::next_command;
    use crate::request::ErrorCode;

    #[test]
    fn a_missing_parent_is_created_first() {
        let words = |line: &str| -> Vec<String> { line.split(' ').map(str::to_owned).collect() };
        let wanted = words("set /k/1 x");
        let missing = Some(ErrorCode::NoNode);
        let mut command = wanted.clone();
        for (error, next) in [
            (missing, "create /k/1 x"),
            (missing, "create /k"),
            (None, "create /k/1 x"),
            (Some(ErrorCode::NodeExists), "set /k/1 x"),
        ] {
            command = next_command(&command, &wanted, error).expect("another command follows");
            assert_eq!(command, words(next));
        }
        assert_eq!(next_command(&command, &wanted, None), None);
    }
}
