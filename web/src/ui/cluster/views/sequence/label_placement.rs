//! Where labels stand, so that none covers another, and as few arrows as possible cross them.

use std::ops::Range;

use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::text_width::{bold_em, text_em};

/// The height of a label, and the room on each of its sides, in em.
const HEIGHT_EM: f64 = 1.15;
const PADDING_EM: f64 = 0.2;

/// The room that is left for labels.
pub(super) struct Room {
    /// A label outside of these ranges would be cut off.
    bounds: (Range<f64>, Range<f64>),
    taken: Vec<Area>,
    arrows: Vec<(Point, Point)>,
}

/// Where a label should stand, and how it is set.
pub(super) struct LabelRequest<'a> {
    pub(super) x: f64,
    /// The heights at which the label can stand, the best first.
    pub(super) rows: &'a [f64],
    pub(super) font: f64,
    pub(super) is_bold: bool,
    pub(super) side: Side,
    /// The number of arrows that may cross the label.
    pub(super) max_crossings: usize,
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

impl Room {
    pub(super) fn new(bounds: (Range<f64>, Range<f64>), arrows: Vec<(Point, Point)>) -> Self {
        Self {
            bounds,
            taken: Vec::new(),
            arrows,
        }
    }

    pub(super) fn take(&mut self, middle: Point, width: f64, height: f64) {
        self.taken.push(Area::around(middle, width, height));
    }

    /// Takes the best free place for a text, and returns its middle.
    pub(super) fn place(&mut self, text: &str, request: &LabelRequest<'_>) -> Option<Point> {
        let letters_em = if request.is_bold { bold_em } else { text_em };
        let width = (letters_em(text) + 2.0 * PADDING_EM) * request.font;
        let aside = (width / 2.0 - request.font * 0.5).max(request.font * 0.5);
        let clear = width / 2.0 + request.font * 0.3;
        let shifts: &[f64] = match request.side {
            Side::Middle => &[0.0],
            Side::Near => &[0.0, aside, -aside],
            Side::Any => &[0.0, aside, -aside, clear, -clear],
            Side::Right => &[aside, clear, 0.0, -aside],
        };
        let places = shifts.iter().flat_map(|shift| {
            let x = request.x + shift;
            request.rows.iter().map(move |y| Point { x, y: *y })
        });
        let (crossings, best) = places
            .map(|middle| Area::around(middle, width, HEIGHT_EM * request.font))
            .filter(|area| self.is_free(area))
            .map(|area| (self.crossings(&area), area))
            .min_by_key(|(crossings, _)| *crossings)?;
        (crossings <= request.max_crossings).then(|| {
            self.taken.push(best);
            best.middle()
        })
    }

    fn is_free(&self, area: &Area) -> bool {
        let (across, down) = &self.bounds;
        let is_apart = |other: &Area| {
            other.right() <= area.x
                || area.right() <= other.x
                || other.bottom() <= area.y
                || area.bottom() <= other.y
        };
        across.start <= area.x
            && area.right() <= across.end
            && down.start <= area.y
            && area.bottom() <= down.end
            && self.taken.iter().all(is_apart)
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
