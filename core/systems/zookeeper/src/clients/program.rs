//! `zkCli.sh` and `nc` as programs of the world.

use crate::INFO;
use crate::ZooKeeper;
use crate::request::{Socket, ToClient};
use glassraft_base::{NodeId, RequestId};
use glassraft_world::{Environment, Output, ProgramEvent, ProgramHandler, ScheduledEvent, World};

use super::cli::type_line;
use super::connection::{connect, disconnect, send_waiting};
use super::endings::prompt;
use super::netcat::{send_word, start_netcat};
use super::options::Options;
use super::session::{on_client_timer, on_told};
use super::state::user;
use super::state::{Cli, Client, ClientTimer, Heard, Link, Session, User};

impl ProgramHandler<ZooKeeper> for Client {
    const NAMES: &'static [&'static str] = INFO.programs;

    fn start(world: &mut World<ZooKeeper>, id: RequestId, node: NodeId, words: Vec<String>) {
        let environment = &mut world.environment;
        let name = words[0].clone();
        let arguments = words[1..].to_vec();
        environment.emit_program(id, node, ProgramEvent::Started(words.into()));
        if name == "nc" {
            start_netcat(world, id, node, &arguments);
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
        environment.emit_output(id, node, Output::remark(text));
        if !is_single {
            prompt(environment, id);
        }
        connect(world, id);
        if is_single {
            type_line(world, id, &options.command.into());
        }
    }

    fn read_line(world: &mut World<ZooKeeper>, id: RequestId, words: Vec<String>) {
        match user(&mut world.environment, id) {
            Some(User::Netcat) => send_word(world, id, &words),
            Some(User::Cli(cli)) if cli.is_idle => {
                if words.is_empty() {
                    prompt(&mut world.environment, id);
                } else {
                    type_line(world, id, &words.into());
                }
            }
            // Nothing reads a line while a command runs.
            Some(User::Cli(_) | User::Worker(_)) | None => {}
        }
    }

    fn interrupt(world: &mut World<ZooKeeper>, id: RequestId) {
        Self::end(world, id, 130);
    }

    /// Ends a program without closing its session, which stays open until it expires.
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
                disconnect(world, socket, client.state.session.server());
            }
        }
    }

    fn hear(environment: &mut Environment<ZooKeeper>, _: RequestId, (socket, what): Heard) {
        on_told(environment, socket, what);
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
        on_client_timer(
            world,
            match client.state.session.link {
                Link::Down if client.state.session.is_cleaning_up => ClientTimer::CleanUp(socket),
                Link::Down => ClientTimer::Connect(socket),
                Link::Opening | Link::Up => ClientTimer::Check(socket),
            },
        );
        send_waiting(world, id);
    }
}
