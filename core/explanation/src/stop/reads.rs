//! The steps of a read. Unless it goes through the log, a read changes no state, so its steps are inferred from its messages.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame, Trace};
use glassraft_world::{
    Event, EventId, EventKind, MessageKind, NodeEvent, Note, Ruling, SystemKind,
};

use super::instant::{effects, node_event, produced};
use crate::fact::Fact;

/// What a node does for a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadStep {
    /// The node answers without asking any other node.
    Local,
    /// As the leader, the node has appended the read to its log.
    Logged,
    /// The node asks this leader for the read index.
    Asks(NodeId),
    /// As a new leader, the node has to commit an entry of its own term first.
    AwaitsCommit,
    /// As the leader, the node takes this read index, and asks the others whether it still leads.
    Checks(u64),
    /// A reply confirms the node as the leader.
    Confirmed {
        reader: NodeId,
        from: NodeId,
        by: Rc<[NodeId]>,
        is_majority: bool,
    },
    /// The node sends this other node the read index.
    Grants(NodeId, u64),
    /// The node receives the read index, and may have to apply further entries first.
    Receives { index: u64, waits: bool },
}

impl ReadStep {
    /// The node at which the read waits, if this step follows from `input`.
    pub(crate) fn reader(&self, input: &Event) -> NodeId {
        match (self, &input.kind) {
            (Self::Confirmed { reader, .. } | Self::Grants(reader, _), _) => *reader,
            (_, EventKind::Delivered { packet, .. }) if packet.kind == MessageKind::ReadIndex => {
                packet.from
            }
            _ => input.node(),
        }
    }

    /// The steps that follow from an input, which is the next event after `before`.
    pub(crate) fn beginning_with(trace: &Trace, event: &Event, before: &Frame) -> Vec<Self> {
        let is_possible = match trace.system() {
            SystemKind::Etcd => {
                !before.requests.is_empty() || matches!(event.kind, EventKind::Requested { .. })
            }
            SystemKind::Raft => before.changed_rules().is_empty(),
            _ => false,
        };
        let stepping = if is_possible {
            event.begins_raft_step()
        } else {
            None
        };
        let Some(node) = stepping.and_then(|id| before.node(id)) else {
            return Vec::new();
        };
        let input = Input {
            trace,
            event,
            before,
            node,
        };
        let mut steps = Vec::from_iter(input.confirmation());
        steps.extend(if node.has_paper_raft() {
            input.query()
        } else {
            input.read_index()
        });
        steps
    }
}

struct Input<'a> {
    trace: &'a Trace,
    event: &'a Event,
    before: &'a Frame,
    node: &'a NodeFrame,
}

impl Input<'_> {
    fn effects(&self) -> impl Iterator<Item = &Event> {
        effects(self.trace, EventId(self.before.events))
    }

    /// Whether a client waits at a node. A member of etcd also reads for itself, before it serves clients.
    fn has_client(&self, node: NodeId) -> bool {
        let mut requests = self.before.requests.values();
        requests.any(|request| request.node == node && !request.is_background)
            && self
                .before
                .node(node)
                .is_some_and(|reader| !reader.is_starting)
    }

    fn is_new_leader(&self) -> bool {
        let node = self.node;
        node.role() == Some(Role::Leader)
            && (node.commit == 0
                || node
                    .term_at(node.commit)
                    .is_some_and(|term| term < node.term))
    }

    fn confirmation(&self) -> Option<ReadStep> {
        self.effects()
            .flat_map(Event::notes)
            .find_map(|note| match note {
                Note::Confirmed { reader, by }
                    if self.node.has_paper_raft() || self.has_client(*reader) =>
                {
                    Some(ReadStep::Confirmed {
                        reader: *reader,
                        from: *by.last()?,
                        by: Rc::clone(by),
                        is_majority: has_majority(&self.node.configuration, |voter| {
                            by.contains(&voter)
                        }),
                    })
                }
                _ => None,
            })
    }

    /// A leader of the paper's Raft receives a read-only query.
    fn query(&self) -> Option<ReadStep> {
        let has_ruled = |wanted: Ruling| {
            self.effects()
                .flat_map(Event::notes)
                .any(|note| matches!(note, Note::Ruled(_, ruling) if *ruling == wanted))
        };
        (has_ruled(Ruling::QueryReceived) && !has_ruled(Ruling::QueryAnswered)).then(|| {
            if self.is_new_leader() {
                ReadStep::AwaitsCommit
            } else {
                ReadStep::Checks(self.node.commit)
            }
        })
    }

    /// A member of etcd asks for a read index, determines it, or receives it.
    fn read_index(&self) -> Option<ReadStep> {
        let sent = |kind| {
            produced(self.trace, EventId(self.before.events)).find(|packet| packet.kind == kind)
        };
        let mut reports = self.effects().filter_map(node_event);
        let has_arrived = match &self.event.kind {
            EventKind::Requested {
                request,
                is_external,
                ..
            } => {
                matches!(
                    Fact::of_client(SystemKind::Etcd, self.event),
                    Fact::Asked { reads: Some(_), .. }
                ) && !self.before.is_background_request(request, *is_external)
                    && !self
                        .effects()
                        .any(|event| matches!(event.kind, EventKind::Responded { .. }))
            }
            EventKind::Delivered { packet, .. }
                if packet.kind == MessageKind::ReadIndexResponse =>
            {
                let index = u64::from(packet.index);
                let is_applied = self.node.applied >= index
                    || reports.any(|report| match report {
                        NodeEvent::Applied { index: last, .. } => *last >= index,
                        _ => false,
                    });
                let is_awaited =
                    self.has_client(packet.to) && u64::from(packet.term) >= self.node.term;
                return is_awaited.then_some(ReadStep::Receives {
                    index,
                    waits: !is_applied,
                });
            }
            EventKind::Delivered { packet, .. } => {
                packet.kind == MessageKind::ReadIndex && self.has_client(packet.from)
            }
            _ => false,
        };
        if let Some(grant) = sent(MessageKind::ReadIndexResponse) {
            return self
                .has_client(grant.to)
                .then_some(ReadStep::Grants(grant.to, grant.index.into()));
        }
        if !has_arrived {
            return None;
        }
        if let Some(request) = sent(MessageKind::ReadIndex) {
            return Some(ReadStep::Asks(request.to));
        }
        if self.is_new_leader() {
            return Some(ReadStep::AwaitsCommit);
        }
        sent(MessageKind::Heartbeat).map(|_| ReadStep::Checks(self.node.commit))
    }
}
