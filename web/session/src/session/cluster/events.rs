//! The events of a run: filtered, as a sequence diagram, and with their causes and effects.

use std::ops::Range;
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_base::etcd_api::Request;
use glassraft_explanation::narration::{Caption, describe};
use glassraft_explanation::sequence::{Chart, Extent, Recorder};
use glassraft_explanation::story::Story;
use glassraft_run::{Asked, EventClass, EventFilter, asked_by_command, event_fields, text};
use glassraft_world::promises::Verdict;
use glassraft_world::{Event, EventId, EventKind, ProgramEvent, SystemKind};

use crate::session::view::{CauseChain, EventDetail, EventRow};
use crate::texts::Voice;
use crate::words::{self, Phrase};

use super::captions::narration::{self, narrate};
use super::event_list::EventListing;
use super::player::Player;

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

/// The events of a run, as the lists and diagrams about its shown moment need them.
pub struct Events<'a>(pub(crate) &'a Player);

impl Events<'_> {
    /// Lists the events that pass a filter. [`Self::rows`] and [`Self::neighbour`] read this list until the next call.
    pub fn filter(&self, filter: &EventFilter, has_heartbeats: bool) -> EventListing {
        let visible = match self.0.script() {
            Some(_) => self.0.run().trace().count_until(self.0.visible_end()),
            None => u64::MAX,
        };
        let shown = self.0.playback.frame().events;
        self.0
            .caches
            .list_events(&self.0.branches, filter, has_heartbeats, shown, visible)
    }

    /// A part of the event list.
    pub fn rows(&self, range: Range<usize>) -> Vec<EventRow> {
        let ids = self.0.caches.listed_events(range).into_iter();
        ids.filter_map(|id| self.row(id)).collect()
    }

    /// The event `steps` after the shown one in the event list, or before it if negative.
    pub fn neighbour(&self, steps: isize) -> Option<EventId> {
        let shown = self.0.playback.frame().events;
        self.0.caches.listed_neighbour(shown, steps)
    }

    /// A story that began earlier, as it stands at the shown moment.
    pub fn continued(&self, story: &Story) -> Option<Story> {
        self.0
            .playback
            .stories(&self.0.branches)
            .continued(story, self.0.playback.frame().events)
    }

    /// An event as lists show it; `None` if it is not recorded.
    pub fn row(&self, id: EventId) -> Option<EventRow> {
        let event: &Event = self.0.run().trace().get(id)?;
        let is_violation =
            |verdict: &Verdict| matches!(verdict, Verdict::Violated { at, .. } if *at == id);
        let mut verdicts = self.0.console.observer().verdicts();
        let violated = verdicts.find(|(_, verdict)| is_violation(verdict));
        // The events caused by loading a table only report the loaded state, so they must not be told as if a node had won an election.
        let loaded_at = self.0.run().frame().loaded_at();
        let sentence = match event.kind {
            EventKind::Node { .. } if loaded_at.is_some() && event.cause() == loaded_at => {
                Caption::Routine(event.kind.clone())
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
                .0
                .console
                .observer()
                .programs()
                .and_then(|_| self.0.run().trace().message_type(id)),
            violated: violated.map(|(property, _)| property),
        })
    }

    /// Everything about the last event of the moment after `events` events.
    pub fn detail(&self, events: u64) -> Option<EventDetail> {
        let id = EventId(events.checked_sub(1)?);
        let record = self.0.run().trace();
        let (kind, fields) = event_fields(record.get(id)?);
        let (effects, has_more_effects) = record.effects(id, MAX_EFFECTS);
        let causes = self.causes(events);
        let narrated = causes.as_ref().and_then(|causes| causes.chain.first());
        Some(EventDetail {
            row: narrated.cloned().or_else(|| self.row(id))?,
            kind,
            fields,
            causes,
            effects: effects
                .into_iter()
                .filter_map(|effect| self.row(effect))
                .collect(),
            has_more_effects,
        })
    }

    /// Why the last event of the moment after `events` events happened.
    fn causes(&self, events: u64) -> Option<CauseChain> {
        let causes = self
            .0
            .run()
            .trace()
            .causes(EventId(events.checked_sub(1)?))?;
        let rows = causes.events.iter().filter_map(|id| self.row(*id));
        let mut chain: Vec<EventRow> = rows.collect();
        let first = chain
            .iter()
            .take(MAX_NARRATED)
            .next_back()
            .map_or(events, |row| row.id.0)
            .max(events.saturating_sub(narration::MAX_EVENTS));
        narrate(self.0.run(), first, events, |id, sentence| {
            if let Some(row) = chain.iter_mut().find(|row| row.id == id) {
                row.sentence = sentence;
            }
        });
        // A commit rests on a majority, so its sentence gets all acknowledgements, and not only the one in the chain.
        for row in &mut chain {
            if let Caption::Committed { by, .. } = &mut row.sentence {
                *by = self.0.run().trace().acknowledgements(row.id);
            }
        }
        Some(CauseChain {
            chain,
            end: causes.end,
        })
    }

    /// The trace records no contents of messages, but it records their causes. This is the key and the operation of the client's
    /// request that has directly caused a message. `None` if the node has kept the request for a while,
    /// because it may then have sent several at once.
    pub fn forwarded_request(&self, sent: EventId) -> Option<(Vec<u8>, Asked)> {
        let trace = self.0.run().trace();
        let mut cause = trace.get(trace.get(sent)?.cause()?)?;
        // A program that has its command among its arguments reports that command right before it sends it.
        if let EventKind::Program {
            event: ProgramEvent::Started(_),
            ..
        } = cause.kind
        {
            cause = trace.get(EventId(sent.0 - 1))?;
        }
        match &cause.kind {
            EventKind::Requested { request, .. } => match &**request {
                Request::Put(put) if !put.ignore_value => {
                    Some((put.key.to_vec(), Asked::Write(put.value.clone())))
                }
                Request::DeleteRange(delete) if delete.range_end.is_empty() => {
                    Some((delete.key.to_vec(), Asked::Delete))
                }
                _ => None,
            },
            EventKind::Program {
                event: ProgramEvent::Typed(words),
                ..
            } => {
                let (key, asked) = asked_by_command(self.0.run().setup().system, words)?;
                Some((key.to_vec(), asked))
            }
            _ => None,
        }
    }

    /// The chart of the active branch. Drop it before the run goes on, or else the next call has to copy it.
    pub fn chart(&self, shows_all: bool) -> Rc<Chart> {
        self.0.caches.chart(&self.0.branches, shows_all)
    }

    /// The width that a period will have in the chart once it is over.
    pub fn width_in_chart(&self, period: Range<Micros>, shows_all: bool) -> Option<Extent> {
        let branches = &self.0.branches;
        let measure = |trace: &_| {
            Recorder::measure(branches.active(), branches.run(), trace, period, shows_all)
        };
        self.0.playback.with_future_events(branches, measure)
    }

    /// The number of events after which a node has done all that it does at once in response to this one.
    pub fn end_of_step(&self, event: u64) -> u64 {
        let trace = self.0.run().trace();
        let trigger = trace.trigger(EventId(event));
        let later = trace.since(EventId(event + 1));
        let same_step = later.take_while(|(id, _)| trace.trigger(*id) == trigger);
        event + 1 + same_step.count() as u64
    }
}
