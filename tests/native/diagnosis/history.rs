//! The shortest run of a changed rule, from empty disks on.
//!
//! Such a run starts from a table, but a trace has to show how the nodes got there. So correct nodes first play the
//! history behind the table's "yes", and only then does the rule change.
//!
//! A script ends as soon as the harm is done, even if a new leader has not yet sent anything. A lab would go on, so in
//! one more step each leader replicates an entry.

use std::ops::Range;

use glassraft_base::Role;
use glassraft_console::BlockingConsole;
use glassraft_lessons::harm::{ChangeVerdict, Script};
use glassraft_lessons::lesson::{Beat, ExampleScript};
use glassraft_logs::{Answers, Possibility, Table};
use glassraft_run::Run;
use glassraft_world::orders::{Order, RuleChange, Setting};
use glassraft_world::{EventId, Setup, SystemKind};

/// A script that nodes have played after the history of its table.
pub(crate) struct Played {
    console: BlockingConsole,
    /// The events of each step of the script, and of the one after it.
    steps: Vec<Range<u64>>,
    /// Whether the script itself has violated the property of the change's verdict.
    pub(crate) has_done_harm: bool,
}

impl Played {
    /// A script with a change in force.
    pub(crate) fn with(script: &Script, change: RuleChange) -> Self {
        Self::new(script, change, &format!("set break {change}"))
    }

    /// A script with the correct rule in place of a change. An order without effect replaces the switch, so the events have the same
    /// numbers until the change acts.
    pub(crate) fn without(script: &Script, change: RuleChange) -> Self {
        Self::new(script, change, "set no-op off")
    }

    fn new(script: &Script, change: RuleChange, switch: &str) -> Self {
        let mut console = BlockingConsole::with_run(empty_cluster(script.start()));
        let lines = history(&start_of(script)) + switch;
        for line in lines.lines() {
            let (output, status) = console.run_line_with_status(line).unwrap_or_default();
            assert_eq!(status, 0, "{change}: {line}: {output}");
        }
        let mut played = Self {
            console,
            steps: Vec::new(),
            has_done_harm: false,
        };
        for step in script.steps() {
            // The console does not wait for the reply to a hand-made request.
            let wait = if is_hand_made(step) {
                "; run 200ms"
            } else {
                ""
            };
            played.play(&format!("{step}{wait}"));
        }
        if let ChangeVerdict::Safety(promise) = ChangeVerdict::of(change) {
            played.has_done_harm = !played.console.observer().verdict(promise).is_held();
        }
        played.play(&sequel(played.run()));
        played
    }

    fn play(&mut self, step: &str) {
        let first = self.run().trace().len();
        for line in Script::lines(step) {
            // With the correct rule another node may lead, so a line may fail.
            self.console.run_line(line);
        }
        self.steps.push(first..self.run().trace().len());
    }

    pub(crate) fn run(&self) -> &Run {
        self.console.run()
    }

    /// The number of the step in which an event has happened, from 1; `None` for an event of the history.
    pub(crate) fn step_of(&self, event: EventId) -> Option<usize> {
        let place = self.steps.iter().position(|it| it.contains(&event.0))?;
        Some(place + 1)
    }
}

fn empty_cluster(table: &Table) -> Run {
    let setup = Setup {
        nodes: table.nodes().last().expect("a table has rows").number(),
        ..Setup::of_system(SystemKind::Raft)
    };
    let mut run = Run::new(setup, Script::SEED).expect("the setup is valid");
    for setting in [Setting::Timers(false), Setting::Sending(false)] {
        run.act(Order::Set(setting).action()).expect("it is valid");
    }
    run
}

fn is_hand_made(step: &str) -> bool {
    step.starts_with("hand ")
}

/// The table of a script. Its hand-made requests are late ones of n1 in term 1, so n1 has to lead that term.
fn start_of(script: &Script) -> Table {
    let table = script.start();
    if !script.steps().iter().any(|step| is_hand_made(step)) {
        return table.clone();
    }
    let text = format!("{table}; n1 leads term 1");
    text.parse().expect("the table is still valid")
}

/// The step in which each leader appends an entry and sends it to all others.
fn sequel(run: &Run) -> String {
    let nodes = &run.frame().nodes;
    let mut step = String::new();
    for leader in nodes.iter().filter(|own| own.role() == Some(Role::Leader)) {
        step += &format!("propose {}; ", leader.node);
        for other in nodes.iter().filter(|own| own.node != leader.node) {
            step += &format!("replicate {} > {}; ", leader.node, other.node);
        }
    }
    step + "run 200ms"
}

/// The console lines that lead to a table.
fn history(table: &Table) -> String {
    let answers = Answers::of(table);
    let Possibility::Yes(history) = answers.possible() else {
        panic!("Raft cannot reach {table}");
    };
    let story = ExampleScript::of(history.example());
    story.beats().iter().map(Beat::lines).collect()
}
