//! Runs the commands of a line one after the other, each after its substitutions.

use std::collections::VecDeque;

use glassraft_base::stdio::{CommandOutput, MAX_LINE_BYTES, OutputLine, StdStream, lines};
use glassraft_run::NodeState;

use crate::context::{CommandContext, Process, Request, Started};
use crate::unmet::UnmetMark;

use super::error::{NOT_FOUND, ShellError, not_simulated};
use super::expand::{Unexpanded, expand};
use super::grammar::{self, Command, Line, Runs};
use super::lexer::{Lexeme, ParsedLine, Source};
use super::pipeline::{self, Start};
use super::signal::Signal;
use super::subshell::Scope;
use super::variables::Variables;

/// Starts a typed line.
pub(crate) fn start_line(context: &mut CommandContext<'_>, line: Line, start: Start) -> Started {
    let mut list = List::new(line.commands, None, start);
    list.is_typed_line = true;
    list.status = context.entries.last_status();
    // A single command needs no list around it, which would be polled after every step of the world.
    if let [only] = &*list.commands.make_contiguous()
        && unsimulated_note(only).is_none()
        && let Ok(command) = expand(&only.lexemes, context.variables, list.status, &[])
    {
        return list.start_command(context, &command);
    }
    if list.commands.is_empty() {
        Started::Ended(CommandOutput::default())
    } else if line.background {
        let scope = Scope::new(context, context.variables.clone());
        Started::Waiting(scope.start(context, |_| Box::new(list)))
    } else {
        Started::waiting(list)
    }
}

#[derive(Debug)]
pub(super) struct List {
    /// The commands that have not started.
    commands: VecDeque<Command>,
    /// The standard input of commands without a here-document.
    input: Option<String>,
    start: Start,
    running: Option<Box<dyn Process>>,
    /// The outputs of the next command's substitutions. If there are any, `running` writes the last one.
    outputs: Vec<String>,
    /// The exit status of the last substitution that has run.
    substitution_status: i32,
    /// `$?`.
    status: i32,
    commands_have_run: bool,
    /// Whether the list is a typed line, and not the script of `sh -c` or a substitution, whose caller sees only its last status.
    is_typed_line: bool,
    /// Where the present chain of `&&` and `||` has begun.
    chain_start: UnmetMark,
}

impl List {
    pub(super) fn new(commands: Vec<Command>, input: Option<&str>, start: Start) -> Self {
        Self {
            commands: commands.into(),
            input: input.map(str::to_owned),
            start,
            running: None,
            outputs: Vec::new(),
            substitution_status: 0,
            status: 0,
            commands_have_run: false,
            is_typed_line: false,
            chain_start: UnmetMark::default(),
        }
    }

    fn start_command(&self, context: &mut CommandContext<'_>, command: &ParsedLine) -> Started {
        let mut inner = context.with_input(command.input.as_deref().or(self.input.as_deref()));
        inner.input_is_complete |= inner.input.is_some();
        match pipeline::start(&mut inner, &command.tokens, self.start) {
            Ok(Started::Ended(output))
                if output.exit == 0 && command.tokens.iter().all(|it| it.is_assignment) =>
            {
                Started::Ended(CommandOutput::silent(self.substitution_status))
            }
            started => started.unwrap_or_else(Started::Ended),
        }
    }

    /// Starts the next command, or the next substitution that it needs.
    fn start_next(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Box<dyn Process> {
        let Some(next) = self.commands.front() else {
            return Box::new(CommandOutput::silent(self.status));
        };
        match next.runs {
            _ if !self.outputs.is_empty() => {}
            Runs::Always => self.chain_start = context.entries.unmet.mark(),
            Runs::AfterFailure => context.requests.push(Request::Forgive(self.chain_start)),
            Runs::AfterSuccess => {}
        }
        if !context.is_prompt_chosen && !context.is_in_container {
            // As on a line of its own, `kill n1; etcdctl get a` asks a node that runs.
            let running = context
                .run
                .frame()
                .nodes
                .iter()
                .filter(|it| matches!(it.state, NodeState::Up(_)));
            let best = running
                .map(|it| it.node)
                .min_by_key(|node| *node != context.node);
            context.node = best.unwrap_or(context.node);
        }
        let started = match expand(&next.lexemes, context.variables, self.status, &self.outputs) {
            Err(Unexpanded::Needs(lexemes, variables)) => {
                return self.substitute(context, lexemes, variables);
            }
            Err(Unexpanded::Failed(output)) => Started::Ended(output),
            Ok(command) if checks_earlier_line(&command) && self.commands_have_run => {
                context.requests.push(Request::NoteUnmet);
                let what = "checking a command of the same line";
                Started::Ended(not_simulated(
                    "expect",
                    what,
                    "put `expect' on the next line",
                ))
            }
            Ok(command) => {
                if let Some(note) = unsimulated_note(next) {
                    printed.extend(lines(StdStream::Stderr, note));
                }
                self.start_command(context, &command)
            }
        };
        self.drop_next();
        started.into_process(context)
    }

    fn substitute(
        &mut self,
        context: &mut CommandContext<'_>,
        lexemes: Vec<Lexeme>,
        variables: Variables,
    ) -> Box<dyn Process> {
        self.outputs.push(String::new());
        let mut scope = Scope::new(context, variables);
        scope.is_piped = true;
        scope.start(context, |_| match grammar::commands(lexemes) {
            Ok(commands) => Box::new(Self {
                status: self.status,
                ..Self::new(commands, None, self.start)
            }),
            Err(error) => Box::new(CommandOutput::from(error)),
        })
    }

    fn drop_next(&mut self) {
        self.commands.pop_front();
        self.outputs.clear();
        self.substitution_status = 0;
        self.commands_have_run = true;
    }

    /// Notes the end of a command or a substitution.
    fn ended(&mut self, context: &mut CommandContext<'_>, exit: i32) {
        self.running = None;
        let was_substitution = !self.outputs.is_empty();
        if exit == NOT_FOUND && (was_substitution || context.is_piped) {
            // A real shell would have had a value here. Without it, `del --prefix "$(…)"` would delete every key.
            self.commands.clear();
        } else if was_substitution && !self.commands.is_empty() {
            self.substitution_status = exit;
            return;
        }
        self.status = exit;
        let skipped = if exit == 0 {
            Runs::AfterFailure
        } else {
            Runs::AfterSuccess
        };
        // A command that was refused has neither succeeded nor failed.
        while self.commands.front().is_some_and(|next| {
            next.runs == skipped || exit == NOT_FOUND && next.runs != Runs::Always
        }) {
            self.commands.pop_front();
        }
        let next = self.commands.front();
        if exit != 0 && self.is_typed_line && next.is_some_and(|it| it.runs == Runs::Always) {
            context.requests.push(Request::NoteFailure);
        }
    }
}

fn unsimulated_note(command: &Command) -> Option<&'static str> {
    let mut expansions = command.lexemes.iter().flat_map(|it| &it.expansions);
    expansions.find_map(|it| match it.source {
        Source::Unsimulated(note) => Some(note),
        _ => None,
    })
}

/// Whether a command is `expect output` or `expect exit`, which look at whole lines.
fn checks_earlier_line(command: &ParsedLine) -> bool {
    let words: Vec<&str> = command.tokens.iter().take(3).map(|it| &*it.text).collect();
    matches!(words[..], ["expect", "output" | "exit", next] if !next.starts_with('%'))
}

impl Process for List {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        if self.running.is_none() {
            self.running = Some(self.start_next(context, printed));
        }
        let (said, exit) = self.running.as_mut()?.poll_lines(context);
        for line in said {
            match self.outputs.last_mut() {
                Some(output) if line.stream == StdStream::Stdout => {
                    output.extend([&line.text, "\n"]);
                }
                _ => printed.push(line),
            }
        }
        if self
            .outputs
            .last()
            .is_some_and(|output| output.len() > MAX_LINE_BYTES)
        {
            if exit.is_none() {
                self.close(context);
            }
            return Some(ShellError::TooMany("bytes in a substitution", MAX_LINE_BYTES).into());
        }
        self.ended(context, exit?);
        if self.commands.is_empty() {
            return Some(CommandOutput::silent(self.status));
        }
        context.requests.push(Request::Continue);
        None
    }

    fn child(&self) -> Option<&dyn Process> {
        self.running.as_deref()
    }

    fn child_mut(&mut self) -> Option<&mut Box<dyn Process>> {
        self.running.as_mut()
    }

    /// Passes a signal to the running command, and drops the rest of the line.
    fn signal(&mut self, context: &mut CommandContext<'_>, signal: Signal) -> bool {
        self.commands.clear();
        self.child_mut()
            .is_some_and(|child| child.signal(context, signal))
    }
}
