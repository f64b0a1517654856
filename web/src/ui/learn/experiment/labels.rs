//! Placing labels among curves: as near as possible to what they name, and joined to it by a thin line.

use std::iter::successors;

use super::drawing::{Anchor, Area, Drawing, Place, ROW, distance, width_of};

/// The distance between the places that stand for a line, and the room that a label leaves around them, in em.
const GRAIN: f64 = 0.6;
const MARGIN: f64 = 0.35;

/// How much further away a label goes rather than cover a line, or have its own line cross a text, in em.
const DETOUR: f64 = 14.0;

pub(super) struct Labels {
    plot: Area,
    avoided: Vec<Place>,
}

fn steps(from: f64, to: f64, step: f64) -> impl Iterator<Item = f64> {
    successors(Some(from), move |at| Some(at + step)).take_while(move |at| *at <= to)
}

fn along(from: Place, to: Place) -> impl Iterator<Item = Place> {
    let shares = steps(0.0, 1.0, GRAIN / distance(from, to).max(GRAIN));
    shares.map(move |share| {
        (
            from.0 + share * (to.0 - from.0),
            from.1 + share * (to.1 - from.1),
        )
    })
}

fn touches(area: Area, (x, y): Place) -> bool {
    (area.left - MARGIN..area.right + MARGIN).contains(&x)
        && (area.top - 0.1..area.bottom + 0.1).contains(&y)
}

/// The distance from a place to its label. Height counts more than width, because horizontal lines to the labels do not cross each other.
fn remoteness(named: Place, area: Area) -> f64 {
    let (x, y) = area.nearest_to(named);
    0.5 * (x - named.0).abs() + 2.5 * (y - named.1).abs()
}

impl Labels {
    pub(super) fn within(plot: Area) -> Self {
        Self {
            plot,
            avoided: Vec::new(),
        }
    }

    pub(super) fn avoid(&mut self, line: &[Place]) {
        for place in line.windows(2).flat_map(|pair| along(pair[0], pair[1])) {
            if self
                .avoided
                .last()
                .is_none_or(|last| distance(*last, place) > GRAIN / 2.0)
            {
                self.avoided.push(place);
            }
        }
    }

    /// Writes the first of the texts that has room.
    pub(super) fn add(
        &mut self,
        drawing: &mut Drawing,
        class: &str,
        named: Place,
        texts: &[String],
    ) {
        let placed = texts
            .iter()
            .find_map(|text| Some((text, self.best_area(drawing, named, width_of(text))?)));
        let Some((text, area)) = placed else {
            return;
        };
        let pointer = [named, area.nearest_to(named)];
        drawing.line(&format!("pointer {class}"), &pointer);
        self.avoid(&pointer);
        // The width is an estimate, so the text keeps to the side of its line.
        if named.0 > area.at(0.5, 0.5).0 {
            drawing.text(class, area.at(1.0, 0.5), Anchor::End, text);
        } else {
            drawing.text(class, area.at(0.0, 0.5), Anchor::Start, text);
        }
    }

    fn best_area(&self, drawing: &Drawing, named: Place, width: f64) -> Option<Area> {
        let Area {
            left,
            top,
            right,
            bottom,
        } = self.plot;
        let mut areas: Vec<(f64, Area)> = steps(0.9, bottom - top - 0.6, ROW)
            .flat_map(|up| {
                steps(left + 0.2, right - width, 0.8)
                    .map(move |x| Area::of_text((x, bottom - up), width))
            })
            .filter(|area| distance(named, area.nearest_to(named)) > 0.6)
            .map(|area| (remoteness(named, area), area))
            .collect();
        areas.sort_by(|one, other| one.0.total_cmp(&other.0));
        let mut best = (f64::INFINITY, None);
        for (away, area) in areas {
            if away >= best.0 {
                break;
            }
            let spaced = Area {
                left: area.left - MARGIN,
                right: area.right + MARGIN,
                ..area
            };
            if drawing.taken.iter().any(|other| other.overlaps(spaced)) {
                continue;
            }
            let covers = self
                .avoided
                .iter()
                .filter(|place| touches(area, **place))
                .count();
            let crosses = along(named, area.nearest_to(named))
                .any(|place| drawing.taken.iter().any(|other| touches(*other, place)));
            let cost = away + DETOUR * (f64::from(covers > 0) + f64::from(crosses)) + covers as f64;
            if cost < best.0 {
                best = (cost, Some(area));
            }
        }
        best.1
    }
}
