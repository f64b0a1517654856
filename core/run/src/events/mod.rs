//! The events of a run: how they are stored, filtered and explained.

mod causes;
mod filter;
mod raft_steps;
mod timeline;

pub use causes::{Causes, ChainEnd};
pub use filter::{EventClass, EventFilter, FilteredEvents};
pub(crate) use raft_steps::{is_hand_made, is_notable, is_of_raft};
pub use timeline::{MarkKind, MarkedAction, Timeline, TimelineCut, TimelineMark, TimelineSpan};

use std::collections::VecDeque;
use std::rc::Rc;

use glassraft_base::{Micros, invariant};
use glassraft_world::{Event, EventId, SystemKind};

/// How much a trace keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceLimits {
    /// The maximum number of events, rounded up to a whole chunk. Beyond it the oldest chunk is
    /// dropped; a [`Replay`](super::Replay) brings its events back.
    pub max_events: usize,
}

impl Default for TraceLimits {
    fn default() -> Self {
        Self {
            max_events: 131_072,
        }
    }
}

/// The number of events after which a page counts as full. The events of one step are never
/// split, so a page may hold a few more. Pages are small enough to stay in the processor's
/// caches between being cleared and being written again.
const PAGE_EVENTS: usize = 1_024;

/// The initial capacity of a page; few pages outgrow it.
const PAGE_CAPACITY: usize = PAGE_EVENTS + PAGE_EVENTS / 4;

/// The number of pages in a chunk. The run keeps a key frame at the start of each chunk, and
/// data shared with a key frame is copied when it changes. So smaller chunks make seeking
/// faster and the live run slower: by 0.5 % with 8 192 events a chunk, by 2.5 % with 1 024.
const CHUNK_PAGES: usize = 8;

/// A run of consecutive events.
#[derive(Clone, Debug)]
struct Page {
    /// The id of the first event.
    first: u64,
    /// The events, which a run shares with its forks.
    events: Rc<Vec<Event>>,
}

impl Page {
    fn end(&self) -> u64 {
        self.first + self.events.len() as u64
    }

    /// The events from `id` on.
    fn since(&self, id: u64) -> &[Event] {
        let skipped = usize::try_from(id.saturating_sub(self.first)).unwrap_or(usize::MAX);
        &self.events[skipped.min(self.events.len())..]
    }
}

/// The events of a run, numbered from 0. The oldest may have been dropped.
///
/// An event is written once, at the end of the newest page, and never moves. The oldest events
/// are dropped by whole chunks, and their pages are reused.
#[derive(Debug)]
pub struct Trace {
    system: SystemKind,
    /// The pages of events, oldest first. There is at least one, and the first page is the first of its chunk.
    pages: VecDeque<Page>,
    /// How many of `pages` belong to the newest chunk.
    pages_in_newest_chunk: usize,
    /// Dropped pages, to be reused. Their events are freed just before they are overwritten.
    spare: Vec<Vec<Event>>,
    limits: TraceLimits,
}

impl Trace {
    /// An empty trace of a system.
    #[must_use]
    pub fn of_system(system: SystemKind, limits: TraceLimits) -> Self {
        let page = Page {
            first: 0,
            events: Rc::new(Vec::with_capacity(PAGE_CAPACITY)),
        };
        Self {
            system,
            pages: VecDeque::from([page]),
            pages_in_newest_chunk: 1,
            spare: Vec::new(),
            limits,
        }
    }

    /// A trace with the same events, to which others can be added. The two share their full pages.
    pub(super) fn fork(&self) -> Self {
        Self {
            pages: self.pages.clone(),
            spare: Vec::new(),
            ..*self
        }
    }

    /// The system that runs on the nodes.
    #[must_use]
    pub fn system(&self) -> SystemKind {
        self.system
    }

    fn newest(&self) -> &Page {
        &self.pages[self.pages.len() - 1]
    }

    /// How many events have happened, including dropped ones.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.newest().end()
    }

    /// Whether no event has happened.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// How many events were dropped, which is the id of the oldest one kept.
    #[must_use]
    pub fn dropped(&self) -> u64 {
        self.pages[0].first
    }

    /// How much is kept.
    #[must_use]
    pub fn limits(&self) -> TraceLimits {
        self.limits
    }

    /// The event with this id; `None` if it was dropped or has not happened.
    #[must_use]
    pub fn get(&self, id: EventId) -> Option<&Event> {
        let page = &self.pages[self.page_index(id)];
        let offset = usize::try_from(id.0.checked_sub(page.first)?).ok()?;
        page.events.get(offset)
    }

    /// The events from `id` on with their ids, without dropped ones.
    pub fn since(&self, id: EventId) -> impl DoubleEndedIterator<Item = (EventId, &Event)> {
        self.pages
            .range(self.page_index(id)..)
            .flat_map(move |page| {
                let events = page.since(id.0);
                let first = page.end() - events.len() as u64;
                let with_id = move |(offset, event)| (EventId(first + offset as u64), event);
                events.iter().enumerate().map(with_id)
            })
    }

    /// The events from `start` up to the one before `end` with their ids, without dropped ones.
    pub fn between(
        &self,
        start: EventId,
        end: EventId,
    ) -> impl DoubleEndedIterator<Item = (EventId, &Event)> {
        let pages = self.page_index(start.min(end))..=self.page_index(end);
        self.pages.range(pages).flat_map(move |page| {
            let events = page.since(start.0);
            let first = page.end() - events.len() as u64;
            let wanted = events.len().saturating_sub(page.since(end.0).len());
            let with_id = move |(offset, event)| (EventId(first + offset as u64), event);
            events[..wanted].iter().enumerate().map(with_id)
        })
    }

    /// The events from `id` on, page by page and without ids. This is faster than [`Self::since`] for the live run, which folds every
    /// event.
    pub(super) fn slices_since(&self, id: EventId) -> impl Iterator<Item = &[Event]> {
        let pages = self.pages.range(self.page_index(id)..);
        pages.map(move |page| page.since(id.0))
    }

    /// How many events happened up to and including `at`; [`Self::dropped`] if all of them were
    /// dropped.
    #[must_use]
    pub fn count_until(&self, at: Micros) -> u64 {
        let has_started = |page: &Page| page.events.first().is_some_and(|event| event.at <= at);
        let after = self.pages.partition_point(has_started);
        let Some(page) = after.checked_sub(1).and_then(|index| self.pages.get(index)) else {
            return self.dropped();
        };
        page.first + page.events.partition_point(|event| event.at <= at) as u64
    }

    /// The index of the page that holds an event; of the oldest page if the event was dropped.
    fn page_index(&self, id: EventId) -> usize {
        let after = self.pages.partition_point(|page| page.first <= id.0);
        after.saturating_sub(1)
    }

    /// The newest page, to which the world appends events.
    pub(super) fn tail_mut(&mut self) -> &mut Vec<Event> {
        let newest = self.pages.len() - 1;
        Rc::make_mut(&mut self.pages[newest].events)
    }

    /// Starts a new page if the newest one is full. Returns whether this also started a chunk;
    /// old chunks beyond the limit were dropped then, but never the one just filled.
    pub(super) fn start_page_if_full(&mut self) -> bool {
        if self.newest().events.len() < PAGE_EVENTS {
            return false;
        }
        let starts_chunk = self.pages_in_newest_chunk == CHUNK_PAGES;
        if starts_chunk {
            self.pages_in_newest_chunk = 0;
            self.drop_old_chunks();
        }
        let first = self.len();
        let mut events = self.spare.pop().unwrap_or_default();
        events.clear();
        events.reserve(PAGE_CAPACITY);
        let events = Rc::new(events);
        self.pages.push_back(Page { first, events });
        self.pages_in_newest_chunk += 1;
        starts_chunk
    }

    fn drop_old_chunks(&mut self) {
        let end = self.len();
        let count_from = |first: u64| usize::try_from(end - first).unwrap_or(usize::MAX);
        while let Some(second_chunk) = self.pages.get(CHUNK_PAGES)
            && count_from(second_chunk.first) >= self.limits.max_events
        {
            let oldest_chunk = self.pages.drain(..CHUNK_PAGES);
            let unshared = oldest_chunk.filter_map(|page| Rc::into_inner(page.events));
            self.spare.extend(unshared);
        }
        invariant!(self.pages.len() >= CHUNK_PAGES, "the newest chunk stays");
    }
}
