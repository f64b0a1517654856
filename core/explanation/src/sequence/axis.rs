//! The axis of a sequence diagram.
//!
//! A disk write takes a few milliseconds, a message some dozens and a timeout a thousand, so no linear scale shows all
//! three. Instead, each step that the diagram shows is a point, and the distance between two points grows with the square
//! root of the time between them. A long wait has a fixed width.

use std::collections::VecDeque;
use std::ops::Range;

use glassraft_base::{Micros, NodeId};
use glassraft_world::Setup;

/// The width of a long wait.
pub const WAIT_EM: f64 = 4.2;

/// The width of an arrow that takes no time, such as a client's request.
pub const SLANT_EM: f64 = 1.5;

/// The distance between two points that are one average message delay apart, in em.
const FLIGHT_EM: f64 = 3.4;
const GAPS_EM: Range<f64> = 0.8..8.0;

/// The least idle time that is drawn as a wait, however fast the network is.
const SHORTEST_WAIT_US: Micros = 50_000;

/// A gap of more than this many times the shortest wait is drawn as a wait, even if a slow message is under way.
const CERTAIN_WAIT: u64 = 8;

/// A distance in em. The room for letters and signs is fixed, and shrinks only if the rest has shrunk all it can.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    /// The part of the length that shows the time between steps.
    pub elastic: f64,
    /// The part of the length that letters and signs need.
    pub fixed: f64,
}

/// The factors for the two parts of an [`Extent`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Scale {
    /// The factor for the time between steps.
    pub elastic: f64,
    /// The factor for letters and signs.
    pub fixed: f64,
}

impl Scale {
    /// The smallest scale at which a diagram is drawn.
    pub const TIGHTEST: Self = Self {
        elastic: 0.25,
        fixed: 0.65,
    };

    /// The length of an extent at this scale, in em.
    pub fn of(self, extent: Extent) -> f64 {
        extent.elastic * self.elastic + extent.fixed * self.fixed
    }
}

impl Extent {
    fn plus(self, elastic: f64, fixed: f64) -> Self {
        Self {
            elastic: self.elastic + elastic,
            fixed: self.fixed + fixed,
        }
    }

    /// The distance from an earlier place.
    pub fn since(self, earlier: Self) -> Self {
        self.plus(-earlier.elastic, -earlier.fixed)
    }
}

/// A step that the diagram shows.
#[derive(Clone, Copy, Debug)]
pub struct Point {
    /// The first event of the step.
    pub first: u64,
    /// The last of the step's events that is drawn.
    pub last: u64,
    /// When the step happens.
    pub at: Micros,
    /// The step's distance from the beginning of the chart.
    pub x: Extent,
    /// The length of the long wait that ends here.
    pub waited: Option<Micros>,
    /// The room that is kept free before and after the point, in em.
    pub room: (f64, f64),
    /// When the last of the messages that were sent up to here is due.
    busy_until: Micros,
}

impl Point {
    /// Where the gap to the next point begins.
    pub fn end(&self) -> Extent {
        self.x.plus(0.0, self.room.1)
    }

    /// Where the gap from the previous point ends.
    pub fn start(&self) -> Extent {
        self.x.plus(0.0, -self.room.0)
    }
}

/// What has to be known of a step to give it a point.
#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    pub(super) first: u64,
    pub(super) at: Micros,
    pub(super) node: NodeId,
}

/// The points of a diagram.
#[derive(Clone)]
pub struct Axis {
    /// The points by ascending event, and so from left to right.
    points: VecDeque<Point>,
    /// How long a message takes on the average link.
    flight_us: Micros,
}

impl Axis {
    pub(super) fn new(setup: &Setup) -> Self {
        let latency = setup.network.latency;
        Self {
            points: VecDeque::new(),
            flight_us: latency.min_us.midpoint(latency.max_us).max(1),
        }
    }

    /// Makes sure that a step has a point with this room around it. `due` is the arrival of a message that it sends.
    ///
    /// That a heartbeat matters is known only when it arrives, so the step need not be the newest.
    pub(super) fn place(&mut self, step: Step, event: u64, room: (f64, f64), due: Micros) {
        let index = self.count_before(step.first);
        if self.points.get(index).map(|point| point.first) != Some(step.first) {
            let point = Point {
                first: step.first,
                last: event,
                at: step.at,
                x: self.first().map_or_else(Extent::default, |first| first.x),
                waited: None,
                room,
                busy_until: due,
            };
            self.points.insert(index, point);
        }
        let point = &mut self.points[index];
        point.last = point.last.max(event);
        point.room = (point.room.0.max(room.0), point.room.1.max(room.1));
        point.busy_until = point.busy_until.max(due);
        for later in index.max(1)..self.points.len() {
            let before = self.points[later - 1];
            let at = self.points[later].at;
            let (reached, waited) = self.after(&before, at);
            let least = before.x.elastic + waited.map_or(GAPS_EM.start, |_| 0.0);
            let moved = &mut self.points[later];
            moved.x = Extent {
                elastic: reached.elastic.max(least),
                fixed: reached.fixed + moved.room.0,
            };
            moved.waited = waited;
            moved.busy_until = moved.busy_until.max(before.busy_until);
        }
    }

    /// Where a time lies if nothing has happened since a point, and how long the wait is, if it is one.
    pub fn after(&self, point: &Point, at: Micros) -> (Extent, Option<Micros>) {
        let passed = at.saturating_sub(point.at);
        let shortest = (self.flight_us * 3 / 2).max(SHORTEST_WAIT_US);
        let idle = at.saturating_sub(point.at.max(point.busy_until));
        if idle > shortest || passed > shortest * CERTAIN_WAIT {
            return (point.end().plus(0.0, WAIT_EM), Some(passed));
        }
        // A gap that is about to become a wait must not be wider than one.
        let widest = if idle > 0 { WAIT_EM } else { GAPS_EM.end };
        let gap = FLIGHT_EM * (passed as f64 / self.flight_us as f64).sqrt();
        (point.end().plus(gap.min(widest), 0.0), None)
    }

    /// Forgets the points whose steps ended before this event, but for the last of them.
    pub(super) fn forget_before(&mut self, event: u64) {
        let count = self.count_before(event).saturating_sub(1);
        self.points.drain(..count);
    }

    fn count_before(&self, event: u64) -> usize {
        self.points.partition_point(|point| point.first < event)
    }

    /// The oldest point that is not forgotten.
    pub fn first(&self) -> Option<&Point> {
        self.points.front()
    }

    /// The last point among the first `events` events.
    pub fn last_of(&self, events: u64) -> Option<&Point> {
        self.points.get(self.count_before(events).checked_sub(1)?)
    }

    /// The first point after the first `events` events.
    pub fn next_after(&self, events: u64) -> Option<&Point> {
        self.points.get(self.count_before(events))
    }

    /// The last point before a time and the first one from then on, as far as they are among the first `events` events.
    pub fn beside(&self, at: Micros, events: u64) -> [Option<&Point>; 2] {
        let count = self.count_before(events);
        let next = self
            .points
            .partition_point(|point| point.at < at)
            .min(count);
        [next.checked_sub(1), (next < count).then_some(next)].map(|place| self.points.get(place?))
    }

    /// The place of an event that the diagram shows.
    pub fn x(&self, event: u64) -> Extent {
        let point = self.last_of(event + 1).or(self.first());
        point.map_or_else(Extent::default, |found| found.x)
    }

    /// The points between two places, and one more on each side, as far as they are among the first `events` events.
    pub fn around(
        &self,
        places: &Range<f64>,
        scale: Scale,
        events: u64,
    ) -> impl DoubleEndedIterator<Item = &Point> + Clone {
        let left_of = |x: f64| self.points.partition_point(|point| scale.of(point.x) < x);
        let end = (left_of(places.end) + 1).min(self.count_before(events));
        let start = left_of(places.start).min(end).saturating_sub(1);
        self.points.range(start..end)
    }
}
