//! How clients connect, and what their servers tell them.
//!
//! A client pings its server after a third of the session's timeout, and gives up a silent one after two
//! thirds. It then tries its servers one after the other, until one of them confirms the session or says that
//! it has expired.

use crate::ZooKeeper;
use crate::request::{ErrorCode, FromClient, Request, Response, Socket, ToClient};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{DurationRange, Environment, ScheduledEvent, World};

use super::cli::end_command;
use super::connection::{check_later, connect, disconnect, send, send_later, send_waiting};
use super::endings::show_event;
use super::netcat::end_netcat;
use super::print;
use super::state::{ClientTimer, Link, Pending, PromptState, User};
use super::workload::{end_worker_command, replace_session};

/// The pause before each attempt to connect.
const PAUSE: DurationRange = DurationRange {
    min_us: 0,
    max_us: 1_000_000,
};

/// The additional pause before a client retries the server to which it was last connected.
const ROUND_US: Micros = 1_000_000;

/// How long a client takes to clean up after a broken connection. Its requests fail only then.
const CLEANUP_US: Micros = 100_000;

pub(crate) fn on_client_timer(world: &mut World<ZooKeeper>, timer: ClientTimer) {
    match timer {
        ClientTimer::Connect(socket) => {
            let client = world.environment.programs.get(socket.client);
            let is_due = client.is_some_and(|client| {
                let session = &client.state.session;
                let is_same = session.attempt == socket.attempt && session.link == Link::Down;
                let is_ready = !session.is_cleaning_up && session.shown != PromptState::Closed;
                is_same && is_ready && !client.is_paused()
            });
            if is_due {
                connect(world, socket.client);
            }
        }
        ClientTimer::CleanUp(socket) => clean_up(&mut world.environment, socket),
        ClientTimer::Send(id) => send_waiting(world, id),
        ClientTimer::Check(socket) => check_server(world, socket),
        ClientTimer::Disconnect(socket, server) => disconnect(world, socket, server),
        ClientTimer::Deadline(id, operation) => {
            give_up_operation(&mut world.environment, id, operation);
        }
    }
}

/// Pings the server if nothing was sent for some time, and gives up a silent one.
fn check_server(world: &mut World<ZooKeeper>, socket: Socket) {
    let environment = &mut world.environment;
    let now = environment.now;
    let Some(client) = environment.programs.get_mut(socket.client) else {
        return;
    };
    let is_paused = client.is_paused();
    let session = &mut client.state.session;
    let is_other = session.attempt != socket.attempt || session.link == Link::Down;
    let is_obsolete = is_other || now < session.check_at;
    if is_obsolete || is_paused || matches!(client.state.user, User::Netcat) {
        return;
    }
    let server = session.server();
    if now >= session.heard_at + session.silence_us() {
        disconnect(world, socket, server);
        lose_server(&mut world.environment, socket.client);
        return;
    }
    let pings = session.link == Link::Up && now >= session.sent_at + session.ping_us();
    if pings {
        session.sent_at = now;
    }
    check_later(environment, socket);
    if pings {
        send(world, socket, server, FromClient::Ping);
    }
}

/// Handles what a server tells a client.
pub(super) fn on_told(environment: &mut Environment<ZooKeeper>, socket: Socket, what: ToClient) {
    let now = environment.now;
    let id = socket.client;
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let session = &mut client.state.session;
    if session.attempt != socket.attempt || session.link == Link::Down {
        return;
    }
    session.heard_at = now;
    match what {
        ToClient::Pong => {}
        ToClient::Closed => lose_server(environment, id),
        ToClient::Text(text) => end_netcat(environment, id, Some(text)),
        ToClient::Expired => on_expired(environment, id),
        ToClient::Connected {
            session: number,
            timeout_ms,
        } => {
            session.has_new_server = session.id.replace(number).is_some();
            session.timeout_ms = timeout_ms;
            session.last_place = session.place;
            session.link = Link::Up;
            session.shown = PromptState::Connected;
            check_later(environment, socket);
            show_event(
                environment,
                id,
                &print::event("SyncConnected", "None", "null"),
            );
            send_later(environment, id);
        }
        ToClient::Event(event, path) => {
            session.spend_watches(event, &path);
            let name = print::event_name(event);
            show_event(environment, id, &print::event("SyncConnected", name, &path));
        }
        ToClient::Response { xid, zxid, result } => {
            session.seen = session.seen.max(zxid);
            let answered = session.request.take_if(|pending| pending.xid == xid);
            if let Some(pending) = answered {
                on_response(environment, id, &pending, &result);
            }
        }
    }
}

fn on_response(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    pending: &Pending,
    result: &Result<Response, ErrorCode>,
) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let session = &mut client.state.session;
    if result.is_ok() || matches!(result, Err(ErrorCode::NoNode)) {
        session.note_watch(&pending.request, result.is_ok());
    }
    if let (Request::RemoveWatches(path), Ok(_)) = (&pending.request, result) {
        for name in session.remove_watches(path) {
            show_event(environment, id, &print::event("SyncConnected", name, path));
        }
    }
    end_request(environment, id, pending, result);
}

/// Ends a request for its user.
fn end_request(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    pending: &Pending,
    result: &Result<Response, ErrorCode>,
) {
    match environment
        .programs
        .get(id)
        .map(|client| &client.state.user)
    {
        Some(User::Cli(_)) => end_command(environment, id, pending, result),
        Some(User::Worker(_)) => end_worker_command(environment, id, pending, result),
        Some(User::Netcat) | None => {}
    }
}

/// Ends the open request of a client without a response.
fn fail_request(environment: &mut Environment<ZooKeeper>, id: RequestId, code: ErrorCode) {
    let client = environment.programs.get_mut(id);
    if let Some(pending) = client.and_then(|client| client.state.session.request.take()) {
        end_request(environment, id, &pending, &Err(code));
    }
}

/// Handles the end of a client's connection.
fn lose_server(environment: &mut Environment<ZooKeeper>, id: RequestId) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    if matches!(client.state.user, User::Netcat) {
        end_netcat(environment, id, None);
        return;
    }
    let session = &mut client.state.session;
    if session.link == Link::Down || session.shown == PromptState::Closed {
        return;
    }
    session.was_up = session.link == Link::Up;
    session.is_cleaning_up = true;
    session.link = Link::Down;
    let socket = Socket {
        client: id,
        attempt: session.attempt,
    };
    let clean_up = ScheduledEvent::Client(ClientTimer::CleanUp(socket));
    environment.schedule_after(CLEANUP_US, clean_up);
}

/// Fails the open request after a broken connection. The client will try its next server.
fn clean_up(environment: &mut Environment<ZooKeeper>, socket: Socket) {
    let id = socket.client;
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let is_paused = client.is_paused();
    let session = &mut client.state.session;
    let is_due = session.attempt == socket.attempt && session.is_cleaning_up;
    if is_paused || !is_due {
        return;
    }
    session.is_cleaning_up = false;
    session.place = (session.place + 1) % session.servers.len();
    let is_round = session.place == session.last_place;
    let was_up = std::mem::take(&mut session.was_up);
    let is_sync = session
        .request
        .as_ref()
        .is_some_and(|pending| matches!(pending.request, Request::Sync));
    let pause_us = environment.clients.random.draw(PAUSE) + ROUND_US * Micros::from(is_round);
    let connect = ScheduledEvent::Client(ClientTimer::Connect(socket));
    environment.schedule_after(pause_us, connect);
    // `sync` is asynchronous, so it hears of the end before the watcher does.
    if is_sync {
        fail_request(environment, id, ErrorCode::ConnectionLoss);
    }
    if was_up {
        show_event(
            environment,
            id,
            &print::event("Disconnected", "None", "null"),
        );
    }
    fail_request(environment, id, ErrorCode::ConnectionLoss);
}

fn on_expired(environment: &mut Environment<ZooKeeper>, id: RequestId) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    client.state.session.link = Link::Down;
    client.state.session.shown = PromptState::Closed;
    show_event(environment, id, &print::event("Expired", "None", "null"));
    fail_request(environment, id, ErrorCode::SessionExpired);
    replace_session(environment, id);
}

/// Breaks the connections to a node that has stopped.
pub(crate) fn close_connections(environment: &mut Environment<ZooKeeper>, node: NodeId) {
    let clients = environment.programs.iter();
    let connected = clients.filter(|(_, client)| {
        client.state.session.link != Link::Down && client.state.session.server() == node
    });
    let sockets = connected.map(|(id, client)| Socket {
        client: id,
        attempt: client.state.session.attempt,
    });
    for socket in sockets.collect::<Vec<_>>() {
        environment.tell_program(socket.client, (socket, ToClient::Closed));
    }
}

/// Gives up an operation of a client of the workload. The client reconnects, because it does not know what its server is doing.
fn give_up_operation(environment: &mut Environment<ZooKeeper>, id: RequestId, operation: u32) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let User::Worker(worker) = &client.state.user else {
        return;
    };
    if worker.operations != operation || worker.command.is_none() {
        return;
    }
    let session = &client.state.session;
    if session.link != Link::Down {
        let socket = Socket {
            client: id,
            attempt: session.attempt,
        };
        let disconnect = ClientTimer::Disconnect(socket, session.server());
        environment.schedule_after(0, ScheduledEvent::Client(disconnect));
    }
    fail_request(environment, id, ErrorCode::RequestTimeout);
    lose_server(environment, id);
}
