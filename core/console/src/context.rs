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
use super::shell::signal::Signal;
use super::shell::variables::Variables;

/// The console around a command.
pub(crate) struct CommandContext<'a> {
    pub(crate) run: &'a mut Run,
    /// The node whose prompt the command was typed at.
    pub(crate) node: NodeId,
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
    /// The variables of the shell.
    pub(crate) variables: &'a mut Variables,
    /// The number of commands such as `etcdctl lock` inside which this one runs.
    pub(crate) depth: u32,
    /// Starts a command that another command runs.
    pub(crate) start_nested: fn(&mut CommandContext<'_>, &[String]) -> Box<dyn Process>,
}

impl CommandContext<'_> {
    /// The same context with another here-document.
    pub(crate) fn with_input<'b>(&'b mut self, input: Option<&'b str>) -> CommandContext<'b> {
        CommandContext {
            run: self.run,
            node: self.node,
            input,
            input_is_complete: self.input_is_complete,
            observer: self.observer,
            entries: self.entries,
            files: self.files,
            sessions: self.sessions,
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

    /// The time at which the command continues even if no event happens.
    fn next_deadline(&self) -> Option<Micros> {
        None
    }

    /// Whether the command ends if time passes and the user types nothing.
    fn ends_without_input(&self) -> bool {
        true
    }

    /// Whether the purpose of the command is to let time pass (`run`, `step`, `until`).
    fn advances_time(&self) -> bool {
        false
    }

    /// Whether the command waits for a line of standard input.
    fn reads_input(&self) -> bool {
        false
    }

    /// What the command shows while it waits for such a line.
    fn prompt(&self) -> &str {
        ""
    }

    /// Adds a line to standard input, or ends it.
    fn type_line(&mut self, _line: Option<&str>) {}

    /// Interrupts the command. Returns whether it continues, to clean up first.
    fn interrupt(&mut self) -> bool {
        false
    }

    /// Pauses the command, or lets it continue. The console does not poll it meanwhile.
    fn pause(&mut self, _context: &mut CommandContext<'_>, _pause: bool) {}

    /// Closes the command's streams before it is dropped.
    fn close(&mut self, _context: &mut CommandContext<'_>) {}

    /// Delivers a signal. Returns whether the command continues, to clean up first.
    fn signal(&mut self, context: &mut CommandContext<'_>, signal: Signal) -> bool {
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
