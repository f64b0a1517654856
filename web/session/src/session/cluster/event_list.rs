//! The filtered events of a branch.

use std::borrow::Cow;
use std::ops::Range;

use glassraft_run::{BranchId, EventFilter, FilteredEvents, Trace};
use glassraft_world::EventId;

/// The size of the event list, and the shown event in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventListing {
    pub total: usize,
    /// The index of the last event at or before the shown moment.
    pub shown_index: Option<usize>,
    /// The types of the messages of the run.
    pub types: Vec<Cow<'static, str>>,
}

/// The events of a branch that pass a filter.
pub(crate) struct EventList {
    branch: BranchId,
    has_heartbeats: bool,
    events: FilteredEvents,
}

impl EventList {
    pub(crate) fn new(branch: BranchId, filter: EventFilter, has_heartbeats: bool) -> Self {
        Self {
            branch,
            has_heartbeats,
            events: if has_heartbeats {
                FilteredEvents::new(filter)
            } else {
                FilteredEvents::without_heartbeats(filter)
            },
        }
    }

    pub(crate) fn is_of(
        &self,
        branch: BranchId,
        filter: &EventFilter,
        has_heartbeats: bool,
    ) -> bool {
        self.branch == branch
            && self.events.filter() == filter
            && self.has_heartbeats == has_heartbeats
    }

    /// Adds new events of the branch.
    pub(crate) fn update(&mut self, trace: &Trace) {
        self.events.update(trace);
    }

    /// The size of the list up to the moment after `visible` events, and the last event at or before
    /// the moment after `events` events.
    pub(crate) fn listing(&self, events: u64, visible: u64) -> EventListing {
        EventListing {
            total: self.events.count_until(visible),
            shown_index: self.events.count_until(events).checked_sub(1),
            types: self.events.types().iter().cloned().collect(),
        }
    }

    pub(crate) fn ids(&self, range: Range<usize>) -> impl Iterator<Item = EventId> {
        range.filter_map(|index| self.events.get(index))
    }

    /// The event `steps` after the last one of [`Self::listing`], or before it if negative.
    pub(crate) fn neighbour(&self, events: u64, steps: isize) -> Option<EventId> {
        let EventListing {
            total, shown_index, ..
        } = self.listing(events, u64::MAX);
        let last = total.checked_sub(1)?;
        let index = shown_index.map_or(0, |shown| shown.saturating_add_signed(steps).min(last));
        self.events.get(index)
    }
}
