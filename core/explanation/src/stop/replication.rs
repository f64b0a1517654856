//! The highlights on an entry's way from the leader's log to every catalog.

use std::ops::RangeInclusive;

use glassraft_base::etcd_api::Response;
use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Event, EventId, EventKind, MessageKind, NodeEvent, Outcome, PeerProgress, ProgramEvent,
};
use raft::eraftpb::ConfChangeType;

use super::acknowledgements::beginning_with;
use super::change::{Change, narrated};
use super::highlight::{Count, Highlight, MemberFate, Verdict};
use super::instant::{appended, earlier};
use super::read_result::ReadResult;
use super::reads::ReadStep;
use crate::fact::{Fact, is_configuration};
use crate::narration::{Caption, Subject, last_written};

impl Change<'_> {
    /// What has become of the node's log, and of what it knows about those of the others.
    pub(super) fn replication(&self) -> Vec<Highlight> {
        let decision = self
            .count()
            .or_else(|| self.storing())
            .or_else(|| self.repair());
        let plain = || {
            let is_leader = self.was.role() == Some(Role::Leader) || self.leads();
            match narrated!(self, Caption::Committed { .. }) {
                Some(commit) if is_leader => Some(commit),
                _ => narrated!(self, Caption::Persisted { .. }),
            }
        };
        let installed = narrated!(self, Caption::RestoredSnapshot { .. });
        let truncated = narrated!(self, Caption::TruncatedLog { .. });
        let received = self.receiving(truncated.is_some());
        let is_unstored = received.is_some()
            && self.is.machine.sync_latency.is_some()
            && self.is.synced < self.is.last_index()
            && self.applied().is_none();
        [
            decision.or_else(plain),
            installed,
            truncated,
            received,
            is_unstored.then_some(Highlight::Unstored),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    /// What the node has appended as a leader.
    pub(super) fn proposal(&self) -> Vec<Highlight> {
        match narrated!(
            self,
            Caption::Proposed { .. } | Caption::LeaseExpired { .. }
        ) {
            Some(Highlight::Narrated(
                Caption::Proposed {
                    subject: Subject::Empty(_),
                    ..
                },
                _,
            )) => vec![Highlight::NoOp],
            Some(Highlight::Narrated(Caption::Proposed { subject, .. }, _))
                if self.is_repetition() =>
            {
                vec![Highlight::Repeated(subject)]
            }
            Some(told) => {
                let has_peers = matches!(
                    told,
                    Highlight::Narrated(
                        Caption::Proposed {
                            is_alone: false,
                            ..
                        },
                        _
                    )
                );
                let is_read = has_peers
                    && self.leads()
                    && self.newest().and_then(LogEntry::read_key).is_some();
                [told]
                    .into_iter()
                    .chain(is_read.then_some(Highlight::Read(ReadStep::Logged)))
                    .chain(self.concerned_member())
                    .collect()
            }
            None => {
                let new = if self.leads() {
                    self.is.entry(self.was.last_index() + 1)
                } else {
                    None
                };
                Vec::from_iter(
                    new.filter(|entry| matches!(Subject::of_entry(entry), Subject::Empty(_)))
                        .map(|_| Highlight::Placeholder),
                )
            }
        }
    }

    /// The last entry that the node has appended in this step, unless it has halted and thereby lost it again.
    fn newest(&self) -> Option<&LogEntry> {
        let last = self.is.entry(self.is.last_index());
        last.filter(|entry| entry.index() > self.was.last_index())
    }

    /// The only member that the last entry of etcd's log adds, promotes or removes.
    fn concerned_member(&self) -> Option<Highlight> {
        let (_, proposed) = self
            .newest()
            .filter(|last| last.as_command().is_none())?
            .conf_change()?;
        let [only] = &proposed.changes[..] else {
            return None;
        };
        let node = NodeId::from_raft(only.node_id)?;
        let present = &self.is.configuration;
        let is_voter = present.is_voter(node);
        let is_learner = present.learners.contains(&node);
        let fate = match ConfChangeType::from_i32(only.change_type)? {
            ConfChangeType::AddNode if !is_voter => MemberFate::Voter,
            ConfChangeType::AddLearnerNode if !is_learner => MemberFate::Learner,
            ConfChangeType::RemoveNode if is_voter || is_learner => MemberFate::Removed,
            _ => return None,
        };
        Some(Highlight::Concerns(node, fate))
    }

    /// Whether a leader of the paper's Raft appends a write for the second time, because its client has sent it again.
    fn is_repetition(&self) -> bool {
        let Some(last) = self.newest() else {
            return false;
        };
        if !self.is.has_paper_raft() || Subject::of_entry(last).value().is_none() {
            return false;
        }
        let is_typed = |event: &Event| matches!(&event.kind, EventKind::Program { id, event: ProgramEvent::Typed(_), .. } if Some(*id) == last.client());
        let typed =
            earlier(self.trace, EventId(self.after.events)).find(|(_, event)| is_typed(event));
        let was_appended = |since: EventId| {
            earlier(self.trace, self.events[0].0)
                .take_while(|(id, _)| *id > since)
                .filter(|(_, event)| event.node() == self.is.node)
                .flat_map(|(_, event)| appended(event))
                .any(|entry| {
                    entry.command() == last.command()
                        && last
                            .client()
                            .is_some_and(|client| entry.may_belong_to(client))
                        && self.is.entry(entry.index()) == Some(entry)
                })
        };
        typed.is_some_and(|(since, _)| was_appended(since))
    }

    /// A follower rejects a request, or its leader backs up or sends a snapshot.
    fn repair(&self) -> Option<Highlight> {
        let step = self.step?;
        let rejects = step.reply().is_some_and(|reply| {
            reply.packet.kind == MessageKind::AppendResponse && reply.packet.reject
        });
        let backs_up = step.received().is_some_and(|reply| {
            reply.packet.kind == MessageKind::AppendResponse && reply.packet.reject
        }) && self.leads();
        (rejects || backs_up).then_some(Highlight::Decision)
    }

    fn receiving(&self, replaces: bool) -> Option<Highlight> {
        let leader = self.is.leader.filter(|leader| *leader != self.is.node)?;
        let firsts = self.reports().filter_map(|(_, report)| match report {
            Fact::Appended { entries, .. } => Some(entries.first()?.index()),
            _ => None,
        });
        Some(Highlight::Received {
            leader,
            entries: firsts.min()?..=self.is.last_index(),
            replaces,
        })
    }

    fn storing(&self) -> Option<Highlight> {
        let index = self.is.synced;
        if index <= self.was.synced {
            return None;
        }
        let reply = self.sent().find(|packet| {
            packet.kind == MessageKind::AppendResponse
                && !packet.reject
                && u64::from(packet.index) == index
        })?;
        if index < self.is.first_index {
            return Some(Highlight::StoredSnapshot(reply.to));
        }
        Some(Highlight::Stored {
            leader: reply.to,
            entries: (self.was.synced + 1).max(self.is.first_index)..=index,
        })
    }

    /// The leader's count for an entry, by the configuration before the stop, which the committed entry may go on to change.
    fn count(&self) -> Option<Highlight> {
        let was = self.was;
        let configuration = &self.was.configuration;
        let (_, input) = self.events[0];
        let from = match &input.kind {
            EventKind::Delivered { packet, .. } if packet.kind == MessageKind::AppendResponse => {
                packet.from
            }
            EventKind::Node {
                event: NodeEvent::Synced { .. },
                ..
            } => was.node,
            _ => return None,
        };
        let acks = beginning_with(self.trace, input, self.before);
        let ack = acks.iter().find(|ack| ack.from == from)?;
        let commit = self.reports().find_map(|(_, report)| match report {
            Fact::Committed { index, .. } => Some(*index),
            _ => None,
        });
        let index = commit.unwrap_or(*ack.entries.end());
        let entry = was.entry(index)?;
        let peers = self.before.progress_of(was.node);
        let is_known = |node: NodeId| {
            peers
                .iter()
                .any(|peer| peer.peer() == node && peer.match_index() >= index)
                || acks
                    .iter()
                    .any(|new| new.from == node && new.entries.contains(&index))
        };
        let has_quorum = has_majority(configuration, is_known);
        let is_own = entry.term() == was.term;
        if commit.is_some() && !is_own {
            // A leader commits an entry of an earlier term by counting replicas only if a rule of Raft has been changed.
            return self.decision();
        }
        let verdict = if commit.is_some() {
            let earlier = last_written(was, was.commit + 1, index - 1).map(Subject::of_entry);
            has_quorum.then(|| Verdict::Commits(earlier.filter(|write| write.value().is_some())))?
        } else if index <= was.commit {
            if from != was.node && (*ack.entries.start() < index || !is_own) {
                // The point is how far the follower has caught up, and not the last entry.
                return self.decision();
            }
            Verdict::Late
        } else if !configuration.is_voter(from) {
            Verdict::Learner
        } else if is_own {
            (!has_quorum).then_some(Verdict::TooFew)?
        } else {
            Verdict::EarlierTerm
        };
        let voters = peers
            .iter()
            .map(PeerProgress::peer)
            .filter(|node| configuration.is_voter(*node));
        let (counted, missing) = voters.partition(|node| is_known(*node));
        Some(Highlight::Counted(Count {
            leader: was.node,
            from,
            index,
            subject: Subject::of_entry(entry),
            counted,
            missing,
            is_joint: !configuration.outgoing.is_empty(),
            verdict,
        }))
    }

    /// The entries that the node has applied, without those in a snapshot.
    pub(super) fn applied(&self) -> Option<RangeInclusive<u64>> {
        let mut first = self.was.applied + 1;
        let mut last = None;
        for (_, report) in self.reports() {
            match report {
                Fact::Installed(index) => first = index + 1,
                Fact::Applied { index, .. } => last = Some(*index),
                _ => {}
            }
        }
        Some(first..=last?).filter(|entries| !entries.is_empty())
    }

    /// Whether a client hears that its write has succeeded, and no client hears more than that.
    pub(super) fn responds(&self) -> bool {
        let mut results = self
            .events
            .iter()
            .filter_map(|(id, event)| match &event.kind {
                EventKind::Responded { result, .. } => {
                    Some(result.as_ref().as_ref().is_ok_and(|response| {
                        !matches!(response, Response::Range(_) | Response::Txn(_))
                    }))
                }
                EventKind::Program {
                    event: ProgramEvent::Printed(output),
                    ..
                } => Some(
                    output.outcome == Some(Outcome::Done)
                        && ReadResult::of(self.trace, *id, self.after).is_none(),
                ),
                _ => None,
            })
            .peekable();
        results.peek().is_some() && results.all(|is_plain| is_plain)
    }

    /// What the node has applied. `previous` is the last thing that the caption has said so far.
    pub(super) fn application(&self, previous: Option<&Highlight>) -> Option<Highlight> {
        // A node that stops itself falls back to what its disk has.
        self.is.role()?;
        let entries = self.applied()?;
        let responds = self.responds();
        let subject_at = |index| {
            self.is
                .entry(index)
                .or(self.was.entry(index))
                .map(Subject::of_entry)
        };
        let configures = |indexes: RangeInclusive<u64>| {
            self.is.configures_on_append()
                && indexes
                    .filter_map(|index| self.is.entry(index).or(self.was.entry(index)))
                    .any(is_configuration)
        };
        let mut commands = entries
            .clone()
            .map(subject_at)
            .filter(|subject| !matches!(subject, Some(Subject::Empty(_))));
        let subject = match (commands.next(), commands.next()) {
            (None, _) if previous.is_some() => return None,
            (None, _) => subject_at(*entries.end())
                .filter(|_| last_written(self.is, *entries.end(), *entries.end()).is_some()),
            // “The new configuration” would be taken for the one that follows it in the log.
            (Some(_), None)
                if configures(entries.clone())
                    && configures(entries.end() + 1..=self.is.last_index()) =>
            {
                None
            }
            (Some(only), None) => only,
            _ => None,
        };
        // The narrator knows what a write has changed in the catalog of etcd.
        let is_object = matches!(subject, Some(Subject::Object(_)));
        if (is_object
            || subject.is_some() && previous.is_none() && !responds && self.is.contents.is_none())
            && let Some(told) = narrated!(self, Caption::Applied { .. } | Caption::Conflict { .. })
        {
            return Some(told);
        }
        let named = match previous {
            Some(Highlight::Counted(count)) => Some(count.index..=count.index),
            Some(
                Highlight::Stored { entries: told, .. } | Highlight::Received { entries: told, .. },
            ) => Some(told.clone()),
            _ => None,
        };
        Some(
            if named.as_ref() == Some(&entries) && (!responds || entries.start() == entries.end()) {
                Highlight::AppliedToo {
                    count: entries.end() - entries.start() + 1,
                    responds,
                }
            } else {
                let learns = self.was.role() != Some(Role::Leader)
                    && !self.leads()
                    && self.was.commit < *entries.end();
                Highlight::Applied {
                    entries,
                    subject,
                    learns,
                    responds,
                }
            },
        )
    }
}
