//! Since when all programs run and hear each other, so that each node can know what the others know.

use std::collections::BTreeSet;

use glassraft_base::{Micros, NodeId};
use glassraft_world::{
    Action, Event, EventId, EventKind, LinkChange, NodeEvent, Remark, share_group,
};

/// How long a program may take to tell all nodes something. Maelstrom waits as long before its last reads
/// (`github.com/jepsen-io/maelstrom`, `core.clj`).
pub const RECOVERY_US: Micros = 10_000_000;

/// A message that travels for longer than this is late.
const LATE_US: Micros = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Down(NodeId),
    Paused(NodeId),
    Cut(NodeId, NodeId),
    Lossy(NodeId, NodeId),
    /// The message that this event has sent is late, or held.
    Late(EventId),
}

/// The present faults.
#[derive(Clone, Debug, Default)]
pub(super) struct Calm {
    nodes: BTreeSet<NodeId>,
    faults: BTreeSet<Fault>,
    /// The time of the last disturbance.
    since: Micros,
}

impl Calm {
    /// Whether all nodes had enough time for what happened at `at` when a read started.
    pub(super) fn is_known_to_all(&self, at: Micros, read_at: Micros) -> bool {
        self.faults.is_empty() && self.since.max(at) + RECOVERY_US <= read_at
    }

    pub(super) fn observe(&mut self, id: EventId, event: &Event) {
        let at = event.at;
        match &event.kind {
            EventKind::Node { node, event } => match event {
                NodeEvent::Started { .. } => {
                    self.nodes.insert(*node);
                    self.set(at, Fault::Down(*node), false);
                    self.set(at, Fault::Paused(*node), false);
                }
                NodeEvent::Crashed(_) => self.set(at, Fault::Down(*node), true),
                // The program has lost messages that no fault has taken.
                NodeEvent::Logged(line) if line.remark() == Some(&Remark::MessagesLeftOut) => {
                    self.since = at;
                }
                _ => {}
            },
            EventKind::Acted { action, .. } => self.act(at, action),
            EventKind::Sent { arrives_at, .. } if *arrives_at > at + LATE_US => {
                self.set(at, Fault::Late(id), true);
            }
            EventKind::Rerouted { sent, .. } => self.set(at, Fault::Late(*sent), true),
            EventKind::Delivered { sent, .. } if self.faults.contains(&Fault::Late(*sent)) => {
                self.set(at, Fault::Late(*sent), false);
            }
            EventKind::Lost { sent, .. } => self.set(at, Fault::Late(*sent), false),
            _ => {}
        }
    }

    fn act(&mut self, at: Micros, action: &Action) {
        match action {
            Action::Pause { node } => self.set(at, Fault::Paused(*node), true),
            Action::Resume { node } => self.set(at, Fault::Paused(*node), false),
            Action::Partition { groups } => {
                self.faults.retain(|fault| !matches!(fault, Fault::Cut(..)));
                let links = pairs(&self.nodes).filter(|(a, b)| !share_group(groups, *a, *b));
                self.faults
                    .extend(links.map(|(from, to)| Fault::Cut(from, to)));
                self.since = at;
            }
            Action::Heal => {
                self.since = at;
                self.faults.retain(|fault| !matches!(fault, Fault::Cut(..)));
            }
            Action::Link { from, to, change } => match change {
                LinkChange::Cut(is_cut) => self.set(at, Fault::Cut(*from, *to), *is_cut),
                LinkChange::Loss(ppm) => self.set(at, Fault::Lossy(*from, *to), *ppm > 0),
                _ => {}
            },
            _ => {}
        }
    }

    fn set(&mut self, at: Micros, fault: Fault, is_present: bool) {
        self.since = at;
        if is_present {
            self.faults.insert(fault)
        } else {
            self.faults.remove(&fault)
        };
    }
}

fn pairs(nodes: &BTreeSet<NodeId>) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all = nodes
        .iter()
        .flat_map(|from| nodes.iter().map(|to| (*from, *to)));
    all.filter(|(from, to)| from != to)
}
