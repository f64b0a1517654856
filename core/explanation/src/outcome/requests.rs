//! The fate of each write, and the answers to other requests.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::Error;
use glassraft_base::{Contents, NodeId, RequestId};
use glassraft_consul::ConsulContents;
use glassraft_run::{Frame, NodeFrame, NodeState, Trace};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, MessageKind, SystemKind};

use super::finding::{Fate, Finding};
use crate::fact::{Fact, Reply, is_configuration, is_left_behind, rules_out};
use crate::narration::{Sentence, Subject, describe};
use crate::quorum::{has_quorum, is_up, working_leader};
use crate::redis;
use crate::stop::{ReadResult, RefusedWrite};

/// How many writes are followed at once. The oldest is dropped, preferably among those that are committed.
const MAX_WRITES: usize = 64;

/// A write whose fate is followed. Requests with the same content count as one write until it is committed, because their entries cannot be
/// told apart.
#[derive(Debug)]
struct Write {
    subject: Subject,
    changes_members: bool,
    /// Whether the write stands for requests that may differ although their subjects are equal, such as transactions. It has no fate then.
    is_ambiguous: bool,
    /// The clients that still wait, and whether one has left without an answer.
    clients: Vec<RequestId>,
    is_untold: bool,
    /// The write's entries that can still be committed, and those that cannot.
    open: Vec<LogEntry>,
    overruled: Vec<LogEntry>,
    /// The nodes that have deleted an entry of the write since the last outcome.
    discarded: BTreeSet<NodeId>,
    holders: Vec<NodeId>,
    committed: Option<Fate>,
    /// The node at which the write was requested, unless it has since been proposed there.
    waits_at: Option<NodeId>,
    /// The fate that the last outcome found.
    known: Option<Fate>,
}

impl Write {
    fn new(subject: Subject, changes_members: bool) -> Self {
        Self {
            subject,
            changes_members,
            is_ambiguous: false,
            clients: Vec::new(),
            is_untold: false,
            open: Vec::new(),
            overruled: Vec::new(),
            discarded: BTreeSet::new(),
            holders: Vec::new(),
            committed: None,
            waits_at: None,
            known: None,
        }
    }

    fn is(&self, subject: &Subject) -> bool {
        self.subject.has_same_effect(subject)
    }

    fn on_commit(&mut self, system: SystemKind, node: &NodeFrame) {
        if system == SystemKind::ZooKeeper {
            // ZooKeeper's snapshots can contain what is not committed yet, and do not tell which entries those are.
            self.is_ambiguous |= self
                .open
                .iter()
                .any(|entry| entry.index() < node.first_index);
            self.overruled.extend(
                self.open
                    .extract_if(.., |entry| is_left_behind(node, entry)),
            );
        }
        let found = self
            .open
            .iter()
            .position(|entry| entry.index() <= node.commit && holds(node, entry));
        if let Some(place) = found {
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

    fn fate(&self, frame: &Frame) -> Fate {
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
            match working_leader(frame) {
                Some(leader) if !has_it(leader) && !self.may_return(frame) => {
                    Fate::Doomed(leader.node)
                }
                Some(leader)
                    if has_it(leader)
                        && leader.term_at(leader.last_index()) < Some(leader.term) =>
                {
                    Fate::AwaitsEntry(leader.node)
                }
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
                    .and_then(Contents::get::<ConsulContents>)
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

/// The requests whose end has yet to be told. A write stays beyond its episode while it is undecided, or lost but still in a log.
#[derive(Debug, Default)]
pub(super) struct Requests {
    writes: Vec<Write>,
    /// The clients that wait, and whether each reads a key. The world limits their number.
    waiting: Vec<(RequestId, bool)>,
    /// The latest answer that no fate tells, and before it the previous one if that ended a read.
    answers: Vec<Finding>,
    /// The last entry that a leader has committed.
    committed: Option<LogEntry>,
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
                    && trace.system_kind() != SystemKind::Redis
                    && (subject.written_key().is_some() || matches!(subject, Subject::Command(_)))
                {
                    let write = self.follow(subject, false);
                    write.clients.push(*client);
                    (write.waits_at, write.known) = (Some(node.node), None);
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
                        // What a stranded leader appends after its successor's first commit is ruled out from the start.
                        let is_late = self.committed.as_ref().is_some_and(|newer| {
                            newer.term() > entry.term()
                                && frame.nodes.iter().any(|any| holds(any, newer))
                        });
                        let is_replaced = trace.system_kind() == SystemKind::ZooKeeper
                            && frame.nodes.iter().any(|other| is_left_behind(other, entry));
                        if is_late || is_replaced {
                            write.overruled.push(entry.clone());
                        } else {
                            write.open.push(entry.clone());
                        }
                        write.waits_at = None;
                    }
                }
            }
            _ => {}
        }
        for write in self
            .writes
            .iter_mut()
            .filter(|write| write.committed.is_none())
        {
            match fact {
                Fact::Committed { .. } => write.on_commit(trace.system_kind(), node),
                Fact::Appended { .. } | Fact::Installed(_) => write.on_log(node, true),
                Fact::Crashed { .. } => write.on_log(node, false),
                _ => {}
            }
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
        let (node, id, is_missing) = (
            event.node(),
            EventId(frame.events - 1),
            matches!(reply, Reply::Missing(_)),
        );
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
        let lacks_leader = matches!(
            trace.system_kind(),
            SystemKind::ZooKeeper | SystemKind::Consul
        ) && frame.nodes[node.index()].leader.is_none();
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
                    Sentence::RequestFailed {
                        error: Error::Unhealthy | Error::NotEnoughStarted,
                        ..
                    },
                ) => Finding::Unhealthy,
                _ if let Some(write) = RefusedWrite::of(trace, id) => Finding::Refused(write, id),
                (_, sentence) => Finding::Response(sentence, id),
            });
    }

    /// The writes whose fate is news, with those that are not simply committed first.
    pub(super) fn fates(&self, frame: &Frame) -> Vec<Finding> {
        let mut findings = Vec::new();
        for write in self
            .writes
            .iter()
            .filter(|write| !self.is_unsound && !write.is_ambiguous)
        {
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
        findings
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
                    (write.known, write.discarded) = (Some(fate.clone()), BTreeSet::new());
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
