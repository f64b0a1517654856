//! The fate of each write, and the answers to other requests.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::Error;
use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Frame, Trace};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, SystemKind};

use super::finding::{Fate, Finding};
use super::write::Write;
use crate::fact::{Fact, Reply, is_configuration};
use crate::narration::{Caption, Subject, describe};
use crate::quorum::{has_quorum, is_up, working_leader};
use crate::redis;
use crate::stop::{ReadResult, RefusedWrite};

/// How many writes are followed at once. The oldest is dropped, preferably among those that are committed.
const MAX_WRITES: usize = 64;

/// The requests whose end has yet to be told. A write stays beyond its episode while it is undecided, or lost but still in a log.
#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// Requests with the same content count as one write until it is committed, because an outcome names a write by its content.
    writes: Vec<Write>,
    /// The clients that wait, and whether each reads a key. The world limits their number.
    waiting: Vec<(RequestId, bool)>,
    /// The latest answer that is not covered by the fate of a write, preceded by the previous one if that ended a read.
    answers: Vec<Finding>,
    /// The last entry that a leader has committed.
    pub(super) committed: Option<LogEntry>,
    /// Whether Raft's assumptions have been broken, so that no fate can be proved.
    pub(super) is_unsound: bool,
}

impl Requests {
    pub(super) fn is_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Stops waiting for a client whose answer is told elsewhere.
    pub(super) fn dismiss(&mut self, client: RequestId) {
        self.waiting.retain(|(of, _)| *of != client);
    }

    pub(super) fn has_writes(&self) -> bool {
        self.writes.iter().any(|write| write.committed.is_none())
    }

    /// The nodes that have a lost write, and reach a majority that will make them delete it.
    pub(super) fn doomed_nodes(&self, frame: &Frame) -> Vec<NodeId> {
        let lost = self
            .writes
            .iter()
            .filter(|write| write.committed.is_none() && write.open.is_empty());
        lost.flat_map(|write| &write.holders)
            .copied()
            .filter(|node| has_quorum(frame, *node))
            .collect()
    }

    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, trace: &Trace, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        let Some(node) = frame.node(event.node()) else {
            return;
        };
        match fact {
            Fact::Asked {
                client,
                subject,
                reads,
            } => {
                self.waiting.push((*client, reads.is_some()));
                if reads.is_none()
                    && trace.system() != SystemKind::Redis
                    && (subject.written_key().is_some() || matches!(subject, Subject::Command(_)))
                {
                    let write = self.follow(subject, false);
                    write.clients.push(*client);
                    write.waits_at = Some(node.node);
                    write.known = None;
                }
            }
            Fact::Committed { .. } if node.leader == Some(node.node) => {
                self.committed = node.entry(node.commit).cloned();
            }
            Fact::Moved { client } => {
                if let Some(write) = self
                    .writes
                    .iter_mut()
                    .find(|write| write.clients.contains(client))
                {
                    write.waits_at = Some(node.node);
                }
            }
            Fact::Answered { client, reply } => self.end(trace, event, *client, reply, frame),
            Fact::Left { client, .. } => {
                self.end(trace, event, *client, &Reply::Missing(String::new()), frame);
            }
            Fact::Appended {
                entries,
                leads: true,
                ..
            } => {
                for entry in *entries {
                    let subject = Subject::of_entry(entry);
                    if is_configuration(entry) {
                        self.follow(&subject, true);
                    }
                    if let Some(write) = self.writes.iter_mut().rfind(|write| write.is(&subject)) {
                        write.on_append(trace.system(), entry, self.committed.as_ref(), frame);
                    }
                }
            }
            _ => {}
        }
        for write in &mut self.writes {
            write.observe(trace.system(), fact, node);
        }
    }

    fn follow(&mut self, subject: &Subject, changes_members: bool) -> &mut Write {
        if let Some(place) = self
            .writes
            .iter()
            .position(|write| write.is(subject) && write.committed.is_none())
        {
            self.writes[place].is_ambiguous = subject.value().is_none() && !changes_members;
            return &mut self.writes[place];
        }
        if self.writes.len() == MAX_WRITES {
            self.writes.remove(
                self.writes
                    .iter()
                    .position(|write| write.committed.is_some())
                    .unwrap_or(0),
            );
        }
        let place = self.writes.len();
        self.writes
            .push(Write::new(subject.clone(), changes_members));
        &mut self.writes[place]
    }

    fn end(
        &mut self,
        trace: &Trace,
        event: &Event,
        client: RequestId,
        reply: &Reply,
        frame: &Frame,
    ) {
        let Some((_, is_read)) = self.waiting.extract_if(.., |(of, _)| *of == client).next() else {
            return;
        };
        let node = event.node();
        let id = EventId(frame.events - 1);
        let is_missing = matches!(reply, Reply::Missing(_));
        if let Some(place) = self
            .writes
            .iter()
            .position(|write| write.clients.contains(&client))
        {
            let write = &mut self.writes[place];
            write.clients.retain(|of| *of != client);
            write.is_untold = is_missing;
            let is_plain = *reply == Reply::Done && !matches!(write.subject, Subject::Txn(_));
            if (is_missing || is_plain) && !self.is_unsound && !write.is_ambiguous {
                return;
            }
            // The response says more than the fate: the request was refused, or it has a condition.
            if write.clients.is_empty() && (write.committed.is_some() || write.holders.is_empty()) {
                self.writes.remove(place);
            }
        }
        let is_down = !is_up(frame, node);
        let lacks_leader = matches!(trace.system(), SystemKind::ZooKeeper | SystemKind::Consul)
            && frame.nodes[node.index()].leader.is_none();
        self.answers = Vec::from_iter(
            self.answers
                .pop()
                .filter(|last| matches!(last, Finding::Read { .. } | Finding::Unanswered(..))),
        );
        self.answers
            .push(match (ReadResult::of(trace, id, frame), describe(event)) {
                (Some(result), _) => Finding::Read {
                    result,
                    event: id,
                    is_current: false,
                },
                _ if is_read && (is_missing || is_down || lacks_leader) => {
                    Finding::Unanswered(node, is_down)
                }
                (
                    _,
                    Caption::RequestFailed {
                        error: Error::Unhealthy | Error::NotEnoughStarted,
                        ..
                    },
                ) => Finding::Unhealthy,
                _ if let Some(write) = RefusedWrite::of(trace, id) => Finding::Refused(write, id),
                (_, sentence) => Finding::Response(sentence, id),
            });
    }

    /// The writes whose fate can be proved, in the order of the log. Those that no leader has appended come last.
    fn in_log_order(&self) -> Vec<&Write> {
        if self.is_unsound {
            return Vec::new();
        }
        let mut writes = Vec::from_iter(self.writes.iter().filter(|write| !write.is_ambiguous));
        writes.sort_by_key(|write| write.entry.as_ref().map_or(u64::MAX, LogEntry::index));
        writes
    }

    /// The writes whose fate is news, with those that are not simply committed first.
    pub(super) fn fates(&self, frame: &Frame) -> Vec<Finding> {
        let mut findings = Vec::new();
        for write in self.in_log_order() {
            let own = write.fate(frame);
            let is_old = write.known.as_ref() == Some(&own)
                || own == Fate::Overruled && matches!(write.known, Some(Fate::Discarded(_)));
            if is_old || write.changes_members && own.is_committed() {
                continue;
            }
            let alike = findings.iter_mut().find_map(|finding| match finding {
                Finding::Writes {
                    subjects,
                    fate,
                    is_untold,
                } if *fate == own && *is_untold == write.is_untold => Some(subjects),
                _ => None,
            });
            if let Some(subjects) = alike {
                subjects.push(write.subject.clone());
            } else {
                let place = if own == Fate::Committed {
                    findings.len()
                } else {
                    0
                };
                findings.insert(
                    place,
                    Finding::Writes {
                        subjects: vec![write.subject.clone()],
                        fate: own,
                        is_untold: write.is_untold,
                    },
                );
            }
        }
        findings.extend(
            self.in_log_order()
                .into_iter()
                .filter(|write| write.known.is_none())
                .filter_map(|write| write.retries(frame)),
        );
        findings.extend(self.winner(frame));
        findings
    }

    /// Finds the last two newly committed writes that compete for a key, if the catalog shows the effect of the later one.
    fn winner(&self, frame: &Frame) -> Option<Finding> {
        let catalog = frame.newest_catalog()?;
        let mut changes = Vec::new();
        for write in self.in_log_order() {
            let is_news = write.committed.is_some() && write.known != write.committed;
            if is_news
                && matches!(
                    write.subject,
                    Subject::Put { .. } | Subject::Delete(_) | Subject::Command(_)
                )
            {
                changes.push(&write.subject);
            }
        }
        while let Some(later) = changes.pop() {
            let Some(key) = later.written_key() else {
                continue;
            };
            let rival = changes
                .iter()
                .rfind(|other| other.written_key() == Some(key) && other.value() != later.value());
            if let Some(earlier) = rival
                && catalog.held(key).as_deref() == later.value()
            {
                return Some(Finding::Wins {
                    later: later.clone(),
                    earlier: (*earlier).clone(),
                });
            }
            changes.retain(|other| other.written_key() != Some(key));
        }
        None
    }

    /// The latest answers to requests, apart from the fates of writes.
    pub(super) fn answers(&self, frame: &Frame) -> Vec<Finding> {
        let mut all = Vec::from_iter(
            self.answers
                .iter()
                .map(|answer| self.confirmed(answer.clone(), frame)),
        );
        all.dedup();
        all
    }

    /// An answer as far as it still holds.
    fn confirmed(&self, mut answer: Finding, frame: &Frame) -> Finding {
        match &mut answer {
            Finding::Read {
                result, is_current, ..
            } => {
                result.newer.take_if(|(node, held)| {
                    frame.nodes[node.index()].held(&result.key).as_deref() != held.as_deref()
                });
                let informed = working_leader(frame).filter(|leader| {
                    leader.applied_index() == leader.last_index()
                        && redis::contents(leader).is_none()
                        && !self.is_unsound
                });
                *is_current = result.value.is_some()
                    && informed.is_some_and(|leader| {
                        leader.held(&result.key).as_deref() == result.value.as_deref()
                    });
            }
            Finding::Unanswered(node, is_down) => {
                *is_down &= !frame.nodes[node.index()].has_paper_raft();
            }
            _ => {}
        }
        answer
    }

    /// Forgets what an outcome has told.
    pub(super) fn forget(&mut self, findings: &[Finding]) {
        self.answers.clear();
        for finding in findings {
            if let Finding::Writes { subjects, fate, .. } = finding {
                for write in self
                    .writes
                    .iter_mut()
                    .filter(|write| subjects.contains(&write.subject))
                {
                    write.known = Some(fate.clone());
                    write.discarded = BTreeSet::new();
                }
            }
        }
        self.writes.retain(|write| {
            !write.clients.is_empty()
                || write.committed.is_none()
                    && (!write.holders.is_empty()
                        || matches!(write.known, None | Some(Fate::UnderWay)))
        });
    }
}
