//! A console that runs one line to its end before it takes the next.
//!
//! `glassraft exec` and the test scripts use it. It owns the run, and advances virtual time by
//! as much as each command needs.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::stdio::{Files, OutputLine};
use glassraft_base::{Micros, NodeId};
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, NodeFrame, NodeState, Run};
use glassraft_world::{Setup, SetupError};

use super::entries::{EntryId, OutputLimits};
use super::shell::prompt::prompt_host;
use super::shell::script::{CommandReader, TextCommand};
use super::terminal::{Console, Place};
use super::wait_limit::Patience;

/// How long a new cluster may take to elect a leader, in µs.
const MAX_START_US: Micros = 60_000_000;

/// A run with a console, driven line by line.
pub struct BlockingConsole {
    run: Run,
    console: Console,
    /// The background jobs, each with the number of lines that were returned so far.
    jobs: BTreeMap<EntryId, usize>,
    reader: CommandReader,
    /// The host in the prompt of the command that is being read.
    host: Option<String>,
    first_failure: Option<String>,
    first_unmet: Option<String>,
}

impl BlockingConsole {
    /// Starts a cluster and waits until every node is part of it, for a minute at most: a member of
    /// etcd has applied the first entry of a leader then.
    ///
    /// # Errors
    /// The setup is invalid.
    pub fn new(setup: Setup, seed: u64) -> Result<Self, SetupError> {
        Ok(Self::when_ready(Run::new(setup, seed)?))
    }

    /// A console for a new run, which waits like [`Self::new`].
    #[must_use]
    pub fn when_ready(mut run: Run) -> Self {
        while !is_ready(run.frame()) && run.step_until(MAX_START_US).is_some() {}
        Self::with_run(run)
    }

    /// A console for an existing run.
    #[must_use]
    pub fn with_run(run: Run) -> Self {
        Self {
            reader: CommandReader::new(run.setup().system),
            run,
            console: Console::with_limits(OutputLimits::PROGRAM),
            jobs: BTreeMap::new(),
            host: None,
            first_failure: None,
            first_unmet: None,
        }
    }

    /// The run.
    #[must_use]
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The checks of the run.
    #[must_use]
    pub fn observer(&self) -> &RunObserver {
        self.console.observer()
    }

    /// The files that commands have written, such as snapshots.
    #[must_use]
    pub fn files(&self) -> &Files {
        self.console.files()
    }

    /// The files that commands can read.
    pub fn files_mut(&mut self) -> &mut Files {
        self.console.files_mut()
    }

    /// Whether the next line belongs to the last command.
    #[must_use]
    pub fn is_command_open(&self) -> bool {
        self.reader.is_open()
    }

    /// Runs a line and returns `$ LINE`, the output of its command and of all jobs, and
    /// `[exit N]`. Returns `None` if the command continues on the next line.
    pub fn run_line(&mut self, line: &str) -> Option<String> {
        self.run_line_with_status(line).map(|(text, _)| text)
    }

    /// Like [`Self::run_line`], but also returns the exit status.
    pub fn run_line_with_status(&mut self, line: &str) -> Option<(String, i32)> {
        if !self.reader.is_open() {
            self.host = prompt_host(self.run.setup().system, line);
        }
        let command = self.reader.read_line(line)?;
        Some(self.execute(&command))
    }

    /// The first line with a failure that no `||` has handled, even if it came before a `;` or in the background.
    #[must_use]
    pub fn first_failure(&self) -> Option<&str> {
        self.first_failure.as_deref()
    }

    /// The first line in which an `expect` has failed, without a `||` or a `retry` that has handled it.
    #[must_use]
    pub fn first_unmet_expectation(&self) -> Option<&str> {
        self.first_unmet.as_deref()
    }

    /// Ends the input. Returns the output of an incomplete command, and its exit status.
    pub fn finish_with_status(&mut self) -> Option<(String, i32)> {
        let commands = self.reader.finish();
        let results = commands.iter().map(|command| self.execute(command));
        results.reduce(|(before, _), (text, exit)| (before + &text, exit))
    }

    /// Like [`Self::finish_with_status`], but returns only the output.
    pub fn finish(&mut self) -> Option<String> {
        self.finish_with_status().map(|(text, _)| text)
    }

    fn execute(&mut self, command: &TextCommand) -> (String, i32) {
        let mut text = format!("$ {}\n", &command.text[..command.command_len]);
        let node = command.node_or(prompt_node(self.run.frame()));
        self.console
            .set_prompt_chosen(command.prompt_node().is_some());
        let place = Place {
            node,
            host: self.host.take(),
        };
        let id = self.console.submit_at(&mut self.run, place, &command.text);
        let entry = self.console.entry(id);
        let is_job = entry.is_some_and(|entry| entry.job.is_some());
        let exit = if is_job {
            self.jobs.insert(id, 0);
            0
        } else {
            self.wait_for(id, &mut text)
        };
        self.append_job_output(&mut text);
        let line = command.text.lines().next().unwrap_or_default();
        if !is_job && self.console.has_unmet_expectation(id) {
            self.first_unmet.get_or_insert_with(|| line.to_owned());
        }
        if exit != 0 || self.console.has_failed(id) {
            self.first_failure.get_or_insert_with(|| line.to_owned());
        }
        text.push_str(&format!("[exit {exit}]\n"));
        (text, exit)
    }

    /// Advances the run until a command has ended. Returns its exit status.
    fn wait_for(&mut self, id: EntryId, text: &mut String) -> i32 {
        let mut patience = Patience::new(&self.run);
        let mut returned = 0;
        loop {
            self.console.poll(&mut self.run);
            self.append_job_output(text);
            // `clear` removes its own entry.
            let Some(entry) = self.console.entry(id) else {
                return 0;
            };
            append(text, &entry.output[returned..]);
            returned = entry.output.len();
            if let Some(exit) = entry.exit {
                return exit;
            }
            let deadline = match patience.deadline(&self.run, &self.console) {
                Ok(deadline) => deadline,
                Err(output) => {
                    self.console.kill(&mut self.run, id, output);
                    continue;
                }
            };
            let next = self.console.next_deadline().unwrap_or(deadline);
            self.run.step_until(next.min(deadline));
        }
    }

    /// Appends what the background jobs have printed since the last call.
    fn append_job_output(&mut self, text: &mut String) {
        let console = &self.console;
        self.jobs.retain(|id, returned| {
            let Some(entry) = console.entry(*id) else {
                return false;
            };
            append(text, &entry.output[*returned..]);
            *returned = entry.output.len();
            if console.has_failed(*id) {
                self.first_failure.get_or_insert_with(|| entry.line.clone());
            }
            if !entry.is_running() && console.has_unmet_expectation(*id) {
                self.first_unmet.get_or_insert_with(|| entry.line.clone());
            }
            entry.is_running()
        });
    }
}

/// The node that a line without a prompt is typed at: the first that runs, or else that is paused.
///
/// # Panics
/// The cluster has no nodes.
#[must_use]
pub fn prompt_node(frame: &Frame) -> NodeId {
    let nodes = &frame.nodes;
    let running = nodes
        .iter()
        .find(|node| matches!(node.state, NodeState::Up(_)));
    running
        .or_else(|| nodes.iter().find(|node| node.role().is_some()))
        .or_else(|| nodes.first())
        .map(|node| node.node)
        .expect("a cluster has a node")
}

/// Whether there is a leader, and every node can serve clients.
fn is_ready(frame: &Frame) -> bool {
    let is_ready = |node: &Rc<NodeFrame>| match &node.contents {
        Some(contents) => contents.is_ready(),
        None => node.applied > 0,
    };
    frame.leader().is_some() && frame.nodes.iter().all(is_ready)
}

fn append(text: &mut String, lines: &[OutputLine]) {
    for line in lines {
        text.push_str(&line.text);
        text.push('\n');
    }
}
