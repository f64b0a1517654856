//! The parts of the diagram that do not move: the size of its letters, and the heights of its lanes.

use glassraft_explanation::sequence::Party;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::head::{Corners, Extent, HeadPlace};

/// More clients of the workload than this share one lane.
const MAX_WORKER_LANES: usize = 3;

/// The clients of the workload also share one lane if lanes would be closer than this, in em.
const CROWDED_EM: f64 = 2.6;

/// The height of a head at most, and the least that leaves room for a value below it, in em.
const HEAD_EM: f64 = 3.2;
const HEAD_WITH_VALUE_EM: f64 = 2.5;

/// The space to the left of the heads, in em.
const MARGIN_EM: f64 = 0.4;

/// From this width on, in em, the heads name their roles and terms.
const WIDE_HEADS_EM: f64 = 44.0;

/// The height of the value below a head.
const VALUE_EM: f64 = 1.5;

/// The width of a value, in the smallest letters.
const VALUE_WIDTH: f64 = 5.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Layout {
    pub(super) size: Size,
    /// The size of the letters, in px.
    pub(super) em: f64,
    /// The smallest font size. It is legible unless the lanes of a large cluster are too close for that.
    pub(super) least: f64,
    /// The party of each lane, from top to bottom.
    pub(super) lanes: Vec<Party>,
    /// Whether the last lane is that of all clients of the workload.
    pub(super) shares_lane: bool,
    /// The distance between two lanes.
    pub(super) pitch: f64,
    first_lane: f64,
    /// The lower end of the bands. The legend is below.
    pub(super) bottom: f64,
    pub(super) legend_rows: usize,
    head_height: f64,
    /// Whether there is room for a value below each head.
    pub(super) has_values: bool,
    /// The width of the column on the right for values that have no room below their heads; 0 if there is none.
    pub(super) values: f64,
    /// Where the column with the heads ends.
    pub(super) names: f64,
    /// Where the lanes begin.
    pub(super) left: f64,
}

impl Layout {
    pub(super) fn new(size: Size, kind: DisplayKind, mut lanes: Vec<Party>) -> Self {
        let legible = least_font(kind, size);
        let em = match kind {
            DisplayKind::Page => (size.width / 54.0).min(size.height / 22.0).min(15.0),
            DisplayKind::Projected => (size.width / 46.0).min(size.height / 21.0),
        }
        .max(legible);
        let legend_rows = if size.width < NARROW_PX && size.height > 300.0 {
            2
        } else {
            1
        };
        let bottom = size.height - em * (0.7 + 1.4 * legend_rows as f64);
        // The times of the bands have the first row, and the labels of the first lane the second.
        let top = em * 3.3;
        let room = |count: usize| ((bottom - top) / (count as f64 - 0.5).max(1.0)).max(1.0);
        let first_worker = lanes.partition_point(|lane| !matches!(lane, Party::Worker(_)));
        let workers = lanes.len() - first_worker;
        let shares_lane =
            workers > MAX_WORKER_LANES || workers > 1 && room(lanes.len()) < CROWDED_EM * em;
        if shares_lane {
            lanes.truncate(first_worker + 1);
        }
        let pitch = room(lanes.len()).min(em * 8.0);
        let spare = (room(lanes.len()) - pitch) * (lanes.len() as f64 - 0.5);
        let has_values = pitch - VALUE_EM * em >= HEAD_WITH_VALUE_EM * em;
        let head_height = if has_values {
            pitch - VALUE_EM * em
        } else {
            pitch * 0.9
        }
        .min(HEAD_EM * em);
        let has_column = !has_values && pitch > em && lanes.contains(&Party::User);
        let extent = if size.width >= WIDE_HEADS_EM * em {
            Extent::Texts
        } else {
            Extent::Button
        };
        let names = (MARGIN_EM * em
            + HeadPlace::width(head_height, (em, legible.min(pitch)), extent))
        .max(em * 4.0);
        Self {
            size,
            em,
            least: legible.min(pitch),
            lanes,
            shares_lane,
            pitch,
            first_lane: top + spare / 2.0,
            bottom,
            legend_rows,
            head_height,
            has_values,
            values: if has_column {
                (em * 3.8).max(VALUE_WIDTH * legible)
            } else {
                0.0
            },
            names,
            left: names + em * 2.2,
        }
    }

    /// The height of a party's lane; `None` for a node that has not joined.
    pub(super) fn y(&self, party: Party) -> Option<f64> {
        let place = match party {
            Party::Worker(_) if self.shares_lane => self.lanes.len() - 1,
            _ => self.lanes.binary_search(&party).ok()?,
        };
        Some(self.first_lane + place as f64 * self.pitch)
    }

    /// The middle of the column with the heads.
    pub(super) fn heads(&self) -> f64 {
        self.names.midpoint(MARGIN_EM * self.em)
    }

    /// The head at the beginning of the lane at this height.
    pub(super) fn head(&self, y: f64) -> HeadPlace {
        let area = Area::around(
            Point::new(self.heads(), y),
            self.names - MARGIN_EM * self.em,
            self.head_height,
        );
        HeadPlace::filling(area, Corners::All, (self.em, self.least), false)
    }

    /// The distance from a lane to the value below its head.
    pub(super) fn below_head(&self) -> f64 {
        (self.head_height + VALUE_EM * self.em) / 2.0
    }

    /// The size of letters that should be this part of the usual ones.
    pub(super) fn font(&self, part: f64) -> f64 {
        (self.em * part).max(self.least)
    }

    /// The width of the part that scrolls.
    pub(super) fn width(&self) -> f64 {
        (self.size.width - self.left - self.values - self.em * 0.8).max(1.0)
    }

    /// The thickness of a node's lane.
    pub(super) fn thickness(&self) -> f64 {
        (self.em * 0.78).min(self.pitch * 0.36)
    }

    /// The height of the chip of a term.
    pub(super) fn chip(&self) -> f64 {
        (self.em * 1.45).min(self.pitch * 0.92)
    }

    /// Whether the values of the nodes have a place.
    pub(super) fn shows_values(&self) -> bool {
        self.has_values || self.values > 0.0
    }

    /// The upper end of the bands.
    pub(super) fn top(&self) -> f64 {
        self.em * 1.5
    }
}
