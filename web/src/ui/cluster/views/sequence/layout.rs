//! The parts of the diagram that do not move: the size of its letters, and the heights of its lanes.

use glassraft_explanation::sequence::Party;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, least_font};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::head::{Corners, Extent, HeadPlace};

/// More clients of the workload than this share one lane.
const MAX_WORKER_LANES: usize = 3;

/// The clients of the workload also share one lane if lanes would be closer than this, in em.
const CROWDED_EM: f64 = 2.6;

/// The height of a head at most, in em.
const HEAD_EM: f64 = 4.2;

/// The space to the left of the heads, in em.
const MARGIN_EM: f64 = 0.4;

/// From this width on, in em, the heads name their roles and terms.
const WIDE_HEADS_EM: f64 = 44.0;

/// The heights of the row for the titles of the phases, and of that for the lengths of the waits, in em.
const TITLES_EM: f64 = 1.9;
const FOOT_EM: f64 = 1.4;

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
    /// The lower end of the bands. A notice about changed rules stands below.
    pub(super) bottom: f64,
    head_height: f64,
    /// Where the heads end and the lanes begin.
    pub(super) left: f64,
}

impl Layout {
    pub(super) fn new(
        size: Size,
        kind: DisplayKind,
        mut lanes: Vec<Party>,
        has_notice: bool,
    ) -> Self {
        let legible = least_font(kind, size);
        let em = match kind {
            DisplayKind::Page => (size.width / 54.0).min(size.height / 22.0).min(16.0),
            DisplayKind::Projected => (size.width / 56.0).min(size.height / 21.0),
        }
        .max(legible);
        let bottom = size.height - em * if has_notice { FOOT_EM } else { 0.2 };
        // The labels of the first lane have a row below the titles.
        let top = em * (TITLES_EM + 1.6);
        let room = |count: usize| ((bottom - top - em) / (count as f64 - 0.7).max(1.0)).max(1.0);
        let first_worker = lanes.partition_point(|lane| !matches!(lane, Party::Worker(_)));
        let workers = lanes.len() - first_worker;
        let shares_lane =
            workers > MAX_WORKER_LANES || workers > 1 && room(lanes.len()) < CROWDED_EM * em;
        if shares_lane {
            lanes.truncate(first_worker + 1);
        }
        let pitch = room(lanes.len()).min(em * 8.0);
        let spare = (room(lanes.len()) - pitch) * (lanes.len() as f64 - 0.7);
        let head_height = (pitch * 0.9).min(HEAD_EM * em);
        let extent = if size.width >= WIDE_HEADS_EM * em {
            Extent::Texts
        } else {
            Extent::Button
        };
        let left = (MARGIN_EM * em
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
            head_height,
            left,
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

    /// The head at the beginning of the lane at this height.
    pub(super) fn head(&self, y: f64) -> HeadPlace {
        let margin = MARGIN_EM * self.em;
        let area = Area::around(
            Point::new(self.left.midpoint(margin), y),
            self.left - margin,
            self.head_height,
        );
        HeadPlace::filling(area, Corners::All, (self.em, self.least), false)
    }

    /// The size of letters that should be this part of the usual ones.
    pub(super) fn font(&self, part: f64) -> f64 {
        (self.em * part).max(self.least)
    }

    /// The width of the part that scrolls.
    pub(super) fn width(&self) -> f64 {
        (self.size.width - self.left - self.em * MARGIN_EM).max(1.0)
    }

    /// The thickness of a node's lane.
    pub(super) fn thickness(&self) -> f64 {
        (self.em * 0.5).min(self.pitch * 0.36)
    }

    /// The height of an entry, a value, a label and the chip of a term.
    pub(super) fn chip(&self) -> f64 {
        (self.em * 1.55).min(self.pitch * 0.92)
    }

    /// Where the row of the phases' titles ends.
    pub(super) fn top(&self) -> f64 {
        self.em * TITLES_EM
    }

    /// The middle of the row for the lengths of the waits.
    pub(super) fn foot(&self) -> f64 {
        self.bottom - self.em * FOOT_EM / 2.0
    }
}
