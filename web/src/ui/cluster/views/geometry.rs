//! Points, areas and polygons, in CSS pixels.

use std::f64::consts::TAU;

use crate::ui::shared::widgets::px;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Area {
    pub(crate) x: f64,
    pub(crate) y: f64,
    pub(crate) width: f64,
    pub(crate) height: f64,
}

impl Area {
    pub(crate) fn around(middle: Point, width: f64, height: f64) -> Self {
        Self {
            x: middle.x - width / 2.0,
            y: middle.y - height / 2.0,
            width,
            height,
        }
    }

    pub(super) fn right(&self) -> f64 {
        self.x + self.width
    }

    pub(super) fn bottom(&self) -> f64 {
        self.y + self.height
    }

    pub(super) fn overlaps(&self, other: &Self) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }

    pub(crate) fn middle(&self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Point {
    pub(crate) x: f64,
    pub(crate) y: f64,
}

impl Point {
    pub(super) const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The point at this part of the way to another: 0 is here, 1 is there.
    pub(super) fn toward(self, other: Self, part: f64) -> Self {
        Self {
            x: self.x + (other.x - self.x) * part,
            y: self.y + (other.y - self.y) * part,
        }
    }
}

/// The points of a hexagon with a corner at the top.
pub(super) fn hexagon(radius: f64) -> String {
    corners(6, radius)
}

/// The points of a square with a corner at the top.
pub(super) fn diamond(radius: f64) -> String {
    corners(4, radius)
}

fn corners(count: u32, radius: f64) -> String {
    let corner = |place: u32| {
        let angle = TAU * f64::from(place) / f64::from(count);
        let (sin, cos) = angle.sin_cos();
        let x = radius * sin;
        let y = -radius * cos;
        format!("{},{}", px(x), px(y))
    };
    (0..count).map(corner).collect::<Vec<_>>().join(" ")
}
