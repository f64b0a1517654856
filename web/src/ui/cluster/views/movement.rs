//! Describes a movement once, for every way in which it is drawn.
//!
//! A [`Passage`] says when something is how far along its way, and a [`Movement`] adds the way. Whatever draws a moment evaluates them
//! at that time, be it a frame of the playing run, a paused moment or a picture of a video. While the pace is steady, [`use_movement`]
//! hands the same description to the browser instead, so that the page has nothing to do until the next message.

use glassraft_base::Micros;
use glassraft_run::InFlightMessage;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{Animation, Keyframe};
use crate::session::{SteadyPace, use_clock};

use super::geometry::Point;

/// The number of steps of a message if the user prefers less motion.
const FEW_STEPS: f64 = 4.0;

/// The largest part of a way that is cut off at one end, so that the rest still has a direction.
const MAX_CUT_SHARE: f64 = 0.49;

/// How far something has come along its way, at any time.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Passage {
    /// It stands at this part of its way.
    Still(f64),
    /// It moves evenly until the message arrives.
    Even(InFlightMessage),
    /// It moves in a few steps until the message arrives.
    InSteps(InFlightMessage),
}

impl Passage {
    /// The part of the way that lies behind at a time, from 0 to 1.
    pub(super) fn part(self, now: Micros) -> f64 {
        match self {
            Self::Still(part) => part,
            Self::Even(flight) => flight.progress(now),
            Self::InSteps(flight) => (flight.progress(now) * FEW_STEPS).floor() / FEW_STEPS,
        }
    }

    /// The readings of the browser's clock at the start and at the end of the way, unless the movement is uneven or over.
    fn span_ms(self, now: Micros, pace: SteadyPace) -> Option<(f64, f64)> {
        let Self::Even(flight) = self else {
            return None;
        };
        let part = flight.progress(now);
        if part >= 1.0 {
            return None;
        }
        // The user may have delayed the message on its way, so the start is where its present speed leads back to.
        let end_ms = pace.ms_at(flight.arrives_at?);
        Some((end_ms - (end_ms - pace.ms_at(now)) / (1.0 - part), end_ms))
    }
}

/// The shown time for a component that places things with these passages. It renders in every frame only if one of them moves.
#[hook]
pub(super) fn use_time_of(passages: Vec<Passage>) -> Micros {
    let is_moving = passages
        .iter()
        .any(|passage| !matches!(passage, Passage::Still(_)));
    use_clock(move |_, clock| if is_moving { clock.now } else { 0 })
}

/// Something that follows a line through points, and faces where it is going.
#[derive(Clone, PartialEq)]
pub(super) struct Movement {
    /// The start, the corners and the end.
    pub(super) way: Vec<Point>,
    pub(super) passage: Passage,
}

/// A straight piece of a way.
struct Leg {
    from: Point,
    to: Point,
    /// The parts of the whole way at which the leg starts and ends.
    start: f64,
    end: f64,
}

impl Leg {
    fn heading(&self) -> f64 {
        (self.to.y - self.from.y)
            .atan2(self.to.x - self.from.x)
            .to_degrees()
    }
}

impl Movement {
    /// The SVG transform at a time.
    fn transform(&self, now: Micros) -> String {
        let part = self.passage.part(now);
        let legs = legs(&self.way);
        let Some(leg) = legs.iter().find(|leg| part <= leg.end).or(legs.last()) else {
            return String::new();
        };
        let at = leg
            .from
            .toward(leg.to, (part - leg.start) / (leg.end - leg.start));
        format!(
            "translate({:.1} {:.1}) rotate({:.0})",
            at.x,
            at.y,
            leg.heading()
        )
    }

    /// Two keyframes for each leg, so that the heading changes at a corner and not on the way there.
    fn keyframes(&self) -> Vec<Keyframe> {
        let both_ends = |leg: &Leg| {
            [(leg.start, leg.from), (leg.end, leg.to)].map(|(offset, at)| Keyframe {
                offset,
                transform: format!(
                    "translate({:.1}px, {:.1}px) rotate({:.0}deg)",
                    at.x,
                    at.y,
                    leg.heading()
                ),
            })
        };
        legs(&self.way).iter().flat_map(both_ends).collect()
    }
}

/// The length of a line through points.
pub(super) fn length(way: &[Point]) -> f64 {
    way.windows(2)
        .map(|ends| (ends[1].x - ends[0].x).hypot(ends[1].y - ends[0].y))
        .sum()
}

fn legs(way: &[Point]) -> Vec<Leg> {
    let whole = length(way);
    let mut passed = 0.0;
    let mut legs = Vec::new();
    for ends in way.windows(2).filter(|ends| length(ends) > 0.0) {
        let start = passed / whole;
        passed += length(ends);
        legs.push(Leg {
            from: ends[0],
            to: ends[1],
            start,
            end: (passed / whole).min(1.0),
        });
    }
    legs
}

/// The piece of a way that remains if this length is cut off at each of its ends.
pub(super) fn trimmed(way: &[Point], cut_px: f64) -> Vec<Point> {
    let first = (cut_px / length(way)).min(MAX_CUT_SHARE);
    let last = 1.0 - first;
    let mut points = Vec::new();
    for leg in legs(way)
        .iter()
        .filter(|leg| leg.end > first && leg.start < last)
    {
        let at = |part: f64| {
            leg.from
                .toward(leg.to, (part - leg.start) / (leg.end - leg.start))
        };
        if points.is_empty() {
            points.push(at(first));
        }
        points.push(at(leg.end.min(last)));
    }
    points
}

/// Moves an element, which must get both the reference and the transform.
#[hook]
pub(super) fn use_movement(movement: &Movement) -> (NodeRef, String) {
    let element = use_node_ref();
    let passage = movement.passage;
    // An animation overrides the transform, which then only matters to copies of the page, such as an exported image.
    let (now, steady) = use_clock(move |view, clock| match (passage, clock.steady) {
        (Passage::Still(_), _) => (0, None),
        (Passage::Even(flight), Some(pace)) => (view.now.max(flight.sent_at), Some(pace)),
        _ => (clock.now, None),
    });
    let moved = element.clone();
    use_effect_with((movement.clone(), steady), move |(own, pace)| {
        let span_ms = pace.and_then(|known| own.passage.span_ms(now, known));
        let animation = span_ms.and_then(|(start_ms, end_ms)| {
            Animation::start(
                &moved.cast::<Element>()?,
                &own.keyframes(),
                start_ms,
                end_ms,
            )
        });
        move || drop(animation)
    });
    (element, movement.transform(now))
}

#[cfg(test)]
mod tests {
    use super::*;

    const WAY: [Point; 4] = [
        Point::new(0.0, 50.0),
        Point::new(0.0, 0.0),
        Point::new(100.0, 0.0),
        Point::new(100.0, 50.0),
    ];

    fn at(way: &[Point], part: f64) -> String {
        let movement = Movement {
            way: way.to_vec(),
            passage: Passage::Still(part),
        };
        movement.transform(0)
    }

    #[test]
    fn a_movement_follows_its_way_and_turns_at_the_corners() {
        assert_eq!(at(&WAY, 0.0), "translate(0.0 50.0) rotate(-90)");
        assert_eq!(at(&WAY, 0.5), "translate(50.0 0.0) rotate(0)");
        assert_eq!(at(&WAY, 1.0), "translate(100.0 50.0) rotate(90)");
    }

    #[test]
    fn a_trimmed_way_keeps_the_corners_that_lie_within_it() {
        assert_eq!(
            at(&trimmed(&WAY, 10.0), 0.0),
            "translate(0.0 40.0) rotate(-90)"
        );
        assert_eq!(trimmed(&WAY, 10.0).len(), 4);
        assert_eq!(
            at(&trimmed(&WAY, 60.0), 1.0),
            "translate(90.0 0.0) rotate(0)"
        );
        assert_eq!(trimmed(&WAY, 60.0).len(), 2);
    }
}
