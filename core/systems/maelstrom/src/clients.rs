//! Clients, which send a request to their node and wait for the reply. A client and its node are on the same machine,
//! so this takes no time.

use std::rc::Rc;

use serde::Deserialize;

use glassraft_base::markers::WORKER;
use glassraft_base::{Change, Micros, NodeId, RequestId};
use glassraft_world::{
    Environment, EventId, Exercise, Operation, Outcome, Output, ProgramEvent, ProgramHandler,
    ScheduledEvent, World,
};

use super::message::{self, Body};
use super::reply::{disambiguate, examine, is_odd_text, long_identifier, understand};
use super::request::{self, text, value};
use super::state::{Client, ClientTimer};
use super::{INFO, Maelstrom};

/// What a client prints of an answer that names no request.
const WITHOUT_REQUEST: &str = "this answers no request: it has no in_reply_to";

/// How often a held request checks whether all programs have confirmed their topology, and how long it waits for that unless
/// the workload is strict.
const TOPOLOGY_POLL_US: Micros = 5_000;
const TOPOLOGY_LIMIT_US: Micros = 500_000;

/// The pause after a final poll with messages, and after one without. These pauses limit a client to 10 000 final polls.
const FINAL_POLL_US: Micros = 1_000;
const EMPTY_POLL_US: Micros = 20_000;

impl ProgramHandler<Maelstrom> for Client {
    const NAMES: &'static [&'static str] = INFO.programs;

    fn start(world: &mut World<Maelstrom>, id: RequestId, node: NodeId, words: Vec<String>) {
        let line = words[1..].to_vec();
        let environment = &mut world.environment;
        environment.emit_program(id, node, ProgramEvent::Started(words.into()));
        let client = Self::new(None, !line.is_empty());
        environment.programs.insert(id, node, client);
        if line.is_empty() {
            prompt(environment, id, node);
        } else {
            send_request(world, id, line);
        }
    }

    fn read_line(world: &mut World<Maelstrom>, id: RequestId, words: Vec<String>) {
        send_request(world, id, words);
    }

    fn interrupt(world: &mut World<Maelstrom>, id: RequestId) {
        Self::end(world, id, 130);
    }

    fn end(world: &mut World<Maelstrom>, id: RequestId, exit: i32) {
        if let Some(program) = world.environment.programs.remove(id) {
            let ended = ProgramEvent::Ended(exit);
            world.environment.emit_program(id, program.node, ended);
        }
    }

    fn hear(environment: &mut Environment<Maelstrom>, id: RequestId, line: Rc<str>) {
        on_reply(environment, id, &line);
    }
}

/// Sends the request that the words stand for.
fn send_request(world: &mut World<Maelstrom>, id: RequestId, words: Vec<String>) {
    let environment = &mut world.environment;
    let is_whole = is_whole(environment);
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let client = &mut program.state;
    let body = match words.first() {
        Some(name) if !is_whole && request::LATER_NAMES.contains(&name.as_str()) => {
            Err(request::unknown(name))
        }
        _ => request::body(&words),
    };
    client.requests += 1;
    client.waits = body.is_ok();
    client.asked = body
        .as_ref()
        .map_or_else(|_| String::new(), |body| text(&body["type"]));
    client.is_keyless = body.as_ref().is_ok_and(|body| body["key"].is_null());
    client.echoes_text = body.as_ref().is_ok_and(|body| body["echo"].is_string());
    let written = body.iter().flat_map(|body| [&body["value"], &body["to"]]);
    environment
        .clients
        .odd_texts
        .extend(written.filter(|new| is_odd_text(new)).map(text));
    let request = client.requests;
    let timeout_us = client.timeout_us;
    let broadcasts = matches!(client.test, Some((Some(Exercise::Broadcast), _)));
    let needs_topology = is_whole && (broadcasts || client.asked == "broadcast");
    environment.emit_program(id, node, ProgramEvent::Typed(words.into()));
    let line = match body {
        Ok(body) => message::request(id, node, body, request).into(),
        Err(refusal) => return end_request(environment, id, refusal),
    };
    let deadline = ClientTimer::Deadline(id, request);
    environment.schedule_after(timeout_us, ScheduledEvent::Client(deadline));
    if needs_topology && let Some(waiting) = environment.programs.get_mut(id) {
        waiting.state.held = Some((line, environment.cause));
        send_topology(world);
        send_held(world, id, request);
    } else {
        hand_over(world, node, line);
    }
}

/// Passes a request to a node. The request is lost if the node is down or has too many requests.
fn hand_over(world: &mut World<Maelstrom>, node: NodeId, line: Rc<str>) {
    let _was_taken = world.members[node.index()].is_up() && world.send_input(node, line);
}

/// Sends a held request once the programs know their neighbours. It has to wait because many programs handle each message in
/// a thread of its own.
pub(super) fn send_held(world: &mut World<Maelstrom>, id: RequestId, request: u64) {
    let environment = &mut world.environment;
    let is_strict = environment.workload.options().is_strict;
    let is_awaited = |(node, at): (&NodeId, &Micros)| {
        let is_paused = environment.nodes[node.index()].backlog.is_some();
        !is_paused && (is_strict || environment.now < at + TOPOLOGY_LIMIT_US)
    };
    let has_to_wait = environment.clients.unconfirmed.iter().any(is_awaited);
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    if !program.state.waits || program.state.requests != request {
        return;
    }
    if has_to_wait {
        let again = ClientTimer::Held(id, request);
        environment.schedule_after(TOPOLOGY_POLL_US, ScheduledEvent::Client(again));
    } else if let Some((line, typed)) = program.state.held.take() {
        let node = program.node;
        environment.cause = typed;
        hand_over(world, node, line);
    }
}

/// Begins the next operation of a client of the workload, which has finished thinking.
pub(super) fn start_operation(world: &mut World<Maelstrom>, number: u32) {
    let Some(next) = world.environment.workload.next_operation(number) else {
        return;
    };
    world.environment.cause = Some(next.cause);
    let is_whole = is_whole(&world.environment);
    if next.exercise == Some(Exercise::Broadcast) && !is_whole {
        send_topology(world);
    }
    let environment = &mut world.environment;
    let id = worker(environment, number);
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let client = &mut program.state;
    let options = environment.workload.options();
    client.timeout_us = next.timeout_us;
    client.test = is_whole.then_some((next.exercise, options));
    let state = &mut environment.clients;
    let now = environment.now;
    let words = match next.exercise {
        _ if options.is_final => state.mix.final_request(next.exercise, client, now),
        Some(exercise) if is_whole => Some(state.mix.request(
            exercise,
            &next,
            client,
            (&mut state.random, now),
        )),
        _ => Some(plain_request(next, client)),
    };
    match words {
        Some(words) => {
            client.sent.clone_from(&words);
            send_request(world, id, words);
        }
        None => Client::end(world, id, 0),
    }
}

/// Tells each program its neighbours, unless it knows them.
fn send_topology(world: &mut World<Maelstrom>) {
    let nodes = world.environment.clients.nodes;
    let now = world.environment.now;
    let topology = world.environment.workload.options().topology;
    let is_whole = is_whole(&world.environment);
    for node in NodeId::first(nodes) {
        let state = &mut world.environment.clients;
        let is_up = world.members[node.index()].is_up();
        if is_up && state.topologies.insert(node, topology) != Some(topology) {
            state.unconfirmed.insert(node, now);
            let line = message::topology(node, (nodes, topology), 1 + u64::from(is_whole));
            hand_over(world, node, line.into());
        }
    }
}

/// Ends a request that has no reply yet.
pub(super) fn on_deadline(world: &mut World<Maelstrom>, id: RequestId, request: u64) {
    let program = world.environment.programs.get(id);
    let waiting = program.filter(|open| open.state.waits && open.state.requests == request);
    let Some((node, is_held)) = waiting.map(|open| (open.node, open.state.held.is_some())) else {
        return;
    };
    if is_whole(&world.environment) {
        let silent = world.environment.clients.unconfirmed.keys().next().copied();
        let concerned = if is_held {
            silent.unwrap_or(node)
        } else {
            node
        };
        let (member, mut host) = world.member_and_host(concerned);
        member.explain_timeout(is_held, &mut host);
    }
    end_request(
        &mut world.environment,
        id,
        Output::response("timed out", Outcome::Unknown),
    );
}

/// Whether the run has services, and the other things of `Change::WholeMaelstrom`.
fn is_whole(environment: &Environment<Maelstrom>) -> bool {
    environment.behaviour.has(Change::WholeMaelstrom)
}

/// The program of a client of the workload. Its first operation starts it.
fn worker(environment: &mut Environment<Maelstrom>, number: u32) -> RequestId {
    if let Some(id) = environment.clients.workers.get(&number) {
        return *id;
    }
    let id = environment.programs.next_id();
    let place = u8::try_from(number % u32::from(environment.clients.nodes)).unwrap_or(0);
    let node = NodeId::new(place + 1).expect("numbers start at 1");
    let words = [WORKER.to_owned(), number.to_string()];
    environment.emit_program(id, node, ProgramEvent::Started(words.as_slice().into()));
    environment
        .programs
        .insert(id, node, Client::new(Some(number), false));
    environment.clients.workers.insert(number, id);
    id
}

fn prompt(environment: &mut Environment<Maelstrom>, id: RequestId, node: NodeId) {
    environment.emit_program(id, node, ProgramEvent::Prompted(format!("{node}> ").into()));
}

/// Handles a reply. A reply to a request that has already ended is only shown.
fn on_reply(environment: &mut Environment<Maelstrom>, id: RequestId, line: &str) {
    #[derive(Deserialize)]
    struct Reply {
        body: Body,
    }
    let Some(program) = environment.programs.get(id) else {
        return;
    };
    let node = program.node;
    let client = &program.state;
    let Ok(Reply { mut body }) = serde_json::from_str(line) else {
        return;
    };
    if environment.behaviour.has(Change::ExactValues) {
        disambiguate(&mut body, line, client, &environment.clients.odd_texts);
    } else if let Some(identifier) = long_identifier(&body, line) {
        body.fields.insert("id".to_owned(), identifier.into());
    }
    let response = if is_whole(environment) {
        examine(&body, client)
    } else {
        understand(&body, client)
    };
    if client.waits && body.in_reply_to == Some(client.requests) {
        end_request(environment, id, response);
    } else {
        // Without this hint, an author who forgets the field would see the right answer, and then a timeout.
        let text = if client.waits && body.in_reply_to.is_none() {
            WITHOUT_REQUEST.to_owned()
        } else {
            response.text
        };
        environment.emit_output(id, node, Output::remark(text));
    }
}

/// Ends the request of a client.
fn end_request(environment: &mut Environment<Maelstrom>, id: RequestId, response: Output) {
    let Some(program) = environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let client = &mut program.state;
    client.waits = false;
    client.held = None;
    if !response.is_failure() {
        environment
            .clients
            .mix
            .learn(client, &response.text, environment.behaviour);
        client.known = match &client.sent[..] {
            [name, key] if name == "read" => {
                value(&response.text).map(|value| (key.clone(), value))
            }
            [_, key, .., value] => Some((key.clone(), value.clone())),
            _ => None,
        };
    }
    let has_failed = response.is_failure();
    let worker = client.worker;
    let is_single = client.is_single;
    let has_polled = !client.consumer.uncommitted.is_empty();
    let is_final = client.test.is_some_and(|(_, options)| options.is_final);
    environment.emit_output(id, node, response);
    if let Some(number) = worker {
        if is_final {
            let pause_us = if has_polled {
                FINAL_POLL_US
            } else {
                EMPTY_POLL_US
            };
            environment.schedule_after(pause_us, ScheduledEvent::Think(number));
        } else {
            environment.end_operation(number, environment.cause.unwrap_or(EventId(0)));
        }
    } else if is_single {
        environment.programs.remove(id);
        let exit = has_failed.into();
        environment.emit_program(id, node, ProgramEvent::Ended(exit));
    } else {
        prompt(environment, id, node);
    }
}

/// The words of a request of `lin-kv`, which replaces the value that its client knows, if there is one. In runs before
/// `Change::WholeMaelstrom`, also those of the other workloads.
fn plain_request(next: Operation, client: &mut Client) -> Vec<String> {
    let earlier = client.known.take();
    let known = if next.replaces { earlier } else { None };
    let name = |name: &str| name.to_owned();
    match (next.exercise, next.value) {
        (Some(_), None) => vec![name("read")],
        (Some(Exercise::Echo), Some(value)) => vec![name("echo"), value],
        (Some(Exercise::UniqueIds), Some(_)) => vec![name("generate")],
        (Some(Exercise::Broadcast), Some(value)) => vec![name("broadcast"), value],
        (Some(_), Some(_)) => vec![name("add"), name("1")],
        (None, None) => vec![name("read"), next.key],
        (None, Some(value)) => match known {
            Some((key, known)) => vec![name("cas"), key, known, value],
            None => vec![name("write"), next.key, value],
        },
    }
}
