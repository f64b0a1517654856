//! The lane beside the badges, in which messages travel from row to row.

use glassraft_core::base::NodeId;

use super::super::geometry::Point;
use super::heights::Heights;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Lane {
    pub(super) left: f64,
    pub(super) width: f64,
    pub(super) rows: usize,
    pub(super) heights: Heights,
}

impl Lane {
    /// The control points of the curve between two badges. A longer way swings out further, so that ways do not coincide.
    fn curve(&self, from: NodeId, to: NodeId) -> [Point; 4] {
        let distance = from.index().abs_diff(to.index()) as f64;
        let reach =
            self.width * (0.4 + 0.65 * distance / self.rows.saturating_sub(1).max(1) as f64);
        let point = |node: NodeId, x: f64| Point {
            x: self.left + x,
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

    /// The point at a part of the way.
    pub(super) fn at(&self, from: NodeId, to: NodeId, part: f64) -> Point {
        let [a, b, c, d] = self.curve(from, to);
        let (first, second, third) = (a.toward(b, part), b.toward(c, part), c.toward(d, part));
        first
            .toward(second, part)
            .toward(second.toward(third, part), part)
    }
}
