//! What changes with every animation frame: the arrows under way, and their labels.

use std::collections::BTreeMap;

use glassraft_base::Micros;
use glassraft_explanation::sequence::{Chart, Content};
use glassraft_run::Frame;

use crate::ui::cluster::views::geometry::Point;

use super::figures::{Drawing, Line};
use super::label_placement::on_arrow;
use super::labels::{Figure, Label};
use super::layout::Layout;

/// The number of steps of a message if the user prefers less motion.
const FEW_STEPS: f64 = 4.0;

/// The parts of its way between which a message that waits is drawn, so that it seems to lie on neither lane.
const WAITS_BETWEEN: (f64, f64) = (0.3, 0.8);

/// A message that has just left is drawn this far along its way, so that its direction can be seen.
const FIRST_PART: f64 = 0.15;

/// The messages under way in a frame, as far as they have come at a time that has the place `x`.
pub(super) fn flying(
    chart: &Chart,
    drawing: &Drawing,
    frame: &Frame,
    (at, x): (Micros, f64),
    is_stepwise: bool,
) -> Vec<Line> {
    let flights = frame.in_flight.iter();
    let by_event: BTreeMap<u64, _> = flights.map(|flight| (flight.sent.0, flight)).collect();
    let progress = |sent: u64| match chart.arrow(sent)?.content {
        Content::Call {
            sent_at,
            arrives_at,
        } => Some(at.saturating_sub(sent_at) as f64 / (arrives_at - sent_at).max(1) as f64),
        _ => {
            let flight = by_event.get(&sent)?;
            let (least, most) = match flight.arrives_at {
                Some(due) if due >= at => (FIRST_PART, 1.0),
                _ => WAITS_BETWEEN,
            };
            Some(flight.progress(at).clamp(least, most))
        }
    };
    let grown = drawing.flying.iter().filter_map(|line| {
        let exact = progress(line.sent)?.min(1.0);
        let part = if is_stepwise {
            ((exact * FEW_STEPS).floor() / FEW_STEPS).max(FIRST_PART)
        } else {
            exact
        };
        let to = Point::new(x.max(line.from.x), line.from.toward(line.to, part).y);
        Some(Line { to, ..*line })
    });
    grown.collect()
}

/// The labels of the messages that have come as far as these lines.
pub(super) fn labels(drawing: &Drawing, under_way: &[Line], layout: &Layout) -> Vec<Label> {
    let mut room = drawing.room.clone();
    let placed = drawing.flying_labels.iter().filter_map(|(sent, shape)| {
        let whole = drawing.flying.iter().find(|line| line.sent == *sent)?;
        let line = under_way.iter().find(|line| line.sent == *sent)?;
        let figure = Figure::Message(shape.clone());
        let mut places = on_arrow(line.from, line.to, whole.to.y, layout.pitch, shape.width);
        // Nothing is drawn ahead of a message yet.
        places.extend(
            [0.55, -0.55].map(|shift| Point::new(line.to.x + shift * shape.width, line.to.y)),
        );
        let at = room.take_first(figure.area(layout), &places)?;
        Some(Label {
            event: *sent,
            figure,
            at,
            is_current: line.is_current,
        })
    });
    placed.collect()
}
