//! What has happened in a step of a finding, message by message.

use glassraft_base::{NodeId, Role, Wording, wording};
use glassraft_logs::configuration_text;
use glassraft_raft::answers_snapshot;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::orders::Order;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Packet};

use crate::harm::ScriptStep;

/// The events of a step in their order, then what became of the nodes, and then which messages remain under way.
pub(super) fn caption(run: &Run, before: &Frame, step: &ScriptStep) -> Vec<Wording> {
    let ids = step.events.clone().map(EventId);
    let events = Events {
        all: ids
            .filter_map(|id| Some((id, &run.trace().get(id)?.kind)))
            .collect(),
        before,
        step,
    };
    let action_texts = events
        .all
        .iter()
        .filter_map(|(_, event)| events.action_text(event));
    let pairs = before.nodes.iter().zip(&step.frame.nodes);
    let effects = [role_change, saving, loss, advance, adoption]
        .into_iter()
        .flat_map(|effect| pairs.clone().filter_map(move |(was, is)| effect(was, is)));
    let delays = events
        .all
        .iter()
        .filter_map(|(id, event)| events.delay(*id, event));
    let mut sentences = Vec::new();
    for sentence in action_texts.chain(effects).chain(delays) {
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    sentences
}

struct Events<'a> {
    all: Vec<(EventId, &'a EventKind)>,
    before: &'a Frame,
    step: &'a ScriptStep,
}

impl Events<'_> {
    fn any(&self, matches: impl Fn(&EventKind) -> bool) -> bool {
        self.all.iter().any(|(_, event)| matches(event))
    }

    /// Whether the step delivers a message that was under way before the table.
    fn is_handed(&self) -> bool {
        self.has_order(|order| matches!(order, Order::Hand { .. }))
    }

    fn has_order(&self, fits: impl Fn(&Order) -> bool) -> bool {
        self.any(|event| matches!(event, EventKind::Acted { action, .. } if action.order().is_some_and(&fits)))
    }

    fn action_text(&self, event: &EventKind) -> Option<Wording> {
        match event {
            EventKind::Acted { node, action } => match *action.order()? {
                Order::Stand { term, .. } if term == self.before.node(*node)?.term => {
                    Some(wording!("{node} asks for votes.", node = *node))
                }
                Order::Reconfigure(_) | Order::AddMember(_) | Order::RemoveMember(_) => Some(
                    wording!("{node} appends a configuration entry.", node = *node),
                ),
                Order::Stand { .. } => Some(wording!(
                    "{node} starts an election in term {term}.",
                    node = *node,
                    term = self.election_term(*node)?
                )),
                Order::Propose { .. } | Order::ProposeRival => {
                    Some(wording!("{node} appends an entry.", node = *node))
                }
                _ => None,
            },
            EventKind::Sent { packet, .. } if is_reply(packet) || !self.is_handed() => {
                sending(packet)
            }
            EventKind::Delivered { sent, packet, .. } => {
                let is_late =
                    !self.step.events.contains(&sent.0) || self.is_handed() && !is_reply(packet);
                is_late.then(|| late_arrival(packet))
            }
            EventKind::Lost { packet, .. } if is_reply(packet) => {
                Some(wording!("{node}'s reply is lost.", node = packet.from))
            }
            EventKind::Node { node, event: own } => match own {
                NodeEvent::Crashed(_)
                    if self.has_order(|order| *order == Order::CrashInSnapshot) =>
                {
                    Some(wording!(
                        "{node} crashes between the two writes for a snapshot.",
                        node = *node
                    ))
                }
                NodeEvent::Crashed(_) if self.has_unsynced_entries(*node) => Some(wording!(
                    "{node} crashes before its disk has synced.",
                    node = *node
                )),
                NodeEvent::Crashed(_) => Some(wording!("{node} crashes.", node = *node)),
                NodeEvent::Started { .. } => Some(wording!("{node} restarts.", node = *node)),
                NodeEvent::Halted { .. } => Some(wording!("{node} halts.", node = *node)),
                _ => None,
            },
            _ => None,
        }
    }

    fn of_node(&self, wanted: NodeId) -> impl Iterator<Item = &NodeEvent> {
        self.all.iter().filter_map(move |(_, kind)| match kind {
            EventKind::Node { node, event } if *node == wanted => Some(event),
            _ => None,
        })
    }

    /// The term of a node's election. The node may time out several times, and may have left that term by the end of the step.
    fn election_term(&self, node: NodeId) -> Option<u64> {
        let entered = self.of_node(node).filter_map(|event| match event {
            NodeEvent::Became {
                role: Role::Candidate | Role::Leader,
                term,
                ..
            } => Some(*term),
            _ => None,
        });
        entered
            .last()
            .or(self.before.node(node).map(|own| own.term))
    }

    fn has_unsynced_entries(&self, node: NodeId) -> bool {
        let alive = self
            .of_node(node)
            .take_while(|event| !matches!(event, NodeEvent::Crashed(_)));
        let on_disk = alive
            .filter(|event| matches!(event, NodeEvent::Appended { .. } | NodeEvent::Synced { .. }));
        matches!(on_disk.last(), Some(NodeEvent::Appended { .. }))
    }

    /// Tells of a message that is sent in this step, but neither arrives nor is lost in it.
    fn delay(&self, id: EventId, event: &EventKind) -> Option<Wording> {
        let EventKind::Sent { packet, .. } = event else {
            return None;
        };
        if self.any(|other| matches!(other, EventKind::Delivered { sent, .. } | EventKind::Lost { sent, .. } if *sent == id)) {
            return None;
        }
        let from = packet.from;
        let to = packet.to;
        let is_duplicate = self.any(
            |other| matches!(other, EventKind::Delivered { packet: twin, .. } if twin == packet),
        );
        Some(if is_duplicate {
            wording!(
                "A duplicate of {from}'s message to {to} is delayed.",
                from = from,
                to = to
            )
        } else {
            wording!("{from}'s message to {to} is delayed.", from = from, to = to)
        })
    }
}

fn is_reply(packet: &Packet) -> bool {
    matches!(
        packet.kind,
        MessageKind::VoteResponse | MessageKind::AppendResponse
    )
}

/// The sentence about a message being sent; `None` for a RequestVote, which the election implies.
fn sending(packet: &Packet) -> Option<Wording> {
    let from = packet.from;
    let to = packet.to;
    let first = u64::from(packet.index) + 1;
    let last = u64::from(packet.index) + u64::from(packet.entries);
    Some(match packet.kind {
        MessageKind::Append if packet.entries == 0 => {
            wording!("{from} sends a heartbeat to {to}.", from = from, to = to)
        }
        MessageKind::Append if first == last => wording!(
            "{from} sends entry {index} to {to}.",
            from = from,
            index = last,
            to = to
        ),
        MessageKind::Append => wording!(
            "{from} sends entries {first}–{last} to {to}.",
            from = from,
            first = first,
            last = last,
            to = to
        ),
        MessageKind::Snapshot => {
            wording!("{from} sends its snapshot to {to}.", from = from, to = to)
        }
        MessageKind::AppendResponse if packet.reject => {
            wording!("{node} rejects the request.", node = from)
        }
        MessageKind::AppendResponse => wording!("{node} accepts the request.", node = from),
        MessageKind::VoteResponse if packet.reject => {
            wording!("{from} refuses {to} its vote.", from = from, to = to)
        }
        MessageKind::VoteResponse => wording!("{from} votes for {to}.", from = from, to = to),
        _ => return None,
    })
}

fn late_arrival(packet: &Packet) -> Wording {
    let to = packet.to;
    let term = u64::from(packet.term);
    let from = packet.from;
    let call = match packet.kind {
        MessageKind::VoteRequest | MessageKind::VoteResponse => "RequestVote",
        kind if kind == MessageKind::Snapshot || answers_snapshot(packet) => "InstallSnapshot",
        _ => "AppendEntries",
    };
    if is_reply(packet) {
        wording!(
            "{from}'s delayed reply to {call} from term {term} reaches {to}.",
            from = from,
            call = call,
            term = term,
            to = to
        )
    } else {
        wording!(
            "{from}'s delayed {call} from term {term} reaches {to}.",
            from = from,
            call = call,
            term = term,
            to = to
        )
    }
}

fn role_change(was: &NodeFrame, is: &NodeFrame) -> Option<Wording> {
    let node = is.node;
    let term = is.term;
    let led = was.role() == Some(Role::Leader);
    match is.role()? {
        Role::Leader if !led || term != was.term => Some(wording!(
            "{node} now leads term {term}.",
            node = node,
            term = term
        )),
        Role::Follower if led || term < was.term => Some(wording!(
            "{node} is now a follower in term {term}.",
            node = node,
            term = term
        )),
        _ if was.vote.is_some() && is.vote.is_none() && term == was.term => {
            Some(wording!("{node} has forgotten its vote.", node = node))
        }
        _ => None,
    }
}

fn saving(was: &NodeFrame, is: &NodeFrame) -> Option<Wording> {
    (is.snapshot_index != was.snapshot_index && is.snapshot_index > 0).then(|| {
        wording!(
            "{node} now has a snapshot through index {index}.",
            node = is.node,
            index = is.snapshot_index
        )
    })
}

fn adoption(was: &NodeFrame, is: &NodeFrame) -> Option<Wording> {
    (is.configuration != was.configuration).then(|| {
        wording!(
            "{node} now uses the configuration {members}.",
            node = is.node,
            members = configuration_text(&is.configuration)
        )
    })
}

/// The first entry that a node no longer has, apart from those that a snapshot replaces.
fn loss(was: &NodeFrame, is: &NodeFrame) -> Option<Wording> {
    (is.snapshot_index + 1..=was.last_index()).find_map(|index| {
        let term = was.entry(index)?.term();
        let is_lost = is.entry(index).is_none_or(|entry| entry.term() != term);
        is_lost.then(|| {
            wording!(
                "{node} loses its entry {index} from term {term}.",
                node = is.node,
                index = index,
                term = term
            )
        })
    })
}

fn advance(was: &NodeFrame, is: &NodeFrame) -> Option<Wording> {
    if is.applied > was.applied.max(is.commit) {
        return Some(wording!(
            "{node} applies its log up to index {index}.",
            node = is.node,
            index = is.applied
        ));
    }
    (is.commit > was.commit).then(|| {
        wording!(
            "{node} raises its commitIndex to {index}.",
            node = is.node,
            index = is.commit
        )
    })
}
