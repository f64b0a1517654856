//! The lane beside the heads, in which messages travel from row to row.

use glassraft_base::NodeId;

use super::super::geometry::Point;
use super::heights::Heights;

/// A message keeps this part of its way clear of each head, so that those that leave together can be told apart.
const CLEAR: f64 = 0.2;

/// The size of the letter in a message, and the width of its shape, before they are scaled.
const LETTER_PX: f64 = 11.0;
const MESSAGE_PX: f64 = 20.0;

/// A way has this many places to which a message can move aside.
const PLACES: u8 = 12;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Lane {
    pub(super) right: f64,
    pub(super) width: f64,
    pub(super) rows: usize,
    pub(super) heights: Heights,
}

impl Lane {
    /// The control points of the curve between two heads. A longer way swings out further, so that ways do not coincide.
    fn curve(&self, from: NodeId, to: NodeId) -> [Point; 4] {
        let distance = from.index().abs_diff(to.index()) as f64;
        let reach =
            self.width * (0.4 + 0.65 * distance / self.rows.saturating_sub(1).max(1) as f64);
        let point = |node: NodeId, x: f64| Point {
            x: self.right - x,
            y: self.heights.middle(node.index()),
        };
        [
            point(from, 0.0),
            point(from, reach),
            point(to, reach),
            point(to, 0.0),
        ]
    }

    /// The way as the data of a path.
    pub(super) fn path(&self, from: NodeId, to: NodeId) -> String {
        let [a, b, c, d] = self
            .curve(from, to)
            .map(|Point { x, y }| format!("{x:.1} {y:.1}"));
        format!("M{a}C{b} {c} {d}")
    }

    /// The factor for the shapes of messages.
    pub(super) fn scale(&self) -> f64 {
        (self.heights.font / 20.0).max(self.heights.least / LETTER_PX)
    }

    /// Whether a message at this point would touch one at any of the others.
    pub(super) fn is_crowded(&self, point: Point, others: &[Point]) -> bool {
        let distance = |other: &Point| (other.x - point.x).abs().max((other.y - point.y).abs());
        others
            .iter()
            .any(|other| distance(other) < MESSAGE_PX * self.scale())
    }

    /// The place of a message that has made some progress: the nearest one on its way that is not taken, if there is one.
    pub(super) fn place(&self, from: NodeId, to: NodeId, progress: f64, taken: &[Point]) -> Point {
        let point = |part: f64| {
            let Point { x, y } = self.at(from, to, CLEAR + (1.0 - 2.0 * CLEAR) * part);
            let furthest = self.right - self.width + MESSAGE_PX * self.scale() * 0.55;
            Point {
                x: x.max(furthest),
                y,
            }
        };
        let others = (0..=PLACES).map(|place| f64::from(place) / f64::from(PLACES));
        let nearest = others
            .chain([progress])
            .filter(|part| !self.is_crowded(point(*part), taken))
            .min_by(|one, other| (one - progress).abs().total_cmp(&(other - progress).abs()));
        point(nearest.unwrap_or(progress))
    }

    /// The point at a part of the way.
    pub(super) fn at(&self, from: NodeId, to: NodeId, part: f64) -> Point {
        let [a, b, c, d] = self.curve(from, to);
        let first = a.toward(b, part);
        let second = b.toward(c, part);
        let third = c.toward(d, part);
        first
            .toward(second, part)
            .toward(second.toward(third, part), part)
    }
}
