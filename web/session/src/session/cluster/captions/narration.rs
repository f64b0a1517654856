//! The narrator's sentences about recorded events.

use glassraft_base::Micros;
use glassraft_explanation::narration::{Caption, Narrator, Situation, has_terms};
use glassraft_explanation::outcome::is_at_rest;
use glassraft_run::{Frame, Run};
use glassraft_world::{EventId, SystemKind};

use super::latest_sentence::TimedCaption;

/// The number of events to search for the last sentence before a moment.
const NEAR_EVENTS: u64 = 400;

/// The number of events to search for a sentence if none of the near events has one. An idle cluster has about two hundred events a second.
pub(crate) const MAX_EVENTS: u64 = 4_800;

/// Calls `on_sentence` for the events from `first` to before `end`, as far as they are
/// recorded.
pub(crate) fn narrate(
    run: &Run,
    first: u64,
    end: u64,
    mut on_sentence: impl FnMut(EventId, Caption),
) {
    let first = first.max(run.trace().dropped());
    if first >= end {
        return;
    }
    let Ok(mut frame) = run.frame_after(first) else {
        return;
    };
    let mut narrator = Narrator::at(&frame);
    let events = run.trace().since(EventId(first));
    for (id, event) in events.take_while(|(id, _)| id.0 < end) {
        let before = frame.clone();
        frame.apply(event);
        if let Some(sentence) = narrator.narrate(event, &before, &frame)
            && sentence.is_caption(run.trace().system())
        {
            on_sentence(id, sentence);
        }
    }
}

/// How long after the last sentence a moment is quiet, in µs.
const QUIET_AFTER_US: Micros = 300_000;

/// The caption of a moment: about the last event worth a sentence, or about the whole cluster if nothing
/// has happened since.
pub(crate) fn caption_at(run: &Run, frame: &Frame, now: Micros) -> Option<TimedCaption> {
    let last = last_caption(run, frame.events);
    quiet_caption(frame, now, run.setup().system, last.as_ref()).or(last)
}

/// A sentence about the whole cluster, if it is at rest and the last sentence is old.
pub(crate) fn quiet_caption(
    frame: &Frame,
    now: Micros,
    system: SystemKind,
    last: Option<&TimedCaption>,
) -> Option<TimedCaption> {
    // Long ago, something happened that is worth a sentence.
    let (at, events) = last.map_or((0, frame.events), |last| (last.at, last.events));
    if now < at + QUIET_AFTER_US || !is_at_rest(system, frame) {
        return None;
    }
    if system == SystemKind::Maelstrom && !has_terms(frame) {
        // A program without terms elects no leader.
        return None;
    }
    let sentence = Caption::Quiet(Situation::of_system(frame, system));
    let is_new = last.is_none_or(|last| sentence != last.sentence);
    is_new.then_some(TimedCaption {
        sentence,
        at,
        events,
    })
}

/// The last caption before the moment after `events` events.
fn last_caption(run: &Run, events: u64) -> Option<TimedCaption> {
    let search = |count: u64| {
        let mut last = None::<TimedCaption>;
        narrate(run, events.saturating_sub(count), events, |id, sentence| {
            let next = TimedCaption {
                sentence,
                at: run.trace().get(id).map_or(0, |event| event.at),
                events: id.0 + 1,
            };
            if !last.as_ref().is_some_and(|last| last.outranks(&next)) {
                last = Some(next);
            }
        });
        last
    };
    search(NEAR_EVENTS).or_else(|| search(MAX_EVENTS))
}
