//! A drawn diagram, with the run that it should show.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use glassraft_base::NodeId;
use glassraft_run::{Frame, Run};
use glassraft_world::{Event, EventId};
use scraper::{ElementRef, Html};

use crate::claims::marks::element::{attribute, ensure, inside, node_in};
use crate::session::View;

pub(super) struct Diagram<'a> {
    pub(super) root: ElementRef<'a>,
    pub(super) view: &'a View,
    pub(super) run: &'a Run,
    /// The visible places, in the coordinates of what scrolls.
    pub(super) visible: Range<f64>,
    /// The heights of the nodes' badges.
    heights: BTreeMap<NodeId, f64>,
    /// The events that the checks have found, with their places.
    places: RefCell<BTreeMap<u64, f64>>,
}

/// The numbers in an attribute, such as the coordinates of a path.
pub(super) fn numbers(element: ElementRef<'_>, name: &str) -> Vec<f64> {
    let is_separator = |letter: char| !letter.is_ascii_digit() && !".-".contains(letter);
    let parts = attribute(element, name).split(is_separator);
    parts.filter_map(|part| part.parse().ok()).collect()
}

pub(super) fn event_in(element: ElementRef<'_>, name: &str) -> u64 {
    let number = attribute(element, name).parse();
    number.expect("the attribute is the number of an event")
}

impl<'a> Diagram<'a> {
    pub(super) fn read(html: &'a Html, view: &'a View, run: &'a Run) -> Self {
        let root = inside(html.root_element(), "svg.sequence")[0];
        let left = -numbers(inside(root, ".flow > g")[0], "transform")[0];
        let width = numbers(inside(root, ".sequence > svg")[0], "width")[0];
        let badges = inside(root, ".card-head").into_iter();
        let height = |badge| {
            Some((
                node_in(badge, "data-testid")?,
                numbers(badge, "transform")[1],
            ))
        };
        Self {
            root,
            view,
            run,
            visible: left..left + width,
            heights: badges.filter_map(height).collect(),
            places: RefCell::default(),
        }
    }

    pub(super) fn all(&self, selector: &str) -> Vec<ElementRef<'a>> {
        inside(self.root, selector)
    }

    pub(super) fn classes(&self) -> BTreeSet<String> {
        let elements = self.all(".flow *").into_iter();
        let classes = elements.flat_map(|element| element.value().classes());
        classes.map(str::to_owned).collect()
    }

    pub(super) fn event(&self, id: u64) -> &'a Event {
        let event = self.run.trace().get(EventId(id));
        event.expect("the event is recorded")
    }

    /// The events from this one up to the shown moment.
    pub(super) fn since(&self, id: u64) -> impl Iterator<Item = (u64, &'a Event)> + use<'a> {
        let shown = self.view.frame.events;
        let events = self.run.trace().since(EventId(id));
        events
            .map(|(each, event)| (each.0, event))
            .take_while(move |(each, _)| *each < shown)
    }

    pub(super) fn frame_with(&self, id: u64) -> Frame {
        self.run.frame_after(id + 1).expect("the event is recorded")
    }

    pub(super) fn height(&self, node: NodeId) -> Option<f64> {
        self.heights.get(&node).copied()
    }

    /// Whether no other node's lane is closer to a height than this one's.
    pub(super) fn is_at(&self, node: NodeId, y: f64) -> bool {
        let distance = |height: &f64| (height - y).abs();
        let own = self.heights.get(&node).map(distance);
        own.is_some_and(|own| self.heights.values().all(|other| distance(other) >= own))
    }

    /// Notes where an event is drawn. It must have happened, and have no other place.
    pub(super) fn found(&self, event: u64, x: f64) -> Result<(), String> {
        ensure(event < self.view.frame.events, || {
            format!("event {event} is still to come")
        })?;
        let known = self.places.borrow_mut().insert(event, x).unwrap_or(x);
        ensure((known - x).abs() < 0.2, || {
            format!("event {event} is at {known} and at {x}")
        })
    }

    /// The events that were found in the visible part.
    pub(super) fn visible_events(&self) -> Vec<u64> {
        self.events_between(self.visible.clone())
    }

    pub(super) fn events_between(&self, edges: Range<f64>) -> Vec<u64> {
        let places = self.places.borrow();
        let within = places.iter().filter(|(_, x)| edges.contains(x));
        within.map(|(event, _)| *event).collect()
    }

    /// A place between two events lies right of all up to the first, and left of all from the second on.
    pub(super) fn check_between(
        &self,
        since: u64,
        until: Option<u64>,
        x: f64,
    ) -> Result<(), String> {
        let places = self.places.borrow();
        let is_after = places.range(..=since).all(|(_, other)| *other < x);
        let is_before = places
            .range(until.unwrap_or(u64::MAX)..)
            .all(|(_, other)| *other > x);
        ensure(is_after && is_before, || {
            format!("{x} is not right after event {since}")
        })
    }

    /// Time runs to the right.
    pub(super) fn check_order(&self) -> Result<(), String> {
        let places = self.places.borrow();
        let mut pairs = places.iter().zip(places.iter().skip(1));
        pairs.try_for_each(|((one, left), (other, right))| {
            let is_later = self.event(*other).at > self.event(*one).at;
            ensure(left < right || left == right && !is_later, || {
                format!("event {one} is at {left}, and event {other} at {right}")
            })
        })
    }
}
