//! What the nodes have reported about the entry of one write.

use std::collections::{BTreeMap, BTreeSet};

use crate::Trace;
use crate::check::history::EventTime;
use glassraft_base::{NodeId, Role};
use glassraft_maelstrom::Report;
use glassraft_maelstrom::line::MessageLine;
use glassraft_world::promises::Promise;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Event, EventId, EventKind, NodeEvent};

use super::moment::{Heard, Moment, What};

/// The write whose entry is searched.
pub(super) struct Candidate<'a> {
    /// The written value; `None` if the write's entry could be that of another write.
    pub(super) value: Option<&'a [u8]>,
    /// The event after which the write's entry is appended.
    pub(super) from: EventId,
    /// The end of the search, because later entries can belong to another write of the same value.
    pub(super) until: EventId,
}

/// An entry as the nodes report it: its index, its term and its text.
type Entry = (u64, u64, String);

/// The role of a node, and whether it has the entry.
#[derive(Clone, Copy, Debug, Default)]
struct Node {
    has_entry: bool,
    /// Whether the node has restarted, and has not reported its log yet.
    is_unknown: bool,
    /// The term in which the node leads, and since when.
    leads: Option<(u64, EventTime)>,
    /// Whether it is known that the node lacked the entry when it began to lead; `None` before its first report.
    led_without: Option<bool>,
    /// Whether the node reports its log.
    has_log: bool,
    /// The event in which the node last heard a message, or started.
    heard: Option<EventId>,
}

/// What the nodes have reported up to a moment.
#[derive(Debug, Default)]
pub(super) struct Reported {
    entry: Option<Entry>,
    nodes: BTreeMap<NodeId, Node>,
    /// When the entry was in most logs for the first time.
    copied: Option<Moment>,
    /// When a majority of the logs lacked the entry again.
    pub(super) dropped: Option<Moment>,
}

impl Reported {
    /// Reads the reports up to the event `until`.
    pub(super) fn read(trace: &Trace, write: &Candidate<'_>, until: EventId, nodes: usize) -> Self {
        let mut reported = Self::default();
        // Entries that are older than the write are not its own.
        let mut older = BTreeSet::new();
        let events = trace.since(EventId(0));
        for (id, event) in events.take_while(|(id, _)| *id <= until) {
            let EventKind::Node { node, event: step } = &event.kind else {
                continue;
            };
            let when = EventTime {
                event: id,
                at: event.at,
            };
            if let (NodeEvent::Appended { entries }, None) = (step, &reported.entry) {
                let mentioned = entries.iter().filter_map(|entry| {
                    let text = plain_command(entry)?;
                    let is_named = write.value.is_some_and(|value| mentions(&text, value));
                    is_named.then(|| (entry.index(), entry.term(), text))
                });
                if id < write.from {
                    older.extend(mentioned);
                } else if id <= write.until {
                    reported.entry = mentioned.into_iter().find(|entry| !older.contains(entry));
                }
            }
            reported.apply(trace, *node, step, when, nodes);
        }
        reported
    }

    fn apply(
        &mut self,
        trace: &Trace,
        id: NodeId,
        event: &NodeEvent,
        when: EventTime,
        nodes: usize,
    ) {
        let reporter = self.nodes.entry(id).or_default();
        match event {
            NodeEvent::Heard(_) => reporter.heard = Some(when.event),
            NodeEvent::Crashed(_) => reporter.leads = None,
            NodeEvent::Became { role, term, .. } => {
                reporter.leads = (*role == Role::Leader).then_some((*term, when));
                reporter.led_without = None;
            }
            NodeEvent::LogReset { .. } => reporter.is_unknown = true,
            NodeEvent::Appended { entries } => {
                reporter.has_log = true;
                reporter.is_unknown = false;
                let Some((index, term, text)) = &self.entry else {
                    return;
                };
                let is_same = |entry: &LogEntry| {
                    (entry.index(), entry.term()) == (*index, *term)
                        && plain_command(entry).as_ref() == Some(text)
                };
                if entries.iter().any(is_same) {
                    self.gain(id, when, nodes);
                } else if entries
                    .iter()
                    .next()
                    .is_some_and(|first| first.index() <= *index)
                {
                    self.lose(trace, id, when, nodes);
                }
            }
            // The end of a report. A log that has only become shorter has no event of its own.
            NodeEvent::Updated(contents) => {
                let entries = contents.get::<Report>().and_then(|report| report.entries);
                reporter.is_unknown &= entries.is_none();
                let index = self.entry.as_ref().map(|(index, ..)| *index);
                let is_shorter = |(count, place)| (count as u64) < place;
                if entries.zip(index).is_some_and(is_shorter) {
                    self.lose(trace, id, when, nodes);
                }
                if let Some(node) = self.nodes.get_mut(&id) {
                    let can_lack = index.is_some() && node.has_log && !node.is_unknown;
                    let lacks_entry = can_lack && !node.has_entry;
                    node.led_without.get_or_insert(lacks_entry);
                }
            }
            _ => {}
        }
    }

    /// How many nodes have the entry in their logs, crashed ones included.
    pub(super) fn copies(&self) -> usize {
        self.nodes.values().filter(|node| node.has_entry).count()
    }

    fn gain(&mut self, id: NodeId, when: EventTime, of: usize) {
        if let Some(node) = self.nodes.get_mut(&id) {
            node.has_entry = true;
        }
        let Some((.., text)) = &self.entry else {
            return;
        };
        let holders = self.nodes.iter().filter(|(_, node)| node.has_entry);
        let nodes: Vec<NodeId> = holders.map(|(holder, _)| *holder).collect();
        if nodes.len() > of / 2 {
            self.dropped = None;
        }
        let most = match &self.copied {
            Some(Moment {
                what: What::Copied { nodes: before, .. },
                ..
            }) => before.len(),
            _ => 0,
        };
        if nodes.len() > most {
            let what = What::Copied {
                entry: text.clone(),
                nodes,
                of,
            };
            self.copied = Some(Moment { when, what });
        }
    }

    fn lose(&mut self, trace: &Trace, id: NodeId, when: EventTime, of: usize) {
        let Some(node) = self.nodes.get_mut(&id).filter(|node| node.has_entry) else {
            return;
        };
        node.has_entry = false;
        let after = node.heard.and_then(|event| heard(trace, event));
        if let Some((.., text)) = &self.entry
            && self.copies() <= of / 2
            && self.dropped.is_none()
        {
            let what = What::Dropped {
                node: id,
                entry: text.clone(),
                after,
            };
            self.dropped = Some(Moment { when, what });
        }
    }

    /// The moments that explain a loss.
    pub(super) fn moments(self, write: EventId) -> Vec<Moment> {
        let mut leading: Vec<(NodeId, (u64, EventTime), Option<bool>)> = self
            .nodes
            .iter()
            .filter_map(|(id, node)| Some((*id, node.leads?, node.led_without)))
            .collect();
        leading.sort_by_key(|(_, (term, when), _)| (*term, when.event));
        let led = leading.last().copied().map(|(_, (_, when), led_without)| {
            let text = self.entry.map(|(.., text)| text);
            let leaders = leading.iter().map(|(id, (term, _), _)| (*id, *term));
            let what = What::Led {
                leaders: leaders.collect(),
                without: if led_without == Some(true) && when.event > write {
                    text
                } else {
                    None
                },
            };
            Moment { when, what }
        });
        [self.copied, self.dropped, led]
            .into_iter()
            .flatten()
            .collect()
    }
}

/// What a node has reported in an event, as far as it matters for a promise.
pub(super) fn state(event: &Event, promise: Promise) -> Option<What> {
    let EventKind::Node {
        node,
        event: NodeEvent::Updated(contents),
    } = &event.kind
    else {
        return None;
    };
    let report = contents.get::<Report>()?;
    Some(match promise {
        Promise::ElectionSafety => What::Led {
            leaders: vec![(*node, report.term?)],
            without: None,
        },
        _ => What::Committed {
            node: *node,
            entries: report.commit?,
        },
    })
}

/// The command of an entry, without the non-breaking spaces that keep its words on one line.
fn plain_command(entry: &LogEntry) -> Option<String> {
    Some(entry.as_command()?.replace('\u{a0}', " "))
}

/// Whether a text has this value as a word of its own.
fn mentions(text: &str, value: &[u8]) -> bool {
    let Some(value) = std::str::from_utf8(value)
        .ok()
        .filter(|value| !value.is_empty())
    else {
        return false;
    };
    let is_part = |letter: Option<char>| {
        letter.is_some_and(|letter| letter.is_alphanumeric() || "-._/".contains(letter))
    };
    let mut found = text.match_indices(value);
    found.any(|(start, _)| {
        let before = &text[..start];
        let after = &text[start + value.len()..];
        !is_part(before.chars().next_back()) && !is_part(after.chars().next())
    })
}

/// The message that a node heard in an event.
fn heard(trace: &Trace, event: EventId) -> Option<Heard> {
    let heard = trace.get(event)?;
    let EventKind::Node {
        event: NodeEvent::Heard(line),
        ..
    } = &heard.kind
    else {
        return None;
    };
    let line = MessageLine::parse(line)?;
    if line.body.kind == "init" {
        return Some(Heard::Start);
    }
    // A program can pass on a request under the name of its client.
    let delivered = heard.cause().and_then(|cause| trace.get(cause));
    let from = match delivered.map(|delivery| &delivery.kind) {
        Some(EventKind::Delivered { packet, .. }) => packet.from.to_string(),
        _ => line.src?,
    };
    Some(Heard::Message {
        kind: line.body.kind,
        from,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_a_word() {
        assert!(mentions("write 5", b"5"));
        assert!(mentions(r#"{"type":"write","key":1,"value":5}"#, b"5"));
        assert!(mentions("write c1-5", b"c1-5"));
        for other in ["write 15", "write c1-5", "write 5.2", "read"] {
            assert!(!mentions(other, b"5"), "{other}");
        }
        assert!(!mentions("write", b""));
    }
}
