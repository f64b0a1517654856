//! What a node has saved, and when.
//!
//! A lab saves under its lock, whereas our nodes start a write and go on. A write therefore counts as a save only once it
//! is durable. Events do not say which writes a sync covers, so this follows the rule of the simulated disk: a sync
//! covers the writes that had started when it began.

use std::mem::take;

use glassraft_base::NodeId;
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::LogEntry;

/// The persistent state of Figures 2 and 13.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Persistent {
    pub(crate) term: u64,
    pub(crate) vote: Option<NodeId>,
    /// The entries after the snapshot.
    pub(crate) log: Vec<LogEntry>,
    pub(crate) last_included_index: u64,
    pub(crate) last_included_term: u64,
}

impl Persistent {
    fn of(node: &NodeFrame) -> Self {
        let last_included_index = node.first_index - 1;
        Self {
            term: node.term,
            vote: node.vote,
            log: node.log.iter().cloned().collect(),
            last_included_index,
            last_included_term: node.term_at(last_included_index).unwrap_or(0),
        }
    }
}

/// The writes of one life of a node.
#[derive(Default)]
pub(crate) struct Disk {
    durable: Persistent,
    /// The writes that the running sync covers, and those that the next one will.
    syncing: Vec<Persistent>,
    waiting: Vec<Persistent>,
}

impl Disk {
    /// The disk from which a node has just started.
    pub(crate) fn of(node: &NodeFrame) -> Self {
        Self {
            durable: Persistent::of(node),
            ..Self::default()
        }
    }

    /// Starts a write of what the node holds.
    pub(crate) fn write(&mut self, node: &NodeFrame) {
        let batch = if self.syncing.is_empty() {
            &mut self.syncing
        } else {
            &mut self.waiting
        };
        batch.push(Persistent::of(node));
    }

    /// Starts a write if the node has another term, vote or snapshot than in its latest one.
    pub(crate) fn write_if_changed(&mut self, node: &NodeFrame) {
        let pending = self.waiting.last().or(self.syncing.last());
        let latest = pending.unwrap_or(&self.durable);
        let has_same_log = (latest.last_included_index, latest.log.len())
            == (node.first_index - 1, node.log.len());
        if !has_same_log || (latest.term, latest.vote) != (node.term, node.vote) {
            self.write(node);
        }
    }

    /// Ends the running sync, and returns its saves.
    pub(crate) fn sync(&mut self) -> Vec<Persistent> {
        let saves = std::mem::replace(&mut self.syncing, take(&mut self.waiting));
        if let Some(latest) = saves.last() {
            self.durable = latest.clone();
        }
        saves
    }

    /// The saves that the crashed node has not lived to hear of.
    pub(crate) fn crash(&mut self, node: &NodeFrame) -> Vec<Persistent> {
        let left = Persistent::of(node);
        if self.syncing.is_empty() || left == self.durable {
            Vec::new()
        } else if self.syncing.last() == Some(&left) {
            // The sync had ended while the node was paused.
            self.sync()
        } else {
            // A changed rule lets a part of a write reach the disk.
            vec![left]
        }
    }

    /// Whether a crashed node has exactly what it has saved.
    pub(crate) fn explains(&self, node: &NodeFrame) -> bool {
        self.durable == Persistent::of(node)
    }
}
