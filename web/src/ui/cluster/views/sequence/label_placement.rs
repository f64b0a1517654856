//! Where labels stand, so that none covers another, and as few arrows as possible cross them.

use crate::ui::cluster::views::geometry::{Area, Point};

/// The least space between two labels, in px.
const GAP_PX: f64 = 2.0;

/// The parts of the space between two lanes at which a message's label can stand, the best first.
const BETWEEN_LANES: [f64; 3] = [0.5, 0.3, 0.7];

/// How far a message's label can move to the side, as a part of its width. It still touches its arrow.
const ON_ARROW: [f64; 3] = [0.0, 0.42, -0.42];

/// The room that is left for labels.
#[derive(Clone, Default)]
pub(super) struct Room {
    /// A label outside of this area would be cut off.
    bounds: Area,
    taken: Vec<Area>,
    arrows: Vec<(Point, Point)>,
}

/// How far a label can stand from its place.
#[derive(Clone, Copy)]
pub(super) enum Side {
    Middle,
    /// The label must reach over its place.
    Near,
    Any,
    /// The label stands to the right, because it describes what follows.
    Right,
}

impl Side {
    /// The middles that a label of this width can have in some rows, the best first.
    pub(super) fn places(self, x: f64, rows: &[f64], width: f64, em: f64) -> Vec<Point> {
        let aside = (width / 2.0 - em * 0.5).max(em * 0.5);
        let clear = width / 2.0 + em;
        let shifts: &[f64] = match self {
            Self::Middle => &[0.0],
            Self::Near => &[0.0, aside, -aside],
            Self::Any => &[0.0, aside, -aside, clear, -clear],
            Self::Right => &[aside, clear, 0.0, -aside],
        };
        shifts
            .iter()
            .flat_map(|shift| rows.iter().map(move |y| Point::new(x + shift, *y)))
            .collect()
    }
}

/// The middles that a label of this width can have on an arrow, the best first. The arrow has come as far as `tip`, and leads to the
/// height `goal` across lanes that are `pitch` apart.
pub(super) fn on_arrow(from: Point, tip: Point, goal: f64, pitch: f64, width: f64) -> Vec<Point> {
    let way = (goal - from.y).abs().max(1.0);
    let reached = (tip.y - from.y).abs().max(1.0);
    let spaces = (way / pitch).round().max(1.0);
    let passed = (0..).map(f64::from).take_while(|space| *space < spaces);
    let parts = BETWEEN_LANES
        .into_iter()
        .flat_map(|part| passed.clone().map(move |space| (space + part) / spaces));
    let points = parts
        .chain([0.9, 1.0])
        .map(|part| from.toward(tip, (part * way / reached).min(1.0)));
    points
        .flat_map(|at| ON_ARROW.map(|shift| Point::new(at.x + shift * width, at.y)))
        .collect()
}

impl Room {
    pub(super) fn new(bounds: Area, arrows: Vec<(Point, Point)>) -> Self {
        Self {
            bounds,
            taken: Vec::new(),
            arrows,
        }
    }

    pub(super) fn take(&mut self, middle: Point, width: f64, height: f64) {
        self.taken
            .push(Area::around(middle, width + GAP_PX, height));
    }

    /// Takes the first free place for something of the size of `area`.
    pub(super) fn take_first(&mut self, area: Area, places: &[Point]) -> Option<Point> {
        let best = *places
            .iter()
            .find(|middle| self.is_free(&moved(area, **middle)))?;
        self.take(best, area.width, area.height);
        Some(best)
    }

    /// Takes the free place that the fewest arrows cross.
    pub(super) fn take_clearest(&mut self, area: Area, places: &[Point]) -> Option<Point> {
        let free = places
            .iter()
            .filter(|middle| self.is_free(&moved(area, **middle)));
        let best = *free.min_by_key(|middle| self.crossings(&moved(area, **middle)))?;
        self.take(best, area.width, area.height);
        Some(best)
    }

    fn is_free(&self, area: &Area) -> bool {
        let bounds = &self.bounds;
        bounds.x <= area.x
            && area.right() <= bounds.right()
            && bounds.y <= area.y
            && area.bottom() <= bounds.bottom()
            && !self.taken.iter().any(|other| other.overlaps(area))
    }

    fn crossings(&self, area: &Area) -> usize {
        let crosses = |(from, to): &&(Point, Point)| {
            let top = area.y.max(from.y.min(to.y));
            let bottom = area.bottom().min(from.y.max(to.y));
            let x_at = |y: f64| from.toward(*to, (y - from.y) / (to.y - from.y)).x;
            top < bottom && {
                let one = x_at(top);
                let other = x_at(bottom);
                one.min(other) < area.right() && area.x < one.max(other)
            }
        };
        self.arrows.iter().filter(crosses).count()
    }
}

fn moved(area: Area, middle: Point) -> Area {
    Area::around(middle, area.width, area.height)
}
