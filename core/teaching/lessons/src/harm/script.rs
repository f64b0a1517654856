//! A table and console lines, and what real nodes make of them.

use std::ops::Range;

use glassraft_base::Micros;
use glassraft_console::BlockingConsole;
use glassraft_logs::{Table, TableError};
use glassraft_raft::{RuleChanges, Settings};
use glassraft_run::check::RunObserver;
use glassraft_run::{Frame, Run};
use glassraft_share::TableStart;
use glassraft_world::orders::Setting;

/// A run of the paper's Raft in manual mode, step by step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Script {
    start: Table,
    steps: Vec<String>,
}

/// A script that nodes have played.
pub struct PlayedScript {
    console: BlockingConsole,
    start: Frame,
    steps: Vec<ScriptStep>,
}

/// A step that nodes have played.
#[derive(Clone, Debug)]
pub struct ScriptStep {
    /// The numbers of the step's events.
    pub events: Range<u64>,
    /// How long the step took.
    pub duration_us: Micros,
    /// What the step's lines printed.
    pub output: String,
    /// Whether all lines of the step succeeded.
    pub is_successful: bool,
    /// The cluster at the end of the step.
    pub frame: Frame,
}

impl Script {
    /// The seed with which scripts are shown.
    pub const SEED: u64 = 1;

    /// The last step of a script about progress or time: the nodes run by themselves, and a client tries to write.
    pub const WRITE: &'static str = "set manual off; retry 20 kv put shelf dune";

    /// Creates a script. Each step is one or more console lines, separated by `; `.
    #[must_use]
    pub fn new(start: Table, steps: Vec<String>) -> Self {
        Self { start, steps }
    }

    /// The table from which the nodes start.
    #[must_use]
    pub fn start(&self) -> &Table {
        &self.start
    }

    /// The steps, in their order.
    #[must_use]
    pub fn steps(&self) -> &[String] {
        &self.steps
    }

    /// The console lines of a step.
    pub fn lines(step: &str) -> impl Iterator<Item = &str> {
        step.split("; ")
    }

    /// Plays all steps on nodes with these changes. It goes on after a line that fails, because the same script must
    /// also run on correct nodes, where another one may lead.
    ///
    /// # Errors
    /// Nodes cannot start from the table.
    pub fn play(&self, changes: RuleChanges, seed: u64) -> Result<PlayedScript, TableError> {
        let settings = Settings::default()
            .with(Setting::Timers(false))
            .with(Setting::Sending(false))
            .with_broken(changes);
        let start = TableStart::new(self.start.clone(), seed).with_settings(settings);
        let run = start.run()?;
        let mut played = PlayedScript {
            start: run.frame().clone(),
            console: BlockingConsole::with_run(run),
            steps: Vec::new(),
        };
        for step in &self.steps {
            played.play(step);
        }
        Ok(played)
    }
}

impl PlayedScript {
    /// Plays a further step.
    pub fn play(&mut self, step: &str) {
        let first = self.run().trace().len();
        let began_at = self.run().now();
        let (output, statuses): (String, Vec<i32>) = Script::lines(step)
            .filter_map(|line| self.console.run_line_with_status(line))
            .unzip();
        let run = self.console.run();
        self.steps.push(ScriptStep {
            events: first..run.trace().len(),
            duration_us: run.now() - began_at,
            is_successful: statuses.iter().all(|status| *status == 0),
            output,
            frame: run.frame().clone(),
        });
    }

    /// The run at the end of the script.
    #[must_use]
    pub fn run(&self) -> &Run {
        self.console.run()
    }

    /// The checks of all events in the run.
    #[must_use]
    pub fn observer(&self) -> &RunObserver {
        self.console.observer()
    }

    /// The cluster before the first step.
    #[must_use]
    pub fn start(&self) -> &Frame {
        &self.start
    }

    /// The steps that were played, one for each step of the script.
    #[must_use]
    pub fn steps(&self) -> &[ScriptStep] {
        &self.steps
    }

    /// How long the last step took, such as [`Script::WRITE`]; `None` if it failed.
    #[must_use]
    pub fn success_after_us(&self) -> Option<Micros> {
        let last = self.steps.last()?;
        last.is_successful.then_some(last.duration_us)
    }
}
