//! What a frame knows of the paper's Raft, apart from its nodes.

use std::rc::Rc;

use glassraft_base::{BrokenRule, Contents, NodeId, NodeOptions, Role};
use glassraft_raft::{Order, RaftContents, RuleChange, RuleChanges, Settings};
use glassraft_world::{Action, EventId, Packet, SystemKind};

use super::{Frame, NodeFrame};

impl NodeFrame {
    /// Whether the node runs the paper's Raft, or did before it crashed.
    #[must_use]
    pub fn has_paper_raft(&self) -> bool {
        let contents = self.contents.as_ref();
        contents.and_then(Contents::get::<RaftContents>).is_some()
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

    /// [`SystemKind::is_heartbeat`] for the system of this cluster.
    #[must_use]
    pub fn is_heartbeat(&self, packet: &Packet) -> bool {
        let is_paper = || self.nodes.iter().any(|node| node.has_paper_raft());
        packet.kind.is_heartbeat() || SystemKind::Raft.is_heartbeat(packet) && is_paper()
    }

    pub(super) fn apply_order(&mut self, id: EventId, action: &Action) {
        match Order::of(action) {
            Some(Order::Load(_)) => self.loaded_at = Some(id),
            Some(Order::Set(setting)) => self.raft_settings = self.raft_settings.with(setting),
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

    /// Takes from a new candidate what it lacks because of a changed rule. No event reports that.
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
