//! The promises of Raft and etcd, checked at every event of a run.
//!
//! # How the promises are checked
//! - *Election Safety*: each term has the first node that became leader in it. If another node
//!   becomes leader in the same term, the property is violated.
//! - *Leader Append-Only*: entries that a leader appends are compared with those that its log has
//!   at the same indexes. A crash ends a node's leadership, so entries lost by its disk do not count.
//! - *Log Matching*: each log has a digest of all entries up to each index. A new entry is compared,
//!   by its digest, with every log that has an entry of the same index and term. This includes the
//!   logs of nodes that are down, but not overwritten entries.
//! - *Leader Completeness*: committed entries are kept as in the log of the first node that learned
//!   of the commit, with the term of that node. A leader needs all entries committed in earlier
//!   terms. This is checked when it is elected and, if an older leader still commits, after that.
//! - *State Machine Safety*: for each index, the entry and the changes of the first node that applied
//!   it are kept. They have to be the same for all others, and for the same node after a restart. A
//!   restored snapshot has to contain the catalog that results from the entries before it.
//! - *Persistent Vote*: the terms and votes in the messages of a node are compared with those that it
//!   sent before. A node whose disk was wiped starts anew.
//! - *Same Revisions*: for each revision, the changes of the first node that applied it are kept, and
//!   have to be the same for all others. So do the hashes in responses to `HashKV`.
//! - *Durability*: the revision in the response to a put has to have this put on every node. When a
//!   leader applies the first entry of its term, it must have all revisions that clients were told before
//!   its election.
//! - *Reliable Watch*: the events that a watcher gets are compared with the changes of its keys. A
//!   notification of progress says that it has got all of them up to a revision.
//! - *Lease Lifetime*: a leader must neither revoke a lease before the time to live has passed since its
//!   last renewal, nor append other entries long after that. etcd's locks are keys with a lease, so they
//!   have one holder as long as its lease lives, and no promise beyond that.
//!
//! A disk that lies or is wiped can lose committed entries. Then the properties really are violated,
//! and the checks report it.
//!
//! # Clusters restored from a snapshot
//! Nodes restored from the same snapshot ([`Action::Restore`]) form a new cluster. Its log, terms and
//! indexes have nothing to do with the old ones, so each cluster has a
//! `ClusterChecker` of its own. If a message gets from one cluster to the other (etcd cannot tell
//! them apart if members and token are the same), the two count as one. Each then lacks what the
//! other has committed, which is a violation.
//!
//! [`Action::Restore`]: glassraft_world::Action::Restore
//!
//! # Limits
//! The checks remember the newest [`MAX_REMEMBERED`] entries of each log, of the committed and of the
//! applied entries, the leaders of the newest [`MAX_TERMS`] terms, and the digests of
//! [`MAX_KEYS_COMPARED`] keys. A check that needs forgotten data is undecided. Within these limits no violation is
//! missed or made up, except by a collision of digests. For logs of that length, the checks of five nodes
//! take 20 MiB, and those of fifteen 40 MiB.

mod applied_entries;
mod cluster;
mod committed_log;
mod digest;
mod entry;
mod leader_clocks;
mod leases;
mod log;
mod revisions;
mod snapshots;
mod votes;
mod watches;
mod window;

pub use applied_entries::MAX_KEYS_COMPARED;
pub use cluster::MAX_TERMS;
pub use window::MAX_REMEMBERED;

use std::rc::Rc;

use glassraft_base::etcd_api::RestoreConfig;
use glassraft_base::{MAX_NODES, Micros, NodeId};
use glassraft_world::orders::Order;
use glassraft_world::promises::{Checker, GivenAnswer, Promise, Reporter};
use glassraft_world::{Action, Event, EventId, EventKind, MessageFault, founded_cluster};

use cluster::ClusterChecker;
use leader_clocks::LeaderClocks;
use votes::ToldVote;
use watches::WatchChecker;

/// Checks every event of a run against the promises about nodes.
///
/// An event costs amortised O(1) for each node of its cluster. A restored snapshot costs
/// O(keys).
#[derive(Clone, Debug)]
pub struct EtcdChecker {
    /// The clusters that have nodes, oldest first.
    clusters: Vec<ClusterChecker>,
    /// The index in `clusters` for each node.
    cluster_of: [usize; MAX_NODES as usize],
    /// The event in which each node was last restored from a snapshot.
    restored_at: [Option<EventId>; MAX_NODES as usize],
    told: [ToldVote; MAX_NODES as usize],
    clocks: LeaderClocks,
    watches: WatchChecker,
    /// The event after the last action that can make a message: a duplication, or an order to the paper's Raft.
    made_by_user: Option<EventId>,
    /// The order that loads a table into the paper's Raft, for as long as the nodes report that table.
    loading: Option<EventId>,
}

impl Default for EtcdChecker {
    fn default() -> Self {
        Self {
            clusters: vec![ClusterChecker::default()],
            cluster_of: [0; MAX_NODES as usize],
            restored_at: [None; MAX_NODES as usize],
            told: [ToldVote::default(); MAX_NODES as usize],
            clocks: LeaderClocks::default(),
            watches: WatchChecker::default(),
            made_by_user: None,
            loading: None,
        }
    }
}

impl Checker for EtcdChecker {
    fn observe(&mut self, event: &Event, report: &mut Reporter<'_>) {
        let now = event.at;
        let is_automatic = event.cause().is_some();
        if self
            .loading
            .take_if(|order| event.cause() != Some(*order))
            .is_some()
        {
            self.clusters[0].end_loading(report);
        }
        match &event.kind {
            EventKind::Node { node, event } => {
                self.clocks.observe(*node, event, now);
                let cluster = &mut self.clusters[self.cluster_of[node.index()]];
                cluster.observe(*node, event, now, self.clocks.of(*node), report);
            }
            // A hand-made message, or the copy of an old one, says nothing about what its sender remembers now.
            EventKind::Sent { packet, .. } if self.made_by_user != Some(report.event) => {
                self.told[packet.from.index()].send(packet, report);
            }
            EventKind::Delivered { packet, sent, .. } if self.clusters.len() > 1 => {
                // A message sent before the sender was restored is from its former cluster.
                let restored_at = self.restored_at[packet.from.index()];
                if restored_at.is_none_or(|restored_at| restored_at < *sent) {
                    self.connect(packet.from, packet.to, report);
                }
            }
            EventKind::Acted { action, .. } => self.apply_action(report.event, now, action),
            EventKind::Requested { node, request, .. } => {
                let cluster = &mut self.clusters[self.cluster_of[node.index()]];
                cluster.leases.request(request, now);
            }
            EventKind::Stream {
                id, node, event, ..
            } => {
                let cluster = &mut self.clusters[self.cluster_of[node.index()]];
                let revisions = &cluster.revisions;
                self.watches
                    .observe(*id, *node, is_automatic, event, revisions, report);
                let led_since = cluster.led_since();
                cluster.leases.observe_stream(event, now, led_since);
            }
            EventKind::Program { id, event, .. } => self.watches.observe_client(*id, event),
            EventKind::Rerouted { .. }
            | EventKind::Sent { .. }
            | EventKind::Delivered { .. }
            | EventKind::Lost { .. }
            | EventKind::Responded { .. } => {}
        }
    }

    fn respond(&mut self, told: &GivenAnswer<'_>, report: &mut Reporter<'_>) {
        let cluster = &mut self.clusters[self.cluster_of[told.node.index()]];
        let led_since = cluster.led_since();
        let revisions = &mut cluster.revisions;
        let leases = &mut cluster.leases;
        revisions.respond(told.node, told.request, told.response, report);
        leases.respond(told, led_since);
    }

    fn is_undecided(&self, promise: Promise) -> bool {
        promise == Promise::LeaseLifetime
            && self.clusters.iter().any(|cluster| cluster.leases.is_off)
    }

    fn copy(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }
}

impl EtcdChecker {
    /// The checks for the paper's Raft, whose snapshots contain no catalog by which they could be compared.
    #[must_use]
    pub fn of_paper_raft() -> Self {
        Self {
            clusters: vec![ClusterChecker::of_paper_raft()],
            ..Self::default()
        }
    }

    fn apply_action(&mut self, id: EventId, now: Micros, action: &Rc<Action>) {
        self.clocks.apply_action(action, now);
        match &**action {
            Action::Order {
                order: Order::Load(_),
                ..
            } => {
                self.loading = Some(id);
                self.clusters[0].is_loading = true;
            }
            _ if let Some(config) = founded_cluster(action) => {
                let node = action.node();
                self.told[node.index()] = ToldVote::default();
                self.restored_at[node.index()] = Some(id);
                self.restore(node, &config);
            }
            order if order.steers_nodes() => self.made_by_user = Some(EventId(id.0 + 1)),
            Action::Message {
                fault: MessageFault::Duplicate,
                ..
            } => self.made_by_user = Some(EventId(id.0 + 1)),
            Action::Join { node } => {
                self.told[node.index()] = ToldVote::default();
                match self.clusters.len() {
                    1 => self.clusters[0].remove(*node),
                    // The node belongs to the cluster that it first exchanges a message with.
                    _ => self.move_to_new(*node, ClusterChecker::default()),
                }
            }
            Action::Wipe { node } => {
                self.told[node.index()] = ToldVote::default();
                self.clusters[self.cluster_of[node.index()]].remove(*node);
            }
            _ => {}
        }
    }

    /// Moves a node to the cluster of those restored with the same configuration, or to a new one.
    fn restore(&mut self, node: NodeId, config: &RestoreConfig) {
        let mut clusters = self.clusters.iter();
        match clusters.rposition(|cluster| cluster.accepts_restored(node, config)) {
            Some(index) => {
                self.clusters[index].add_restored(node, config);
                self.move_to(node, index);
            }
            None => {
                let mut cluster = ClusterChecker::restored_from(config);
                cluster.add_restored(node, config);
                self.move_to_new(node, cluster);
            }
        }
    }

    fn move_to_new(&mut self, node: NodeId, cluster: ClusterChecker) {
        self.clusters.push(cluster);
        self.move_to(node, self.clusters.len() - 1);
    }

    fn move_to(&mut self, node: NodeId, index: usize) {
        let before = std::mem::replace(&mut self.cluster_of[node.index()], index);
        if before != index {
            self.clusters[before].remove(node);
            if !self.cluster_of.contains(&before) {
                self.remove_cluster(before);
            }
        }
    }

    fn remove_cluster(&mut self, index: usize) -> ClusterChecker {
        for other in self.cluster_of.iter_mut().filter(|other| **other > index) {
            *other -= 1;
        }
        self.clusters.remove(index)
    }

    /// Merges the clusters of two nodes if a message has been delivered from one cluster to the other. However, a node with an empty log
    /// has no part in its cluster's past, so it only moves to the other cluster.
    fn connect(&mut self, from: NodeId, to: NodeId, report: &mut Reporter<'_>) {
        let [sender, receiver] = [from, to].map(|node| self.cluster_of[node.index()]);
        if sender == receiver {
            return;
        }
        for (node, before, after) in [(to, receiver, sender), (from, sender, receiver)] {
            if let Some(observed) = self.clusters[before].take_empty_node(node) {
                self.clusters[after].insert(node, observed);
                self.move_to(node, after);
                return;
            }
        }
        let older = sender.min(receiver);
        let younger = sender.max(receiver);
        for index in &mut self.cluster_of {
            if *index == younger {
                *index = older;
            }
        }
        let younger = self.remove_cluster(younger);
        self.clusters[older].merge(younger, report);
    }
}
