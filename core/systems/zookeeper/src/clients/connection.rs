//! How a client connects to its server, and what it sends there.

use crate::ZooKeeper;
use crate::request::{FromClient, Socket, ToClient};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, Node, ScheduledEvent, World};

use super::state::{ClientTimer, Link, PromptState, Sent};

/// Connects a client to its present server.
pub(super) fn connect(world: &mut World<ZooKeeper>, id: RequestId) {
    let environment = &mut world.environment;
    let now = environment.now;
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let session = &mut client.state.session;
    session.attempt += 1;
    session.link = Link::Opening;
    session.shown = PromptState::Connecting;
    session.heard_at = now;
    session.sent_at = now;
    let socket = Socket {
        client: id,
        attempt: session.attempt,
    };
    let connect = FromClient::Connect {
        session: session.id,
        timeout_ms: session.timeout_ms,
        seen: session.seen,
    };
    let server = session.server();
    check_later(environment, socket);
    send(world, socket, server, connect);
}

/// Sends something to a server. One that is down refuses the connection.
pub(super) fn send(world: &mut World<ZooKeeper>, socket: Socket, server: NodeId, what: FromClient) {
    let member = world.members.get(server.index());
    if !member.is_some_and(Node::is_running) {
        let closed = (socket, ToClient::Closed);
        world.environment.tell_program(socket.client, closed);
        return;
    }
    // A client whose input was refused gives up the server after some time.
    let _was_taken = world.send_input(server, Sent(socket, what));
}

pub(super) fn disconnect(world: &mut World<ZooKeeper>, socket: Socket, server: NodeId) {
    let input = Sent(socket, FromClient::Disconnect);
    if let Some(backlog) = &mut world.environment.node(server).backlog {
        backlog.end(input);
    } else if world.members.get(server.index()).is_some() {
        let (member, mut host) = world.member_and_host(server);
        member.receive(input, &mut host);
    }
}

/// Sends what has waited for the connection: the watches to a new server, then the request.
pub(super) fn send_waiting(world: &mut World<ZooKeeper>, id: RequestId) {
    let now = world.environment.now;
    let Some(client) = world.environment.programs.get_mut(id) else {
        return;
    };
    let is_paused = client.is_paused();
    let session = &mut client.state.session;
    if is_paused || session.link != Link::Up {
        return;
    }
    let server = session.server();
    let attempt = session.attempt;
    let socket = Socket {
        client: id,
        attempt,
    };
    let mut waiting = Vec::new();
    if std::mem::take(&mut session.has_new_server) {
        waiting.push(FromClient::SetWatches {
            watches: Box::new(session.watches.clone()),
            seen: session.seen,
        });
    }
    if let Some(pending) = &mut session.request
        && !std::mem::replace(&mut pending.was_sent, true)
    {
        waiting.push(FromClient::Request {
            xid: pending.xid,
            request: pending.request.clone(),
        });
    }
    if !waiting.is_empty() {
        session.sent_at = now;
    }
    for what in waiting {
        send(world, socket, server, what);
    }
}

/// Schedules the next ping, or the time at which the client gives up its server.
pub(super) fn check_later(environment: &mut Environment<ZooKeeper>, socket: Socket) {
    let Some(client) = environment.programs.get_mut(socket.client) else {
        return;
    };
    let session = &mut client.state.session;
    let silence_at = session.heard_at + session.silence_us();
    let at = match session.link {
        Link::Up => silence_at.min(session.sent_at + session.ping_us()),
        Link::Opening | Link::Down => silence_at,
    };
    session.check_at = at;
    let check = ScheduledEvent::Client(ClientTimer::Check(socket));
    environment.schedule_after(at.saturating_sub(environment.now), check);
}

pub(super) fn send_later(environment: &mut Environment<ZooKeeper>, id: RequestId) {
    environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::Send(id)));
}
