//! `zkCli.sh`, for one command or for a session.

use std::rc::Rc;

use crate::base::{NodeId, RequestId};
use crate::systems::zookeeper::INFO;
use crate::systems::zookeeper::node::ZooKeeper;
use crate::systems::zookeeper::request::{
    ErrorCode, Read, Request, Response, Socket, ToClient, Write,
};
use crate::world::{Environment, Outcome, ProgramEvent, ProgramHandler, ScheduledEvent, World};

use super::arguments::Mistake;
use super::commands::{Step, parse};
use super::known::COMMANDS;
use super::older_forms::renewed;
use super::options::Options;
use super::print::{self, Deletion, Print};
use super::state::{
    Cli, Client, ClientTimer, Heard, Link, MAX_HISTORY, Pending, Session, Shown, User,
};

/// How many lines `history` shows.
const SHOWN_HISTORY: usize = 11;

/// The exit status if there is no such command.
const UNKNOWN_COMMAND: i32 = 127;

impl ProgramHandler<ZooKeeper> for Client {
    const NAMES: &'static [&'static str] = INFO.programs;

    fn start(world: &mut World<ZooKeeper>, id: RequestId, node: NodeId, words: Vec<String>) {
        let environment = &mut world.environment;
        let name = words[0].clone();
        let arguments = words[1..].to_vec();
        environment.emit_program(id, node, ProgramEvent::Started(words.into()));
        if name == "nc" {
            world.start_netcat(id, node, &arguments);
            return;
        }
        let options = match Options::parse(&arguments, node) {
            Ok(options) => options,
            Err(error) => {
                environment.fail_program(id, node, error);
                return;
            }
        };
        let cli = Cli::new(&options);
        let is_single = cli.is_single;
        let mut session = Session::new(options.servers, options.timeout_ms);
        if let Ok(count @ 2..) = u32::try_from(session.servers.len()) {
            // Clients begin anywhere in their list, so that they spread over the servers.
            session.place = environment.clients.random.below(count) as usize;
            session.last_place = session.place;
        }
        let user = User::Cli(cli);
        environment
            .programs
            .insert(id, node, Client { session, user });
        let mut text = format!("Connecting to {}", options.addresses);
        if !is_single {
            text += "\nWelcome to ZooKeeper!\nJLine support is enabled";
        }
        environment.emit_output(id, node, text, None);
        if !is_single {
            environment.prompt(id);
        }
        world.connect(id);
        if is_single {
            world.type_line(id, &options.command.into());
        }
    }

    fn read_line(world: &mut World<ZooKeeper>, id: RequestId, words: Vec<String>) {
        match world.environment.user(id) {
            Some(User::Netcat) => world.send_word(id, &words),
            Some(User::Cli(cli)) if cli.is_idle => {
                if words.is_empty() {
                    world.environment.prompt(id);
                } else {
                    world.type_line(id, &words.into());
                }
            }
            // Nothing reads a line while a command runs.
            Some(User::Cli(_) | User::Worker(_)) | None => {}
        }
    }

    fn interrupt(world: &mut World<ZooKeeper>, id: RequestId) {
        Self::end(world, id, 130);
    }

    /// The program says no goodbye. Its session stays open until it expires.
    fn end(world: &mut World<ZooKeeper>, id: RequestId, exit: i32) {
        if let Some(client) = world.environment.programs.remove(id) {
            let ended = ProgramEvent::Ended(exit);
            world.environment.emit_program(id, client.node, ended);
            if client.state.session.link != Link::Down {
                let attempt = client.state.session.attempt;
                let socket = Socket {
                    client: id,
                    attempt,
                };
                world.disconnect(socket, client.state.session.server());
            }
        }
    }

    fn hear(environment: &mut Environment<ZooKeeper>, _: RequestId, (socket, what): Heard) {
        environment.on_told(socket, what);
    }

    fn close(environment: &mut Environment<ZooKeeper>, id: RequestId) -> Option<Heard> {
        let session = &environment.programs.get(id)?.state.session;
        let socket = Socket {
            client: id,
            attempt: session.attempt,
        };
        let disconnect = ClientTimer::Disconnect(socket, session.server());
        environment.schedule_after(0, ScheduledEvent::Client(disconnect));
        Some((socket, ToClient::Closed))
    }

    fn catch_up(world: &mut World<ZooKeeper>, id: RequestId) {
        let Some(client) = world.environment.programs.get(id) else {
            return;
        };
        let socket = Socket {
            client: id,
            attempt: client.state.session.attempt,
        };
        world.on_client_timer(match client.state.session.link {
            Link::Down if client.state.session.is_cleaning_up => ClientTimer::CleanUp(socket),
            Link::Down => ClientTimer::Connect(socket),
            Link::Opening | Link::Up => ClientTimer::Check(socket),
        });
        world.send_waiting(id);
    }
}

impl World<ZooKeeper> {
    /// Does what a line says.
    fn type_line(&mut self, id: RequestId, words: &Rc<[String]>) {
        let Some(User::Cli(cli)) = self.environment.user(id) else {
            return;
        };
        cli.is_idle = false;
        if cli.history.len() == MAX_HISTORY {
            cli.history.pop_front();
        }
        cli.history.push_back((cli.lines, Rc::clone(words)));
        cli.lines += 1;
        self.run_line(id, words);
    }

    fn run_line(&mut self, id: RequestId, words: &Rc<[String]>) {
        let environment = &mut self.environment;
        let Some(client) = environment.programs.get(id) else {
            return;
        };
        let (node, is_closed) = (client.node, client.state.session.shown == Shown::Closed);
        environment.emit_program(id, node, ProgramEvent::Typed(Rc::clone(words)));
        if is_closed && needs_session(&words[0]) {
            environment.end_line(id, "Not connected".to_owned(), Outcome::Refused);
            return;
        }
        let renewed = renewed(words);
        let line = match &renewed {
            Some((line, notice)) => {
                environment.emit_output(id, node, notice.clone(), None);
                line
            }
            None => &words[..],
        };
        match parse(line) {
            Ok(step) => self.do_step(id, step),
            Err(Mistake::Refused(text)) => environment.end_line(id, text, Outcome::Refused),
            Err(Mistake::Unknown(text)) => {
                environment.end_line_with(id, text, Outcome::Refused, UNKNOWN_COMMAND);
            }
            Err(Mistake::Crash(text)) => {
                environment.emit_output(id, node, text, Some(Outcome::Refused));
                environment.leave(id, 1);
            }
        }
    }

    fn do_step(&mut self, id: RequestId, step: Step) {
        let environment = &mut self.environment;
        let Some(client) = environment.programs.get_mut(id) else {
            return;
        };
        let User::Cli(cli) = &mut client.state.user else {
            return;
        };
        let is_closed = client.state.session.shown == Shown::Closed;
        let text = match step {
            Step::Ask(_, Print::Closed(then)) if is_closed => {
                environment.go_on(id, &then);
                return;
            }
            Step::Ask(request, print) => {
                client.state.session.ask(request, print);
                self.send_waiting(id);
                return;
            }
            Step::Redo(number) => {
                let mut lines = cli.history.iter();
                let line = lines
                    .find(|(known, _)| *known == number)
                    .map(|(_, line)| Rc::clone(line))
                    .filter(|_| number + 1 < cli.lines);
                let problem = match line {
                    Some(line) if line[0] != "redo" => {
                        // The history shows what was done again.
                        if let Some((_, last)) = cli.history.back_mut() {
                            *last = Rc::clone(&line);
                        }
                        self.run_line(id, &line);
                        return;
                    }
                    Some(_) => "No redoing redos",
                    None => "Command index out of range",
                };
                environment.end_line(id, problem.to_owned(), Outcome::Refused);
                return;
            }
            Step::History => {
                let skipped = cli.history.len().saturating_sub(SHOWN_HISTORY);
                let lines = cli
                    .history
                    .iter()
                    .skip(skipped)
                    .map(|(number, line)| format!("{number} - {}", line.join(" ")));
                lines.collect::<Vec<_>>().join("\n")
            }
            Step::PrintWatches(choice) => {
                cli.prints_watches = choice.unwrap_or(cli.prints_watches);
                let shown = if cli.prints_watches { "on" } else { "off" };
                match choice {
                    Some(_) => String::new(),
                    None => format!("printwatches is {shown}"),
                }
            }
            Step::Say(text) => text,
        };
        environment.end_line(id, text, Outcome::Done);
    }
}

/// Whether a command does nothing without a session.
fn needs_session(name: &str) -> bool {
    let is_known = name == "multi" || COMMANDS.iter().any(|known| known.name == name);
    is_known && !["quit", "redo", "history", "printwatches", "connect"].contains(&name)
}

impl Environment<ZooKeeper> {
    /// Prints an event of the session or of a watch. It scrolls the prompt away, which is shown again.
    pub(super) fn show_event(&mut self, id: RequestId, text: &str) {
        let client = self.programs.get(id);
        let Some((client, User::Cli(cli))) = client.map(|client| (client, &client.state.user))
        else {
            return;
        };
        let (node, is_idle) = (client.node, cli.is_idle);
        if cli.prints_watches {
            self.emit_output(id, node, text.to_owned(), None);
            if is_idle {
                self.prompt(id);
            }
        }
    }

    /// Waits for the next line of a session.
    pub(super) fn prompt(&mut self, id: RequestId) {
        let Some(client) = self.programs.get_mut(id) else {
            return;
        };
        let (node, shown) = (client.node, client.state.session.shown);
        if let User::Cli(cli) = &mut client.state.user {
            cli.is_idle = true;
            let state = match shown {
                Shown::Connecting => "CONNECTING",
                Shown::Connected => "CONNECTED",
                Shown::Closed => "CLOSED",
            };
            let prompt = format!("[zk: {}({state}) {}] ", cli.addresses, cli.lines);
            self.emit_program(id, node, ProgramEvent::Prompted(prompt.into()));
        }
    }

    /// Handles the response to the command of a `zkCli.sh`.
    pub(super) fn end_command(
        &mut self,
        id: RequestId,
        pending: &Pending,
        result: &Result<Response, ErrorCode>,
    ) {
        match (&pending.print, result) {
            (Print::Closed(then), _) => return self.close_session(id, then),
            (Print::Found { batch }, Ok(Response::Paths(paths))) if !paths.is_empty() => {
                let deletion = Deletion {
                    left: paths.clone(),
                    batch: *batch,
                    has_failed: false,
                };
                return self.delete_next(id, deletion);
            }
            (Print::Deleted(deletion), result) => {
                let mut deletion = deletion.clone();
                deletion.has_failed |= match result {
                    Ok(Response::Multi(results)) => results.iter().any(Result::is_err),
                    result => result.is_err(),
                };
                if !deletion.left.is_empty() {
                    return self.delete_next(id, deletion);
                }
                let outcome = match result {
                    Err(code) => print::outcome(*code, pending.was_sent),
                    Ok(_) if deletion.has_failed => Outcome::Refused,
                    Ok(_) => Outcome::Done,
                };
                let text = if deletion.has_failed {
                    "Failed to delete some node(s) in the subtree!"
                } else {
                    ""
                };
                return self.end_line_with(id, text.to_owned(), outcome, 0);
            }
            _ => {}
        }
        let (text, outcome) = finish(pending, result);
        self.end_line(id, text, outcome);
    }

    /// Deletes the next nodes of a subtree, the lowest first.
    fn delete_next(&mut self, id: RequestId, mut deletion: Deletion) {
        let Some(client) = self.programs.get_mut(id) else {
            return;
        };
        let kept = match deletion.batch {
            0 => 0,
            batch => deletion.left.len().saturating_sub(batch),
        };
        let deletes = deletion.left.drain(kept..).rev().map(|path| Write::Delete {
            path,
            version: None,
        });
        let request = Request::Write(Write::Multi(deletes.collect()));
        client.state.session.ask(request, Print::Deleted(deletion));
        self.send_later(id);
    }
}

/// The text for a response, and what it says about the effect of the command.
pub(super) fn finish(pending: &Pending, result: &Result<Response, ErrorCode>) -> (String, Outcome) {
    let print = &pending.print;
    match result {
        // Reads of a subtree are empty if there is no such node.
        Ok(Response::Paths(paths)) if paths.is_empty() && !matches!(print, Print::List) => {
            let path = path_of(&pending.request);
            let text = print::error(print, ErrorCode::NoNode, path);
            (text, Outcome::Refused)
        }
        Ok(response) => (print::response(print, response), Outcome::Done),
        Err(code) => {
            let text = print::error(print, *code, path_of(&pending.request));
            (text, print::outcome(*code, pending.was_sent))
        }
    }
}

/// The path that errors name.
fn path_of(request: &Request) -> &str {
    match request {
        Request::Write(
            Write::Create { path, .. }
            | Write::Delete { path, .. }
            | Write::SetData { path, .. }
            | Write::Check { path, .. },
        )
        | Request::Read(
            Read::Data(path) | Read::Exists(path) | Read::Children(path) | Read::Descendants(path),
            _,
        )
        | Request::AddWatch(path, _)
        | Request::RemoveWatches(path) => path,
        Request::Write(_) | Request::Read(Read::Ephemerals(_), _) | Request::Sync => "/",
    }
}
