//! What a frame knows of the paper's Raft, apart from its nodes.

use std::rc::Rc;

use glassraft_base::{BrokenRule, Contents, NodeId, NodeOptions, Role};
use glassraft_raft::{RaftContents, RuleChanges, Settings};
use glassraft_world::orders::{LoadedNode, Order, RuleChange};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, Packet, SystemKind};

use super::{Frame, NodeFrame};

impl NodeFrame {
    /// Whether the node runs the paper's Raft, or did before it crashed.
    #[must_use]
    pub fn has_paper_raft(&self) -> bool {
        self.raft_contents().is_some()
    }

    /// The state machine and the snapshot of a node of the paper's Raft.
    #[must_use]
    pub fn raft_contents(&self) -> Option<&RaftContents> {
        self.contents.as_ref().and_then(Contents::get)
    }

    /// The term of an entry in the log or, in the paper's Raft, of the last one that the node has discarded.
    #[must_use]
    pub fn term_at(&self, index: u64) -> Option<u64> {
        if index > 0 && index == self.first_index - 1 {
            return self.raft_contents().map(RaftContents::term_before_log);
        }
        self.entry(index).map(LogEntry::term)
    }
}

impl Frame {
    /// The settings of the paper's Raft; the default in any other system.
    #[must_use]
    pub fn raft_settings(&self) -> Settings {
        self.raft_settings
    }

    /// The rules of the paper's Raft that have been changed up to now. Restoring one does not remove it, because the
    /// harm stays. Those in force are in [`Self::raft_settings`].
    #[must_use]
    pub fn changed_rules(&self) -> RuleChanges {
        self.changed_rules
    }

    /// The names of [`Self::changed_rules`], or else of [`Self::broken_rules`]. `options` are those of the run.
    #[must_use]
    pub fn broken_rule_names(&self, options: &NodeOptions) -> Vec<&'static str> {
        // A lesson on both systems gives each of them the rules of both.
        if self.changed_rules.is_empty() {
            self.broken_rules(options)
                .iter()
                .map(BrokenRule::name)
                .collect()
        } else {
            self.changed_rules.iter().map(RuleChange::name).collect()
        }
    }

    /// The event in which the nodes were given a table to start from. It is the cause of the events that report the
    /// table.
    #[must_use]
    pub fn loaded_at(&self) -> Option<EventId> {
        self.loaded_at
    }

    /// The rows of the table of logs that the nodes started from.
    #[must_use]
    pub fn loaded_rows(&self) -> &[LoadedNode] {
        &self.loaded_rows
    }

    /// The initial configuration, if the user has chosen one.
    #[must_use]
    pub fn initial_members(&self) -> Option<&[NodeId]> {
        self.initial_members.as_deref()
    }

    /// [`SystemKind::is_heartbeat`] for the system of this cluster.
    #[must_use]
    pub fn is_heartbeat(&self, packet: &Packet) -> bool {
        let is_paper = || self.nodes.iter().any(|node| node.has_paper_raft());
        packet.kind.is_heartbeat() || SystemKind::Raft.is_heartbeat(packet) && is_paper()
    }

    pub(super) fn apply_order(&mut self, id: EventId, order: &Order) {
        match order {
            Order::Load(rows) => {
                self.loaded_at = Some(id);
                self.initial_members = rows
                    .first()
                    .and_then(|row| row.members.as_deref())
                    .map(Rc::from);
                self.loaded_rows = rows.as_slice().into();
            }
            Order::Members(members) => self.initial_members = Some(members.as_slice().into()),
            Order::Set(setting) => self.raft_settings = self.raft_settings.with(*setting),
            _ => {}
        }
        let settings = self.raft_settings;
        self.changed_rules = self.changed_rules.union(settings.broken());
        for node in &mut self.nodes {
            let waits = settings.breaks(RuleChange::StandOnce) && is_candidate(node);
            if waits || !settings.timers() {
                Rc::make_mut(node).election_timer = None;
            }
        }
    }

    /// Gives a table's candidate the votes that it already has.
    #[cold]
    pub(super) fn apply_loaded_votes(&mut self, node: NodeId) {
        let voters = self
            .loaded_rows
            .get(node.index())
            .and_then(|row| row.votes.clone());
        if let Some(candidate) = self.node_mut(node).filter(|own| is_candidate(own)) {
            candidate.votes.extend(voters.into_iter().flatten());
        }
    }

    /// Removes a new candidate's own vote or its election timer if a changed rule says so, because no event reports that.
    #[cold]
    pub(super) fn apply_changed_rules(&mut self, node: NodeId) {
        let settings = self.raft_settings;
        let Some(candidate) = self.node_mut(node).filter(|it| is_candidate(it)) else {
            return;
        };
        if settings.breaks(RuleChange::NoSelfVote) {
            candidate.votes.clear();
        }
        if settings.breaks(RuleChange::StandOnce) {
            candidate.election_timer = None;
        }
    }
}

fn is_candidate(node: &NodeFrame) -> bool {
    node.role() == Some(Role::Candidate)
}
