//! Why a client's request gets no result.

use glassraft_run::NodeState;
use glassraft_world::{EventId, EventKind, MessageKind};

use super::change::Change;
use super::highlight::Highlight;
use super::instant::{appended, earlier};
use super::reads::ReadStep;
use super::refused_write::RefusedWrite;
use crate::fact::{is_timeout, rules_out};
use crate::narration::{Caption, Subject, Tally};
use crate::quorum::{has_quorum, is_open, is_up, minority_around, reaches};

impl Change<'_> {
    /// A highlight, together with what the client cannot know about the failure of its request.
    pub(super) fn with_failure(&self, told: Highlight) -> Vec<Highlight> {
        let reason = match &told {
            &Highlight::Forwarded(leader) | &Highlight::Read(ReadStep::Asks(leader)) => {
                let is_down = self
                    .after
                    .node(leader)
                    .is_some_and(|node| node.state == NodeState::Down);
                (is_down || !is_open(self.after, self.is.node, leader))
                    .then_some(Highlight::Unreachable(leader))
            }
            Highlight::Narrated(Caption::RequestFailed { error, .. }, id) if is_timeout(error) => {
                if let Some(write) = self.lost_write(*id) {
                    return vec![Highlight::Abandoned(write)];
                }
                self.minority().map(Highlight::Outnumbered)
            }
            Highlight::Narrated(Caption::RequestFailed { .. }, id)
                if let Some(write) = RefusedWrite::of(self.trace, *id) =>
            {
                return vec![Highlight::Refused(write)];
            }
            _ => None,
        };
        [told].into_iter().chain(reason).collect()
    }

    /// The voters that the node reaches, if neither it nor any of them reaches a majority.
    fn minority(&self) -> Option<Tally> {
        let frame = self.after;
        let node = self.is.node;
        let configuration = &self.is.configuration;
        let voters = frame
            .nodes
            .iter()
            .filter(|own| configuration.is_voter(own.node));
        let mut side = voters.filter(|own| reaches(frame, node, own.node));
        let is_plain = configuration.outgoing.is_empty() && configuration.is_voter(node);
        if !is_plain || !is_up(frame, node) || side.any(|own| has_quorum(frame, own.node)) {
            return None;
        }
        minority_around(frame, self.is)
    }

    /// The write of the request that ends in an event, if it was appended and can never be committed.
    fn lost_write(&self, end: EventId) -> Option<Subject> {
        let EventKind::Responded { id: client, .. } = &self.trace.get(end)?.kind else {
            return None;
        };
        let (start, write) =
            earlier(self.trace, end).find_map(|(at, event)| match &event.kind {
                EventKind::Requested { id, request, .. } if id == client => {
                    Some((at, Subject::of_request(request)))
                }
                _ => None,
            })?;
        write.written_key()?;
        let since = earlier(self.trace, end).take_while(|(id, _)| *id > start);
        let mut replicas = since
            .flat_map(|(_, event)| appended(event))
            .filter(|entry| Subject::of_entry(entry) == write)
            .peekable();
        replicas.peek()?;
        let is_lost = replicas.all(|entry| {
            self.after
                .nodes
                .iter()
                .any(|node| node.commit >= entry.index() && rules_out(node, entry))
        });
        let may_return = self
            .after
            .in_flight
            .iter()
            .any(|flight| flight.packet.kind == MessageKind::Proposal);
        (is_lost && !may_return).then_some(write)
    }
}
