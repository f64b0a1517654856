//! What the programs of `glassraft live --program` say.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Micros, NodeId};
use glassraft_run::NodeState;
use glassraft_world::{EventId, EventKind, LogLine, NodeEvent, Remark};

use super::Programs;

/// The maximum number of lines that are shown, and of events that are searched for them.
const MAX_LINES: usize = 40;
const MAX_SEARCHED: u64 = 20_000;

/// A line that a program has written to standard error, perhaps several times in a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramLine {
    pub node: NodeId,
    /// The time at which the line was last written.
    pub at: Micros,
    pub event: EventId,
    /// The event that wrote the line for the first time in this row.
    pub first: EventId,
    pub text: LogLine,
    pub count: usize,
}

/// How long the view shows the end of a message to an unknown receiver.
pub const STRAY_SHOWN_US: Micros = 2_000_000;

/// A message to a receiver that does not exist.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StrayMessage {
    pub at: Micros,
    pub receiver: String,
    /// The message's type, in the words of the program.
    pub kind: String,
}

impl Programs<'_> {
    /// The newest lines up to the shown moment, the newest first, without those that contain one of these texts.
    pub fn lines(&self, hidden: &[&str]) -> Vec<ProgramLine> {
        let shown = self.0.playback.frame().events;
        let first = EventId(shown.saturating_sub(MAX_SEARCHED));
        let events = self.0.run().trace().since(first).rev();
        let mut lines: Vec<ProgramLine> = Vec::new();
        // The place of the line that each node has written after this one.
        let mut next: BTreeMap<NodeId, usize> = BTreeMap::new();
        for (id, event) in events.skip_while(|(id, _)| id.0 >= shown) {
            let EventKind::Node {
                node,
                event: NodeEvent::Logged(text),
            } = &event.kind
            else {
                continue;
            };
            if hidden.iter().any(|hidden| text.contains(hidden)) {
                continue;
            }
            let later = next.get(node).and_then(|place| lines.get_mut(*place));
            if let Some(later) = later.filter(|later| later.text == *text) {
                later.count += 1;
                later.first = id;
                continue;
            }
            if lines.len() == MAX_LINES {
                break;
            }
            next.insert(*node, lines.len());
            lines.push(ProgramLine {
                node: *node,
                at: event.at,
                event: id,
                first: id,
                text: text.clone(),
                count: 1,
            });
        }
        lines
    }

    /// How the programs of nodes that are down have ended by themselves: the exit status, and what they had printed last.
    pub fn ends(&self) -> Vec<(NodeId, Vec<String>)> {
        let shown = self.0.playback.frame().events;
        let down = self
            .0
            .playback
            .frame()
            .nodes
            .iter()
            .filter(|node| node.state == NodeState::Down);
        let mut ends = BTreeMap::from_iter(down.map(|node| (node.node, Vec::new())));
        let mut known = BTreeSet::new();
        let events = self.0.run().trace().since(EventId(0)).rev();
        for (_, event) in events.skip_while(|(id, _)| id.0 >= shown) {
            if known.len() == ends.len() {
                break;
            }
            let EventKind::Node { node, event } = &event.kind else {
                continue;
            };
            if known.contains(node) {
                continue;
            }
            let Some(lines) = ends.get_mut(node) else {
                continue;
            };
            match event {
                NodeEvent::Logged(text) => match (lines.len(), text.remark()) {
                    (0, Some(Remark::Ended(status))) => lines.push(status.clone()),
                    (1, remark) if !matches!(remark, Some(Remark::Ended(_))) => {
                        lines.push(text.to_string());
                    }
                    // A user has stopped the program, or both lines have been found.
                    _ => drop(known.insert(*node)),
                },
                NodeEvent::Started { .. } => drop(known.insert(*node)),
                _ => {}
            }
        }
        ends.retain(|_, lines| !lines.is_empty());
        ends.into_iter().collect()
    }

    /// The last message that each node has just sent to a receiver that does not exist.
    pub fn stray_messages(&self) -> BTreeMap<NodeId, StrayMessage> {
        let frame = self.0.playback.frame();
        let since = frame.at.saturating_sub(STRAY_SHOWN_US);
        let first = EventId(frame.events.saturating_sub(MAX_SEARCHED));
        let events = self.0.run().trace().since(first).rev();
        let shown = events.skip_while(|(id, _)| id.0 >= frame.events);
        let mut strays = BTreeMap::new();
        for (_, event) in shown.take_while(|(_, event)| event.at >= since) {
            if let EventKind::Node {
                node,
                event: NodeEvent::Logged(text),
            } = &event.kind
                && !strays.contains_key(node)
                && let Some(Remark::NoReceiver { receiver, kind }) = text.remark()
            {
                let stray = StrayMessage {
                    at: event.at,
                    receiver: receiver.clone(),
                    kind: kind.clone(),
                };
                strays.insert(*node, stray);
            }
        }
        strays
    }

    /// The type of a message in the words of the program that has sent it.
    pub fn message_type(&self, sent: EventId) -> Option<String> {
        self.0.run().trace().message_type(sent).map(String::from)
    }

    /// A message as its sender has printed it.
    pub fn message_line(&self, sent: EventId) -> Option<String> {
        self.0.run().trace().message_line(sent).map(String::from)
    }
}
