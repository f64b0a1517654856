//! What the app receives: the run log or the reports of real members, and the lines of the console.
//!
//! The thread of the cluster publishes them. Each browser tab reads at its own pace, so a late or slow tab
//! delays no other.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::File;
use std::io::Write as _;
use std::rc::Rc;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use glassraft_base::Micros;
use glassraft_console::{Console, ConsoleEntry, EntryId, OutputLimits};
use glassraft_explanation::narration::recent_keys;
use glassraft_run::{Catalogs, Checkpoint, ClusterReport, Overview, Run, report_text};
use glassraft_share::PackedLog;
use glassraft_share::run_log::{self, Mark};
use serde_json::json;
use tokio::sync::watch;

/// The time between two marks.
const MARK_INTERVAL_US: Micros = 50_000;

/// The time between two checkpoints.
const CHECKPOINT_INTERVAL_US: Micros = 1_000_000;

/// How many keys a tab shows while it replays the run.
const OVERVIEW_KEYS: usize = 8;

/// The maximum number of lines typed at a real cluster that are kept.
const MAX_ENTRIES: u64 = 200;

/// The approximate number of bytes that a tab of the app gets at once.
const MAX_READ_BYTES: usize = 1 << 20;

#[derive(Debug, Default)]
struct State {
    log: PackedLog,
    mark: String,
    /// The entries that the console still has, each with the version at which it changed.
    entries: BTreeMap<EntryId, (u64, String)>,
    /// The catalogs of a real cluster or the overview of a simulated one, with the version at which they changed.
    catalogs: (u64, String),
    version: u64,
    /// The console has forgotten the entries before this one.
    first_entry: u64,
}

impl State {
    fn show_entry(&mut self, entry: &ConsoleEntry) {
        self.version += 1;
        let line = json!({ "entry": entry.for_user() }).to_string() + "\n";
        self.entries.insert(entry.id, (self.version, line));
    }

    fn show_catalogs(&mut self, line: String) {
        self.version += 1;
        self.catalogs = (self.version, line);
    }

    fn keep_entries(&mut self, is_kept: impl Fn(EntryId) -> bool) {
        let next = self.entries.last_key_value().map_or(0, |(id, _)| id.0 + 1);
        self.entries.retain(|id, _| is_kept(*id));
        let first = self.entries.first_key_value().map_or(next, |(id, _)| id.0);
        self.first_entry = self.first_entry.max(first);
    }
}

fn start(lines: &str) -> (Arc<Mutex<State>>, watch::Sender<()>, Feed) {
    let mut state = State::default();
    state.log.push(lines);
    let state = Arc::new(Mutex::new(state));
    let (sender, changes) = watch::channel(());
    let feed = Feed {
        state: Arc::clone(&state),
        changes,
    };
    (state, sender, feed)
}

/// The texts for all tabs of the app.
#[derive(Clone, Debug)]
pub(super) struct Feed {
    state: Arc<Mutex<State>>,
    changes: watch::Receiver<()>,
}

/// How much of the feed a tab of the app has read.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Position {
    /// The number of bytes of the log that were read.
    log: u64,
    version: u64,
    first_entry: u64,
}

impl Feed {
    /// Notifies of new texts.
    pub(super) fn changes(&self) -> watch::Receiver<()> {
        self.changes.clone()
    }

    /// Whether a tab of the app can read more of the log at once.
    pub(super) fn has_more(&self, position: Position) -> bool {
        position.log < lock(&self.state).log.len()
    }

    /// The next lines for a tab of the app; empty if there are none.
    pub(super) fn read(&self, position: &mut Position, with_console: bool) -> String {
        let mut text = String::new();
        let mut state = lock(&self.state);
        while text.len() < MAX_READ_BYTES
            && let Some(piece) = state.log.piece_from(position.log)
        {
            // The thread of the cluster does not wait until the lines are unpacked.
            drop(state);
            let lines = piece.text();
            position.log += lines.len() as u64;
            text.push_str(&lines);
            state = lock(&self.state);
        }
        if position.log == state.log.len() {
            text.push_str(&state.mark);
        }
        if state.first_entry > position.first_entry {
            position.first_entry = state.first_entry;
            let _infallible = writeln!(text, "entries from {}", state.first_entry);
        }
        let mut texts = Vec::new();
        if with_console {
            texts.extend(state.entries.values());
        }
        texts.push(&state.catalogs);
        for (version, entry) in texts {
            if *version > position.version {
                text.push_str(entry);
            }
        }
        position.version = state.version;
        text
    }
}

/// Locks the state. Nothing panics while it holds the lock.
fn lock(state: &Mutex<State>) -> MutexGuard<'_, State> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Updates a [`Feed`] with the latest state of a real cluster, which has no run log.
#[derive(Debug)]
pub(super) struct Board {
    state: Arc<Mutex<State>>,
    changes: watch::Sender<()>,
}

impl Board {
    /// Starts a feed with this line.
    pub(super) fn new(first_line: &str) -> (Self, Feed) {
        let (state, changes, feed) = start(first_line);
        (Self { state, changes }, feed)
    }

    pub(super) fn show_members(&self, report: &ClusterReport) {
        lock(&self.state).mark = format!("members {}\n", report_text(report));
        let _no_page = self.changes.send(());
    }

    pub(super) fn show_catalogs(&self, catalogs: &Catalogs) {
        let line = format!("catalogs {}\n", report_text(catalogs));
        lock(&self.state).show_catalogs(line);
        let _no_page = self.changes.send(());
    }

    pub(super) fn show_entry(&self, entry: &ConsoleEntry) {
        let mut state = lock(&self.state);
        state.show_entry(entry);
        state.keep_entries(|id| id.0 + MAX_ENTRIES > entry.id.0);
        drop(state);
        let _no_page = self.changes.send(());
    }
}

/// Adds to a [`Feed`] what is new in a run.
#[derive(Debug)]
pub(super) struct Publisher {
    state: Arc<Mutex<State>>,
    changes: watch::Sender<()>,
    /// The file that holds the run log, too.
    file: Option<File>,
    /// Whether the log has lines of which the app has not been notified.
    has_new_lines: bool,
    marked_at: Micros,
    checked_at: Micros,
    /// The entries of the console: how many lines they have printed, and their exit statuses.
    entries: BTreeMap<EntryId, (usize, Option<i32>)>,
}

impl Publisher {
    /// Starts a feed with the log of a run so far, which `file` has already.
    pub(super) fn new(log: &str, file: Option<File>) -> (Self, Feed) {
        let (state, changes, feed) = start(log);
        let publisher = Self {
            state,
            changes,
            file,
            has_new_lines: false,
            marked_at: 0,
            checked_at: 0,
            entries: BTreeMap::new(),
        };
        (publisher, feed)
    }

    /// The log of the run with the actions that were added.
    pub(super) fn log(&self) -> PackedLog {
        lock(&self.state).log.clone()
    }

    /// Moves new actions from the run to the log. It happens before time passes, so that a recorded run has every
    /// write that succeeded.
    pub(super) fn add_actions(&mut self, run: &mut Run) {
        let mut lines = String::new();
        for action in run.take_actions() {
            lines.push_str(&run_log::action_line(&action));
            lines.push('\n');
        }
        self.add(&lines);
    }

    /// Adds complete lines to the log.
    fn add(&mut self, lines: &str) {
        if !lines.is_empty() {
            self.write_to_file(lines);
            lock(&self.state).log.push(lines);
            self.has_new_lines = true;
        }
    }

    /// Adds new actions, the present time, and changed entries of the console, and notifies the app.
    pub(super) fn publish(&mut self, run: &mut Run, console: &Console) {
        self.add_actions(run);
        let now = run.now();
        let mut mark = Mark {
            until: now,
            checkpoint: None,
        };
        if now >= self.checked_at + CHECKPOINT_INTERVAL_US {
            self.checked_at = now;
            mark.checkpoint = Some(Checkpoint::of(run));
            self.add(&(run_log::mark_line(&mark) + "\n"));
            let overview = Overview::of(run, &recent_keys(run.frame(), OVERVIEW_KEYS));
            lock(&self.state).show_catalogs(json!({ "overview": overview }).to_string() + "\n");
        }
        let entries = self.changed_entries(console);
        let is_quiet = !self.has_new_lines && entries.is_empty();
        if is_quiet && now < self.marked_at + MARK_INTERVAL_US {
            return;
        }
        self.marked_at = now;
        self.has_new_lines = false;
        let mut state = lock(&self.state);
        mark.checkpoint = None;
        state.mark = run_log::mark_line(&mark) + "\n";
        for entry in entries {
            state.show_entry(&entry);
        }
        state.keep_entries(|id| self.entries.contains_key(&id));
        drop(state);
        let _no_page = self.changes.send(());
    }

    fn changed_entries(&mut self, console: &Console) -> Vec<Rc<ConsoleEntry>> {
        let mut known = BTreeMap::new();
        let mut changed = Vec::new();
        for entry in console.entries() {
            // Omitted lines are counted when the command has ended.
            let shown = OutputLimits::default().max_lines;
            let state = (entry.output.len().min(shown), entry.exit);
            if self.entries.get(&entry.id) != Some(&state) {
                changed.push(Rc::clone(entry));
            }
            known.insert(entry.id, state);
        }
        self.entries = known;
        changed
    }

    fn write_to_file(&mut self, lines: &str) {
        if let Some(file) = &mut self.file
            && let Err(error) = file.write_all(lines.as_bytes())
        {
            eprintln!(
                "glassraft: recording has stopped because the file cannot be written: {error}"
            );
            self.file = None;
        }
    }
}
