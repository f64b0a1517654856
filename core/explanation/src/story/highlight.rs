//! What has happened at a stop. The narrator tells of single events, whereas a stop joins a cause with its effect.

use glassraft_base::etcd_api::Response;
use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::{
    Event, EventId, EventKind, MessageKind, NodeEvent, Outcome, PeerProgress, ProgramEvent,
};

use crate::narration::{Subject, Tally, last_written};

use super::acknowledgements::{acknowledged, beginning_with};
use super::instant::node_event;

/// The point of a stop in a write or an election.
#[derive(Clone, Debug, PartialEq)]
pub enum Highlight {
    /// A follower has an entry on its disk, and sends its acknowledgement.
    Stored {
        node: NodeId,
        leader: NodeId,
        index: u64,
        subject: Subject,
    },
    /// A leader counts an acknowledgement, or its own disk write.
    Counted(Count),
    /// A node applies an entry.
    Applied {
        node: NodeId,
        index: u64,
        subject: Subject,
        /// Whether it is a follower that has just learned of the commit.
        learns: bool,
        responds: bool,
    },
    /// A vote arrives. `votes` is `None` if the candidate has already won.
    Vote {
        candidate: NodeId,
        from: NodeId,
        term: u64,
        votes: Option<Tally>,
    },
}

/// A leader's count for one entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    pub leader: NodeId,
    /// The node that has just been counted.
    pub from: NodeId,
    pub index: u64,
    pub subject: Subject,
    /// The voters that have acknowledged the entry.
    pub counted: Vec<NodeId>,
    /// The other voters.
    pub missing: Vec<NodeId>,
    /// Whether the entry needs a majority of two configurations.
    pub is_joint: bool,
    pub verdict: Verdict,
}

/// What follows from an acknowledgement.
#[derive(Clone, Debug, PartialEq)]
pub enum Verdict {
    /// There is no majority yet.
    TooFew,
    /// The entry is committed, and with it perhaps this earlier write.
    Commits(Option<Subject>),
    /// The entry was committed before.
    Late,
    /// The node is not a voter.
    Learner,
    /// The entry is from an earlier term, so counting cannot commit it.
    EarlierTerm,
}

impl Highlight {
    /// What the last event of a frame and its trigger amount to; `None` if the narrator tells it better.
    #[must_use]
    pub fn at(run: &Run, frame: &Frame) -> Option<Self> {
        let trace = run.trace();
        let first = trace.trigger(EventId(frame.events.checked_sub(1)?));
        // With changed rules, a majority need not be the reason for anything.
        let is_raft = trace.system_kind().has_raft_log() && frame.changed_rules().is_empty();
        let trigger = trace.get(first).filter(|_| is_raft)?;
        let shown = trace.since(first).take_while(|(id, _)| id.0 < frame.events);
        let before = run.frame_after(first.0).ok()?;
        let stop = Stop {
            trigger,
            events: shown.map(|(_, event)| event).collect(),
            was: before.node(trigger.node())?,
            is: frame.node(trigger.node())?,
        };
        if stop.has_other_news() {
            return None;
        }
        let applied = last_written(stop.is, stop.was.applied + 1, stop.is.applied);
        match applied.map(|entry| (entry.index(), Subject::of_entry(entry))) {
            Some((_, Subject::Empty(_))) if stop.leads() => stop.count(run, &before, frame),
            Some((index, subject)) => stop.application(index, subject),
            None => stop
                .vote()
                .or_else(|| stop.storing())
                .or_else(|| stop.count(run, &before, frame)),
        }
    }

    /// The index of the entry that it is about.
    #[must_use]
    pub fn index(&self) -> Option<u64> {
        match self {
            Self::Stored { index, .. }
            | Self::Applied { index, .. }
            | Self::Counted(Count { index, .. }) => Some(*index),
            Self::Vote { .. } => None,
        }
    }
}

/// What one input has set off at a node so far.
struct Stop<'a> {
    trigger: &'a Event,
    events: Vec<&'a Event>,
    was: &'a NodeFrame,
    is: &'a NodeFrame,
}

impl Stop<'_> {
    fn leads(&self) -> bool {
        self.is.role() == Some(Role::Leader)
    }

    fn has_other_news(&self) -> bool {
        self.events.iter().any(|event| match &event.kind {
            EventKind::Acted { .. } | EventKind::Stream { .. } => true,
            EventKind::Responded { result, .. } => !matches!(**result, Ok(Response::Put(_))),
            EventKind::Program {
                event: ProgramEvent::Printed(output),
                ..
            } => output.outcome != Some(Outcome::Done),
            EventKind::Node { event: inner, .. } => match inner {
                NodeEvent::Appended { .. } => self.leads(),
                // A leader that is not in the new configuration steps down when it commits it.
                NodeEvent::Became { term, .. } => {
                    self.was.role() == Some(Role::Leader) && *term == self.was.term
                }
                NodeEvent::Configured { .. } => {
                    !self.is.has_paper_raft() || self.was.configuration != self.is.configuration
                }
                NodeEvent::Compacted { .. } => self.is.has_paper_raft(),
                NodeEvent::Started { .. }
                | NodeEvent::Crashed(_)
                | NodeEvent::Halted { .. }
                | NodeEvent::Restored(_)
                | NodeEvent::ServesClients(_) => true,
                _ => false,
            },
            _ => false,
        })
    }

    fn application(&self, index: u64, subject: Subject) -> Option<Highlight> {
        let responds = self.events.iter().any(|event| {
            matches!(
                event.kind,
                EventKind::Responded { .. }
                    | EventKind::Program {
                        event: ProgramEvent::Printed(_),
                        ..
                    }
            )
        });
        // The narrator knows what a client has read, and what a write has changed in the catalog of etcd.
        let is_narrated = match subject.written_key() {
            Some(_) => self.is.contents.is_none() && !responds,
            None => responds,
        };
        (!is_narrated).then_some(Highlight::Applied {
            node: self.is.node,
            index,
            subject,
            learns: !self.leads() && self.was.commit < index,
            responds,
        })
    }

    fn vote(&self) -> Option<Highlight> {
        let EventKind::Delivered { packet, .. } = &self.trigger.kind else {
            return None;
        };
        let (term, configuration) = (self.is.term, &self.is.configuration);
        if packet.kind != MessageKind::VoteResponse
            || packet.reject
            || u64::from(packet.term) != term
        {
            return None;
        }
        let votes = Tally::of(&configuration.voters, |voter| {
            self.is.votes.contains(&voter)
        });
        let is_late = self.was.role() == Some(Role::Leader);
        let is_counted = self.is.votes.len() > self.was.votes.len()
            && configuration.outgoing.is_empty()
            && self.leads() == (votes.count >= votes.majority());
        (is_late || is_counted).then_some(Highlight::Vote {
            candidate: packet.to,
            from: packet.from,
            term,
            votes: is_counted.then_some(votes),
        })
    }

    fn storing(&self) -> Option<Highlight> {
        let index = self.is.synced;
        let entry = self.is.entry(index).filter(|_| index > self.was.synced)?;
        self.events.iter().find_map(|event| match &event.kind {
            EventKind::Sent { packet, .. }
                if packet.kind == MessageKind::AppendResponse
                    && !packet.reject
                    && u64::from(packet.index) == index =>
            {
                Some(Highlight::Stored {
                    node: packet.from,
                    leader: packet.to,
                    index,
                    subject: Subject::of_entry(entry),
                })
            }
            _ => None,
        })
    }

    fn count(&self, run: &Run, before: &Frame, frame: &Frame) -> Option<Highlight> {
        let (leader, configuration) = (self.is.node, &self.is.configuration);
        let from = match (&self.trigger.kind, node_event(self.trigger)) {
            (EventKind::Delivered { packet, .. }, _)
                if packet.kind == MessageKind::AppendResponse =>
            {
                packet.from
            }
            (_, Some(NodeEvent::Synced { .. })) => leader,
            _ => return None,
        };
        let acks = beginning_with(run.trace(), self.trigger, before);
        let ack = acks.iter().find(|ack| ack.from == from)?;
        let commits = self.is.commit > self.was.commit;
        let index = if commits {
            self.is.commit
        } else {
            *ack.entries.end()
        };
        let entry = self.is.entry(index)?;
        let known = acknowledged(&acks, frame, leader, index);
        let is_majority = |voters: &[NodeId]| {
            let tally = Tally::of(voters, |voter| known.contains(&voter));
            voters.is_empty() || tally.count >= tally.majority()
        };
        let has_quorum = is_majority(&configuration.voters) && is_majority(&configuration.outgoing);
        let is_own = entry.term() == self.is.term;
        let verdict = if commits {
            let earlier =
                last_written(self.is, self.was.commit + 1, index - 1).map(Subject::of_entry);
            (has_quorum && is_own)
                .then(|| Verdict::Commits(earlier.filter(|write| write.value().is_some())))?
        } else if index <= self.is.commit {
            Verdict::Late
        } else if !configuration.is_voter(from) {
            Verdict::Learner
        } else if is_own {
            (!has_quorum).then_some(Verdict::TooFew)?
        } else {
            Verdict::EarlierTerm
        };
        let voters = frame.progress_of(leader).iter().map(PeerProgress::peer);
        let (counted, missing) = voters
            .filter(|node| configuration.is_voter(*node))
            .partition(|node| known.contains(node));
        Some(Highlight::Counted(Count {
            leader,
            from,
            index,
            subject: Subject::of_entry(entry),
            counted,
            missing,
            is_joint: !configuration.outgoing.is_empty(),
            verdict,
        }))
    }
}
