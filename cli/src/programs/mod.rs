//! The programs of `--program`: a process for each node, which speaks Maelstrom's protocol.
//!
//! Whoever lets the run advance tells [`Programs`] its events, and so starts and ends the processes as their nodes
//! start and crash. What a process prints comes back through a [`Listener`], and becomes an action in the run.

mod cause;
mod channel;
mod command_line;
mod failure;
mod load;
mod names;
mod player;
mod process;
mod requests;
mod spin;
mod symptoms;
mod trials;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::SyncSender;

use glassraft_base::{Micros, NodeId};
use glassraft_lessons::lesson::FaultRecorder;
use glassraft_maelstrom::{HostNote, ReportShortener};
use glassraft_run::check::{RunObserver, to_explain};
use glassraft_run::soak::FaultPlan;
use glassraft_run::{NodeState, Run};
use glassraft_world::promises::{Promise, Verdict};
use glassraft_world::{Action, Event, EventKind, NodeEvent, Setup, Workload};
use tempfile::TempDir;

pub(crate) use channel::{Heard, Listener, ProgramCommand, Said};
pub(crate) use command_line::{no_lesson, quoted, word};
pub(crate) use failure::Failure;
pub(crate) use player::ProgramPlayer;
pub(crate) use process::Processes;
pub(crate) use trials::{RunReport, TRIES, Trials};

/// The programs on the nodes of one run.
pub(crate) struct Programs {
    command: ProgramCommand,
    listener: Listener,
    processes: Processes,
    /// The number of the process on each node, and where its input goes.
    running: BTreeMap<NodeId, (u64, SyncSender<Arc<str>>)>,
    reports: BTreeMap<NodeId, ReportShortener>,
    /// The promises that clients have seen broken.
    caught: BTreeSet<Promise>,
    /// Records the faults as they happen, because the trace drops its oldest events.
    faults: FaultRecorder,
    /// How many lines the programs have got.
    heard: u64,
    /// The test up to the first broken promise.
    broken: Option<(Promise, FaultPlan)>,
    /// Why a process could not be started.
    start_error: Option<io::Error>,
    /// The working directory of the programs, which is deleted after they have ended.
    folder: TempDir,
}

impl Drop for Programs {
    fn drop(&mut self) {
        self.end();
    }
}

impl Programs {
    /// The programs of a run that begins now, in an empty folder.
    ///
    /// # Errors
    /// That folder cannot be created.
    pub(crate) fn new(
        command: ProgramCommand,
        setup: &Setup,
        listener: Listener,
        processes: Processes,
    ) -> io::Result<Self> {
        Ok(Self {
            folder: tempfile::Builder::new().prefix("glassraft-").tempdir()?,
            command,
            listener,
            processes,
            running: BTreeMap::new(),
            reports: BTreeMap::new(),
            caught: BTreeSet::new(),
            faults: FaultRecorder::new(setup),
            heard: 0,
            broken: None,
            start_error: None,
        })
    }

    /// Each node that is running, with the number of its process.
    fn numbers(&self) -> Vec<(NodeId, u64)> {
        self.running
            .iter()
            .map(|(node, (number, _))| (*node, *number))
            .collect()
    }

    /// The working directory of the programs.
    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Ends all processes.
    pub(crate) fn end(&mut self) {
        for (number, _) in std::mem::take(&mut self.running).into_values() {
            self.processes.end(number);
        }
    }

    /// Starts, stops and informs the programs as an event demands.
    pub(crate) fn observe(&mut self, event: &Event) {
        self.faults.observe(event);
        match &event.kind {
            EventKind::Node { node, event } => self.follow(*node, event),
            EventKind::Acted { node, action } => match **action {
                Action::Pause { .. } => self.pause(*node, true),
                Action::Resume { .. } => self.pause(*node, false),
                _ => {}
            },
            _ => {}
        }
    }

    /// The actions that record what a process has done. The list is empty if its node has another process by now.
    pub(crate) fn actions(&mut self, heard: Heard) -> Vec<Action> {
        let Heard {
            node,
            process,
            said,
        } = heard;
        let running = self.running.get(&node);
        if running.is_none_or(|(number, _)| *number != process) {
            return Vec::new();
        }
        let output = |line, is_error| Action::Output {
            node,
            line,
            is_error,
        };
        match said {
            Said::Line {
                text,
                is_error: false,
            } if self.command.counts_from_zero => {
                vec![output(names::from_program(&text), false)]
            }
            Said::Line { text, is_error } => {
                let reports = self.reports.entry(node).or_default();
                let shorter = is_error.then(|| reports.shorten(&text)).flatten();
                vec![output(shorter.unwrap_or(text), is_error)]
            }
            Said::Ended(status) => vec![
                output(HostNote::Ended(&status).to_string(), true),
                Action::Crash { node },
            ],
        }
    }

    /// The actions after clients have seen a promise broken: the run pauses, so that the mistake is not buried under
    /// what follows. `resume all` continues it.
    pub(crate) fn judge(&mut self, observer: &RunObserver, run: &Run) -> Vec<Action> {
        let caught = &self.caught;
        let mut verdicts = observer.verdicts();
        let told = verdicts.find_map(|(promise, verdict)| match verdict {
            Verdict::Violated { at, evidence, .. } => {
                let is_new = promise.is_about_answers() && !caught.contains(&promise);
                is_new.then_some((promise, *at, evidence))
            }
            Verdict::Held => None,
        });
        self.caught.extend(told.map(|(promise, ..)| promise));
        // The test is about the promise that the app explains.
        if let Some((promise, at)) = to_explain(observer)
            && self
                .broken
                .as_ref()
                .is_none_or(|(known, _)| *known != promise)
        {
            let end = run.trace().get(at).map_or(run.now(), |event| event.at);
            let title = format!("{} is violated", promise.name());
            self.broken = Some((promise, self.faults.clone().plan(title, end)));
        }
        let Some((promise, _, evidence)) = told else {
            return Vec::new();
        };
        let what = match promise {
            Promise::Linearizability => {
                "the responses that the clients received are not linearizable"
            }
            _ => evidence,
        };
        eprintln!(
            "glassraft: {what}. The programs have been paused; type `resume all' in the console to continue"
        );
        let workload = Workload::default();
        let nodes = run
            .frame()
            .nodes
            .iter()
            .filter(|node| matches!(node.state, NodeState::Up(_)));
        let pause = nodes.map(|node| Action::Pause { node: node.node });
        pause.chain([Action::Workload { workload }]).collect()
    }

    /// The run as a test: up to its first broken promise, or up to now.
    pub(crate) fn test(&self, now: Micros) -> FaultPlan {
        let so_far = || self.faults.clone().plan("A run".to_owned(), now);
        let broken = self.broken.as_ref().map(|(_, plan)| plan.clone());
        FaultPlan {
            counts_from_zero: self.command.counts_from_zero,
            ..broken.unwrap_or_else(so_far)
        }
    }

    fn follow(&mut self, node: NodeId, event: &NodeEvent) {
        match event {
            NodeEvent::Started { .. } => {
                self.reports.remove(&node);
                if let Err(error) = self.start(node) {
                    let line = &self.command.line;
                    eprintln!("glassraft: cannot start the program on {node}: {line}: {error}");
                    self.start_error = Some(error);
                }
            }
            NodeEvent::Crashed(_) => {
                if let Some((number, _)) = self.running.remove(&node) {
                    self.processes.end(number);
                }
            }
            NodeEvent::Heard(line) => {
                if let Some((_, input)) = self.running.get(&node) {
                    self.heard += 1;
                    let shifted = self
                        .command
                        .counts_from_zero
                        .then(|| names::to_program(line, self.heard));
                    // A program that reads nothing loses lines, as a network does.
                    let _was_taken = input.try_send(shifted.as_deref().unwrap_or(line).into());
                }
            }
            _ => {}
        }
    }

    fn start(&mut self, node: NodeId) -> io::Result<()> {
        let started =
            self.processes
                .start(&self.command, self.folder.path(), node, &self.listener)?;
        self.running.insert(node, started);
        Ok(())
    }

    /// Stops the processes of a node, or lets them continue.
    fn pause(&self, node: NodeId, is_paused: bool) {
        if let Some((number, _)) = self.running.get(&node) {
            self.processes.pause(*number, is_paused);
        }
    }
}
