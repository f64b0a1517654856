//! `retry`: runs a command again until it succeeds.

use crate::context::{CommandContext, Process, Request, Started};
use crate::etcdctl::BAD_CONNECTION;
use crate::notation::parse_gnu_time_us;
use crate::unmet::UnmetMark;
use glassraft_base::stdio::{CommandOutput, Failure, OutputLine, StdStream};
use glassraft_base::{Change, Micros};

use super::lexer::Token;
use super::signal::Signal;
use super::timeout::Timeout;
use super::variables::Variables;

/// The time between a failure and the next try.
const PAUSE_US: Micros = 100_000;

/// The exit statuses for a mistake in the line, which another try would repeat: those of the lab, `timeout`, the shell
/// and `etcdctl`.
const WRONG: [i32; 4] = [2, 125, 127, 128];

/// Starts the command of these tokens, at this depth of nested commands.
pub(super) type Start =
    fn(&mut CommandContext<'_>, &[Token], u32) -> Result<Started, CommandOutput>;

/// A command that runs until it succeeds, or until the time is over.
#[derive(Debug)]
pub(super) struct Retry {
    command: Vec<Token>,
    depth: u32,
    start: Start,
    /// The here-document and the variables of the line, for each try.
    input: Option<String>,
    variables: Variables,
    /// The command of the present try; `None` between two tries.
    running: Option<Box<dyn Process>>,
    advances_time: bool,
    next_at: Micros,
    /// The failures of `expect` since this mark are taken back before the next try.
    started: UnmetMark,
    ends_at: Micros,
}

impl Retry {
    /// Reads `SECONDS COMMAND`, and starts the command for the first time.
    pub(super) fn start(
        context: &mut CommandContext<'_>,
        arguments: &[Token],
        depth: u32,
        start: Start,
    ) -> Result<Started, CommandOutput> {
        let seconds = arguments.first();
        let us = seconds.and_then(|seconds| parse_gnu_time_us(&seconds.text));
        let (Some(us), Some(command @ [_, ..])) = (us, arguments.get(1..)) else {
            let what = "expected a number of seconds and a command, as in `retry 5 etcdctl get a'";
            return Err(CommandOutput::failure(format!("retry: {what}"), 2));
        };
        let now = context.run.now();
        let mut retry = Self {
            command: command.to_vec(),
            depth,
            start,
            input: context.input.map(str::to_owned),
            variables: context.variables.clone(),
            running: None,
            advances_time: false,
            next_at: now,
            started: context.entries.unmet.mark(),
            ends_at: now.saturating_add(us),
        };
        match start(context, command, depth) {
            Ok(started @ (Started::Clear | Started::Signal(..))) => return Ok(started),
            started => retry.run(started),
        }
        Ok(Started::waiting(retry))
    }

    fn run(&mut self, started: Result<Started, CommandOutput>) {
        let process: Box<dyn Process> = match started {
            Ok(Started::Waiting(process)) => Box::new(Timeout::at(process, self.ends_at)),
            Ok(Started::Ended(output)) | Err(output) => Box::new(output),
            Ok(Started::Clear | Started::Signal(..)) => Box::new(CommandOutput::default()),
        };
        self.advances_time = process.advances_time();
        self.running = Some(process);
    }

    fn try_again(&mut self, context: &mut CommandContext<'_>) {
        let before = std::mem::replace(context.variables, self.variables.clone());
        let mut context_of_line = context.with_input(self.input.as_deref());
        let started = (self.start)(&mut context_of_line, &self.command, self.depth);
        *context.variables = before;
        self.run(started);
    }
}

impl Process for Retry {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let now = context.run.now();
        if self.running.is_none() {
            if now < self.next_at {
                return None;
            }
            self.try_again(context);
        }
        let mut said = Vec::new();
        let mut ended = self.running.as_mut()?.poll(context, &mut said);
        if let Some(output) = &mut ended
            && output.exit != 0
        {
            let reports = |failure| {
                let mut lines = said.iter().chain(&output.lines);
                lines.any(|line| line.failure == Some(failure))
            };
            let behaviour = context.run.setup().behaviour;
            // The status of `etcdctl` for a failed connection is also the lab's status for a mistake.
            let may_connect_later = behaviour.has(Change::RetriedConnections)
                && output.exit == BAD_CONNECTION
                && reports(Failure::Request);
            let is_wrong = WRONG.contains(&output.exit) && !may_connect_later
                || reports(Failure::UnknownCommand);
            if !is_wrong && now < self.ends_at {
                context.requests.push(Request::Forgive(self.started));
                self.running = None;
                self.next_at = now + PAUSE_US;
                return None;
            }
            if said.is_empty() && output.lines.is_empty() {
                output.print(StdStream::Stderr, "retry: timed out");
            }
        }
        printed.append(&mut said);
        ended
    }

    fn next_deadline(&self) -> Option<Micros> {
        match &self.running {
            Some(running) => running.next_deadline(),
            None => Some(self.next_at),
        }
    }

    /// Whether the retried command lets time pass. The answer also holds between two tries.
    fn advances_time(&self) -> bool {
        self.advances_time
    }

    fn child(&self) -> Option<&dyn Process> {
        self.running.as_deref()
    }

    fn child_mut(&mut self) -> Option<&mut Box<dyn Process>> {
        self.running.as_mut()
    }

    /// Passes a signal to the running command, and prevents further tries.
    fn signal(&mut self, context: &mut CommandContext<'_>, signal: Signal) -> bool {
        self.ends_at = 0;
        let running = self.running.as_mut();
        running.is_some_and(|process| process.signal(context, signal))
    }
}
