//! Which servers of Redis have the writes that it has acknowledged.
//!
//! A full resynchronisation brings data without its commands, so the logs alone would not tell.

use std::collections::{BTreeSet, VecDeque};

use glassraft_base::NodeId;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, MessageKind, Milestone};

use super::finding::{Finding, RedisFate, RequestFate};
use crate::fact::{Fact, Reply, milestones};
use crate::narration::{Subject, Tally};
use crate::redis::{server, working_primary};

/// How many of the latest writes are followed. Nothing is said about older ones.
const MAX_WRITES: usize = 64;

#[derive(Clone, Debug)]
struct Write {
    entry: LogEntry,
    /// The primary that has executed the write.
    origin: NodeId,
    /// The servers whose data includes the write, in memory or on the disk.
    holders: BTreeSet<NodeId>,
    /// The senders and receivers of the full copies that include the write.
    copies: BTreeSet<(NodeId, NodeId)>,
    /// The fate that an outcome has told last.
    told: Option<RedisFate>,
}

impl Write {
    fn observe(&mut self, event: &Event, fact: &Fact<'_>, node: &NodeFrame) {
        let is_same = |other: &LogEntry| {
            (other.index(), other.data()) == (self.entry.index(), self.entry.data())
        };
        if matches!(fact, Fact::Appended { entries, .. } if entries.iter().any(is_same)) {
            self.holders.insert(node.node);
        } else if node.last_index() < self.entry.index() || matches!(fact, Fact::Installed(_)) {
            self.holders.remove(&node.node);
        }
        for (at, milestone) in milestones(event) {
            match milestone {
                Milestone::FullCopySent(to) if self.holders.contains(&at) => {
                    self.copies.insert((at, to))
                }
                Milestone::FullCopySent(to) => self.copies.remove(&(at, to)),
                Milestone::FullyResynchronised(from) if self.copies.contains(&(from, at)) => {
                    self.holders.insert(at)
                }
                _ => continue,
            };
        }
    }

    fn fate(&self, primary: Option<NodeId>, frame: &Frame) -> RedisFate {
        match primary.filter(|own| self.holders.contains(own)) {
            Some(own)
                if own == self.origin && !matches!(self.told, Some(RedisFate::Survived(_))) =>
            {
                RedisFate::Copied(Tally {
                    count: self.holders.len(),
                    of: frame.nodes.len(),
                })
            }
            Some(own) => RedisFate::Survived(own),
            None if self.holders.is_empty() && !self.may_arrive(frame) => RedisFate::Lost,
            None => RedisFate::Undecided(self.holders.iter().copied().collect()),
        }
    }

    /// Whether the write may be in a message whose receiver still listens to its sender.
    fn may_arrive(&self, frame: &Frame) -> bool {
        frame.in_flight.iter().any(|flight| {
            let packet = &flight.packet;
            let has_it = frame.carries(packet, self.entry.index())
                || packet.kind == MessageKind::Snapshot
                    && self.copies.contains(&(packet.from, packet.to));
            has_it
                && server(&frame.nodes[packet.to.index()])
                    .is_some_and(|own| own.primary == Some(packet.from))
        })
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct RedisWrites {
    writes: VecDeque<Write>,
    /// What a primary has executed in the present step, and has not acknowledged yet.
    executed: Vec<(NodeId, LogEntry)>,
}

impl RedisWrites {
    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        if event.is_first_of_step() {
            self.executed.clear();
        }
        if matches!(fact, Fact::Routine) && event.notes().is_empty() {
            return;
        }
        let node = &frame.nodes[event.node().index()];
        for write in &mut self.writes {
            write.observe(event, fact, node);
        }
        match fact {
            Fact::Appended {
                entries,
                leads: true,
                ..
            } => self
                .executed
                .extend(entries.iter().map(|entry| (node.node, entry.clone()))),
            Fact::Answered {
                reply: Reply::Done, ..
            } => {
                self.writes
                    .extend(self.executed.drain(..).map(|(origin, entry)| Write {
                        entry,
                        origin,
                        holders: [origin].into(),
                        copies: BTreeSet::new(),
                        told: None,
                    }));
                self.writes
                    .drain(..self.writes.len().saturating_sub(MAX_WRITES));
            }
            _ => {}
        }
    }

    /// Whether the next answer is to a write.
    pub(super) fn has_executed(&self) -> bool {
        !self.executed.is_empty()
    }

    /// What has become of the write in an entry; `None` unless it is among the latest that were acknowledged.
    pub(super) fn fate_of(&self, entry: &LogEntry, frame: &Frame) -> Option<RequestFate> {
        let write = self.writes.iter().rfind(|write| write.entry == *entry)?;
        let primary = working_primary(frame).map(|own| own.node);
        Some(match write.fate(primary, frame) {
            RedisFate::Copied(_) | RedisFate::Survived(_) => RequestFate::Copied(Tally {
                count: write.holders.len(),
                of: frame.nodes.len(),
            }),
            RedisFate::Undecided(_) => RequestFate::Undecided,
            RedisFate::Lost => RequestFate::Lost,
        })
    }

    /// The writes whose fate is news. The number of copies is told only once.
    pub(super) fn fates(&self, primary: Option<NodeId>, frame: &Frame) -> Vec<Finding> {
        let mut groups: Vec<(Vec<Subject>, RedisFate)> = Vec::new();
        for write in &self.writes {
            let subject = Subject::of_entry(&write.entry);
            let fate = write.fate(primary, frame);
            if write.told.as_ref().is_some_and(|told| {
                *told == fate
                    || matches!((told, &fate), (RedisFate::Copied(_), RedisFate::Copied(_)))
            }) {
                continue;
            }
            match groups.iter_mut().find(|(_, shared)| *shared == fate) {
                Some((subjects, _)) => subjects.push(subject),
                None => groups.push((vec![subject], fate)),
            }
        }
        groups
            .into_iter()
            .map(|(subjects, fate)| Finding::Acknowledged(subjects, fate))
            .collect()
    }

    /// Notes what an outcome has told. While there is no primary, the story is not over, so the next outcome tells it again.
    pub(super) fn forget(&mut self, findings: &[Finding]) {
        if findings.contains(&Finding::NoPrimary) {
            return;
        }
        for finding in findings {
            if let Finding::Acknowledged(subjects, fate) = finding {
                let named = self
                    .writes
                    .iter_mut()
                    .filter(|write| subjects.contains(&Subject::of_entry(&write.entry)));
                named
                    .filter(|write| *fate != RedisFate::Lost || write.holders.is_empty())
                    .for_each(|write| write.told = Some(fate.clone()));
            }
        }
        self.writes
            .retain(|write| write.told != Some(RedisFate::Lost));
    }
}
