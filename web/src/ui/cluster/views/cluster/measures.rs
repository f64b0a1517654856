//! The sizes of letters and shapes in the view, in CSS pixels.

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, LEAST_PROJECTED_PX, NARROW_PX, least_font};

use super::proportions::{PAGE_ZOOM, PHONE_ZOOM, Proportions, USUAL};

/// The height of a line, as a part of its letters.
pub(super) const LINE: f64 = 1.28;

/// The height of a row with room for a value and its tag, in the smallest letters.
pub(super) const ROW_EM: f64 = 2.4;

/// The height of the label between a node and its log, in the smallest letters.
const STATUS_EM: f64 = 1.8;

/// Where the nodes have their roles and terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Details {
    BothInside,
    /// The term is inside the node, and the role below it.
    RoleBelow,
    /// Both share a line below the node.
    OneLineBelow,
    TwoLinesBelow,
    /// Only the term has room, so the role is left to the shape.
    TermInside,
    TermBelow,
    Neither,
}

impl Details {
    /// The radius and the width of a column are given in the smallest letters.
    fn new(radius_em: f64, column_em: f64, has_line_for_role: bool) -> Self {
        match (radius_em, column_em, has_line_for_role) {
            (2.9.., ..) => Self::BothInside,
            (_, ..3.7, _) => Self::Neither,
            (2.15.., _, true) | (2.15.., 9.0.., _) => Self::RoleBelow,
            (2.15.., _, false) => Self::TermInside,
            (_, 11.0.., _) => Self::OneLineBelow,
            (.., true) => Self::TwoLinesBelow,
            (.., false) => Self::TermBelow,
        }
    }

    fn lines_below(self) -> f64 {
        match self {
            Self::BothInside | Self::TermInside | Self::Neither => 0.0,
            Self::RoleBelow | Self::OneLineBelow | Self::TermBelow => 1.0,
            Self::TwoLinesBelow => 2.0,
        }
    }
}

/// The sizes of a view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Measures {
    /// The letters of the first value in a catalog, and of the others.
    pub(super) value: f64,
    pub(super) second: f64,
    /// The letters in a log.
    pub(super) log: f64,
    /// The letters of `Log` and `Catalog`.
    pub(super) title: f64,
    pub(super) key: f64,
    /// The letters of notes and tags.
    pub(super) small: f64,
    /// The smallest letters that can be read. A text that would need smaller ones is shortened or left out.
    pub(super) least: f64,
    pub(super) details: Details,
    pub(super) radius: f64,
    /// The least room for what a leader counts.
    pub(super) meter: f64,
    /// The part of that room which a follower has for its label; 0 in a view that is too low.
    pub(super) status: f64,
    /// The number of rows in a log, the distance between them, and the height of the whole log.
    pub(super) log_rows: usize,
    pub(super) pitch: f64,
    pub(super) log_height: f64,
    /// The space between log and catalog, for the heading of the catalogs.
    pub(super) heading: f64,
    /// The number of rows in a catalog, and its height.
    pub(super) keys: usize,
    pub(super) card: f64,
}

/// The usual sizes of the letters in [`Measures`].
struct Letters {
    value: f64,
    second: f64,
    log: f64,
    title: f64,
    key: f64,
    small: f64,
}

/// On a page of 1440 × 900.
const PAGE: Letters = Letters {
    value: 34.0,
    second: 22.0,
    log: 17.0,
    title: 17.0,
    key: 17.0,
    small: 14.0,
};

/// On a phone of 390 × 844.
const PHONE: Letters = Letters {
    value: 20.0,
    second: 18.0,
    log: 14.5,
    title: 13.5,
    key: 14.0,
    small: 13.0,
};

/// On a projector of 1280 × 720.
const PROJECTED: Letters = Letters {
    value: 52.0,
    second: 28.0,
    log: 22.0,
    title: 21.0,
    key: 22.0,
    small: 20.0,
};

/// The largest part of a row's height that its letters take.
pub(super) const LETTERS_IN_ROW: f64 = 0.77;

impl Measures {
    /// The sizes for a view whose columns have this width.
    pub(super) fn new(
        kind: DisplayKind,
        size: Size,
        column: f64,
        proportions: Proportions,
    ) -> Self {
        let Proportions {
            zoom,
            log: (log_rows, pitch),
            catalog: (keys, key_pitch),
            ..
        } = proportions;
        let (is_narrow, least) = (size.width < NARROW_PX, least_font(kind, size));
        let unit = least * zoom;
        // On a screen, the letters change less than the shapes.
        let (base, factor) = match kind {
            _ if is_narrow => (PHONE, 0.55 + 0.45 * zoom / PHONE_ZOOM),
            DisplayKind::Page => (PAGE, 0.55 + 0.45 * zoom / PAGE_ZOOM),
            DisplayKind::Projected => (PROJECTED, unit / LEAST_PROJECTED_PX),
        };
        let font = |usual: f64, largest: f64| {
            (usual * factor * pitch / USUAL.log.1)
                .min(largest)
                .max(least)
        };
        let (value, of_column) = if is_narrow { (0.3, 0.44) } else { (0.25, 0.39) };
        let radius = (proportions.radius * unit).min(column * of_column);
        Self {
            value: font(base.value, column * value),
            second: font(base.second, column * 0.28),
            log: font(base.log, (column * 0.17).max(14.0)),
            title: font(base.title, f64::MAX),
            key: font(base.key, f64::MAX),
            small: font(base.small, f64::MAX),
            least,
            details: Details::new(
                radius / least,
                column / least,
                proportions.has_roles || least >= LEAST_PROJECTED_PX,
            ),
            radius,
            meter: proportions.meter * unit,
            status: if proportions.meter > STATUS_EM {
                STATUS_EM.min(proportions.meter * 0.56) * unit
            } else {
                0.0
            },
            log_rows,
            pitch: pitch * unit,
            log_height: log_rows as f64 * pitch * unit,
            heading: (pitch * if kind == DisplayKind::Page { 1.0 } else { 0.78 }).max(1.1) * unit,
            keys,
            card: keys as f64 * key_pitch * unit,
        }
    }

    pub(super) fn set_log_rows(&mut self, rows: usize) {
        (self.log_rows, self.log_height) = (rows, rows as f64 * self.pitch);
    }

    /// Gives the catalogs as many more rows as fit into this height.
    pub(super) fn add_keys(&mut self, height: f64) {
        let (key_pitch, highest) = (self.card / self.keys as f64, self.card + height);
        while self.card + key_pitch <= highest {
            (self.keys, self.card) = (self.keys + 1, self.card + key_pitch);
        }
    }

    /// The size of the letters in the heading of the catalogs.
    pub(super) fn heading_font(&self) -> f64 {
        self.small.min(self.heading * 0.95).max(self.least)
    }

    /// The distance from the centre of a node to the end of so many lines below it.
    pub(super) fn below(&self, lines: f64) -> f64 {
        self.radius * 1.2 + 1.0 + lines * LINE * self.least
    }

    /// The distance from the centre of a node to the end of its shape and its texts.
    pub(super) fn foot(&self) -> f64 {
        self.below(self.details.lines_below())
    }

    /// The size of the letters on and beside messages.
    pub(super) fn message(&self) -> f64 {
        (self.log * 0.88).max(self.least)
    }

    /// The same on a message that says several words.
    pub(super) fn pill(&self) -> f64 {
        (self.small * 0.8)
            .max(self.least * 1.15)
            .min(self.message())
    }

    /// The radius of the hexagon of a leader.
    pub(super) fn hexagon(&self) -> f64 {
        self.radius * 1.05
    }

    /// The distance from the centre of a leader to the top of its crown.
    pub(super) fn crown(&self) -> f64 {
        self.hexagon() * 1.42
    }

    /// The outer radius of the ring around a follower.
    pub(super) fn timer_radius(&self) -> f64 {
        self.radius * 1.24
    }

    /// The factor for the shapes of messages.
    pub(super) fn scale(&self) -> f64 {
        self.message() / 11.0
    }
}

/// The space between the edge of a column of this width and its entries or its catalog.
pub(super) fn inset(column: f64) -> f64 {
    (column * 0.036).clamp(2.0, 7.0)
}
