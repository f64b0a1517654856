//! `nc`, which sends a four-letter word.

use crate::ZooKeeper;
use crate::address::{HOST, server_at};
use crate::request::{FromClient, Socket};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, Outcome, Output, ProgramEvent, World};

use super::connection::send;
use super::state::{Client, Link, Session, User};

/// `nc HOST PORT`: waits for a four-letter word.
pub(super) fn start_netcat(
    world: &mut World<ZooKeeper>,
    id: RequestId,
    node: NodeId,
    arguments: &[String],
) {
    let port = match arguments {
        [host, port] if [HOST, "localhost"].contains(&host.as_str()) => port.parse().ok(),
        _ => None,
    };
    let environment = &mut world.environment;
    let Some(server) = port.and_then(server_at) else {
        environment.fail_program(id, node, "usage: nc 127.0.0.1 2181".to_owned());
        return;
    };
    let netcat = Client {
        session: Session::new(vec![server], 0),
        user: User::Netcat,
    };
    environment.programs.insert(id, node, netcat);
    environment.emit_program(id, node, ProgramEvent::Prompted("".into()));
}

pub(super) fn send_word(world: &mut World<ZooKeeper>, id: RequestId, words: &[String]) {
    let word = words.join(" ");
    let Some(client) = world.environment.programs.get_mut(id) else {
        return;
    };
    client.state.session.link = Link::Up;
    let node = client.node;
    let server = client.state.session.server();
    let typed = ProgramEvent::Typed(words.into());
    world.environment.emit_program(id, node, typed);
    let socket = Socket {
        client: id,
        attempt: 0,
    };
    send(world, socket, server, FromClient::Word(word));
}

/// Ends an `nc`: with a response, or because the server has closed the connection.
pub(super) fn end_netcat(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    response: Option<String>,
) {
    if let Some(client) = environment.programs.remove(id) {
        let (exit, outcome) = match response {
            Some(_) => (0, Outcome::Done),
            None => (1, Outcome::Refused),
        };
        let text = response.unwrap_or_default();
        environment.emit_output(id, client.node, Output::response(text, outcome));
        environment.emit_program(id, client.node, ProgramEvent::Ended(exit));
    }
}
