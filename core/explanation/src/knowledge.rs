//! What a single node knows: its own state, and what it has received.
//!
//! A [`NodeObserver`] looks only at the events of its node, and a [`Knowledge`] refers to no other node's state. Whatever is drawn from
//! it therefore cannot give away a crash, a cut link or a message that is still under way.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_run::{Frame, NodeFrame, NodeState, Run, Trace};
use glassraft_world::{Action, Event, EventId, EventKind, MessageKind, Packet};

use crate::fact::{Fact, Reply};
use crate::quorum::is_up;
use crate::stop::{beginning_with, produced};

/// After this many missed heartbeats, a peer counts as silent.
const SILENT_HEARTBEATS: u64 = 3;

/// How many of the latest observations a [`Knowledge`] has.
const MAX_OBSERVATIONS: usize = 6;

/// The last message from a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Contact {
    pub at: Micros,
    pub packet: Packet,
    /// The role and the term that the message reveals, if its sender was a leader or a candidate.
    pub claim: Option<(Role, u64)>,
}

/// Another node, as far as it is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Peer {
    pub node: NodeId,
    /// The last message from the peer; `None` if none has come since the node started.
    pub contact: Option<Contact>,
    /// Whether the peer has been heard within the last few heartbeats.
    pub is_heard: bool,
    /// If the node leads, how much of its log the peer has acknowledged.
    pub acknowledged: Option<u64>,
}

/// A step that the node notices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Observation {
    /// The number of events at the step's end.
    pub events: u64,
    pub at: Micros,
    pub source: Source,
}

/// The step or event that an observation describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The step of Raft that ends after this many events.
    Step(u64),
    /// A client's request or response, or the node's own crash, start, pause or resumption.
    Event(EventId),
}

/// What the node believes from a time on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Belief {
    pub since: Micros,
    pub state: NodeState,
    pub term: u64,
    pub leader: Option<NodeId>,
}

/// What a node knows at a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Knowledge {
    pub own: Rc<NodeFrame>,
    pub now: Micros,
    /// The members that the node knows of, and any other node that it has heard from.
    pub peers: Vec<Peer>,
    /// The node's latest observations, the oldest first.
    pub observations: Vec<Observation>,
}

impl Knowledge {
    /// Whether a node is this one, or has been heard lately.
    #[must_use]
    pub fn hears(&self, node: NodeId) -> bool {
        node == self.own.node
            || self
                .peers
                .iter()
                .any(|peer| peer.node == node && peer.is_heard)
    }

    /// Whether the node has lately heard from a majority, counting itself.
    #[must_use]
    pub fn hears_quorum(&self) -> bool {
        has_majority(&self.own.configuration, |voter| self.hears(voter))
    }
}

/// Reads the events of one node. It forgets what the trace has dropped, except for the last contact with each peer.
#[derive(Clone, Debug)]
pub struct NodeObserver {
    node: NodeId,
    frame: Frame,
    /// The messages from each peer, by the number of events. A crash wipes them from the node's memory.
    contacts: BTreeMap<NodeId, VecDeque<(u64, Option<Contact>)>>,
    observations: VecDeque<Observation>,
    beliefs: VecDeque<Belief>,
    /// The source of the observation for the present step of the world, should the node notice that step.
    source: Option<Source>,
    notices: bool,
}

impl NodeObserver {
    /// Begins at the oldest event that a run still has.
    #[must_use]
    pub fn new(run: &Run, node: NodeId) -> Self {
        let frame = run
            .frame_after(run.trace().dropped())
            .unwrap_or_else(|_| run.frame().clone());
        Self {
            node,
            frame,
            contacts: BTreeMap::new(),
            observations: VecDeque::new(),
            beliefs: VecDeque::new(),
            source: None,
            notices: false,
        }
    }

    /// Reads the events that are new. It has to be the same run each time.
    pub fn read(&mut self, run: &Run) {
        let trace = run.trace();
        let dropped = run.trace().dropped();
        if !(dropped..=trace.len()).contains(&self.frame.events) {
            *self = Self::new(run, self.node);
        }
        for (id, event) in trace.since(EventId(self.frame.events)) {
            self.observe(trace, id, event);
        }
        let oldest = trace.get(EventId(dropped)).map_or(0, |event| event.at);
        self.observations
            .drain(..self.observations.partition_point(|it| it.events <= dropped));
        self.beliefs.drain(
            ..self
                .beliefs
                .partition_point(|it| it.since < oldest)
                .saturating_sub(1),
        );
        for contacts in self.contacts.values_mut() {
            contacts.drain(
                ..contacts
                    .partition_point(|(events, _)| *events <= dropped)
                    .saturating_sub(1),
            );
        }
    }

    /// All observations, the oldest first.
    #[must_use]
    pub fn observations(&self) -> &VecDeque<Observation> {
        &self.observations
    }

    /// All beliefs, the oldest first.
    #[must_use]
    pub fn beliefs(&self) -> &VecDeque<Belief> {
        &self.beliefs
    }

    /// What the node knows at a moment of the run; `None` if it does not exist yet.
    #[must_use]
    pub fn knowledge(&self, run: &Run, frame: &Frame, now: Micros) -> Option<Knowledge> {
        let own = frame.node(self.node)?;
        let options = &run.setup().options;
        let heartbeat_us = frame.raft_settings().heartbeat_us().map_or(
            options.tick_us * u64::from(options.heartbeat_ticks),
            Micros::from,
        );
        let contact_with = |peer: &NodeId| {
            let all = self.contacts.get(peer)?;
            all[all
                .partition_point(|(events, _)| *events <= frame.events)
                .checked_sub(1)?]
            .1
        };
        let members = [
            &own.configuration.voters,
            &own.configuration.outgoing,
            &own.configuration.learners,
        ]
        .into_iter()
        .flatten();
        let known = BTreeSet::from_iter(
            members
                .chain(
                    self.contacts
                        .keys()
                        .filter(|peer| contact_with(peer).is_some()),
                )
                .copied(),
        );
        let peers = known
            .into_iter()
            .filter(|peer| *peer != self.node)
            .map(|node| {
                let contact = contact_with(&node);
                Peer {
                    node,
                    contact,
                    is_heard: contact
                        .is_some_and(|last| now < last.at + SILENT_HEARTBEATS * heartbeat_us),
                    acknowledged: frame
                        .progress(self.node, node)
                        .map(|progress| progress.match_index()),
                }
            });
        let end = self
            .observations
            .partition_point(|it| it.events <= frame.events);
        Some(Knowledge {
            own: Rc::clone(own),
            now,
            peers: peers.collect(),
            observations: self
                .observations
                .range(end.saturating_sub(MAX_OBSERVATIONS)..end)
                .copied()
                .collect(),
        })
    }

    fn observe(&mut self, trace: &Trace, id: EventId, event: &Event) {
        if event.node() == self.node {
            self.observe_own(trace, id, event);
        }
        if let Some(step) = trace.raft_step_ending(id)
            && step
                .clone()
                .find_map(|each| trace.get(EventId(each))?.begins_raft_step())
                == Some(self.node)
        {
            self.source = Some(Source::Step(step.end));
        }
        self.frame.apply(event);
        if !trace
            .get(EventId(id.0 + 1))
            .is_none_or(Event::is_first_of_step)
        {
            return;
        }
        let notices = std::mem::take(&mut self.notices);
        if let Some(source) = self.source.take()
            && notices
        {
            self.observations.push_back(Observation {
                events: id.0 + 1,
                at: event.at,
                source,
            });
        }
        if let Some(own) = self.frame.node(self.node)
            && self.beliefs.back().is_none_or(|last| {
                (last.state, last.term, last.leader) != (own.state, own.term, own.leader)
            })
        {
            self.beliefs.push_back(Belief {
                since: event.at,
                state: own.state,
                term: own.term,
                leader: own.leader,
            });
        }
    }

    fn observe_own(&mut self, trace: &Trace, id: EventId, event: &Event) {
        let fact = Fact::of(trace.system(), event, &self.frame);
        if matches!(fact, Fact::Crashed { .. }) {
            self.contacts
                .values_mut()
                .for_each(|contacts| contacts.push_back((id.0 + 1, None)));
        }
        let is_told = match (&fact, &event.kind) {
            (
                Fact::Crashed { .. }
                | Fact::Started
                | Fact::Acted(Action::Pause { .. } | Action::Resume { .. }),
                _,
            ) => true,
            // A client of the paper's Raft also talks to other nodes, so its events are not the node's.
            (_, EventKind::Requested { .. })
            | (
                Fact::Answered {
                    reply: Reply::Done | Reply::Refused(_),
                    ..
                },
                EventKind::Responded { .. },
            ) => is_up(&self.frame, self.node),
            (_, EventKind::Delivered { packet, .. }) => {
                let contact = Contact {
                    at: event.at,
                    packet: *packet,
                    claim: claim(packet),
                };
                self.contacts
                    .entry(packet.from)
                    .or_default()
                    .push_back((id.0 + 1, Some(contact)));
                self.notices |= packet.kind.is_vote()
                    || packet.reject
                    || matches!(
                        packet.kind,
                        MessageKind::VoteRequest | MessageKind::PreVoteRequest
                    )
                    || produced(trace, id).any(|reply| reply.reject);
                false
            }
            _ => false,
        };
        self.notices |=
            is_told || fact.changes_node() || !beginning_with(trace, event, &self.frame).is_empty();
        if is_told {
            self.source.get_or_insert(Source::Event(id));
        }
    }
}

fn claim(packet: &Packet) -> Option<(Role, u64)> {
    match packet.kind {
        MessageKind::VoteRequest => Some((Role::Candidate, packet.term.into())),
        kind => kind
            .is_from_leader()
            .then_some((Role::Leader, packet.term.into())),
    }
}
