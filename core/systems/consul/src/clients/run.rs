//! Running programs: their requests, responses and ends.

use std::collections::{BTreeMap, VecDeque};

use crate::Consul;
use crate::INFO;
use crate::call::CallId;
use crate::http::{Request, Response};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{
    Environment, EventId, Node, Output, ProgramEvent, ProgramHandler, ScheduledEvent, World,
};

use super::input::Stop;
use super::parse;
use super::standard_input::Reader;
use super::state::{AgentRequest, ClientTimer, Process};
use super::task::{Broken, CallResult, Purpose, Step, Steps, Task};

impl ProgramHandler<Consul> for Process {
    const NAMES: &'static [&'static str] = INFO.programs;

    fn start(world: &mut World<Consul>, id: RequestId, node: NodeId, words: Vec<String>) {
        launch(world, id, node, &words, None);
    }

    fn read_line(world: &mut World<Consul>, id: RequestId, words: Vec<String>) {
        let line = words.join(" ");
        run(world, id, |task, steps| task.read_line(line, steps));
    }

    fn interrupt(world: &mut World<Consul>, id: RequestId) {
        run(world, id, Task::interrupt);
    }

    fn end(world: &mut World<Consul>, id: RequestId, exit: i32) {
        end_program(&mut world.environment, id, exit);
    }

    fn catch_up(world: &mut World<Consul>, id: RequestId) {
        continue_program(world, id);
    }
}

/// Starts a program beside a node, for the user or for a client of the workload.
pub(super) fn launch(
    world: &mut World<Consul>,
    id: RequestId,
    beside: NodeId,
    words: &[String],
    client: Option<u32>,
) {
    let behaviour = world.environment.behaviour;
    let program = parse::program(words, beside, None, behaviour);
    let needs_input = matches!(program, Err(Stop::NeedsInput));
    let node = match &program {
        Ok((node, _)) => *node,
        Err(_) => parse::node(words, beside, behaviour),
    };
    let typed = parse::typed(words, None);
    let started = ProgramEvent::Started(words.into());
    world.environment.emit_program(id, node, started);
    if !needs_input {
        world
            .environment
            .emit_program(id, node, ProgramEvent::Typed(typed.into()));
    }
    let (task, ending) = match program {
        Ok((_, task)) => (task, None),
        Err(Stop::NeedsInput) => {
            let reader = Reader::new(words, beside, behaviour);
            (Box::new(reader) as Box<dyn Task>, None)
        }
        Err(Stop::Ending(output, status)) => {
            (Box::new(Nothing) as Box<dyn Task>, Some((output, status)))
        }
    };
    let process = Process {
        client,
        calls: BTreeMap::new(),
        calls_made: 0,
        responses: VecDeque::new(),
        task,
    };
    world.environment.programs.insert(id, node, process);
    match ending {
        None => run(world, id, Task::start),
        Some((output, status)) => {
            carry_out(world, id, vec![Step::Print(output), Step::Exit(status)]);
        }
    }
}

/// Lets a program do something, unless it has ended.
fn run(
    world: &mut World<Consul>,
    id: RequestId,
    act: impl FnOnce(&mut (dyn Task + 'static), &mut Steps),
) {
    let now = world.environment.now;
    if let Some(program) = world.environment.programs.get_mut(id) {
        let mut steps = Steps {
            now,
            list: Vec::new(),
        };
        act(&mut *program.state.task, &mut steps);
        carry_out(world, id, steps.list);
    }
}

fn carry_out(world: &mut World<Consul>, id: RequestId, steps: Vec<Step>) {
    for step in steps {
        match step {
            Step::Call(purpose, request) => call(world, id, purpose, request),
            Step::Print(output) => print(&mut world.environment, id, output),
            Step::WakeAt(at) => {
                let span_us = at.saturating_sub(world.environment.now);
                continue_after(&mut world.environment, span_us, id);
            }
            Step::Prompt => report(
                &mut world.environment,
                id,
                ProgramEvent::Prompted("".into()),
            ),
            Step::Typed(words) => {
                report(
                    &mut world.environment,
                    id,
                    ProgramEvent::Typed(words.into()),
                );
            }
            Step::Exit(status) => end_program(&mut world.environment, id, status),
        }
    }
}

/// Sends a request of a program to its agent, or to the backlog of a paused one.
fn call(world: &mut World<Consul>, id: RequestId, purpose: Purpose, request: Request) {
    let Some(program) = world.environment.programs.get_mut(id) else {
        return;
    };
    let node = program.node;
    let process = &mut program.state;
    process.calls_made += 1;
    let number = process.calls_made;
    process.calls.insert(number, purpose);
    let call = CallId {
        program: id,
        number,
    };
    let input = AgentRequest { call, request };
    let runs = world
        .members
        .get(node.index())
        .is_some_and(Node::is_running);
    if !runs || !world.send_input(node, input) {
        on_call_end(&mut world.environment, call, Err(Broken::Refused));
    }
}

/// Lets a program read its responses, and do what is due.
pub(super) fn continue_program(world: &mut World<Consul>, id: RequestId) {
    loop {
        let program = world.environment.programs.get_mut(id);
        let Some(program) = program.filter(|program| !program.is_paused()) else {
            return;
        };
        let Some((purpose, result, cause)) = program.state.responses.pop_front() else {
            break;
        };
        world.environment.cause = cause;
        run(world, id, |task, steps| {
            task.on_response(purpose, result, steps);
        });
    }
    run(world, id, Task::on_time);
}

/// A program that ends at once, because its command line is wrong.
#[derive(Clone, Debug)]
struct Nothing;

impl Task for Nothing {
    fn start(&mut self, _: &mut Steps) {}

    fn on_response(&mut self, _: Purpose, _: CallResult, _: &mut Steps) {}
}

fn report(environment: &mut Environment<Consul>, id: RequestId, event: ProgramEvent) {
    if let Some(program) = environment.programs.get(id) {
        environment.emit_program(id, program.node, event);
    }
}

pub(super) fn print(environment: &mut Environment<Consul>, id: RequestId, output: Output) {
    if let Some(program) = environment.programs.get(id) {
        environment.emit_output(id, program.node, output);
    }
}

pub(super) fn end_program(environment: &mut Environment<Consul>, id: RequestId, status: i32) {
    let Some(program) = environment.programs.remove(id) else {
        return;
    };
    environment.emit_program(id, program.node, ProgramEvent::Ended(status));
    if let Some(client) = program.state.client {
        let ended = environment.cause.unwrap_or(EventId(0));
        environment.end_operation(client, ended);
    }
}

fn continue_after(environment: &mut Environment<Consul>, span_us: Micros, id: RequestId) {
    let timer = ClientTimer::Continue(id);
    environment.schedule_after(span_us, ScheduledEvent::Client(timer));
}

/// Handles the response to a request.
pub(crate) fn on_response(environment: &mut Environment<Consul>, call: CallId, response: Response) {
    on_call_end(environment, call, Ok(response));
}

fn on_call_end(environment: &mut Environment<Consul>, call: CallId, result: CallResult) {
    let cause = environment.cause;
    let id = call.program;
    if let Some(program) = environment.programs.get_mut(id)
        && let Some(purpose) = program.state.calls.remove(&call.number)
    {
        program.state.responses.push_back((purpose, result, cause));
        continue_after(environment, 0, id);
    }
}

/// Breaks the connections to a node that has stopped.
pub(crate) fn close_connections(environment: &mut Environment<Consul>, node: NodeId) {
    let programs = environment
        .programs
        .iter()
        .filter(|(_, program)| program.node == node);
    let calls = programs.flat_map(|(program, found)| {
        let numbers = found.state.calls.keys().copied();
        numbers.map(move |number| CallId { program, number })
    });
    for call in calls.collect::<Vec<_>>() {
        on_call_end(environment, call, Err(Broken::Closed));
    }
}
