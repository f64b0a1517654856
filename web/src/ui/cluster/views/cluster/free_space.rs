//! The free space around the nodes. Whatever comes and goes there asks for a place, so that nothing covers anything else.
//!
//! The layout fixes the nodes, logs and titles. Clients, messages and their labels then each take the nearest free place, or
//! a shorter form if there is none, and no text is smaller than `Measures::least`.

use crate::ui::cluster::views::geometry::{Area, Point};

use super::layout::Layout;

/// The distance that a displaced thing keeps from its neighbour.
const GAP_PX: f64 = 1.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Space {
    bounds: Area,
    taken: Vec<Area>,
}

impl Space {
    /// What the nodes, their columns and the titles leave free.
    pub(super) fn of(layout: &Layout, lifts: &[f64]) -> Self {
        let Layout {
            size,
            measures,
            rows,
            ..
        } = layout;
        let across = |y: f64, end: f64| Area {
            x: 1.0,
            y,
            width: size.width - 2.0,
            height: end - y,
        };
        let mut taken: Vec<Area> = rows
            .iter()
            .map(|row| across(row.log - 2.0, row.end))
            .collect();
        taken.extend((0..layout.sides.len()).filter_map(|side| layout.side_title(side)));
        let radius = measures.radius;
        for (node, lift) in lifts.iter().enumerate() {
            let Some((center, front)) = layout
                .center(node, *lift)
                .zip(layout.meter_area(node, *lift))
            else {
                continue;
            };
            // Two crossed boxes leave the corners beside a round node free.
            let height = if *lift > 0.0 {
                measures.crown()
            } else {
                radius
            };
            taken.push(Area::around(center, 2.1 * radius, 1.4 * radius));
            taken.push(Area::around(center, 1.3 * radius, 2.0 * height));
            let y = center.y + measures.below(0.0);
            taken.push(Area {
                y,
                height: front.bottom() - y,
                ..front
            });
        }
        let top = rows.first().map_or(0.0, |row| row.top);
        Self {
            bounds: across(top + 1.0, rows.last().map_or(0.0, |row| row.log)),
            taken,
        }
    }

    /// The free place that is nearest to the wanted one, and at most `reach` away from it.
    pub(super) fn find(&self, wanted: Area, reach: f64) -> Option<Area> {
        let Area { width, height, .. } = wanted;
        let bounds = self.bounds;
        let (last_x, last_y) = (bounds.right() - width, bounds.bottom() - height);
        let searched = Area::around(wanted.middle(), width + 2.0 * reach, height + 2.0 * reach);
        let near: Vec<&Area> = self
            .taken
            .iter()
            .filter(|other| overlap(other, &searched))
            .collect();
        // Along each axis, the nearest place is either where it is wanted or against some edge.
        let mut lefts = vec![wanted.x, bounds.x, last_x];
        let mut tops = vec![wanted.y, bounds.y, last_y];
        for other in &near {
            lefts.extend([other.x - width - GAP_PX, other.right() + GAP_PX]);
            tops.extend([other.y - height - GAP_PX, other.bottom() + GAP_PX]);
        }
        lefts.retain(|x| (bounds.x..=last_x).contains(x));
        tops.retain(|y| (bounds.y..=last_y).contains(y));
        let (mut best, mut shortest) = (None, reach * reach);
        for x in lefts {
            for &y in &tops {
                let place = Area { x, y, ..wanted };
                let squared = (x - wanted.x).powi(2) + (y - wanted.y).powi(2);
                if squared <= shortest && !near.iter().any(|other| overlap(other, &place)) {
                    (best, shortest) = (Some(place), squared);
                }
            }
        }
        best
    }

    /// Finds the nearest free place within `reach`, keeps later things out of it, and returns its middle.
    pub(super) fn take(&mut self, wanted: Area, reach: f64) -> Option<Point> {
        let place = self.find(wanted, reach)?;
        self.taken.push(place);
        Some(place.middle())
    }
}

fn overlap(one: &Area, other: &Area) -> bool {
    one.x < other.right()
        && other.x < one.right()
        && one.y < other.bottom()
        && other.y < one.bottom()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn things_that_want_the_same_place_surround_it_until_the_space_is_full() {
        let middle = Point::default();
        let mut space = Space {
            bounds: Area::around(middle, 100.0, 40.0),
            taken: Vec::new(),
        };
        let wanted = Area::around(middle, 30.0, 10.0);
        assert_eq!(space.take(wanted, 0.0), Some(middle));
        assert_eq!(space.take(wanted, 10.0), None);
        assert_eq!((0..20).filter_map(|_| space.take(wanted, 100.0)).count(), 8);
        for (place, one) in space.taken.iter().enumerate() {
            assert!(!space.taken[..place].iter().any(|other| overlap(one, other)));
        }
    }
}
