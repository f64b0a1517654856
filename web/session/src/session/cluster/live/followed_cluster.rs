//! The cluster of `glassraft live`, as far as the app knows it.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_console::{ConsoleEntry, EntryId};
use glassraft_run::{Catalogs, ClusterReport, Follower, Overview, read_report};
use glassraft_share::ScenarioError;
use glassraft_share::run_log::{self, Line, Reader};
use glassraft_world::Action;
use serde::Deserialize;

use crate::browser;

/// The maximum number of lines of the process that are shown. The oldest are dropped.
const MAX_ENTRIES: usize = 200;

/// The lag, in µs, beyond which the app first catches up with the cluster.
const CATCHING_UP_US: Micros = 2_000_000;

/// The lag, in µs, beyond which the app shows only its progress while it catches up.
const REPLAYING_US: Micros = 10_000_000;

/// A request of the user to the process that runs the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum RemoteRequest {
    /// Take these actions, which are JSON.
    Act(String),
    /// Run a line at the prompt of a node.
    Line(NodeId, String),
    /// Interrupt the command of an entry.
    Stop(EntryId),
}

/// A line about the console of the process.
#[derive(Debug, Deserialize)]
struct EntryLine {
    entry: ConsoleEntry,
}

/// A line with the present state of the cluster.
#[derive(Debug, Deserialize)]
struct OverviewLine {
    overview: Overview,
}

/// A cluster that another process runs.
pub(crate) struct Remote {
    reader: Reader,
    pub(crate) follower: Follower,
    /// Whether the app has received everything up to the present.
    knows_present: bool,
    /// What the members report, if the process shows a real cluster. Then the run never begins.
    pub(crate) report: Option<Rc<ClusterReport>>,
    pub(crate) catalogs: Catalogs,
    /// The present state of a simulated cluster.
    pub(crate) overview: Option<Rc<Overview>>,
    /// Whether the app is so far behind that it replays the run without showing it.
    pub(crate) is_replaying: bool,
    /// The lines that all connected users have typed into the console of the process.
    pub(crate) entries: BTreeMap<EntryId, Rc<ConsoleEntry>>,
    /// Requests that are not sent yet.
    pub(crate) outbox: Vec<RemoteRequest>,
}

impl Remote {
    /// A cluster after the first line of its run log.
    pub(crate) fn new(reader: Reader) -> Self {
        Self {
            reader,
            follower: Follower::default(),
            knows_present: false,
            report: None,
            catalogs: Catalogs::default(),
            overview: None,
            is_replaying: false,
            entries: BTreeMap::new(),
            outbox: Vec::new(),
        }
    }

    /// Reads lines from the process.
    pub(super) fn read(&mut self, text: &str) -> Result<(), ScenarioError> {
        for line in text.lines() {
            if line.starts_with("{\"entry\"") {
                if let Some(EntryLine { entry }) = browser::from_json(line) {
                    self.entries.insert(entry.id, Rc::new(entry));
                    if self.entries.len() > MAX_ENTRIES {
                        self.entries.pop_first();
                    }
                }
                continue;
            }
            if line.starts_with("{\"overview\"") {
                self.overview =
                    browser::from_json(line).map(|OverviewLine { overview }| Rc::new(overview));
                continue;
            }
            if let Some(first) = line.strip_prefix("entries from ") {
                // The console has forgotten the entries before this one.
                let first = EntryId(first.parse().unwrap_or(0));
                self.entries = self.entries.split_off(&first);
                continue;
            }
            if let Some(report) = line.strip_prefix("members ") {
                self.report = read_report(report).map(Rc::new);
                continue;
            }
            if let Some(catalogs) = line.strip_prefix("catalogs ") {
                self.catalogs = read_report(catalogs).unwrap_or_default();
                continue;
            }
            let line = self.reader.read(line)?;
            // The marks of the past have checkpoints.
            self.knows_present = matches!(&line, Line::Mark(mark) if mark.checkpoint.is_none());
            line.add_to(&mut self.follower);
        }
        Ok(())
    }

    /// Whether the app, when it shows this time, is still replaying what happened before it was opened.
    pub(crate) fn is_behind(&self, now: Micros) -> bool {
        !self.knows_present || self.follower.end() > now + CATCHING_UP_US
    }

    /// Whether the app, when it shows this time, is too far behind for the moments on the way to be worth showing.
    pub(super) fn is_far_behind(&self, now: Micros) -> bool {
        !self.knows_present || self.follower.end() > now + REPLAYING_US
    }

    pub(crate) fn act(&mut self, actions: &[Action]) {
        let actions = run_log::actions_json(actions);
        self.outbox.push(RemoteRequest::Act(actions));
    }
}
