//! Checks Raft's safety properties (Figure 3 of the paper) for one cluster.
//!
//! The checker rebuilds each node's term, role and log from its events. `ClusterChecker::observe` passes each event to the
//! checks of the properties that it could violate.

use glassraft_base::etcd_api::{Changes, RestoreConfig};
use glassraft_base::{MAX_NODES, Micros, NodeId, Role};
use glassraft_world::promises::{Evidence, FirstSeen, Promise, Reporter};
use glassraft_world::raft_log::{Entries, LogEntry};
use glassraft_world::{EventId, NodeEvent, RestoredState};

use super::applied_entries::AppliedEntries;
use super::committed_log::{Commit, CommittedLog};
use super::digest;
use super::entry::{EntryText, NodeEntry};
use super::leader_clocks::LeaderClock;
use super::leases::{LeaseChecker, LeaseLeader};
use super::log::ObservedLog;
use super::revisions::{RevisionLog, write_lost};
use super::snapshots::SnapshotChecker;

/// The maximum number of terms whose leaders are remembered, newest first.
pub const MAX_TERMS: usize = 65_536;

/// What the checker knows about a node from its events.
#[derive(Clone, Debug, Default)]
pub(super) struct ObservedNode {
    log: ObservedLog,
    term: u64,
    is_leader: bool,
    /// When the node last applied an empty entry of its term as the leader: its first one, or one in place of a refused
    /// membership change. It renews all leases then, as etcd does (`etcdserver/server.go`, `applyEntryNormal`).
    renewed_leases_at: Option<Micros>,
    /// The revision of the node's store.
    revision: i64,
    /// The highest revision in a response before the node was elected, and the event of the response.
    acknowledged_before_election: Option<(i64, EventId)>,
}

/// The nodes of one cluster, and everything that the properties depend on.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterChecker {
    /// The nodes, by [`NodeId::index`]. Nodes of other clusters have the default value.
    nodes: Vec<ObservedNode>,
    /// The first leader of each term, and the event in which it was elected.
    leaders: FirstSeen<u64, NodeId, MAX_TERMS>,
    committed: CommittedLog,
    applied: AppliedEntries,
    /// The checker of snapshots, which only a cluster of the paper's Raft has.
    snapshots: Option<SnapshotChecker>,
    /// Whether the nodes are reporting a state loaded from a table of logs. A leader then reports its role before its log.
    pub(super) is_loading: bool,
    pub(super) revisions: RevisionLog,
    pub(super) leases: LeaseChecker,
    /// When a node last began or ceased to lead.
    leadership_changed_at: Micros,
    /// The restore from a snapshot with which the cluster began; `None` for the first cluster of the run.
    restored_from: Option<RestoreConfig>,
    /// The nodes that were restored from the snapshot of `restored_from`.
    restored_nodes: Vec<NodeId>,
}

/// Following the nodes' events.
impl ClusterChecker {
    /// Checks an event of a node of this cluster.
    pub(super) fn observe(
        &mut self,
        node: NodeId,
        event: &NodeEvent,
        now: Micros,
        clock: LeaderClock,
        report: &mut Reporter<'_>,
    ) {
        let was_leader = self.node_mut(node).is_leader;
        match event {
            NodeEvent::Became { role, term, .. } => self.become_role(node, *role, *term, report),
            NodeEvent::Appended { entries } => {
                if let Some(first) = entries.first() {
                    self.check_append_only(node, first.index(), entries, report);
                    self.node_mut(node).log.truncate(first.index());
                    self.append(node, entries, report);
                    self.check_leases(node, entries, now, clock, report);
                }
            }
            NodeEvent::Committed { index } => self.commit(node, *index, report),
            NodeEvent::Applied { index, changes } => {
                self.revisions.apply(node, changes, report);
                if let Some(change) = changes.last() {
                    self.node_mut(node).revision = change.kv.mod_revision;
                }
                self.check_durability(node, *index, now, report);
                self.check_state_machine_safety(node, *index, changes, report);
            }
            NodeEvent::Compacted { first, .. } => self.compact(node, *first),
            NodeEvent::Restored(restored) => self.restore(node, restored, report),
            NodeEvent::Started { term, .. } => self.set_term(node, *term, false),
            NodeEvent::Crashed(durable) => {
                let database = durable.database.as_ref();
                self.node_mut(node).revision = database.map_or(0, |database| database.revision);
                self.set_term(node, durable.term, false);
                self.node_mut(node).log.truncate(durable.from);
                self.append(node, &durable.restored, report);
            }
            NodeEvent::Halted { .. } => self.node_mut(node).is_leader = false,
            NodeEvent::LogReset { before }
                if self.snapshots.is_some() && *before <= self.committed.last() =>
            {
                self.node_mut(node).log = self.committed.log().prefix(*before);
            }
            NodeEvent::LogReset { before } => {
                let log = &mut self.node_mut(node).log;
                log.truncate(0);
                log.drop_before(before + 1);
            }
            NodeEvent::TimedOut(_)
            | NodeEvent::TimerReset { .. }
            | NodeEvent::Voted { .. }
            | NodeEvent::Synced { .. }
            | NodeEvent::LeasesTimed { .. }
            | NodeEvent::Configured { .. }
            | NodeEvent::ServesClients(_)
            | NodeEvent::Logged(_)
            | NodeEvent::Heard(_)
            | NodeEvent::Service(_)
            | NodeEvent::Updated(_) => {}
        }
        if self.node_mut(node).is_leader != was_leader {
            self.leadership_changed_at = now;
        }
    }

    /// Records a node's new role and term, and checks the node if it has just been elected.
    fn become_role(&mut self, node: NodeId, role: Role, term: u64, report: &mut Reporter<'_>) {
        let is_leader = role == Role::Leader;
        let before = self.node_mut(node);
        let is_elected = is_leader && !(before.is_leader && before.term == term);
        self.set_term(node, term, is_leader);
        if is_elected {
            self.check_election(node, term, report);
            self.node_mut(node).acknowledged_before_election = self.revisions.newest_told();
            let index = self.committed.last_before(term);
            if !self.is_loading {
                self.check_completeness(node, &self.nodes[node.index()], index, report);
            }
        }
    }

    /// Adds entries to a node's observed log, and checks Log Matching for each.
    fn append(&mut self, node: NodeId, entries: &Entries, report: &mut Reporter<'_>) {
        for entry in entries {
            let index = entry.index();
            let own = &mut self.node_mut(node).log;
            if index != own.last() + 1 {
                // The entries in between are unknown.
                own.truncate(index);
            }
            // Usually another log has the same entry after the same ones. Then its digest is known,
            // and the other log was already checked.
            let before = own.digest(own.last());
            let known = before.and_then(|before| {
                self.nodes.iter().find_map(|ObservedNode { log, .. }| {
                    let other = log.get(index)?;
                    let is_same =
                        other.entry.ptr_eq(entry) && log.digest(index - 1) == Some(before);
                    if !is_same {
                        return None;
                    }
                    log.digest(index)
                })
            });
            let log = &mut self.node_mut(node).log;
            let digest = known.or_else(|| log.digest_with(entry));
            log.push(entry.clone(), digest, report.event);
            if known.is_none() {
                self.check_matching(node, index, report);
            }
        }
    }

    /// Records that a node has committed its log up to `index`, and checks that the leaders of later terms have these entries.
    fn commit(&mut self, node: NodeId, index: u64, report: &mut Reporter<'_>) {
        if index <= self.committed.last() {
            return;
        }
        let Some(ObservedNode { log, term, .. }) = self.nodes.get(node.index()) else {
            return;
        };
        let term = *term;
        let at = report.event;
        self.committed.extend(log, index, Commit { term, node, at });
        // There may already be a leader of a later term, which needs these entries, too.
        let last = self.committed.last();
        for (other, observed) in self.nodes() {
            if observed.is_leader && observed.term > term {
                self.check_completeness(other, observed, last, report);
            }
        }
    }
}

/// The five properties of Figure 3, in the paper's order.
impl ClusterChecker {
    /// Election Safety: a term has at most one leader.
    fn check_election(&mut self, node: NodeId, term: u64, report: &mut Reporter<'_>) {
        if self.leaders.has_forgotten(&term) {
            report.undecided(Promise::ElectionSafety);
        }
        if let Some(first) = self.leaders.other(&term, &node, node, report.event) {
            report.two_leaders(term, first, node);
        }
    }

    /// Leader Append-Only: a leader does not change or remove entries when it appends others.
    fn check_append_only(
        &mut self,
        leader: NodeId,
        first: u64,
        appended: &[LogEntry],
        report: &mut Reporter<'_>,
    ) {
        let ObservedNode {
            log,
            term,
            is_leader,
            ..
        } = self.node_mut(leader);
        if !*is_leader {
            return;
        }
        let mut appended = appended.iter();
        let changed = (first..=log.last()).find_map(|index| {
            let had = log.entry(index);
            let has = appended.next();
            (had != has).then(|| describe_overwrite(leader, *term, index, [had, has]))
        });
        if let Some(evidence) = changed {
            report.violation(Promise::LeaderAppendOnly, evidence);
        }
    }

    /// Log Matching: a log is the same as every other one that has an entry of the same index and
    /// term.
    fn check_matching(&self, node: NodeId, index: u64, report: &mut Reporter<'_>) {
        let own = &self.nodes[node.index()].log;
        let Some(term) = own.entry(index).map(LogEntry::term) else {
            return;
        };
        if self.nodes.iter().any(|it| it.log.has_forgotten(index)) {
            report.undecided(Promise::LogMatching);
        }
        let differing = self.nodes().find(|(_, ObservedNode { log, .. })| {
            log.entry(index).map(LogEntry::term) == Some(term) && !own.is_same_through(log, index)
        });
        let Some((other_node, ObservedNode { log: other_log, .. })) = differing else {
            return;
        };
        let differ_at = own.first_difference(other_log, index);
        let node_entry = |holder, log: &ObservedLog| NodeEntry {
            node: holder,
            entry: log.entry(differ_at).cloned(),
            at: log.get(differ_at).map_or(report.event, |entry| entry.at),
        };
        let holders = [node_entry(node, own), node_entry(other_node, other_log)];
        let [one, other] = holders.map(|holder| holder.describe("has"));
        let start = format!(
            "{node} and {other_node} both have an entry from term {term} at index {index}, but at index {differ_at} "
        );
        let evidence = Evidence::from(start)
            .then(one)
            .then(", whereas ")
            .then(other);
        report.violation(Promise::LogMatching, evidence);
    }

    /// Leader Completeness: a leader has the committed entries up to `index`.
    fn check_completeness(
        &self,
        leader: NodeId,
        node: &ObservedNode,
        index: u64,
        report: &mut Reporter<'_>,
    ) {
        if self.committed.log().has_forgotten(index) || node.log.has_forgotten(index) {
            report.undecided(Promise::LeaderCompleteness);
        }
        let missing = self
            .committed
            .find_missing(leader, node.term, &node.log, index)
            .or_else(|| {
                self.snapshots
                    .as_ref()?
                    .find_missing(leader, node.term, &node.log)
            });
        if let Some(evidence) = missing {
            report.violation(Promise::LeaderCompleteness, evidence);
        }
    }

    /// State Machine Safety: all nodes apply the same entry at `index`, with the same changes.
    fn check_state_machine_safety(
        &mut self,
        node: NodeId,
        index: u64,
        changes: &Changes,
        report: &mut Reporter<'_>,
    ) {
        let observed = self.nodes.get(node.index());
        if self.applied.has_forgotten(index)
            || observed.is_some_and(|it| it.log.has_forgotten(index))
        {
            report.undecided(Promise::StateMachineSafety);
        }
        let entry = observed.and_then(|observed| observed.log.entry(index));
        let evidence = self
            .applied
            .apply(index, entry, changes, node, report.event);
        let by_term = self
            .snapshots
            .as_mut()
            .and_then(|checker| checker.reach(index, entry?.term(), node, report.event));
        if let Some(evidence) = evidence.or(by_term) {
            report.violation(Promise::StateMachineSafety, evidence);
        }
    }
}

/// etcd's guarantees to its clients.
impl ClusterChecker {
    /// Durability: once a leader has applied the first entry of its term, it has all revisions that
    /// clients were told before its election.
    fn check_durability(
        &mut self,
        leader: NodeId,
        index: u64,
        now: Micros,
        report: &mut Reporter<'_>,
    ) {
        let Some(node) = self
            .nodes
            .get_mut(leader.index())
            .filter(|node| node.is_leader)
        else {
            return;
        };
        let is_own_no_op = |entry: &LogEntry| entry.term() == node.term && entry.data().is_empty();
        if !node.log.entry(index).is_some_and(is_own_no_op) {
            return;
        }
        node.renewed_leases_at = Some(now);
        let lost = node
            .acknowledged_before_election
            .filter(|(revision, _)| *revision > node.revision);
        if let Some((revision, acknowledged_at)) = lost {
            let evidence = write_lost(revision, acknowledged_at, leader);
            report.violation(Promise::Durability, evidence);
        }
    }

    /// Passes the entries that a leader has appended to the checker of leases.
    fn check_leases(
        &mut self,
        node: NodeId,
        entries: &[LogEntry],
        now: Micros,
        clock: LeaderClock,
        report: &mut Reporter<'_>,
    ) {
        let observed = &self.nodes[node.index()];
        if !observed.is_leader {
            return;
        }
        let is_judged = !clock.is_changed && self.is_newest_leader(observed.term);
        let since = if is_judged {
            observed.renewed_leases_at
        } else {
            None
        };
        let leader = since.map(|since| LeaseLeader {
            node,
            since: since.max(clock.resumed_at),
            may_differ: clock.may_differ,
            log: &observed.log,
        });
        for entry in entries {
            self.leases.append(leader, entry, now, report);
        }
    }

    /// Whether no node has been elected in a later term.
    fn is_newest_leader(&self, term: u64) -> bool {
        self.leaders.last() == Some(&term)
    }

    /// The time from which one node alone has led; `None` if none or several lead.
    pub(super) fn led_since(&self) -> Option<Micros> {
        let leaders = self.nodes.iter().filter(|node| node.is_leader);
        (leaders.count() == 1).then_some(self.leadership_changed_at)
    }
}

/// Snapshots, and the bookkeeping about nodes.
impl ClusterChecker {
    /// Drops a node's entries before `first`, except in the paper's Raft, where they stay so that a snapshot hides no violation.
    fn compact(&mut self, node: NodeId, first: u64) {
        if self.snapshots.is_none() {
            self.node_mut(node).log.drop_before(first);
        }
    }

    /// Records and checks a snapshot that has replaced a node's catalog, and its log up to the snapshot's index.
    fn restore(&mut self, node: NodeId, restored: &RestoredState, report: &mut Reporter<'_>) {
        self.node_mut(node).revision = restored.revision;
        if self.applied.cannot_check_snapshot(restored.index) {
            report.undecided(Promise::StateMachineSafety);
        }
        let RestoredState { index, term, .. } = *restored;
        let commit = Commit {
            term: self.node_mut(node).term,
            node,
            at: report.event,
        };
        let difference = match &mut self.snapshots {
            Some(checker) => checker.restore(index, term, commit),
            None => self.applied.restore(restored, node),
        };
        if let Some(evidence) = difference {
            report.violation(Promise::StateMachineSafety, evidence);
        }
        let agrees = |log: &ObservedLog| log.entry(index).map(LogEntry::term) == Some(term);
        let keeps_entries = self.snapshots.is_some();
        let observed = self.node_mut(node);
        let is_blank =
            keeps_entries && observed.log.last() == index && observed.log.digest(index).is_none();
        if index <= observed.log.base() && !is_blank || agrees(&observed.log) {
            self.compact(node, index + 1);
            return;
        }
        let lost = observed.log.entry(index + 1).cloned();
        if observed.is_leader
            && let Some(had) = lost
        {
            let evidence = describe_overwrite(node, observed.term, index + 1, [Some(&had), None]);
            report.violation(Promise::LeaderAppendOnly, evidence);
        }
        // By Log Matching, a log with this index and term has the same entries before.
        let logs = self.nodes.iter().map(|ObservedNode { log, .. }| log);
        let mut logs = std::iter::once(self.committed.log()).chain(logs);
        if keeps_entries && let Some(log) = logs.clone().find(|log| agrees(log)) {
            self.node_mut(node).log = log.prefix(index);
            return;
        }
        let digest = logs.find_map(|log| {
            let own = log.digest(index)?;
            agrees(log).then_some(own)
        });
        self.node_mut(node).log.reset(index, digest);
    }

    fn set_term(&mut self, node: NodeId, term: u64, is_leader: bool) {
        let node = self.node_mut(node);
        node.term = term;
        node.is_leader = is_leader;
        node.renewed_leases_at = None;
    }

    fn nodes(&self) -> impl Iterator<Item = (NodeId, &ObservedNode)> {
        NodeId::first(MAX_NODES).zip(&self.nodes)
    }

    fn node_mut(&mut self, node: NodeId) -> &mut ObservedNode {
        if node.index() >= self.nodes.len() {
            self.nodes
                .resize_with(node.index() + 1, ObservedNode::default);
        }
        &mut self.nodes[node.index()]
    }
}

/// Special cases: the paper's Raft, loaded tables, and clusters that are restored or merged.
impl ClusterChecker {
    pub(super) fn of_paper_raft() -> Self {
        Self {
            snapshots: Some(SnapshotChecker::default()),
            ..Self::default()
        }
    }

    pub(super) fn restored_from(config: &RestoreConfig) -> Self {
        Self {
            restored_from: Some(config.clone()),
            ..Self::default()
        }
    }

    /// Whether a node that is restored with this configuration becomes a member. A node that was
    /// restored before does not: it has lost its data, so it starts another cluster.
    pub(super) fn accepts_restored(&self, node: NodeId, config: &RestoreConfig) -> bool {
        self.restored_from.as_ref() == Some(config) && !self.restored_nodes.contains(&node)
    }

    /// Adds a node that was restored from a snapshot.
    pub(super) fn add_restored(&mut self, node: NodeId, config: &RestoreConfig) {
        self.restored_nodes.push(node);
        let node = self.node_mut(node);
        *node = ObservedNode::default();
        node.term = RestoreConfig::TERM;
        // All restored nodes have the same log.
        node.log.reset(config.index(), Some(digest::EMPTY));
    }

    /// Removes and returns a node if its log is empty.
    pub(super) fn take_empty_node(&mut self, node: NodeId) -> Option<ObservedNode> {
        let node = self.node_mut(node);
        (node.log.last() == 0).then(|| std::mem::take(node))
    }

    pub(super) fn insert(&mut self, node: NodeId, observed: ObservedNode) {
        *self.node_mut(node) = observed;
    }

    /// Removes a node, or resets it because its disk was wiped.
    pub(super) fn remove(&mut self, node: NodeId) {
        *self.node_mut(node) = ObservedNode::default();
    }

    /// Merges another cluster into this one, because their nodes exchange messages. From now on
    /// the leaders of either need the committed entries of both. Their pasts are not compared.
    pub(super) fn merge(&mut self, younger: Self, report: &mut Reporter<'_>) {
        self.check_leaders_of(&younger, report);
        younger.check_leaders_of(self, report);
        self.revisions = RevisionLog::default();
        self.leases = LeaseChecker::default();
        for (id, mut node) in NodeId::first(MAX_NODES).zip(younger.nodes) {
            node.log.forget_digests();
            if node.term > 0 || node.log.last() > 0 {
                *self.node_mut(id) = node;
            }
        }
    }

    pub(super) fn end_loading(&mut self, report: &mut Reporter<'_>) {
        self.is_loading = false;
        self.check_leaders_of(self, report);
    }

    /// Checks Leader Completeness for the leaders in `other`, which may be this cluster, against this cluster's committed entries.
    fn check_leaders_of(&self, other: &Self, report: &mut Reporter<'_>) {
        for (id, node) in other.nodes() {
            if node.is_leader {
                let index = self.committed.last_before(node.term);
                self.check_completeness(id, node, index, report);
            }
        }
    }
}

/// Describes how a leader has changed or removed an entry. `entries` holds the old entry and the new one.
fn describe_overwrite(
    leader: NodeId,
    term: u64,
    index: u64,
    entries: [Option<&LogEntry>; 2],
) -> String {
    let had = EntryText(entries[0]);
    let has = match entries[1] {
        Some(has) => EntryText(Some(has)).to_string(),
        None => "nothing there".to_owned(),
    };
    format!("{leader}, the leader of term {term}, had {had} at index {index}, and now has {has}")
}
