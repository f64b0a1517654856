//! The ends of lines, of sessions and of `zkCli.sh` itself.

use crate::ZooKeeper;
use crate::request::Socket;
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, Outcome, Output, ProgramEvent, ScheduledEvent};

use super::options::TIMEOUT_MS;
use super::print::{self, Then};
use super::state::{ClientTimer, Link, PromptState, Session, User};

/// Prints the end of a line. A program that was started for this line ends, too.
pub(super) fn end_line(environment: &mut Environment<ZooKeeper>, id: RequestId, response: Output) {
    let status = response.is_failure().into();
    end_line_with(environment, id, response, status);
}

/// Like [`end_line`], with the exit status of a program that was started for this line.
pub(super) fn end_line_with(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    response: Output,
    status: i32,
) {
    let client = environment.programs.get(id);
    let Some((client, User::Cli(cli))) = client.map(|client| (client, &client.state.user)) else {
        return;
    };
    let node = client.node;
    let is_single = cli.is_single;
    environment.emit_output(id, node, response);
    if is_single {
        leave(environment, id, status);
    } else {
        prompt(environment, id);
    }
}

/// Ends a program from within. Its connection closes.
pub(super) fn leave(environment: &mut Environment<ZooKeeper>, id: RequestId, exit: i32) {
    if let Some(client) = environment.programs.remove(id) {
        environment.emit_program(id, client.node, ProgramEvent::Ended(exit));
        let attempt = client.state.session.attempt;
        let socket = Socket {
            client: id,
            attempt,
        };
        let timer = ClientTimer::Disconnect(socket, client.state.session.server());
        environment.schedule_after(0, ScheduledEvent::Client(timer));
    }
}

/// Handles a session that was closed at the user's request.
pub(super) fn close_session(environment: &mut Environment<ZooKeeper>, id: RequestId, then: &Then) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    client.state.session.link = Link::Down;
    client.state.session.shown = PromptState::Closed;
    let node = client.node;
    let event = print::event("Closed", "None", "null");
    environment.emit_output(id, node, Output::response(event, Outcome::Done));
    go_on(environment, id, then);
}

/// Continues with what the program does once its session is closed.
pub(super) fn go_on(environment: &mut Environment<ZooKeeper>, id: RequestId, then: &Then) {
    match then {
        Then::Stay => prompt(environment, id),
        Then::Quit => leave(environment, id, 0),
        Then::Connect(addresses, servers) => open_session(environment, id, addresses, servers),
    }
}

/// Opens another session, perhaps at another server.
fn open_session(
    environment: &mut Environment<ZooKeeper>,
    id: RequestId,
    addresses: &str,
    servers: &[NodeId],
) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let attempt = client.state.session.attempt;
    client.state.session = Session {
        attempt,
        ..Session::new(servers.to_vec(), TIMEOUT_MS)
    };
    if let User::Cli(cli) = &mut client.state.user {
        addresses.clone_into(&mut cli.addresses);
    }
    let socket = Socket {
        client: id,
        attempt,
    };
    environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::Connect(socket)));
    prompt(environment, id);
}

/// Prints an event of the session or of a watch. It scrolls the prompt away, which is shown again.
pub(super) fn show_event(environment: &mut Environment<ZooKeeper>, id: RequestId, text: &str) {
    let client = environment.programs.get(id);
    let Some((client, User::Cli(cli))) = client.map(|client| (client, &client.state.user)) else {
        return;
    };
    let node = client.node;
    let is_idle = cli.is_idle;
    if cli.prints_watches {
        environment.emit_output(id, node, Output::remark(text));
        if is_idle {
            prompt(environment, id);
        }
    }
}

/// Waits for the next line of a session.
pub(super) fn prompt(environment: &mut Environment<ZooKeeper>, id: RequestId) {
    let Some(client) = environment.programs.get_mut(id) else {
        return;
    };
    let node = client.node;
    let shown = client.state.session.shown;
    if let User::Cli(cli) = &mut client.state.user {
        cli.is_idle = true;
        let state = match shown {
            PromptState::Connecting => "CONNECTING",
            PromptState::Connected => "CONNECTED",
            PromptState::Closed => "CLOSED",
        };
        let prompt = format!("[zk: {}({state}) {}] ", cli.addresses, cli.lines);
        environment.emit_program(id, node, ProgramEvent::Prompted(prompt.into()));
    }
}
