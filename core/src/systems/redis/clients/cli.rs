//! `redis-cli`, for one command or for a session.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::base::{Micros, NodeId, RequestId};
use crate::systems::redis::INFO;
use crate::systems::redis::address::Process;
use crate::systems::redis::node::Redis;
use crate::systems::redis::reply::Reply;
use crate::world::{Environment, Outcome, ProgramEvent, ProgramHandler, ScheduledEvent, World};

use super::help;
use super::options::{Options, Task, refused};
use super::state::{Cli, ClientTimer, Heard, ToNode};

/// The maximum number of lines that wait until a command has ended.
const MAX_TYPED: usize = 1_000;

/// The replies that take longer are printed with their time.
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
            world.start_server(id, node);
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
                environment.emit_output(id, node, text, Some(Outcome::Done));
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
            environment.prompt(id, true);
        } else {
            world.send_line(id, &command);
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
        world.run_line(id, &words);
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
            Heard::Reply(reply) => environment.on_reply(id, &reply),
            Heard::Message(message) => environment.on_message(id, &message),
            Heard::Closed => environment.on_closed(id),
        }
    }

    fn close(environment: &mut Environment<Redis>, id: RequestId) -> Option<Heard> {
        environment.schedule_after(0, ScheduledEvent::Client(ClientTimer::Disconnect(id)));
        Some(Heard::Closed)
    }
}

impl World<Redis> {
    /// Reads a line that was typed while a command ran.
    pub(super) fn read_typed(&mut self, id: RequestId) {
        let program = self.environment.programs.get_mut(id);
        if let Some(words) = program.and_then(|program| program.state.typed.pop_front()) {
            self.run_line(id, &words);
        }
    }

    fn run_line(&mut self, id: RequestId, words: &[String]) {
        match words.first().map(String::as_str) {
            None => {}
            Some("quit" | "exit") => Cli::end(self, id, 0),
            Some("help" | "?") => {
                let environment = &mut self.environment;
                environment.end_command(id, help::commands(), Outcome::Done, false);
            }
            Some(_) => self.send_line(id, words),
        }
    }

    /// Sends a command to the program's server.
    fn send_line(&mut self, id: RequestId, words: &[String]) {
        let now = self.environment.now;
        let Some(program) = self.environment.programs.get_mut(id) else {
            return;
        };
        let cli = &mut program.state;
        let (node, process) = (program.node, cli.options.process);
        let name = words[0].to_lowercase();
        cli.waits_for = Some((name, now));
        let address = cli.options.address();
        let typed = ProgramEvent::Typed(words.into());
        self.environment.emit_program(id, node, typed);
        let command = words
            .iter()
            .map(|word| Bytes::copy_from_slice(word.as_bytes()));
        let command = ToNode::Command(id, process, command.collect());
        if !self.members[node.index()].runs(process) || !self.send_input(node, command) {
            self.environment
                .end_command(id, refused(&address), Outcome::Refused, true);
        }
    }

    /// Closes the connection of a program that has ended, or of a client that has given up.
    pub(super) fn disconnect(&mut self, id: RequestId) {
        let nodes = u8::try_from(self.members.len()).unwrap_or(u8::MAX);
        for node in NodeId::first(nodes) {
            self.send_input(node, ToNode::Disconnect(id));
        }
    }
}

impl Environment<Redis> {
    /// Prints the end of a command. A program that was started for this command ends, too.
    fn end_command(&mut self, id: RequestId, text: String, outcome: Outcome, is_error: bool) {
        let Some(program) = self.programs.get_mut(id) else {
            return;
        };
        let (node, cli) = (program.node, &mut program.state);
        cli.waits_for = None;
        let is_single = !cli.options.command.is_empty();
        let has_typed = !cli.typed.is_empty();
        self.emit_output(id, node, text, Some(outcome));
        if !is_single {
            self.prompt(id, !is_error);
            if has_typed {
                self.schedule_after(0, ScheduledEvent::Client(ClientTimer::ReadTyped(id)));
            }
        } else {
            self.programs.remove(id);
            self.emit_program(id, node, ProgramEvent::Ended(is_error.into()));
            self.schedule_after(0, ScheduledEvent::Client(ClientTimer::Disconnect(id)));
        }
    }

    /// Waits for the next line of a session.
    fn prompt(&mut self, id: RequestId, is_connected: bool) {
        let Some(program) = self.programs.get(id) else {
            return;
        };
        let (node, cli) = (program.node, &program.state);
        let address = cli.options.address();
        let prompt = if !is_connected {
            "not connected> ".to_owned()
        } else if cli.is_in_transaction {
            format!("{address}(TX)> ")
        } else {
            format!("{address}> ")
        };
        self.emit_program(id, node, ProgramEvent::Prompted(prompt.into()));
    }

    /// Passes on the reply to a client's command.
    pub(in crate::systems::redis) fn pass_on_reply(&mut self, id: RequestId, reply: Reply) {
        if self.clients.workers.contains_key(&id) {
            self.on_worker_reply(id, &reply);
        } else {
            self.tell_program(id, Heard::Reply(reply));
        }
    }

    fn on_reply(&mut self, id: RequestId, reply: &Reply) {
        let now = self.now;
        let Some(program) = self.programs.get_mut(id) else {
            return;
        };
        let (node, cli) = (program.node, &mut program.state);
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
            self.emit_output(id, node, text, None);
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
        let outcome = match reply {
            Reply::Error(_) => Outcome::Refused,
            _ => Outcome::Done,
        };
        let is_single = !cli.options.command.is_empty();
        let fails = is_single && cli.options.fails_on_errors && outcome == Outcome::Refused;
        self.end_command(id, text, outcome, fails);
    }

    /// Prints a message that the client has subscribed to.
    fn on_message(&mut self, id: RequestId, message: &Reply) {
        let Some(program) = self.programs.get_mut(id) else {
            return;
        };
        let (node, cli) = (program.node, &mut program.state);
        let mut text = message.for_terminal();
        if !std::mem::replace(&mut cli.is_subscribed, true) {
            text.insert_str(0, "Reading messages... (press Ctrl-C to quit)\n");
        }
        self.emit_output(id, node, text, None);
    }

    /// Breaks the connections to a program that has stopped, or to both of a node.
    pub(in crate::systems::redis) fn close_connections(
        &mut self,
        node: NodeId,
        process: Option<Process>,
    ) {
        let open: Vec<RequestId> = self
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
            self.tell_program(id, Heard::Closed);
        }
        self.disconnect_workers(node);
    }

    /// Ends the command that waits for a reply of a server that has closed the connection.
    fn on_closed(&mut self, id: RequestId) {
        let Some(program) = self.programs.get(id) else {
            return;
        };
        match &program.state.waits_for {
            Some((command, _)) if command == "shutdown" => {
                self.end_command(id, String::new(), Outcome::Done, false);
            }
            Some(_) => {
                let text = "Error: Server closed the connection".to_owned();
                self.end_command(id, text, Outcome::Unknown, true);
            }
            // The reply came first, while the process was paused.
            None => {}
        }
    }
}
