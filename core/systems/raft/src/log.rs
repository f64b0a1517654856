//! What a node has on its disk: currentTerm, votedFor, the log and a snapshot.

use std::rc::Rc;

use raft::eraftpb::{ConfState, Entry, HardState};

use glassraft_base::{Configuration, NodeId};
use glassraft_world::raft_log::{EntryPool, LogEntry, LogSnapshot, LogStorage, OwnSnapshot};

use crate::configuration::configuration_of;
use crate::status::{SnapshotInfo, Status};
use crate::store::{Proposal, RaftContents};

pub(crate) type Log = LogStorage<Snapshot>;

/// The configurations that a node knows, by ascending index. The first is that of its snapshot, or the initial one.
pub(crate) type Configurations = Vec<(u64, Rc<Configuration>)>;

/// What replaces the entries up to an index (§7).
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Snapshot {
    pub(crate) index: u64,
    pub(crate) term: u64,
    pub(crate) configuration: Rc<Configuration>,
    /// The state machine, with the serial numbers of its clients.
    pub(crate) store: RaftContents,
    conf_state: ConfState,
}

impl Snapshot {
    pub(crate) fn new(
        index: u64,
        term: u64,
        configuration: Rc<Configuration>,
        store: RaftContents,
    ) -> Self {
        let ids = |nodes: &[NodeId]| nodes.iter().map(|node| node.raft_id()).collect();
        let conf_state = ConfState {
            voters: ids(&configuration.voters),
            voters_outgoing: ids(&configuration.outgoing),
            ..ConfState::default()
        };
        Self {
            index,
            term,
            configuration,
            store,
            conf_state,
        }
    }

    /// The result of applying a log up to an index; `None` if that is before its snapshot or beyond its end.
    pub(crate) fn of_log(log: &Log, index: u64, initial: &Rc<Configuration>) -> Option<Self> {
        let term = log.term_at(index)?;
        if index < log.snapshot_index() {
            return None;
        }
        let (mut store, mut configuration) = match log.snapshot_state() {
            Some(earlier) if !earlier.is_prefix_of(log) => return None,
            Some(earlier) => (earlier.store.clone(), Rc::clone(&earlier.configuration)),
            None => (RaftContents::default(), Rc::clone(initial)),
        };
        for entry in (log.snapshot_index() + 1..=index).filter_map(|at| log.entry(at)) {
            if let Some(later) = configuration_of(entry) {
                configuration = Rc::new(later);
            } else if let Some(proposal) = Proposal::of(entry) {
                store.apply_at(entry.index(), &proposal);
            }
        }
        Some(Self::new(index, term, configuration, store))
    }

    /// Whether a log has the snapshot's last entry, and thus, by Log Matching, all the others.
    pub(crate) fn is_prefix_of(&self, log: &Log) -> bool {
        log.term_at(self.index) == Some(self.term)
    }

    /// What has to go from a log once this snapshot is saved: steps 6 and 7 of Figure 13.
    pub(crate) fn shortening_of(&self, log: &Log) -> Shortening {
        if self.is_prefix_of(log) {
            Shortening::Prefix
        } else {
            Shortening::All
        }
    }
}

impl LogSnapshot for Snapshot {
    const IS_SENT_BY_CRATE: bool = false;

    fn index(&self) -> u64 {
        self.index
    }

    fn term(&self) -> u64 {
        self.term
    }

    fn conf_state(&self) -> &ConfState {
        &self.conf_state
    }
}

/// The entries that a node discards when it saves a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shortening {
    Nothing,
    /// The entries that the snapshot covers.
    Prefix,
    All,
}

/// Starts a write that saves a snapshot and shortens the log.
pub(crate) fn save(log: &mut Log, state: Rc<Snapshot>, shortening: Shortening) {
    let first_kept = match shortening {
        Shortening::Nothing => log.first(),
        Shortening::Prefix => state.index + 1,
        Shortening::All => {
            log.write(Some(state), &mut [], Vec::new(), &mut EntryPool::default());
            return;
        }
    };
    log.adopt_snapshot(OwnSnapshot { state, first_kept });
}

/// Finishes the work of a node that has crashed between saving a snapshot and shortening its log. Returns whether there
/// was any.
pub(crate) fn recover(log: &mut Log) -> bool {
    let saved = log.snapshot_state().cloned();
    let Some(snapshot) = saved.filter(|snapshot| snapshot.index >= log.first()) else {
        return false;
    };
    let shortening = snapshot.shortening_of(log);
    save(log, snapshot, shortening);
    log.sync(1, false);
    true
}

pub(crate) fn configurations_in(log: &Log, initial: &Rc<Configuration>) -> Configurations {
    let snapshot = log.snapshot_state();
    let first = snapshot.map_or(initial, |saved| &saved.configuration);
    let mut all = vec![(log.snapshot_index(), Rc::clone(first))];
    if snapshot.is_none_or(|saved| saved.is_prefix_of(log)) {
        let later = log
            .entries()
            .iter()
            .filter(|entry| entry.index() > log.snapshot_index());
        all.extend(later.filter_map(indexed_configuration));
    }
    all
}

pub(crate) fn indexed_configuration(entry: &LogEntry) -> Option<(u64, Rc<Configuration>)> {
    Some((entry.index(), Rc::new(configuration_of(entry)?)))
}

/// What a node shows of its disk.
pub(crate) fn status_of(log: &Log, configuration_index: u64) -> Status {
    Status {
        snapshot: log.snapshot_state().map(|saved| SnapshotInfo {
            index: saved.index,
            term: saved.term,
            configuration: (*saved.configuration).clone(),
        }),
        term_before_log: log.term_at(log.first() - 1).unwrap_or(0),
        configuration_index,
        ..Status::default()
    }
}

pub(crate) fn all_voters(nodes: u8) -> ConfState {
    ConfState {
        voters: NodeId::first(nodes).map(NodeId::raft_id).collect(),
        ..ConfState::default()
    }
}

/// The empty disk of a node in a cluster of this size.
pub(crate) fn empty_log(nodes: u8) -> Log {
    Log::new(all_voters(nodes))
}

/// A disk on which this term, vote and log are already durable.
pub(crate) fn durable_log(
    nodes: u8,
    state: HardState,
    mut entries: Vec<Entry>,
    pool: &mut EntryPool,
) -> Log {
    let mut log = empty_log(nodes);
    log.set_hard_state(state);
    log.write(None, &mut entries, Vec::new(), pool);
    log.sync(1, false);
    log
}
