//! Which story is told at a moment, and which others stay within reach.

use std::cmp::Reverse;
use std::ops::Range;

use glassraft_world::{Action, Event, EventKind, ProgramEvent, SystemKind};

use super::recorded_story::{RecordedStory, Story};
use super::story_event::Topic;

/// How many of the stories with the latest news are considered.
const MAX_CANDIDATES: usize = 8;

/// How many stories are within reach, beside the one that is told.
const MAX_OTHERS: usize = 2;

/// Whether the user has set off the step of the world that begins with an event.
pub(super) fn is_by_user(first: &Event) -> bool {
    match &first.kind {
        // The start of a new member only continues its addition.
        EventKind::Acted { action, .. } => {
            !matches!(**action, Action::Output { .. } | Action::Join { .. })
        }
        EventKind::Requested {
            client,
            is_external,
            ..
        } => client.is_none() && !is_external && first.cause().is_none(),
        EventKind::Program {
            event: ProgramEvent::Started(_) | ProgramEvent::Typed(_),
            ..
        } => first.cause().is_none(),
        _ => false,
    }
}

/// The story to tell after the first `events` events, and the others.
///
/// A story in which the user's last `action` has had a part is told until it ends. Otherwise it is the one with the latest
/// news, unless that had ended before the action.
pub(super) fn choose<'a>(
    system: SystemKind,
    recorded_stories: impl Iterator<Item = &'a RecordedStory>,
    action: Range<u64>,
    events: u64,
) -> (Option<Story>, Vec<Story>) {
    let is_own = |recorded_story: &RecordedStory| {
        recorded_story
            .last_news(action.end.min(events))
            .is_some_and(|news| news.0 >= action.start)
    };
    let mut recent =
        Vec::from_iter(recorded_stories.filter_map(|recorded_story| {
            Some((recorded_story.last_news(events)?, recorded_story))
        }));
    // The other stories mention an election that interrupts them.
    let rank = |recorded_story: &RecordedStory| {
        (
            recorded_story.topic != Topic::Election,
            recorded_story.start,
        )
    };
    recent.sort_by_key(|(news, recorded_story)| Reverse((*news, rank(recorded_story))));
    recent.truncate(MAX_CANDIDATES);
    let mut stories = Vec::from_iter(
        recent
            .iter()
            .map(|(_, recorded_story)| recorded_story.story(system, events)),
    );
    let is_open = |place: &usize| !stories[*place].ahead.is_empty();
    let own = (0..recent.len())
        .filter(|place| is_open(place) && is_own(recent[*place].1))
        .max_by_key(|place| rank(recent[*place].1));
    let latest = recent
        .first()
        .filter(|(news, _)| news.0 >= action.start || is_open(&0))
        .map(|_| 0);
    let told = own.or(latest).map(|place| stories.remove(place));
    // Stories that were interrupted come first, and one of each topic is enough.
    stories.sort_by_key(|story| story.ahead.is_empty() || story.topic == Topic::Election);
    let mut others: Vec<Story> = Vec::new();
    for story in stories {
        if others.len() < MAX_OTHERS
            && others
                .iter()
                .chain(&told)
                .all(|known| known.topic != story.topic)
        {
            others.push(story);
        }
    }
    (told, others)
}
