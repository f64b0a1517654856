//! The ways of messages: arcs from node to node.

use crate::ui::cluster::views::geometry::Point;
use crate::ui::shared::widgets::px;

use super::layout::Layout;

/// How high each node stands: 0 for a follower, 1 for a leader.
pub(super) type Lifts = [f64];

/// A curve with one control point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Way {
    start: Point,
    control: Point,
    end: Point,
}

impl Way {
    /// The point at this part of the way.
    pub(super) fn at(&self, part: f64) -> Point {
        let first = self.start.toward(self.control, part);
        first.toward(self.control.toward(self.end, part), part)
    }

    /// The curve as SVG writes it.
    pub(super) fn path(&self) -> String {
        let Self {
            start,
            control,
            end,
        } = self;
        format!(
            "M{} {}Q{} {} {} {}",
            px(start.x),
            px(start.y),
            px(control.x),
            px(control.y),
            px(end.x),
            px(end.y)
        )
    }

    fn reversed(self) -> Self {
        Self {
            start: self.end,
            end: self.start,
            ..self
        }
    }
}

impl Layout {
    /// The way from one node to another. It begins at the side of a node that stands higher, and ends above the
    /// other one.
    pub(super) fn way(&self, from: usize, to: usize, lifts: &Lifts) -> Option<Way> {
        let lift = |node: usize| lifts.get(node).copied().unwrap_or(0.0);
        if lift(from) < lift(to) {
            Some(self.way_down(to, from, lift(to), lift(from))?.reversed())
        } else {
            self.way_down(from, to, lift(from), lift(to))
        }
    }

    fn way_down(&self, from: usize, to: usize, high: f64, low: f64) -> Option<Way> {
        let (from_center, to_center) = (self.center(from, high)?, self.center(to, low)?);
        let measures = &self.measures;
        let radius = measures.radius;
        // A message on the arc has room, too.
        let top = self.rows.get(self.columns.get(from)?.row)?.top + measures.log * 1.2;
        let pitch = (self.columns.get(from)?.width * 1.05).max(1.0);
        // The farther the receiver, the higher the arc.
        let apart = ((to_center.x - from_center.x).abs() / pitch)
            .round()
            .max(1.0)
            - 1.0;
        let above = |center: Point| Point {
            x: center.x,
            y: center.y - measures.timer_radius() - 2.0,
        };
        let end = above(to_center);
        if high <= low {
            let start = above(from_center);
            let peak = start.y.min(end.y) - radius * (0.9 + 0.5 * apart);
            let control = Point {
                x: f64::midpoint(start.x, end.x),
                y: peak.max(2.0 * top - start.y.max(end.y)),
            };
            return Some(Way {
                start,
                control,
                end,
            });
        }
        let side = (to_center.x - from_center.x).signum();
        let start = Point {
            x: from_center.x + side * measures.hexagon() * 0.87,
            y: from_center.y - radius * (0.27 + (0.1 * apart).min(0.5)),
        };
        // The arc stays below the top of the view.
        let (room, fall) = ((start.y - top).max(0.0), (end.y - start.y).max(0.0));
        let highest = room + (room * room + room * fall).sqrt();
        Some(Way {
            start,
            control: Point {
                x: start.x + 0.66 * (end.x - start.x),
                y: start.y - (0.24 * radius * apart).min(highest),
            },
            end,
        })
    }

    /// The line at which messages between two nodes are lost: the index of the side before it.
    /// `None` if both are on one side.
    pub(super) fn cut_between(&self, from: usize, to: usize) -> Option<usize> {
        let side = |node: usize| self.columns.get(node)?.side;
        let (from, to) = (side(from)?, side(to)?);
        match from.cmp(&to) {
            std::cmp::Ordering::Less => Some(from),
            std::cmp::Ordering::Equal => None,
            std::cmp::Ordering::Greater => Some(from - 1),
        }
    }

    /// Whether a message that starts at a node has passed the line between two sides.
    pub(super) fn is_past_cut(&self, cut: usize, sender: usize, point: Point) -> bool {
        let Some(center) = self.center(sender, 0.0) else {
            return false;
        };
        let line = self.cut_place(cut);
        let (start, now) = if self.is_stacked() {
            (center.y, point.y)
        } else {
            (center.x, point.x)
        };
        (start < line) != (now < line)
    }
}

#[cfg(test)]
mod tests {
    use super::super::layout::Needs;
    use super::*;
    use crate::browser::Size;
    use crate::ui::cluster::views::display::DisplayKind;

    #[test]
    fn a_message_flies_above_the_nodes_and_below_the_top() {
        let size = Size {
            width: 1036.0,
            height: 536.0,
        };
        for nodes in [3, 5, 9, 15] {
            let needs = Needs {
                nodes,
                ..Needs::default()
            };
            let layout = Layout::new(&needs, size, DisplayKind::Page);
            let mut lifts = vec![0.0; nodes];
            lifts[1] = 1.0;
            for (from, to) in [(1, 0), (1, nodes - 1), (0, 1), (0, 2)] {
                let way = layout.way(from, to, &lifts).expect("both exist");
                for step in 0..=10_u32 {
                    let point = way.at(f64::from(step) / 10.0);
                    let low = layout.rows[0].low - layout.measures.radius;
                    assert!(
                        point.y > 0.0 && point.y < low,
                        "{nodes}: {from} to {to}: {point:?}"
                    );
                }
            }
        }
    }
}
