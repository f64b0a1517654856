//! A command whose output is redirected, or flows through filters as it is printed.

use glassraft_base::stdio::{CommandOutput, OutputLine, StdStream, displayed, lines};
use glassraft_world::SystemKind;

use crate::context::{CommandContext, Process, Started};
use crate::lab::{self, CommandName, RUN_ANOTHER};

use super::echo;
use super::error::{NOT_FOUND, ShellError};
use super::filters::{self, Filter, Written};
use super::lexer::Token;
use super::piped_input;
use super::subshell::Scope;

/// The maximum number of filters after a command.
const MAX_FILTERS: usize = 16;

/// Starts a command without pipes by its name.
pub(super) type Start = fn(&mut CommandContext<'_>, &[Token]) -> Started;

/// Starts a command, but only if all its filters exist.
pub(super) fn start(
    context: &mut CommandContext<'_>,
    tokens: &[Token],
    start: Start,
) -> Result<Started, CommandOutput> {
    let system = context.run.setup().system;
    let Some((printed, rest)) = piped_input::split(system, tokens) else {
        return start_with_filters(context, tokens, start);
    };
    if printed.exit != 0 {
        return Err(printed);
    }
    let input: String = printed
        .lines
        .into_iter()
        .map(|line| line.text + "\n")
        .collect();
    let mut inner = context.with_input(Some(&input));
    inner.input_is_complete = true;
    start_with_filters(&mut inner, rest, start)
}

fn start_with_filters(
    context: &mut CommandContext<'_>,
    tokens: &[Token],
    start: Start,
) -> Result<Started, CommandOutput> {
    let system = context.run.setup().system;
    if tokens.iter().all(|it| it.operator.is_none()) || takes_symbols(system, tokens) {
        return Ok(start(context, tokens));
    }
    let mut parts = tokens.split(|it| it.operator == Some('|'));
    let (command, streams) = redirected(parts.next().unwrap_or_default())?;
    let mut stages = Vec::new();
    for part in parts {
        if stages.len() == MAX_FILTERS {
            return Err(ShellError::TooMany("pipes after a command", MAX_FILTERS).into());
        }
        stages.push(Stage::new(part)?);
    }
    let source = if stages.is_empty() {
        start(context, &command).into_process(context)
    } else {
        let mut scope = Scope::new(context, context.variables.clone());
        scope.is_piped = true;
        scope.start(context, |inner| start(inner, &command).into_process(inner))
    };
    let omits_line_end = echo::omits_line_end(&texts(command));
    Ok(Started::waiting(Pipeline {
        source,
        streams,
        omits_line_end,
        stages,
    }))
}

fn texts(tokens: Vec<Token>) -> Vec<String> {
    tokens.into_iter().map(|it| it.text).collect()
}

/// Whether `|`, `<` and `>` are arguments of the command, also if `timeout` or `retry` runs it.
fn takes_symbols(system: SystemKind, tokens: &[Token]) -> bool {
    let words = tokens.iter().take_while(|it| it.operator.is_none());
    let mut names = words.filter(|it| !it.is_assignment).map(|it| &*it.text);
    // A command that runs another is followed by its own options, signals and durations.
    let is_option = |word: &str| !word.starts_with(char::is_lowercase) && !word.contains('/');
    let name = names.find(|word| !RUN_ANOTHER.contains(word) && !is_option(word));
    name.and_then(|it| lab::find_command(system, it))
        .is_some_and(CommandName::takes_symbols)
}

/// Where standard output and standard error go. `None` is `/dev/null`.
#[derive(Clone, Copy, Debug)]
struct Streams {
    out: Option<StdStream>,
    error: Option<StdStream>,
}

/// Separates the words of a command from its redirections.
fn redirected(tokens: &[Token]) -> Result<(Vec<Token>, Streams), ShellError> {
    let mut streams = Streams {
        out: Some(StdStream::Stdout),
        error: Some(StdStream::Stderr),
    };
    let mut words: Vec<Token> = Vec::new();
    let mut rest = tokens.iter().peekable();
    while let Some(token) = rest.next() {
        match token.operator {
            Some('>') => {}
            Some('<') => {
                let instead =
                    "use a here-document, or if this is a <placeholder>, replace it with its value";
                return Err(ShellError::NotSimulated(
                    "reading a file with `<'".to_owned(),
                    instead,
                ));
            }
            _ => {
                words.push(token.clone());
                continue;
            }
        }
        let from =
            words.pop_if(|it| it.place + 1 == token.place && ["1", "2", "&"].contains(&&*it.text));
        let is_copy = rest
            .next_if(|it| it.operator.is_some())
            .is_some_and(|it| it.text == "&");
        let to = match &*rest.next().ok_or(ShellError::Unexpected("newline"))?.text {
            "/dev/null" if !is_copy => None,
            "1" if is_copy => streams.out,
            "2" if is_copy => streams.error,
            file => {
                let what = format!("redirecting output to `{}'", displayed(file));
                let instead = "leave the redirection out, or keep the output with NAME=$(COMMAND)";
                return Err(ShellError::NotSimulated(what, instead));
            }
        };
        match from.as_ref().map(|it| &*it.text) {
            Some("2") => streams.error = to,
            Some("&") => (streams.out, streams.error) = (to, to),
            _ => streams.out = to,
        }
    }
    if words.is_empty() {
        return Err(ShellError::Unexpected(if tokens.is_empty() {
            "|"
        } else {
            ">"
        }));
    }
    Ok((words, streams))
}

/// Sends a text into the next pipe, to the console as an error, or nowhere.
fn send(text: &str, to: Option<StdStream>, pipe: &mut String, printed: &mut Vec<OutputLine>) {
    match to {
        Some(StdStream::Stdout) => pipe.push_str(text),
        Some(stream) => printed.extend(lines(stream, text)),
        None => {}
    }
}

#[derive(Debug)]
struct Stage {
    filter: Box<dyn Filter>,
    streams: Streams,
    exit: Option<i32>,
}

impl Stage {
    fn new(tokens: &[Token]) -> Result<Self, CommandOutput> {
        let (words, streams) = redirected(tokens)?;
        Ok(Self {
            filter: filters::parse(&texts(words))?,
            streams,
            exit: None,
        })
    }

    /// Filters a part of the input, and returns what goes into the next pipe.
    fn pass(&mut self, input: &str, is_last: bool, printed: &mut Vec<OutputLine>) -> String {
        let mut written = Written::default();
        let mut unread = input.split_inclusive('\n');
        let needs_more = unread.all(|line| self.filter.read(line, &mut written));
        if is_last || !needs_more {
            self.exit = Some(self.filter.finish(&mut written));
        }
        let mut pipe = String::new();
        send(&written.out, self.streams.out, &mut pipe, printed);
        send(&written.error, self.streams.error, &mut pipe, printed);
        pipe
    }
}

#[derive(Debug)]
struct Pipeline {
    source: Box<dyn Process>,
    streams: Streams,
    omits_line_end: bool,
    stages: Vec<Stage>,
}

impl Process for Pipeline {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let (said, mut exit) = self.source.poll_lines(context);
        if exit == Some(NOT_FOUND) {
            // Neither `2>/dev/null` nor a count of 0 lines may hide that the command does not exist here.
            return Some(CommandOutput {
                lines: said,
                exit: NOT_FOUND,
            });
        }
        let mut pipe = String::new();
        for line in said {
            let is_output = line.stream == StdStream::Stdout;
            let to = if is_output {
                self.streams.out
            } else {
                self.streams.error
            };
            send(&(line.text + "\n"), to, &mut pipe, printed);
        }
        if self.omits_line_end {
            pipe.pop();
        }
        let mut has_ended = exit.is_some();
        for stage in &mut self.stages {
            if stage.exit.is_none() {
                pipe = stage.pass(&pipe, exit.is_some(), printed);
            } else if !std::mem::take(&mut pipe).is_empty() && !has_ended {
                // As with SIGPIPE, a command ends when it next writes to a filter that has ended.
                self.source.close(context);
                has_ended = true;
            }
            exit = stage.exit;
        }
        printed.extend(lines(StdStream::Stdout, &pipe));
        if !has_ended {
            return None;
        }
        exit.map(CommandOutput::silent)
    }

    fn child(&self) -> Option<&dyn Process> {
        Some(&*self.source)
    }

    fn child_mut(&mut self) -> Option<&mut Box<dyn Process>> {
        Some(&mut self.source)
    }
}
