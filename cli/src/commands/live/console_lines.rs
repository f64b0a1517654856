//! Console commands of a caller, and their output.

use std::collections::{BTreeMap, VecDeque};

use glassraft_base::NodeId;
use glassraft_base::stdio::OutputLine;
use glassraft_console::{Console, EntryId};
use tokio::sync::oneshot;

/// The output of console commands, and the exit status of the last.
#[derive(Clone, Debug, Default)]
pub(super) struct LineResult {
    pub(super) output: String,
    pub(super) exit: i32,
    /// Whether any of the commands has failed.
    pub(super) has_failed: bool,
}

impl LineResult {
    /// Adds the output of a command that has ended.
    pub(super) fn add(&mut self, output: &str, exit: i32) {
        self.output.push_str(output);
        self.exit = exit;
        self.has_failed |= exit != 0;
    }
}

/// The commands of a caller, which run one after the other.
pub(super) struct Lines {
    pub(super) running: EntryId,
    /// Whether an `expect` has failed, so that the commands fail whatever follows it.
    has_unmet_expectation: bool,
    /// The background jobs that the commands have started, each with the number of its lines that were added to the output.
    jobs: BTreeMap<EntryId, usize>,
    /// The commands that have not started yet, each with the node of its prompt, if it has one.
    pub(super) waiting: VecDeque<(Option<NodeId>, String)>,
    pub(super) result: LineResult,
    pub(super) reply: oneshot::Sender<LineResult>,
}

impl Lines {
    pub(super) fn new(
        waiting: VecDeque<(Option<NodeId>, String)>,
        reply: oneshot::Sender<LineResult>,
    ) -> Self {
        Self {
            running: EntryId(u64::MAX),
            has_unmet_expectation: false,
            jobs: BTreeMap::new(),
            waiting,
            result: LineResult::default(),
            reply,
        }
    }

    /// Adds the output of the command that has ended, and what jobs have printed meanwhile. The console may have dropped
    /// some of it.
    pub(super) fn add_output(&mut self, console: &Console) {
        let ended = console.entry(self.running);
        if ended.is_some_and(|entry| entry.job.is_some()) {
            self.jobs.insert(self.running, 0);
        } else {
            let lines = ended.iter().flat_map(|entry| &entry.output);
            self.result.output.extend(lines.flat_map(text));
        }
        // As in a shell, a job that goes on has the status 0.
        let exit = ended.and_then(|entry| entry.exit);
        let is_unmet = |id: &EntryId| {
            console.entry(*id).is_some_and(|entry| entry.exit.is_some())
                && console.has_unmet_expectation(*id)
        };
        self.has_unmet_expectation |= self.jobs.keys().chain([&self.running]).any(is_unmet);
        let failure = exit.filter(|status| *status != 0);
        self.result
            .add("", failure.unwrap_or(self.has_unmet_expectation.into()));
        self.result.has_failed |= console.has_failed(self.running);
        for (job, added) in &mut self.jobs {
            let output = console.entry(*job).map_or(&[][..], |entry| &entry.output);
            let lines = output.iter().skip(*added);
            self.result.output.extend(lines.flat_map(text));
            *added = output.len();
        }
    }
}

fn text(line: &OutputLine) -> [&str; 2] {
    [&line.text, "\n"]
}
