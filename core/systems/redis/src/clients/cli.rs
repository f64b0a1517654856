//! `redis-cli`, for one command or for a session.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::INFO;
use crate::Redis;
use crate::reply::Reply;
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{
    Environment, Outcome, Output, ProgramEvent, ProgramHandler, ScheduledEvent, World,
};

use super::help;
use super::options::{Options, Task, refused};
use super::redis_server::start_server;
use super::state::{Cli, ClientTimer, Heard, ToNode};

/// The maximum number of lines that wait until a command has ended.
const MAX_TYPED: usize = 1_000;

/// A reply that takes longer than this is printed with its time.
const SLOW_US: Micros = 500_000;

impl ProgramHandler<Redis> for Cli {
    const NAMES: &'static [&'static str] = INFO.programs;

    fn start(world: &mut World<Redis>, id: RequestId, node: NodeId, words: Vec<String>) {
        let task = Options::parse(&words[1..], node);
        let node = match &task {
            Ok(Task::Connect(options)) => options.node,
            _ => node,
        };
        let is_server = words[0] == "redis-server";
        let environment = &mut world.environment;
        environment.emit_program(id, node, ProgramEvent::Started(words.into()));
        if is_server {
            start_server(world, id, node);
            return;
        }
        let options = match task {
            Ok(Task::Connect(options)) if world.members.get(options.node.index()).is_some() => {
                options
            }
            Ok(Task::Connect(options)) => {
                environment.fail_program(id, node, refused(&options.address()));
                return;
            }
            Ok(Task::Print(text)) => {
                environment.emit_output(id, node, Output::response(text, Outcome::Done));
                environment.emit_program(id, node, ProgramEvent::Ended(0));
                return;
            }
            Err(error) => {
                environment.fail_program(id, node, error);
                return;
            }
        };
        let command = options.command.clone();
        let cli = Self {
            options,
            waits_for: None,
            is_subscribed: false,
            is_in_transaction: false,
            typed: VecDeque::new(),
        };
        environment.programs.insert(id, node, cli);
        if command.is_empty() {
            prompt(environment, id, true);
        } else {
            send_line(world, id, &command);
        }
    }

    fn read_line(world: &mut World<Redis>, id: RequestId, words: Vec<String>) {
        if let Some(program) = world.environment.programs.get_mut(id) {
            let cli = &mut program.state;
            if cli.waits_for.is_some() || !cli.typed.is_empty() {
                // The program reads the next line after the reply.
                if !words.is_empty() && cli.typed.len() < MAX_TYPED {
                    cli.typed.push_back(words);
                }
                return;
            }
        }
        run_line(world, id, &words);
    }

    fn interrupt(world: &mut World<Redis>, id: RequestId) {
        Self::end(world, id, 130);
    }

    fn end(world: &mut World<Redis>, id: RequestId, exit: i32) {
        if let Some(program) = world.environment.programs.remove(id) {
            let ended = ProgramEvent::Ended(exit);
            world.environment.emit_program(id, program.node, ended);
            world.send_input(program.node, ToNode::Disconnect(id));
        }
    }

    fn hear(environment: &mut Environment<Redis>, id: RequestId, heard: Heard) {
        match heard {
            Heard::Reply(reply) => on_reply(environment, id, &reply),
            Heard::Message(message) => on_message(environment, id, &message),
            Heard::Closed => on_closed(environment, id),
        }
    }

    fn close(environment: &mut Environment<Redis>, id: RequestId) -> Option<Heard> {
        environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::Disconnect(id)));
        Some(Heard::Closed)
    }
}

/// Reads a line that was typed while a command ran.
pub(super) fn read_typed(world: &mut World<Redis>, id: RequestId) {
    let program = world.environment.programs.get_mut(id);
    if let Some(words) = program.and_then(|program| program.state.typed.pop_front()) {
        run_line(world, id, &words);
    }
}

fn run_line(world: &mut World<Redis>, id: RequestId, words: &[String]) {
    match words.first().map(String::as_str) {
        None => {}
        Some("quit" | "exit") => Cli::end(world, id, 0),
        Some("help" | "?") => {
            let environment = &mut world.environment;
            let help = Output::response(help::commands(), Outcome::Done);
            end_command(environment, id, help, false);
        }
        Some(_) => send_line(world, id, words),
    }
}

/// Sends a command to the program's server.
fn send_line(world: &mut World<Redis>, id: RequestId, words: &[String]) {
    let now = world.environment.now;
    let Some(program) = world.environment.programs.get_mut(id) else {
        return;
    };
    let cli = &mut program.state;
    let node = program.node;
    let process = cli.options.process;
    let name = words[0].to_lowercase();
    cli.waits_for = Some((name, now));
    let address = cli.options.address();
    let typed = ProgramEvent::Typed(words.into());
    world.environment.emit_program(id, node, typed);
    let command = words
        .iter()
        .map(|word| Bytes::copy_from_slice(word.as_bytes()));
    let command = ToNode::Command(id, process, command.collect());
    if !world.members[node.index()].runs(process) || !world.send_input(node, command) {
        let refusal = Output::response(refused(&address), Outcome::Refused);
        end_command(&mut world.environment, id, refusal, true);
    }
}

/// Closes the connection of a program that has ended, or of a client that has given up.
pub(super) fn disconnect(world: &mut World<Redis>, id: RequestId) {
    let nodes = u8::try_from(world.members.len()).unwrap_or(u8::MAX);
    for node in NodeId::first(nodes) {
        world.send_input(node, ToNode::Disconnect(id));
    }
}

/// Prints the end of a command. A program that was started for this command ends, too.
fn end_command(
    environment: &mut Environment<Redis>,
    id: RequestId,
    response: Output,
    is_error: bool,
) {
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let cli = &mut program.state;
    cli.waits_for = None;
    let is_single = !cli.options.command.is_empty();
    let has_typed = !cli.typed.is_empty();
    environment.emit_output(id, node, response);
    if !is_single {
        prompt(environment, id, !is_error);
        if has_typed {
            environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::ReadTyped(id)));
        }
    } else {
        environment.programs.remove(id);
        environment.emit_program(id, node, ProgramEvent::Ended(is_error.into()));
        environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::Disconnect(id)));
    }
}

/// Waits for the next line of a session.
fn prompt(environment: &mut Environment<Redis>, id: RequestId, is_connected: bool) {
    let Some(program) = environment.programs.get(id) else {
        return;
    };
    let node = program.node;
    let cli = &program.state;
    let address = cli.options.address();
    let prompt = if !is_connected {
        "not connected> ".to_owned()
    } else if cli.is_in_transaction {
        format!("{address}(TX)> ")
    } else {
        format!("{address}> ")
    };
    environment.emit_program(id, node, ProgramEvent::Prompted(prompt.into()));
}

fn on_reply(environment: &mut Environment<Redis>, id: RequestId, reply: &Reply) {
    let now = environment.now;
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let cli = &mut program.state;
    let mut text = if cli.options.is_raw {
        reply.raw()
    } else {
        reply.for_terminal()
    };
    let Some((command, sent_at)) = cli.waits_for.clone() else {
        return;
    };
    let subscribes = ["subscribe", "psubscribe"].contains(&&*command);
    if subscribes && matches!(reply, Reply::Array(_)) {
        let is_first = !std::mem::replace(&mut cli.is_subscribed, true);
        if is_first {
            text.insert_str(0, "Reading messages... (press Ctrl-C to quit)\n");
        }
        environment.emit_output(id, node, Output::remark(text));
        return;
    }
    let passed = now - sent_at;
    if passed >= SLOW_US && cli.options.command.is_empty() {
        let hundredths = passed / 10_000;
        text += &format!("\n({}.{:02}s)", hundredths / 100, hundredths % 100);
    }
    match (&*command, reply) {
        ("multi", Reply::Status(_)) => cli.is_in_transaction = true,
        ("exec" | "discard", _) => cli.is_in_transaction = false,
        _ => {}
    }
    let response = reply.printed_as(text);
    let is_single = !cli.options.command.is_empty();
    let fails = is_single && cli.options.fails_on_errors && response.is_failure();
    end_command(environment, id, response, fails);
}

/// Prints a message that the client has subscribed to.
fn on_message(environment: &mut Environment<Redis>, id: RequestId, message: &Reply) {
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let cli = &mut program.state;
    let mut text = message.for_terminal();
    if !std::mem::replace(&mut cli.is_subscribed, true) {
        text.insert_str(0, "Reading messages... (press Ctrl-C to quit)\n");
    }
    environment.emit_output(id, node, Output::remark(text));
}

/// Ends the command that waits for a reply of a server that has closed the connection.
fn on_closed(environment: &mut Environment<Redis>, id: RequestId) {
    let Some(program) = environment.programs.get(id) else {
        return;
    };
    match &program.state.waits_for {
        Some((command, _)) if command == "shutdown" => {
            end_command(environment, id, Output::response("", Outcome::Done), false);
        }
        Some(_) => {
            let text = "Error: Server closed the connection".to_owned();
            end_command(
                environment,
                id,
                Output::response(text, Outcome::Unknown),
                true,
            );
        }
        // The reply came first, while the process was paused.
        None => {}
    }
}
