//! How commands run: the interface of a command that waits, and the context it runs in.
//!
//! Some commands run others: `timeout 2 COMMAND`, `etcdctl lock NAME COMMAND`. To them the
//! other command is a [`Process`]. `etcdctl` starts it through [`CommandContext::start_nested`],
//! because its modules lie below the shell, which knows every command.

use std::collections::BTreeMap;
use std::fmt;

use glassraft_base::stdio::{CommandOutput, Files, OutputLine};
use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_run::Run;
use glassraft_run::check::RunObserver;

use super::entries::{Entries, EntryId};
use super::failed_endpoints::FailedEndpoints;
use super::shell::signal::Signal;
use super::shell::variables::Variables;
use super::unmet::UnmetMark;

/// How many commands may run inside each other: `sudo sh -c 'etcdctl lock a …'`.
pub(crate) const MAX_NESTED: u32 = 32;

/// What a running command asks of the console, which polls it again afterwards.
#[derive(Debug)]
pub(crate) enum Request {
    /// One command of a line has ended. The next one must see its effects on jobs and checks, as on a line of its own.
    Continue,
    /// A command has failed before a `;`, so the status of the line will not show it.
    NoteFailure,
    /// An `expect` has failed.
    NoteUnmet,
    /// The failures of `expect` since this mark have been handled.
    Forgive(UnmetMark),
    /// A note from the console itself, which no pipe receives.
    Print(Vec<OutputLine>),
    Clear,
    Signal(Vec<EntryId>, Signal),
}

/// The console around a command.
pub(crate) struct CommandContext<'a> {
    pub(crate) run: &'a mut Run,
    /// The node whose prompt the command was typed at.
    pub(crate) node: NodeId,
    /// Whether the command runs in the container of its node.
    pub(crate) is_in_container: bool,
    /// Whether a filter or a substitution reads the command's output.
    pub(crate) is_piped: bool,
    pub(crate) requests: &'a mut Vec<Request>,
    /// Whether the user has chosen `node`. If not, it is merely the first one that runs.
    pub(crate) is_prompt_chosen: bool,
    /// Whether `why` must not answer questions, because that would give something away.
    pub(crate) withholds_answers: bool,
    /// The host in a pasted prompt such as `root@oak:~#`.
    pub(crate) host: Option<String>,
    /// The here-document of the line.
    pub(crate) input: Option<&'a str>,
    /// Whether standard input ends with `input`. If not, the user can type more.
    pub(crate) input_is_complete: bool,
    /// The checks of the run.
    pub(crate) observer: &'a RunObserver,
    /// The typed lines, among them the background jobs.
    pub(crate) entries: &'a Entries,
    pub(crate) files: &'a mut Files,
    /// The client program that takes lines without a known command, by node.
    pub(crate) sessions: &'a mut BTreeMap<NodeId, RequestId>,
    pub(crate) failed_endpoints: &'a mut FailedEndpoints,
    pub(crate) variables: &'a mut Variables,
    /// The number of commands such as `etcdctl lock` inside which this one runs.
    pub(crate) depth: u32,
    /// Starts a command that another command runs.
    pub(crate) start_nested: fn(&mut CommandContext<'_>, &[String]) -> Box<dyn Process>,
}

impl CommandContext<'_> {
    /// The machine whose files and service the command means. It stays the same when its node stops.
    pub(crate) fn machine(&self) -> NodeId {
        if self.is_prompt_chosen || self.is_in_container {
            return self.node;
        }
        NodeId::new(1).unwrap_or(self.node)
    }

    /// A copy of this context with another here-document.
    pub(crate) fn with_input<'b>(&'b mut self, input: Option<&'b str>) -> CommandContext<'b> {
        CommandContext {
            run: self.run,
            node: self.node,
            is_in_container: self.is_in_container,
            is_piped: self.is_piped,
            requests: self.requests,
            is_prompt_chosen: self.is_prompt_chosen,
            withholds_answers: self.withholds_answers,
            host: self.host.clone(),
            input,
            input_is_complete: self.input_is_complete,
            observer: self.observer,
            entries: self.entries,
            files: self.files,
            sessions: self.sessions,
            failed_endpoints: self.failed_endpoints,
            variables: self.variables,
            depth: self.depth,
            start_nested: self.start_nested,
        }
    }
}

/// The result of starting a command.
#[derive(Debug)]
pub(crate) enum Started {
    /// The command has already ended.
    Ended(CommandOutput),
    /// The command waits for something.
    Waiting(Box<dyn Process>),
    /// `clear`: the console forgets what was printed.
    Clear,
    /// `kill %JOB`: the console sends a signal to these commands.
    Signal(Vec<EntryId>, Signal),
}

impl Started {
    pub(crate) fn waiting(process: impl Process + 'static) -> Self {
        Self::Waiting(Box::new(process))
    }

    /// The command as a part of another.
    pub(crate) fn into_process(self, context: &mut CommandContext<'_>) -> Box<dyn Process> {
        context.requests.push(match self {
            Self::Ended(output) => return Box::new(output),
            Self::Waiting(process) => return process,
            Self::Clear => Request::Clear,
            Self::Signal(jobs, signal) => Request::Signal(jobs, signal),
        });
        Box::new(CommandOutput::default())
    }
}

/// A command that waits. It never blocks: the console polls it after every step of the world.
pub(crate) trait Process: fmt::Debug {
    /// Continues the command as far as possible. Returns its last output once it has ended,
    /// and appends earlier output to `printed`.
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput>;

    /// Like `poll`, but returns all new lines, and the exit status once there is one.
    fn poll_lines(&mut self, context: &mut CommandContext<'_>) -> (Vec<OutputLine>, Option<i32>) {
        let mut lines = Vec::new();
        let exit = self.poll(context, &mut lines).map(|output| {
            lines.extend(output.lines);
            output.exit
        });
        (lines, exit)
    }

    /// The command that this one is running, to which the following methods defer.
    fn child(&self) -> Option<&dyn Process> {
        None
    }

    fn child_mut(&mut self) -> Option<&mut Box<dyn Process>> {
        None
    }

    /// The time at which the command continues even if no event happens.
    fn next_deadline(&self) -> Option<Micros> {
        self.child()?.next_deadline()
    }

    /// Whether the command ends if time passes and the user types nothing.
    fn ends_without_input(&self) -> bool {
        self.child().is_none_or(Process::ends_without_input)
    }

    /// Whether the purpose of the command is to let time pass (`run`, `step`, `until`).
    fn advances_time(&self) -> bool {
        self.child().is_some_and(Process::advances_time)
    }

    /// Whether the command waits for a line of standard input.
    fn reads_input(&self) -> bool {
        self.child().is_some_and(Process::reads_input)
    }

    /// The prompt that the command shows while it waits for a line of standard input.
    fn prompt(&self) -> &str {
        self.child().map_or("", Process::prompt)
    }

    /// Adds a line to standard input, or ends it.
    fn type_line(&mut self, line: Option<&str>) {
        if let Some(child) = self.child_mut() {
            child.type_line(line);
        }
    }

    /// Interrupts the command. Returns whether it continues, to clean up first.
    fn interrupt(&mut self) -> bool {
        false
    }

    /// Pauses the command, or lets it continue. The console does not poll it meanwhile.
    fn pause(&mut self, context: &mut CommandContext<'_>, pause: bool) {
        if let Some(child) = self.child_mut() {
            child.pause(context, pause);
        }
    }

    /// Closes the command's streams before it is dropped.
    fn close(&mut self, context: &mut CommandContext<'_>) {
        if let Some(child) = self.child_mut() {
            child.close(context);
        }
    }

    /// Delivers a signal. Returns whether the command continues, to clean up first.
    fn signal(&mut self, context: &mut CommandContext<'_>, signal: Signal) -> bool {
        if let Some(child) = self.child_mut() {
            return child.signal(context, signal);
        }
        let continues = signal != Signal::Kill && self.interrupt();
        if !continues {
            self.close(context);
        }
        continues
    }
}

/// A nested command that ended as soon as it started.
impl Process for CommandOutput {
    fn poll(
        &mut self,
        _: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        Some(std::mem::take(self))
    }
}
