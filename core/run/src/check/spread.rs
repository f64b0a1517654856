//! One request across all nodes: who told whom, and what was told again.
//!
//! A message belongs to a broadcast, or to the insertion of an element into a set, if it contains the request's number. Other
//! requests can be followed only by the order of events: a message belongs to such a request if it answers or repeats one of the
//! request's messages, or if the last message that its sender had received was one of them.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde_json::Value;

use crate::Trace;
use glassraft_base::{Micros, NodeId};
use glassraft_maelstrom::line::{MessageLine, numbers_in};
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, ProgramEvent, Service};

/// How many events after a request are searched.
pub const MAX_SEARCHED: u64 = 60_000;

/// The smallest number by which a request is recognised in messages. Smaller numbers are too likely to be a program's own.
const MIN_NUMBER: u64 = 1_000;

/// Who can send a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Party {
    /// The program on a node.
    Node(NodeId),
    /// One of Maelstrom's services.
    Service(Service),
}

/// What a message was to its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Novelty {
    /// The message was the first that its receiver heard of the request.
    First,
    /// The receiver had heard of the request before.
    Again,
    /// A reply, or a request to a service.
    Exchange,
    /// The message never arrived.
    Lost,
}

/// A message that belongs to a request, and has arrived or was lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Telling {
    pub from: Party,
    pub to: Party,
    pub sent_at: Micros,
    pub ended_at: Micros,
    /// The event of the message's end, or of its start if it goes to or comes from a service.
    pub event: EventId,
    pub line: Rc<str>,
    pub told: Novelty,
}

/// A request, and all its messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spread {
    pub words: Rc<[String]>,
    pub node: NodeId,
    pub at: Micros,
    /// Whether the request's messages were found by its number, so that they surely belong to it.
    pub is_certain: bool,
    /// The request's messages, in the order in which they were found.
    pub tellings: Vec<Telling>,
}

impl Spread {
    /// Traces a request across the nodes; `None` if the event is no request, or is no longer recorded.
    #[must_use]
    pub fn of(trace: &Trace, request: EventId) -> Option<Self> {
        let asked = trace.get(request)?;
        let EventKind::Program {
            id: client,
            node,
            event: ProgramEvent::Typed(words),
            ..
        } = &asked.kind
        else {
            return None;
        };
        let number = match &words[..] {
            [name, value] if name == "broadcast" || name == "insert" => value.parse().ok(),
            _ => None,
        };
        let mut search = Search {
            trace,
            client: Some(format!("c{}", client.0)),
            number: number.filter(|value| *value >= MIN_NUMBER),
            informed: BTreeSet::from([*node]),
            found: Vec::new(),
            sent: BTreeMap::new(),
            busy: BTreeSet::new(),
            asked: BTreeSet::new(),
            bodies: BTreeSet::new(),
        };
        for (id, event) in trace
            .since(request)
            .take_while(|(id, _)| id.0 < request.0 + MAX_SEARCHED)
        {
            search.observe(id, event);
        }
        Some(Self {
            words: Rc::clone(words),
            node: *node,
            at: asked.at,
            is_certain: search.number.is_some(),
            tellings: search.found,
        })
    }

    /// How many of the request's messages had this novelty for their receivers.
    #[must_use]
    pub fn count(&self, told: Novelty) -> usize {
        self.tellings.iter().filter(|one| one.told == told).count()
    }

    /// The nodes that have heard of the request, each below the one that told it first, and then the services that were asked.
    #[must_use]
    pub fn parties(&self) -> Vec<Party> {
        let mut order = Vec::new();
        let mut stack = vec![Party::Node(self.node)];
        while let Some(party) = stack.pop() {
            order.push(party);
            let firsts = self
                .tellings
                .iter()
                .filter(|one| one.told == Novelty::First && one.from == party);
            stack.extend(firsts.rev().map(|one| one.to));
        }
        let arrived = self.tellings.iter().filter(|one| one.told != Novelty::Lost);
        let others: BTreeSet<Party> = arrived
            .flat_map(|one| [one.from, one.to])
            .filter(|party| !order.contains(party))
            .collect();
        order.extend(others);
        order
    }
}

struct Search<'a> {
    trace: &'a Trace,
    /// The client's name as the request's `src` gives it; `None` once the client's node has received the request.
    client: Option<String>,
    number: Option<u64>,
    found: Vec<Telling>,
    informed: BTreeSet<NodeId>,
    /// The events that have sent messages of the request, each with its time, its line, and whether it is a reply.
    sent: BTreeMap<EventId, (Micros, Rc<str>, bool)>,
    /// The nodes whose last message belonged to the request.
    busy: BTreeSet<NodeId>,
    /// The sender and the number of each of the request's messages that wants a reply.
    asked: BTreeSet<(NodeId, String)>,
    /// The sender and the body of each of the request's messages, without the message's number.
    bodies: BTreeSet<(NodeId, String)>,
}

impl<'a> Search<'a> {
    fn observe(&mut self, id: EventId, event: &Event) {
        match &event.kind {
            EventKind::Sent { packet, .. } => {
                if let Some(line) = self.printed(event)
                    && let Some(is_reply) = self.belongs(packet.from, Some(packet.to), line)
                {
                    self.sent.insert(id, (event.at, line.into(), is_reply));
                }
            }
            EventKind::Delivered { sent, packet, .. } | EventKind::Lost { sent, packet, .. } => {
                let Some((sent_at, line, is_reply)) = self.sent.get(sent).cloned() else {
                    return;
                };
                let told = match event.kind {
                    EventKind::Lost { .. } => Novelty::Lost,
                    _ if (!is_reply || self.number.is_some())
                        && self.informed.insert(packet.to) =>
                    {
                        Novelty::First
                    }
                    _ if is_reply => Novelty::Exchange,
                    _ => Novelty::Again,
                };
                let from = Party::Node(packet.from);
                let to = Party::Node(packet.to);
                self.found.push(Telling {
                    from,
                    to,
                    sent_at,
                    ended_at: event.at,
                    event: id,
                    line,
                    told,
                });
            }
            EventKind::Node {
                node,
                event: NodeEvent::Service(message),
            } => {
                let own = Party::Node(*node);
                let service = Party::Service(message.service);
                let (from, to, belongs) = if message.is_reply {
                    (
                        service,
                        own,
                        event
                            .cause()
                            .is_some_and(|cause| self.sent.contains_key(&cause)),
                    )
                } else {
                    (
                        own,
                        service,
                        self.belongs(*node, None, &message.line).is_some(),
                    )
                };
                if belongs {
                    let line = Rc::clone(&message.line);
                    self.sent
                        .insert(id, (event.at, Rc::clone(&line), message.is_reply));
                    self.found.push(Telling {
                        from,
                        to,
                        sent_at: event.at,
                        ended_at: message.arrives_at,
                        event: id,
                        line,
                        told: Novelty::Exchange,
                    });
                }
            }
            EventKind::Node {
                node,
                event: NodeEvent::Heard(line),
            } => {
                let origin = event.cause().map(|cause| {
                    match self.trace.get(cause).map(|earlier| &earlier.kind) {
                        Some(EventKind::Delivered { sent, .. }) => *sent,
                        _ => cause,
                    }
                });
                let is_sender = |name: &mut String| {
                    MessageLine::parse(line).is_some_and(|heard| heard.src.as_ref() == Some(name))
                };
                let is_request = self.client.take_if(is_sender).is_some();
                if is_request || origin.is_some_and(|cause| self.sent.contains_key(&cause)) {
                    self.busy.insert(*node);
                } else {
                    self.busy.remove(node);
                }
            }
            _ => {}
        }
    }

    /// The line that a program has printed to send a message.
    fn printed(&self, sent: &Event) -> Option<&'a str> {
        match &self.trace.get(sent.cause()?)?.kind {
            EventKind::Acted { action, .. } => match &**action {
                Action::Output { line, .. } => Some(line),
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether a message of the request is a reply; `None` if the message does not belong to the request. `to` is `None` for a service.
    fn belongs(&mut self, from: NodeId, to: Option<NodeId>, line: &str) -> Option<bool> {
        if let Some(number) = self.number {
            return numbers_in(line)
                .any(|found| found == number)
                .then(|| line.contains("\"in_reply_to\""));
        }
        if !self.informed.contains(&from) {
            return None;
        }
        let mut envelope: Value = serde_json::from_str(line).ok()?;
        let body = envelope["body"].as_object_mut()?;
        if let Some(request) = body.get("in_reply_to").filter(|id| !id.is_null()) {
            return self
                .asked
                .contains(&(to?, request.to_string()))
                .then_some(true);
        }
        let id = body.remove("msg_id");
        let content = (from, envelope["body"].to_string());
        // The same message to a service does not count as a repetition, because different requests read the same key there.
        let is_repetition = to.is_some() && self.bodies.contains(&content);
        (is_repetition || self.busy.contains(&from)).then(|| {
            self.bodies.insert(content);
            self.asked.extend(id.map(|known| (from, known.to_string())));
            false
        })
    }
}
