//! The client programs of a cluster's own system, such as `redis-cli`.
//!
//! They run in the world. The console starts them, passes on what the user types, and shows what they
//! print. A line without a known command goes to the first program, so `SET city Oslo` needs no
//! `redis-cli` before it. If that program reads lines, the console keeps a session of it at each node;
//! otherwise each line starts it.

use std::rc::Rc;

use glassraft_base::stdio::{CommandOutput, Failure, OutputLine, StdStream, lines};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::Run;
use glassraft_run::systems;
use glassraft_world::{Action, Meaning, Outcome, Output, ProgramAction, SystemKind};

use super::context::{CommandContext, Process, Started};
use super::shell::signal::Signal;
use super::unsimulated_lines;

/// A program, or one line that was typed at a session.
#[derive(Debug)]
struct ClientProgram {
    id: RequestId,
    /// Whether the program is a session, of which only the response to one line is shown.
    is_session: bool,
    /// What the session printed before the line.
    earlier: Vec<Rc<Output>>,
    /// The lines that the user has typed and the program has not read.
    typed: Vec<Option<String>>,
    /// What the program shows while it waits for a line.
    prompt: Option<Rc<str>>,
    /// Whether the program's input has ended. A run records this as an interruption, but it is not a failure.
    has_read_all: bool,
}

/// Whether the cluster's system has a client program with this name.
pub(crate) fn is_known(run: &Run, name: &str) -> bool {
    systems::info(run.setup().system).programs.contains(&name)
}

/// Starts a program by its name.
pub(crate) fn start(
    context: &mut CommandContext<'_>,
    name: &str,
    arguments: &[String],
) -> Result<Started, CommandOutput> {
    // `consul` would read `CONSUL_HTTP_ADDR`, for example.
    let prefix = format!("{}_", name.to_uppercase());
    if let Some(variable) = context.variables.exported_with_prefix(&prefix) {
        let message = format!(
            "{variable}: the simulated {name} ignores environment variables; use its options instead"
        );
        return Err(CommandOutput::failure(message, 1));
    }
    let words = [&[name.to_owned()], arguments].concat();
    let id = start_program(context.run, context.node, words)?;
    let mut typed = Vec::new();
    if let Some(input) = context.input {
        typed.extend(input.lines().map(|line| Some(line.to_owned())));
    }
    if context.input_is_complete {
        typed.push(None);
    }
    Ok(Started::waiting(ClientProgram {
        id,
        is_session: false,
        earlier: Vec::new(),
        typed,
        prompt: None,
        has_read_all: false,
    }))
}

/// Gives the words of a line to the system's first program.
pub(crate) fn run_line(
    context: &mut CommandContext<'_>,
    words: &[String],
) -> Result<Started, CommandOutput> {
    let info = systems::info(context.run.setup().system);
    let program = info.programs.first().copied().unwrap_or_default();
    match info.split_line {
        Some(_) => type_line_at_session(context, program, words.to_vec()),
        None => start(context, program, words),
    }
}

fn type_line_at_session(
    context: &mut CommandContext<'_>,
    program: &str,
    line: Vec<String>,
) -> Result<Started, CommandOutput> {
    let node = context.node;
    let known = context
        .sessions
        .get(&node)
        .copied()
        .filter(|id| context.run.frame().programs.contains_key(id));
    let id = match known {
        Some(id) => id,
        None => {
            let id = start_program(context.run, node, vec![program.to_owned()])?;
            context.sessions.insert(node, id);
            id
        }
    };
    let session = context.run.frame().programs.get(&id);
    if session.is_some_and(|session| session.is_paused) {
        let message =
            format!("the client at {node} is paused; resume it with `resume clients {node}'");
        return Err(CommandOutput::failure(message, 1));
    }
    if session.is_some_and(|session| session.prompt.is_none()) {
        let message =
            "the session at this node is busy; stop its command with `kill %JOB' or Ctrl-C";
        return Err(CommandOutput::failure(message, 1));
    }
    // What was printed since the last line, such as the event of a watch, comes first.
    let earlier = context
        .run
        .take_program_update(id)
        .map_or_else(Vec::new, |update| update.outputs);
    act(context.run, id, ProgramAction::Line(line))?;
    Ok(Started::waiting(ClientProgram {
        id,
        is_session: true,
        earlier,
        typed: Vec::new(),
        prompt: None,
        has_read_all: false,
    }))
}

fn start_program(
    run: &mut Run,
    node: NodeId,
    words: Vec<String>,
) -> Result<RequestId, CommandOutput> {
    unsimulated_lines::check(run.setup().system, &words)?;
    let started = run
        .act(Action::StartProgram { node, words })
        .map_err(|error| CommandOutput::failure(error.to_string(), 1))?;
    started.ok_or_else(|| CommandOutput::failure("the client did not start", 1))
}

fn act(run: &mut Run, program: RequestId, input: ProgramAction) -> Result<(), CommandOutput> {
    if let ProgramAction::Line(words) = &input {
        unsimulated_lines::check(run.setup().system, words)?;
    }
    let acted = run.act(Action::Program { program, input });
    acted
        .map(|_| ())
        .map_err(|error| CommandOutput::failure(error.to_string(), 1))
}

impl Process for ClientProgram {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        for output in self.earlier.drain(..) {
            printed.extend(printed_lines(&output, None));
        }
        loop {
            let Some(update) = context.run.take_program_update(self.id) else {
                return Some(CommandOutput::silent(137));
            };
            let mut refused = false;
            let mut has_answer = false;
            for output in &update.outputs {
                printed.extend(printed_lines(output, update.exit));
                has_answer |= output.outcome.is_some();
                refused |= output.outcome.is_some_and(Outcome::is_failure);
            }
            if let Some(exit) = update.exit {
                let is_done = self.has_read_all && exit == 130;
                return Some(CommandOutput::silent(if is_done { 0 } else { exit }));
            }
            if self.is_session {
                return has_answer.then(|| CommandOutput::silent(refused.into()));
            }
            let program = context.run.frame().programs.get(&self.id);
            self.prompt = program.and_then(|program| program.prompt.clone());
            if self.prompt.is_none() || self.typed.is_empty() {
                return None;
            }
            let input = match self.typed.remove(0) {
                Some(line) => match split(context.run, &line) {
                    Ok(words) => ProgramAction::Line(words),
                    Err(error) => {
                        printed.extend(lines(StdStream::Stdout, &error));
                        continue;
                    }
                },
                None => {
                    // `consul kv put KEY -` does fail without any input.
                    self.has_read_all = context.run.setup().system != SystemKind::Consul;
                    ProgramAction::Interrupt
                }
            };
            if let Err(output) = act(context.run, self.id, input) {
                return Some(output);
            }
        }
    }

    fn ends_without_input(&self) -> bool {
        self.prompt.is_none() || !self.typed.is_empty()
    }

    fn reads_input(&self) -> bool {
        self.prompt.is_some()
    }

    fn prompt(&self) -> &str {
        self.prompt.as_deref().unwrap_or_default()
    }

    fn type_line(&mut self, line: Option<&str>) {
        self.typed.push(line.map(str::to_owned));
    }

    fn pause(&mut self, context: &mut CommandContext<'_>, pause: bool) {
        let _already_ended = act(context.run, self.id, ProgramAction::pause(pause));
    }

    fn signal(&mut self, context: &mut CommandContext<'_>, signal: Signal) -> bool {
        let input = match signal {
            Signal::Kill => ProgramAction::Kill,
            _ => ProgramAction::Interrupt,
        };
        let _already_ended = act(context.run, self.id, input);
        false
    }

    fn close(&mut self, context: &mut CommandContext<'_>) {
        let _already_ended = act(context.run, self.id, ProgramAction::Interrupt);
    }
}

/// Splits a line that was typed at a running program.
fn split(run: &Run, line: &str) -> Result<Vec<String>, String> {
    let split = systems::info(run.setup().system).split_line;
    split.map_or_else(|| Ok(vec![line.to_owned()]), |split| split(line))
}

/// Splits a program's output into lines. The error with which a program fails, and a note about what the simulation lacks, go to
/// standard error, so that no pipe swallows them.
fn printed_lines(output: &Output, exit: Option<i32>) -> impl Iterator<Item = OutputLine> {
    let has_failed = exit.is_some_and(|status| status != 0);
    let is_error = has_failed && output.outcome.is_none_or(Outcome::is_failure);
    let stream = if is_error || output.meaning == Meaning::Unsimulated {
        StdStream::Stderr
    } else {
        StdStream::Stdout
    };
    let failure = (output.meaning == Meaning::UnknownCommand).then_some(Failure::UnknownCommand);
    output.text.lines().map(move |text| OutputLine {
        failure,
        stream,
        text: text.to_owned(),
    })
}
