//! Turns a run of the paper's Raft into the lines that a recorder in a lab's harness would write.
//!
//! Our nodes exchange datagrams, and a lab makes calls. A handler lasts from the delivery of a request until its reply
//! leaves, which may wait for the disk, so handlers overlap. If the network duplicates a request or a reply, the same
//! call is received or returns twice.

use std::collections::{BTreeMap, VecDeque};

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, Run};
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageFault, MessageKind, NodeEvent, Packet,
};

use super::disk::{Disk, Persistent};
use super::line::{Kind, Line};

/// The lines of a run that has begun with empty disks.
pub(crate) fn transcribe(run: &Run) -> Vec<Line> {
    assert_eq!(run.trace().dropped(), 0, "the run is too long");
    let nodes = run.setup().nodes;
    let mut transcript = Transcript {
        run,
        frame: Frame::new(nodes),
        now: (EventId(0), 0),
        lives: NodeId::first(nodes).map(|_| Life::default()).collect(),
        calls: Vec::new(),
        messages: BTreeMap::new(),
        deciding: None,
        lines: Vec::new(),
    };
    for (id, event) in run.trace().since(EventId(0)) {
        transcript.observe(id, event);
    }
    transcript.lines
}

/// A node since its latest start.
#[derive(Default)]
struct Life {
    disk: Disk,
    /// The calls whose replies wait for the disk, oldest first.
    handlers: VecDeque<usize>,
    /// How many calls the cluster had made before; `None` while the node is down.
    earlier_calls: Option<usize>,
}

struct Call {
    request: Packet,
    /// The copies of its request and reply that are in the network or with a handler.
    under_way: usize,
    has_returned: bool,
}

struct Transcript<'a> {
    run: &'a Run,
    frame: Frame,
    now: (EventId, Micros),
    lives: Vec<Life>,
    calls: Vec<Call>,
    /// The call of each message, by the event that sent it.
    messages: BTreeMap<EventId, usize>,
    /// The call that the present step handles, until there is a reply.
    deciding: Option<usize>,
    lines: Vec<Line>,
}

impl Transcript<'_> {
    fn observe(&mut self, id: EventId, event: &Event) {
        self.now = (id, event.at);
        let node = event.node();
        if let EventKind::Node {
            event: NodeEvent::LogReset { .. } | NodeEvent::Restored(_) | NodeEvent::Compacted { .. },
            ..
        } = event.kind
        {
            self.write_term_before_snapshot(node);
        }
        self.frame.apply(event);
        match &event.kind {
            EventKind::Node { event: inner, .. } => self.on_node_event(node, event, inner),
            EventKind::Sent { packet, .. } => self.on_sent(event, *packet),
            EventKind::Delivered { sent, packet, .. } => self.on_delivered(*sent, *packet),
            EventKind::Lost { sent, .. } => self.on_lost(*sent),
            _ => {}
        }
        if event
            .waiting_messages()
            .any(|it| it.packet.kind.is_response())
        {
            let call = self.deciding.take().expect("a reply has a request");
            let receiver = self.calls[call].request.to;
            self.lives[receiver.index()].handlers.push_back(call);
        }
        if event.ends_raft_step() {
            self.deciding = None;
            for (life, shown) in self.lives.iter_mut().zip(&self.frame.nodes) {
                if life.earlier_calls.is_some() {
                    life.disk.write_if_changed(shown);
                }
            }
        }
    }

    /// A new term has a write of its own, whereas all events about one snapshot share the next.
    fn write_term_before_snapshot(&mut self, node: NodeId) {
        let before = self.run.trace().get(EventId(self.now.0.0 - 1));
        let is_continued = before.is_some_and(|event| {
            matches!(
                event.kind,
                EventKind::Node {
                    event: NodeEvent::LogReset { .. }
                        | NodeEvent::Restored(_)
                        | NodeEvent::Synced { through: 0 },
                    ..
                }
            )
        });
        if !is_continued {
            let shown = &self.frame.nodes[node.index()];
            self.lives[node.index()].disk.write_if_changed(shown);
        }
    }

    fn on_node_event(&mut self, node: NodeId, event: &Event, inner: &NodeEvent) {
        let life = &mut self.lives[node.index()];
        let shown = &self.frame.nodes[node.index()];
        match inner {
            NodeEvent::Started { .. } => {
                *life = Life {
                    disk: Disk::of(shown),
                    handlers: VecDeque::new(),
                    earlier_calls: Some(self.calls.len()),
                };
                self.add(node, Kind::Start);
            }
            // The state that the crash has left is complete only with the contents that follow it.
            NodeEvent::Crashed(_) => life.earlier_calls = None,
            NodeEvent::Updated(_) if life.earlier_calls.is_none() => {
                let saves = life.disk.crash(shown);
                assert!(
                    life.disk.explains(shown) || !self.frame.changed_rules().is_empty(),
                    "the saves of {node} differ from its disk after event {:?}",
                    self.now.0
                );
                self.save(node, saves);
                self.add(node, Kind::Crash);
            }
            NodeEvent::Updated(_) => life.disk.write_if_changed(shown),
            NodeEvent::Appended { .. } => life.disk.write(shown),
            // A node that discards its log reports in the middle of a step that nothing of it is durable.
            NodeEvent::Synced { through: 0 } if event.begins_raft_step().is_none() => {}
            NodeEvent::Synced { .. } => {
                let saves = life.disk.sync();
                self.save(node, saves);
            }
            NodeEvent::Applied { index, .. } => {
                let entry = shown.entry(*index).expect("a node applies from its log");
                self.add(node, Kind::Apply(entry.clone()));
            }
            _ => {}
        }
    }

    fn on_sent(&mut self, event: &Event, packet: Packet) {
        let call = if let Some(original) = self.original_of(event) {
            let copied = self.messages[&original];
            self.calls[copied].under_way += 1;
            copied
        } else if packet.kind.is_response() {
            self.reply(packet)
        } else {
            self.send(packet)
        };
        self.messages.insert(self.now.0, call);
    }

    /// The message of which the network has made this copy, if it is one.
    fn original_of(&self, event: &Event) -> Option<EventId> {
        let cause = event.cause()?;
        match &self.run.trace().get(cause)?.kind {
            EventKind::Sent { .. } => Some(cause),
            EventKind::Acted { action, .. } => match **action {
                Action::Message {
                    sent,
                    fault: MessageFault::Duplicate,
                } => Some(sent),
                _ => None,
            },
            _ => None,
        }
    }

    fn send(&mut self, request: Packet) -> usize {
        let call = self.calls.len();
        let sender = &self.frame.nodes[request.from.index()];
        let indexes = (u64::from(request.index) + 1..).take(request.entries.into());
        let entries = indexes
            .map(|index| sender.entry(index).expect("a leader sends from its log"))
            .cloned()
            .collect();
        self.calls.push(Call {
            request,
            under_way: 1,
            has_returned: false,
        });
        let kind = Kind::Send {
            call,
            request,
            entries,
        };
        self.add(request.from, kind);
        call
    }

    fn reply(&mut self, reply: Packet) -> usize {
        let handlers = &mut self.lives[reply.from.index()].handlers;
        let oldest = self.deciding.take().or_else(|| handlers.pop_front());
        let call = oldest.expect("a reply has a request");
        let request = self.calls[call].request;
        assert_eq!(
            (request.from, request.kind == MessageKind::VoteRequest),
            (reply.to, reply.kind == MessageKind::VoteResponse),
            "the reply in event {:?} does not fit its request",
            self.now.0
        );
        let kind = Kind::Reply {
            call,
            request,
            reply,
        };
        self.add(reply.from, kind);
        call
    }

    fn on_delivered(&mut self, sent: EventId, packet: Packet) {
        let call = self.messages[&sent];
        if packet.kind.is_response() {
            self.calls[call].has_returned = true;
            self.add(packet.to, Kind::Return { call, is_ok: true });
        } else {
            self.deciding = Some(call);
            self.add(packet.to, Kind::Recv { call });
        }
    }

    /// The caller gives up once no reply can arrive any more, unless it has crashed since.
    fn on_lost(&mut self, sent: EventId) {
        let call = self.messages[&sent];
        let lost = &mut self.calls[call];
        lost.under_way -= 1;
        let caller = lost.request.from;
        let earlier_calls = self.lives[caller.index()].earlier_calls;
        let is_awaited = earlier_calls.is_some_and(|earlier| earlier <= call);
        if is_awaited && lost.under_way == 0 && !lost.has_returned {
            self.add(caller, Kind::Return { call, is_ok: false });
        }
    }

    fn save(&mut self, node: NodeId, saves: Vec<Persistent>) {
        for state in saves {
            self.add(node, Kind::Save(state));
        }
    }

    fn add(&mut self, node: NodeId, kind: Kind) {
        let (event, at) = self.now;
        self.lines.push(Line {
            event,
            at,
            node,
            kind,
        });
    }
}
