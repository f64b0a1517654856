//! The lines typed at a console, with their output.

use std::borrow::Cow;
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use glassraft_base::stdio::{
    CommandOutput, MAX_LINE_BYTES, OutputLine, StdStream, displayed, truncate,
};
use glassraft_base::{NodeId, invariant};

use crate::unmet::Unmet;

/// The maximum number of entries that are kept. The oldest finished entry is dropped first.
pub(super) const MAX_ENTRIES: usize = 200;

/// The number of a typed line, counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EntryId(pub u64);

/// How much output of one command is kept. Omitted lines are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutputLimits {
    /// The maximum number of lines.
    pub max_lines: usize,
    /// The maximum number of characters in a line.
    pub max_chars: usize,
}

impl OutputLimits {
    /// Limits that are high enough for a program that reads the output.
    pub const PROGRAM: Self = Self {
        max_lines: 1_000_000,
        max_chars: MAX_LINE_BYTES,
    };
}

impl Default for OutputLimits {
    /// Limits that are high enough for a user who reads the output.
    fn default() -> Self {
        Self {
            max_lines: 1_000,
            max_chars: 10_000,
        }
    }
}

/// A typed line with the output and the exit status of its command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConsoleEntry {
    /// The number of the line.
    pub id: EntryId,
    /// The node whose prompt the line was typed at.
    pub node: NodeId,
    /// The line, shortened if it is very long.
    pub line: String,
    /// The job number, from 1, if the line ended with `&`.
    pub job: Option<u32>,
    /// The output so far.
    pub output: Vec<OutputLine>,
    /// How many lines of output were not kept.
    pub omitted_lines: usize,
    /// The exit status; `None` while the command runs.
    pub exit: Option<i32>,
    /// Whether `kill -STOP` has paused the command.
    #[serde(default)]
    pub is_paused: bool,
}

impl ConsoleEntry {
    pub(crate) fn is_running(&self) -> bool {
        self.exit.is_none()
    }

    /// The entry with as much output as a user reads.
    #[must_use]
    pub fn for_user(&self) -> Cow<'_, Self> {
        let limits = OutputLimits::default();
        let mut lines = self.output.iter();
        if self.output.len() <= limits.max_lines
            && lines.all(|line| line.text.len() <= limits.max_chars)
        {
            return Cow::Borrowed(self);
        }
        let kept = self.output.len().min(limits.max_lines);
        let mut entry = Self {
            line: self.line.clone(),
            output: Vec::new(),
            omitted_lines: self.omitted_lines + self.output.len() - kept,
            ..*self
        };
        entry.print(self.output[..kept].iter().cloned(), limits);
        if !entry.is_running() {
            entry.tell_omitted();
        }
        Cow::Owned(entry)
    }

    /// Appends lines to the output, within limits.
    fn print(&mut self, lines: impl IntoIterator<Item = OutputLine>, limits: OutputLimits) {
        for mut line in lines {
            if self.output.len() == limits.max_lines {
                self.omitted_lines += 1;
                continue;
            }
            if line.text.len() > limits.max_chars {
                line.text = truncate(&line.text, limits.max_chars);
            }
            self.output.push(line);
        }
    }

    /// Ends the output with the number of omitted lines.
    fn tell_omitted(&mut self) {
        if self.omitted_lines > 0 {
            let omitted = self.omitted_lines;
            let kept = self.output.len();
            self.output.push(OutputLine::new(
                StdStream::Stderr,
                format!("… {omitted} more lines; the console keeps only {kept}"),
            ));
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Entries {
    /// The entries, in ascending order of [`ConsoleEntry::id`].
    entries: VecDeque<Rc<ConsoleEntry>>,
    /// The entries with a failure that no `||` has handled.
    failed: BTreeSet<EntryId>,
    next_id: u64,
    /// How many jobs were started so far.
    jobs: u32,
    limits: OutputLimits,
    pub(crate) unmet: Unmet,
}

impl Entries {
    pub(crate) fn with_limits(limits: OutputLimits) -> Self {
        Self {
            limits,
            ..Self::default()
        }
    }

    /// All entries, oldest first.
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Rc<ConsoleEntry>> {
        self.entries.iter()
    }

    /// The entries that ended with `&`, oldest first, each with its job number.
    pub(crate) fn jobs(&self) -> impl DoubleEndedIterator<Item = (u32, &ConsoleEntry)> {
        let jobs = self.entries.iter();
        jobs.filter_map(|entry| Some((entry.job?, &**entry)))
    }

    /// `$?`: the exit status of the last line that has a command and has ended, or 0 if it started a job.
    pub(crate) fn last_status(&self) -> i32 {
        let has_command = |line: &str| line.trim_start().starts_with(|first| first != '#');
        let earlier = self.entries.iter().rev().skip(1);
        let mut commands = earlier.filter(|entry| has_command(&entry.line));
        commands
            .find_map(|entry| entry.job.map(|_| 0).or(entry.exit))
            .unwrap_or(0)
    }

    pub(crate) fn get(&self, id: EntryId) -> Option<&Rc<ConsoleEntry>> {
        let index = self.entries.binary_search_by_key(&id, |entry| entry.id);
        self.entries.get(index.ok()?)
    }

    fn get_mut(&mut self, id: EntryId) -> Option<&mut ConsoleEntry> {
        let index = self.entries.binary_search_by_key(&id, |entry| entry.id);
        self.entries.get_mut(index.ok()?).map(Rc::make_mut)
    }

    /// Adds a typed line whose command is about to start.
    pub(crate) fn add(&mut self, node: NodeId, line: &str) -> EntryId {
        if self.entries.len() >= MAX_ENTRIES
            && let Some(oldest) = self.entries.iter().position(|entry| !entry.is_running())
        {
            self.entries.remove(oldest);
        }
        let id = EntryId(self.next_id);
        self.next_id += 1;
        self.entries.push_back(Rc::new(ConsoleEntry {
            id,
            node,
            line: displayed(line.lines().next().unwrap_or_default()),
            job: None,
            output: Vec::new(),
            omitted_lines: 0,
            exit: None,
            is_paused: false,
        }));
        invariant!(self.entries.iter().is_sorted_by(|a, b| a.id < b.id));
        id
    }

    /// Gives an entry the next job number.
    pub(crate) fn make_job(&mut self, id: EntryId) {
        self.jobs = self.jobs.saturating_add(1);
        let job = self.jobs;
        if let Some(entry) = self.get_mut(id) {
            entry.job = Some(job);
        }
    }

    /// Notes that a command of an entry has failed, and forgets the failures of entries that have been dropped.
    pub(crate) fn note_failure(&mut self, id: EntryId) {
        let is_kept = |failed: &EntryId| {
            self.entries
                .binary_search_by_key(failed, |entry| entry.id)
                .is_ok()
        };
        self.failed.retain(is_kept);
        self.failed.insert(id);
    }

    /// Notes that an `expect` of an entry has failed.
    pub(crate) fn note_unmet(&mut self, id: EntryId) {
        let entries = &self.entries;
        self.unmet.retain(|known| {
            entries
                .binary_search_by_key(&known, |entry| entry.id.0)
                .is_ok()
        });
        self.unmet.add(id.0);
    }

    pub(crate) fn has_failed(&self, id: EntryId) -> bool {
        self.failed.contains(&id)
    }

    /// Notes whether the command of an entry is paused.
    pub(crate) fn pause(&mut self, id: EntryId, pause: bool) {
        if let Some(entry) = self.get_mut(id) {
            entry.is_paused = pause;
        }
    }

    /// Appends lines to the output of an entry, within the limits.
    pub(crate) fn print(&mut self, id: EntryId, lines: Vec<OutputLine>) {
        let limits = self.limits;
        if lines.is_empty() {
            return;
        }
        if let Some(entry) = self.get_mut(id) {
            entry.print(lines, limits);
        }
    }

    /// Records the last output and the exit status of a command.
    pub(crate) fn finish(&mut self, id: EntryId, output: CommandOutput) {
        self.print(id, output.lines);
        let Some(entry) = self.get_mut(id) else {
            return;
        };
        entry.exit = Some(output.exit);
        entry.tell_omitted();
    }

    /// Removes `cleared`, the entry of the command `clear`, and all finished entries.
    pub(crate) fn clear(&mut self, cleared: Option<EntryId>) {
        self.entries
            .retain(|entry| entry.is_running() && Some(entry.id) != cleared);
    }
}
