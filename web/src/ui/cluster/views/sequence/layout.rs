//! The parts of the diagram that do not move: the size of its letters, and the heights of its lanes.

use glassraft_explanation::sequence::Party;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};

/// More clients of the workload than this share one lane.
const MAX_WORKER_LANES: usize = 3;

/// The clients of the workload also share one lane if lanes would be closer than this, in em.
const CROWDED_EM: f64 = 2.6;

/// A lane's name stands inside its badge if the badge has this radius, in em, and beside it otherwise.
const BADGE_EM: f64 = 0.85;

/// The height of the value below a badge.
pub(super) const VALUE_EM: f64 = 1.5;

/// The widths of a role and of a value, in the smallest letters.
const ROLE_WIDTH: f64 = 8.0;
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
    pub(super) radius: f64,
    /// Whether there is room for a value below each badge.
    pub(super) has_values: bool,
    /// The width of the column on the right for values that have no room below their badges; 0 if there is none.
    pub(super) values: f64,
    /// The width of the first column, in which a projector names the roles; 0 if there is none.
    pub(super) roles: f64,
    /// Where the column with the badges ends.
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
        // A leader's badge with its crown is two and a half times as high as its radius.
        let above_value = (pitch - VALUE_EM * em) / 2.5;
        let has_values = above_value >= BADGE_EM * em;
        let radius = if has_values {
            above_value
        } else {
            pitch * 0.37
        };
        let has_column = !has_values && pitch > em && lanes.contains(&Party::User);
        let has_roles = kind == DisplayKind::Projected && size.width >= NARROW_PX;
        let roles = if has_roles {
            ROLE_WIDTH * legible.max(em * 0.7)
        } else {
            0.0
        };
        let names = roles + em * 4.0;
        Self {
            size,
            em,
            least: legible.min(pitch),
            roles,
            lanes,
            shares_lane,
            pitch,
            first_lane: top + spare / 2.0,
            bottom,
            legend_rows,
            radius: radius.min(em * 1.4),
            has_values,
            values: if has_column {
                (em * 3.8).max(VALUE_WIDTH * legible)
            } else {
                0.0
            },
            names: names + em * 0.4,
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

    /// The middle of the column with the badges.
    pub(super) fn badges(&self) -> f64 {
        self.roles + (self.names - self.roles) * 0.56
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

    pub(super) fn has_names_in_badges(&self) -> bool {
        self.radius >= BADGE_EM * self.em
    }

    /// The upper end of the bands.
    pub(super) fn top(&self) -> f64 {
        self.em * 1.5
    }
}
