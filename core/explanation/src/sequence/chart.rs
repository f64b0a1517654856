//! The items of a sequence diagram, by event.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::Setup;

use super::axis::Axis;
use super::items::{Arrow, Note, Party, Span};

/// All that a sequence diagram of a run can show. It forgets what the trace forgets, which limits its size.
#[derive(Clone)]
pub struct Chart {
    /// Where each event lies.
    pub axis: Axis,
    /// Tells this chart from that of another run or branch.
    pub identity: Rc<()>,
    /// The number of changes so far.
    pub revision: u64,
    /// The messages, by the event that sends them.
    pub(super) arrows: BTreeMap<u64, Arrow>,
    /// The messages that were under way before some of the events, so that long arrows are found without a search.
    pub(super) under_way: BTreeMap<u64, Vec<u64>>,
    pub(super) notes: BTreeMap<u64, Note>,
    /// The spans of each node, by [`NodeId::index`] and then by ascending event.
    pub(super) lanes: Vec<Vec<Span>>,
    /// The clients and services, each with the first event in which it takes part.
    pub(super) guests: BTreeMap<Party, u64>,
}

impl Chart {
    pub(super) fn new(setup: &Setup) -> Self {
        Self {
            axis: Axis::new(setup),
            identity: Rc::default(),
            revision: 0,
            arrows: BTreeMap::new(),
            under_way: BTreeMap::new(),
            notes: BTreeMap::new(),
            lanes: Vec::new(),
            guests: BTreeMap::new(),
        }
    }

    pub(super) fn forget_before(&mut self, event: u64) {
        self.axis.forget_before(event);
        self.arrows = self.arrows.split_off(&event);
        self.under_way = self.under_way.split_off(&event);
        self.notes = self.notes.split_off(&event);
        for lane in &mut self.lanes {
            let ended = lane.partition_point(|span| span.since < event);
            lane.drain(..ended.saturating_sub(1));
        }
        self.revision += 1;
    }

    /// The fewest events that draw the same as the first `events`. Hidden heartbeats do not change this number.
    pub fn settled(&self, events: u64) -> u64 {
        let last = self.axis.last_of(events);
        last.map_or(0, |point| events.min(point.last + 1))
    }

    /// Who takes part in the first `events` events, from top to bottom.
    pub fn parties(&self, events: u64) -> Vec<Party> {
        let has_begun = |lane: &Vec<Span>| lane.first().is_some_and(|span| span.since < events);
        let last = self.lanes.iter().rposition(has_begun);
        let nodes = NodeId::first(u8::MAX).take(last.map_or(0, |index| index + 1));
        let guests = self.guests.iter().filter(|(_, first)| **first < events);
        let mut parties: Vec<Party> = guests.map(|(party, _)| *party).collect();
        parties.extend(nodes.map(Party::Node));
        parties.sort();
        parties
    }

    /// The messages that are under way at some time during these events, each with the event that sends it.
    pub fn arrows(&self, events: Range<u64>) -> impl Iterator<Item = (u64, &Arrow)> {
        let known = self.under_way.range(..=events.start).next_back();
        let (since, older) = known.map_or((0, &[][..]), |(since, older)| (*since, &older[..]));
        let old = older.iter().filter_map(|id| self.arrows.get_key_value(id));
        old.chain(self.arrows.range(since..events.end.max(since)))
            .map(|(sent, arrow)| (*sent, arrow))
            .filter(move |(_, arrow)| arrow.end.is_none_or(|end| end >= events.start))
    }

    /// The message that this event sends, if it is shown.
    pub fn arrow(&self, sent: u64) -> Option<&Arrow> {
        self.arrows.get(&sent)
    }

    /// The notes of these events, each with its event.
    pub fn notes(&self, events: Range<u64>) -> impl DoubleEndedIterator<Item = (u64, &Note)> {
        self.notes
            .range(events.start..events.end.max(events.start))
            .map(|(event, note)| (*event, note))
    }

    /// The spans of a node that last into these events.
    pub fn spans(&self, node: NodeId, events: Range<u64>) -> &[Span] {
        let lane = self.lanes.get(node.index()).map_or(&[][..], Vec::as_slice);
        let before = |event: u64| lane.partition_point(|span| span.since < event);
        &lane[before(events.start).saturating_sub(1)..before(events.end)]
    }
}
