//! The narrator's sentences around a moment.

use std::mem::discriminant;

use glassraft_base::Micros;
use glassraft_explanation::narration::Caption;
use glassraft_run::Run;
use glassraft_share::Position;
use glassraft_world::EventId;

use crate::session::cluster::captions::narration::narrate;
use crate::session::cluster::time::pace::is_notable;

/// The search for a sentence goes back by this many events at a time.
const PART_EVENTS: u64 = 1_000;

/// The search for a sentence reads at most this many parts in which anything but heartbeats happens.
const MAX_PARTS: usize = 40;

/// A sentence with the moment after its event.
pub(super) type CaptionAt = (Position, Caption);

/// The sentences of the events from `first` to before `end`.
fn told(run: &Run, first: u64, end: u64) -> Vec<CaptionAt> {
    let mut all = Vec::new();
    narrate(run, first, end, |id, sentence| {
        let at = run.trace().get(id).map_or(0, |event| event.at);
        let events = id.0 + 1;
        all.push((Position { events, at }, sentence));
    });
    all
}

/// The last wanted sentence among the first `events` events.
pub(super) fn last_told(
    run: &Run,
    events: u64,
    is_wanted: impl Fn(&Caption) -> bool,
) -> Option<CaptionAt> {
    let trace = run.trace();
    let earlier = |end: &u64| end.checked_sub(PART_EVENTS);
    let ends = std::iter::successors(Some(events), earlier);
    let parts = ends
        .take_while(|end| *end > trace.dropped())
        .map(|end| (end.saturating_sub(PART_EVENTS), end));
    let has_news = |(first, end): &(u64, u64)| {
        let part = trace.since(EventId(*first));
        let mut inside = part.take_while(|(id, _)| id.0 < *end);
        inside.any(|(_, event)| is_notable(trace.system(), &event.kind))
    };
    let mut searched = parts.filter(has_news).take(MAX_PARTS);
    searched.find_map(|(first, end)| {
        let mut all = told(run, first, end).into_iter();
        all.rfind(|(_, sentence)| is_wanted(sentence))
    })
}

/// The sentences from one time to another.
pub(super) fn told_between(run: &Run, from: Micros, to: Micros) -> Vec<CaptionAt> {
    let before = from.checked_sub(1);
    let first = before.and_then(|before| run.event_count_at(before).ok());
    let end = run.event_count_at(to).unwrap_or(run.trace().len());
    told(run, first.unwrap_or(0), end)
}

/// The moments between two others at which the cluster is changed from outside, as by a crash or a partition. Several
/// changes of one kind at the same instant count as one.
pub(super) fn causes(run: &Run, from: Position, to: Position) -> Vec<Position> {
    let with_kind = |(moment, sentence): CaptionAt| {
        let action = match &sentence {
            Caption::Acted { action } => Some(discriminant(&**action)),
            Caption::Crashed { .. } | Caption::Restarted { .. } => None,
            _ => return None,
        };
        Some((moment, (moment.at, discriminant(&sentence), action)))
    };
    let between = told(run, from.events, to.events).into_iter();
    let all: Vec<_> = between.filter_map(with_kind).collect();
    all.chunk_by(|one, next| one.1 == next.1)
        .filter_map(|alike| Some(alike.last()?.0))
        .filter(|moment| *moment != to)
        .collect()
}
