//! The promises of ZooKeeper.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_world::promises::{Checker, EqualStates, Evidence, FirstSeen, Promise, Reporter};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventKind, LazyContents, NodeEvent};

use super::{DataTree, ZooKeeperContents, Zxid};

/// How many changes of each log are remembered.
const MAX_REMEMBERED: usize = 1_000;

/// Checks the promises of ZooKeeper at every event.
#[derive(Clone, Debug, Default)]
pub struct ZooKeeperChecker {
    servers: BTreeMap<NodeId, ServerHistory>,
    /// The committed changes by their place in the log.
    committed: FirstSeen<u64, LogEntry, MAX_REMEMBERED>,
    /// The nodes after a change.
    trees: EqualStates<Zxid, DataTree>,
}

/// What a server has said of itself.
#[derive(Clone, Debug, Default)]
struct ServerHistory {
    log: BTreeMap<u64, LogEntry>,
    /// The place of the last committed change.
    commit: u64,
    /// The place up to which the log has been checked. Unlike `commit`, it survives a restart.
    checked: u64,
    /// The last place that was dropped because the log was too long.
    forgotten: u64,
    /// The last tree that was compared.
    compared: Option<DataTree>,
}

impl Checker for ZooKeeperChecker {
    fn observe(&mut self, event: &Event, report: &mut Reporter<'_>) {
        let EventKind::Node { node, event } = &event.kind else {
            return;
        };
        let server = self.servers.entry(*node).or_default();
        match event {
            NodeEvent::Started { .. } => {
                server.commit = 0;
                server.compared = None;
            }
            NodeEvent::Crashed(durable) => server.replace(durable.from, &durable.restored),
            NodeEvent::LogReset { .. } => server.replace(0, &[]),
            NodeEvent::Appended { entries } => {
                if let Some(first) = entries.first() {
                    server.replace(first.index(), entries);
                }
            }
            NodeEvent::Committed { index } => self.commit(*node, *index, report),
            NodeEvent::Updated(contents) => {
                if let Some(contents) = LazyContents::<ZooKeeperContents>::unlisted(contents) {
                    self.compare(*node, &contents.tree, report);
                }
            }
            _ => {}
        }
    }

    fn copy(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }
}

impl ZooKeeperChecker {
    /// Compares the changes that a server commits with those that others have committed.
    fn commit(&mut self, node: NodeId, index: u64, report: &mut Reporter<'_>) {
        let Some(server) = self.servers.get_mut(&node) else {
            return;
        };
        let before = std::mem::replace(&mut server.commit, index);
        if before >= index {
            return;
        }
        let checked = server.checked;
        server.checked = checked.max(index);
        if server.forgotten.min(index) > checked {
            report.undecided(Promise::TotalOrder);
        }
        for (place, entry) in server.log.range(before + 1..=index) {
            if *place > checked && self.committed.has_forgotten(place) {
                report.undecided(Promise::TotalOrder);
            }
            if let Some((first, at)) = self.committed.other(place, entry, node, report.event) {
                let evidence = Evidence::from(format!(
                    "{node} and {first} committed different changes at log position {place}"
                ))
                .citing(at);
                report.violation(Promise::TotalOrder, evidence);
            }
        }
    }

    /// Compares the tree of a server with that of others after the same change.
    fn compare(&mut self, node: NodeId, tree: &DataTree, report: &mut Reporter<'_>) {
        let zxid = tree.zxid();
        let server = self.servers.entry(node).or_default();
        if server.compared.as_ref().map(DataTree::zxid) == Some(zxid) {
            return;
        }
        let earlier = server.compared.replace(tree.clone());
        if let Some((first, at)) = self.trees.other(zxid, tree, node, report.event) {
            let evidence = Evidence::from(format!(
                "{node}'s znodes after change {zxid} differ from {first}'s"
            ))
            .citing(at);
            report.violation(Promise::PrefixProperty, evidence);
        }
        if let Some((session, path)) = tree.orphan(earlier.as_ref()) {
            let evidence =
                format!("{node} still has {path}, although its session {session} is closed");
            report.violation(Promise::EphemeralLifetime, evidence);
        }
    }
}

impl ServerHistory {
    /// Replaces the log from an index on.
    fn replace(&mut self, from: u64, entries: &[LogEntry]) {
        self.log.split_off(&from);
        let kept = from.saturating_sub(1);
        self.checked = self.checked.min(kept);
        self.forgotten = self.forgotten.min(kept);
        let entries = entries.iter();
        self.log
            .extend(entries.map(|entry| (entry.index(), entry.clone())));
        while self.log.len() > MAX_REMEMBERED
            && let Some((place, _)) = self.log.pop_first()
        {
            self.forgotten = place;
        }
    }
}
