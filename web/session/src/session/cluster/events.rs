//! The event inspector: filtered events, their causes and effects, and the history of keys.

use std::ops::Range;

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::{Sentence, describe};
use glassraft_explanation::story::Story;
use glassraft_run::{EventClass, EventFilter, KeyHistory, event_fields, text};
use glassraft_world::promises::Verdict;
use glassraft_world::{Event, EventId, EventKind, NodeEvent, SystemKind};

use crate::session::state::Session;
use crate::session::view::{CauseChain, EventDetail, EventListing, EventRow};
use crate::texts::Voice;
use crate::words::{self, Phrase};

use super::captions::narration::{self, narrate};

/// The maximum number of effects that are listed for an event.
const MAX_EFFECTS: usize = 24;

/// The maximum number of events in a chain of causes that the narrator describes in context. The
/// others are described on their own.
const MAX_NARRATED: usize = 32;

impl EventRow {
    pub fn phrase(&self, voice: Voice, system: SystemKind) -> Phrase {
        let own = self.own_type.as_ref();
        own.and_then(|kind| words::message_event(&self.sentence, kind))
            .unwrap_or_else(|| words::sentence(voice, system, &self.sentence))
    }
}

impl Session {
    /// Lists the events that pass a filter. [`Self::event_rows`] and [`Self::neighbour`] read this list until the next call.
    pub fn filter_events(&self, filter: &EventFilter, has_heartbeats: bool) -> EventListing {
        let visible = match self.guidance().script {
            Some(_) => self.run().trace().count_until(self.visible_end()),
            None => u64::MAX,
        };
        let shown = self.playback.frame().events;
        self.caches
            .list_events(&self.branches, filter, has_heartbeats, shown, visible)
    }

    /// A part of the event list.
    pub fn event_rows(&self, range: Range<usize>) -> Vec<EventRow> {
        let ids = self.caches.listed_events(range).into_iter();
        ids.filter_map(|id| self.event_row(id)).collect()
    }

    /// The event `steps` after the shown one in the event list, or before it if negative.
    pub fn neighbour(&self, steps: isize) -> Option<EventId> {
        let shown = self.playback.frame().events;
        self.caches.listed_neighbour(shown, steps)
    }

    /// A story that began earlier, as it stands at the shown moment.
    pub fn continued(&self, story: &Story) -> Option<Story> {
        self.stories()
            .continued(story, self.playback.frame().events)
    }

    /// An event as lists show it; `None` if it is not recorded.
    pub fn event_row(&self, id: EventId) -> Option<EventRow> {
        let event: &Event = self.run().trace().get(id)?;
        let is_violation =
            |verdict: &Verdict| matches!(verdict, Verdict::Violated { at, .. } if *at == id);
        let mut verdicts = self.console.observer().verdicts();
        let violated = verdicts.find(|(_, verdict)| is_violation(verdict));
        // The events caused by loading a table only report the loaded state, so they must not be told as if a node had won an election.
        let loaded_at = self.run().frame().loaded_at();
        let sentence = match event.kind {
            EventKind::Node { .. } if loaded_at.is_some() && event.cause() == loaded_at => {
                Sentence::Routine(event.kind.clone())
            }
            _ => describe(event),
        };
        Some(EventRow {
            id,
            at: event.at,
            node: event.node(),
            class: EventClass::of(event),
            trace_text: text::event_text(&event.kind),
            sentence,
            own_type: self
                .program_checks()
                .and_then(|_| self.run().trace().message_type(id)),
            violated: violated.map(|(property, _)| property),
        })
    }

    /// Everything about the last event of the moment after `events` events.
    pub fn event_detail(&self, events: u64) -> Option<EventDetail> {
        let id = EventId(events.checked_sub(1)?);
        let record = self.run().trace();
        let (kind, fields) = event_fields(record.get(id)?);
        let (effects, has_more_effects) = record.effects(id, MAX_EFFECTS);
        let causes = self.causes(events);
        let narrated = causes.as_ref().and_then(|causes| causes.chain.first());
        Some(EventDetail {
            row: narrated.cloned().or_else(|| self.event_row(id))?,
            kind,
            fields,
            causes,
            effects: effects
                .into_iter()
                .filter_map(|effect| self.event_row(effect))
                .collect(),
            has_more_effects,
        })
    }

    /// Why the last event of the moment after `events` events happened.
    fn causes(&self, events: u64) -> Option<CauseChain> {
        let causes = self.run().trace().causes(EventId(events.checked_sub(1)?))?;
        let rows = causes.events.iter().filter_map(|id| self.event_row(*id));
        let mut chain: Vec<EventRow> = rows.collect();
        let first = chain
            .iter()
            .take(MAX_NARRATED)
            .next_back()
            .map_or(events, |row| row.id.0)
            .max(events.saturating_sub(narration::MAX_EVENTS));
        narrate(self.run(), first, events, |id, sentence| {
            if let Some(row) = chain.iter_mut().find(|row| row.id == id) {
                row.sentence = sentence;
            }
        });
        // A commit rests on a majority, so its sentence gets all acknowledgements, and not only the one in the chain.
        for row in &mut chain {
            if let Sentence::Committed { by, .. } = &mut row.sentence {
                *by = self.run().trace().acknowledgements(row.id);
            }
        }
        Some(CauseChain {
            chain,
            end: causes.end,
        })
    }

    /// The versions of a key up to the shown moment, at the node with the newest catalog.
    /// Running nodes have priority over crashed ones.
    pub fn key_history(&self, key: &[u8]) -> Option<(NodeId, KeyHistory)> {
        let frame = self.playback.frame();
        // `max_by_key` returns the last maximum, so this is the first such node.
        let nodes = frame.nodes.iter().rev();
        let newest = nodes.max_by_key(|node| (node.role().is_some(), node.revision))?;
        let history = self.run().key_history(newest.node, key, frame.events);
        Some((newest.node, history))
    }

    /// The values that a key has had in a system without revisions, newest first, as far as the trace has them.
    pub fn value_history(&self, key: &str) -> Option<(NodeId, Vec<FormerValue>)> {
        let frame = self.playback.frame();
        let trace = self.run().trace();
        let newest = frame.newest_catalog()?.node;
        let mut values: Vec<FormerValue> = Vec::new();
        for (id, event) in trace
            .since(EventId(trace.dropped()))
            .take_while(|(id, _)| id.0 < frame.events)
        {
            let contents = match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Updated(contents),
                } if *node == newest => contents,
                // A restarted node builds its catalog again.
                EventKind::Node {
                    node,
                    event: NodeEvent::Started { .. },
                } if *node == newest => {
                    values.clear();
                    continue;
                }
                _ => continue,
            };
            if let Some(index) = contents.key_store().map(|store| store.written_at(key))
                && index != values.last().and_then(|last| last.index)
            {
                values.push(FormerValue {
                    value: contents.value(key),
                    index,
                    event: id,
                    at: event.at,
                });
            }
        }
        values.reverse();
        Some((newest, values))
    }
}

/// A value that a key has had, or its deletion.
pub struct FormerValue {
    pub value: Option<String>,
    /// The index of the entry that has written the value.
    pub index: Option<u64>,
    pub event: EventId,
    pub at: Micros,
}
