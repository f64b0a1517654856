//! The stops of Redis and ZooKeeper, and what Consul's have beyond those of Raft.

use glassraft_world::raft_log::Subject;
use glassraft_world::{
    Event, EventKind, Meaning, MessageKind, Milestone, NodeEvent, ProgramEvent, SystemKind,
};

use super::change::{Change, narrated};
use super::highlight::Highlight;
use super::reads::ReadStep;
use crate::fact::{Fact, milestones};
use crate::narration::Caption;

/// Whether a milestone has a sentence. That a full copy is sent only matters for the fate of writes.
pub(crate) fn is_told(milestone: Milestone) -> bool {
    !matches!(milestone, Milestone::FullCopySent(_))
}

/// Whether an event needs no stop although the console's steps have one. Votes are repeated until something comes of them, which
/// is a milestone, and a client's remarks about its connection change nothing in the cluster.
pub(super) fn is_repetition(event: &Event) -> bool {
    match &event.kind {
        EventKind::Delivered { .. }
        | EventKind::Node {
            event: NodeEvent::Voted { .. },
            ..
        } => true,
        EventKind::Program {
            event: ProgramEvent::Printed(output),
            ..
        } => output.outcome.is_none(),
        _ => false,
    }
}

impl Change<'_> {
    pub(super) fn milestones(&self) -> impl Iterator<Item = Highlight> {
        let all = self.events.iter().flat_map(|(_, event)| milestones(event));
        all.filter(|(_, reached)| is_told(*reached))
            .map(|(node, reached)| Highlight::Milestone(node, reached))
    }

    /// A stop of Redis or ZooKeeper.
    pub(super) fn course_without_raft(&self) -> Vec<Highlight> {
        let cause = narrated!(self, Caption::Crashed { .. } | Caption::Restarted { .. })
            .or_else(|| narrated!(self, Caption::Acted { .. }));
        let told = Vec::from_iter(cause.into_iter().chain(self.milestones()));
        if !told.is_empty() {
            return told;
        }
        match self.found() {
            Some(result) => vec![Highlight::Read(ReadStep::Local), result],
            None if self.trace.system() == SystemKind::Redis => Vec::from_iter(self.execution()),
            None => self.broadcast(),
        }
    }

    /// The write that a primary of Redis executes and acknowledges.
    fn execution(&self) -> Option<Highlight> {
        let entry = self.is.entry(self.was.last_index() + 1)?;
        if !self.leads() || !self.responds() {
            return None;
        }
        let answers_ok = self.events.iter().any(|(_, event)| match &event.kind {
            EventKind::Program {
                event: ProgramEvent::Printed(output),
                ..
            } => output.meaning == Meaning::Confirmation,
            _ => false,
        });
        Some(Highlight::Executed {
            write: Subject::of_entry(entry),
            answers_ok,
        })
    }

    /// How a server of ZooKeeper passes on, commits or applies a change.
    fn broadcast(&self) -> Vec<Highlight> {
        let was = self.was;
        let is = self.is;
        if let Some(request) = self.request() {
            let forwarded = self
                .sent()
                .find(|packet| packet.kind == MessageKind::Proposal);
            return [request]
                .into_iter()
                .chain(forwarded.map(|packet| Highlight::Forwarded(packet.to)))
                .collect();
        }
        match is.leader {
            Some(leader) if was.leader.is_none() => vec![Highlight::Serves(leader)],
            Some(_) if is.commit > was.commit => {
                let applied = Highlight::Applied {
                    entries: was.commit + 1..=is.commit,
                    subject: is.entry(is.commit).map(Subject::of_entry),
                    learns: !self.leads(),
                    responds: self.responds(),
                };
                narrated!(self, Caption::Committed { .. })
                    .into_iter()
                    .chain((!self.leads() || self.responds()).then_some(applied))
                    .collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether a leader of Consul appends a configuration, which its milestone tells better than Raft's sentences would.
    pub(super) fn is_by_autopilot(&self) -> bool {
        self.is.has_consul() && self.leads() && self.was.configuration != self.is.configuration
    }

    /// Finds a read that a server of Consul has answered by itself. The client prints its result in a step of its own, so only the time
    /// tells that no other node was asked.
    pub(super) fn immediate_read_in_consul(&self) -> Option<Highlight> {
        let (_, event) = self.events[0];
        let EventKind::Program {
            id,
            event: ProgramEvent::Printed(_),
            ..
        } = &event.kind
        else {
            return None;
        };
        (self.trace.system() == SystemKind::Consul
            && self.before.programs.get(id)?.started_at == event.at)
            .then_some(Highlight::Read(ReadStep::Local))
    }

    /// A plain request that has to wait for its answer, in the same words as one to etcd.
    pub(super) fn request(&self) -> Option<Highlight> {
        let is_answered = self
            .facts
            .iter()
            .any(|fact| matches!(fact, Fact::Answered { .. }));
        self.reports().find_map(|(_, fact)| match fact {
            Fact::Asked { subject, reads, .. }
                if self.trace.system().is_alternative()
                    && !is_answered
                    && (reads.is_some() || subject.value().is_some()) =>
            {
                Some(Highlight::Asked(subject.clone()))
            }
            _ => None,
        })
    }
}
