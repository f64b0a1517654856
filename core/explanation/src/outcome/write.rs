//! Follows one write through the logs, until it is committed or lost.

use std::collections::BTreeSet;

use glassraft_base::{NodeId, RequestId};
use glassraft_consul::ConsulContents;
use glassraft_reasons::{CommitNeed, commit_need, is_left_behind};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{LazyContents, MessageKind, SystemKind};

use super::finding::{Fate, Finding};
use crate::fact::{Fact, rules_out};
use crate::narration::Subject;
use crate::quorum::{is_up, working_leader};

/// A write whose fate is followed.
#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) subject: Subject,
    pub(super) changes_members: bool,
    /// Whether the write stands for requests that may differ although their subjects are equal, such as transactions. It has no fate then.
    pub(super) is_ambiguous: bool,
    /// The clients that still wait, and whether one has left without an answer.
    pub(super) clients: Vec<RequestId>,
    pub(super) is_untold: bool,
    /// The write's entries that can still be committed, and those that cannot.
    pub(super) open: Vec<LogEntry>,
    overruled: Vec<LogEntry>,
    /// The entry that is committed, or else the latest one.
    pub(super) entry: Option<LogEntry>,
    /// The nodes that have deleted an entry of the write since the last outcome.
    pub(super) discarded: BTreeSet<NodeId>,
    pub(super) holders: Vec<NodeId>,
    pub(super) committed: Option<Fate>,
    /// The node at which the write was requested, unless it has since been proposed there.
    pub(super) waits_at: Option<NodeId>,
    /// The fate that the last outcome found.
    pub(super) known: Option<Fate>,
}

impl Write {
    pub(super) fn new(subject: Subject, changes_members: bool) -> Self {
        Self {
            subject,
            changes_members,
            is_ambiguous: false,
            clients: Vec::new(),
            is_untold: false,
            open: Vec::new(),
            overruled: Vec::new(),
            entry: None,
            discarded: BTreeSet::new(),
            holders: Vec::new(),
            committed: None,
            waits_at: None,
            known: None,
        }
    }

    pub(super) fn is(&self, subject: &Subject) -> bool {
        self.subject.has_same_effect(subject)
    }

    /// Notes that a leader has appended an entry for the write. `committed` is the last entry that any leader has committed.
    pub(super) fn on_append(
        &mut self,
        system: SystemKind,
        entry: &LogEntry,
        committed: Option<&LogEntry>,
        frame: &Frame,
    ) {
        // What a stranded leader appends after its successor's first commit is ruled out from the start.
        let is_late = committed.is_some_and(|newer| {
            newer.term() > entry.term() && frame.nodes.iter().any(|any| holds(any, newer))
        });
        let is_replaced = system == SystemKind::ZooKeeper
            && frame
                .nodes
                .iter()
                .any(|other| is_left_behind(other, entry.index(), entry.term()));
        if is_late || is_replaced {
            self.overruled.push(entry.clone());
        } else {
            self.open.push(entry.clone());
        }
        if self.committed.is_none() {
            self.entry = Some(entry.clone());
        }
        self.waits_at = None;
    }

    /// Notes what a node has just committed, or how its log has changed.
    pub(super) fn observe(&mut self, system: SystemKind, fact: &Fact<'_>, node: &NodeFrame) {
        if self.committed.is_some() {
            return;
        }
        match fact {
            Fact::Committed { .. } => self.on_commit(system, node),
            Fact::Appended { .. } | Fact::Installed(_) => self.on_log(node, true),
            Fact::Crashed { .. } => self.on_log(node, false),
            _ => {}
        }
    }

    fn on_commit(&mut self, system: SystemKind, node: &NodeFrame) {
        if system == SystemKind::ZooKeeper {
            // ZooKeeper's snapshots can contain what is not committed yet, and do not tell which entries those are.
            self.is_ambiguous |= self
                .open
                .iter()
                .any(|entry| entry.index() < node.first_index);
            self.overruled.extend(self.open.extract_if(.., |entry| {
                is_left_behind(node, entry.index(), entry.term())
            }));
        }
        let found = self
            .open
            .iter()
            .position(|entry| entry.index() <= node.commit && holds(node, entry));
        if let Some(place) = found {
            self.entry = Some(self.open[place].clone());
            self.committed = Some(if self.open[place].term() < node.term {
                Fate::Inherited(node.node)
            } else if place > 0 || !self.overruled.is_empty() {
                Fate::Repeated
            } else {
                Fate::Committed
            });
        }
        self.overruled
            .extend(self.open.extract_if(.., |entry| rules_out(node, entry)));
    }

    /// Notes whether a node has the write. `is_told` says whether the node's leader has changed its log, rather than a crash.
    fn on_log(&mut self, node: &NodeFrame, is_told: bool) {
        let had = self.holders.contains(&node.node);
        self.holders.retain(|holder| *holder != node.node);
        if self
            .open
            .iter()
            .chain(&self.overruled)
            .any(|entry| holds(node, entry))
        {
            self.holders.push(node.node);
            self.discarded.remove(&node.node);
        } else if had && is_told {
            self.discarded.insert(node.node);
        }
    }

    /// Finds that a client has sent the write again and again, so that a log has several undecided entries for it.
    pub(super) fn retries(&self, frame: &Frame) -> Option<Finding> {
        let client = self.open.first()?.client()?;
        let in_log = |node: &NodeFrame| {
            self.open
                .iter()
                .filter(|entry| entry.client() == Some(client) && holds(node, entry))
                .count()
        };
        let count = frame.nodes.iter().map(|node| in_log(node)).max()?;
        (count > 1 && matches!(self.fate(frame), Fate::AwaitsQuorum(_)))
            .then(|| Finding::Retried(self.subject.clone(), count))
    }

    pub(super) fn fate(&self, frame: &Frame) -> Fate {
        let has_it = |node: &NodeFrame| self.open.iter().any(|entry| holds(node, entry));
        let holders = Vec::from_iter(
            frame
                .nodes
                .iter()
                .filter(|node| has_it(node))
                .map(|node| node.node),
        );
        if let Some(committed) = &self.committed {
            committed.clone()
        } else if !holders.is_empty() {
            let needs = working_leader(frame).and_then(|leader| {
                let each = self.open.iter();
                let furthest = each
                    .map(|entry| commit_need(leader, entry.index(), entry.term()))
                    .max();
                Some((leader.node, furthest?))
            });
            match needs {
                Some((leader, CommitNeed::TheEntry)) if !self.may_return(frame) => {
                    Fate::Doomed(leader)
                }
                Some((leader, CommitNeed::OwnEntry)) => Fate::AwaitsEntry(leader),
                _ => Fate::AwaitsQuorum(holders),
            }
        } else if self.may_return(frame) || self.is_hidden(frame) {
            Fate::UnderWay
        } else if self.overruled.is_empty() {
            // A client of the paper's Raft has tried the other nodes, too.
            self.waits_at
                .and_then(|node| frame.node(node))
                .filter(|node| node.role().is_none() && !node.has_paper_raft())
                .map_or(Fate::Vanished, |down| Fate::SentToCrashed(down.node))
        } else if self.discarded.is_empty() {
            Fate::Overruled
        } else {
            Fate::Discarded(self.discarded.iter().copied().collect())
        }
    }

    /// Whether a leader may yet append the write, because a client, a message or a paused node may have the request.
    fn may_return(&self, frame: &Frame) -> bool {
        let is_known_lost = self.known.as_ref().is_some_and(Fate::is_lost);
        // A client of the paper's Raft tries every node, but one that is paused in an earlier term can commit nothing.
        let may_accept = |node: &NodeFrame| {
            if node.has_paper_raft() {
                frame.leader().is_none_or(|newest| newest.term <= node.term)
            } else {
                self.waits_at == Some(node.node)
            }
        };
        // A server of Consul keeps a forwarded call while it has no leader, even if the client has given up.
        let may_hold = |node: &NodeFrame| {
            is_up(frame, node.node)
                && node.leader.is_none()
                && node
                    .contents
                    .as_ref()
                    .and_then(LazyContents::<ConsulContents>::unlisted)
                    .is_some()
        };
        !is_known_lost
            && (!self.clients.is_empty()
                || self.waits_at.is_some() && frame.nodes.iter().any(|node| may_hold(node))
                || frame
                    .in_flight
                    .iter()
                    .any(|flight| flight.packet.kind == MessageKind::Proposal)
                || frame
                    .nodes
                    .iter()
                    .any(|node| matches!(node.state, NodeState::Paused(_)) && may_accept(node)))
    }

    /// Whether an entry that no log has may survive in a message, or on a disk that has not synced its deletion.
    fn is_hidden(&self, frame: &Frame) -> bool {
        self.open.iter().any(|entry| {
            frame
                .in_flight
                .iter()
                .any(|flight| frame.carries(&flight.packet, entry.index()))
                || frame
                    .nodes
                    .iter()
                    .any(|node| node.synced < node.last_index())
        })
    }
}

fn holds(node: &NodeFrame, entry: &LogEntry) -> bool {
    node.entry(entry.index()) == Some(entry)
}
