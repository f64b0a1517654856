//! The sizes of letters and shapes in the view, in CSS pixels.

use crate::browser::Size;
use crate::ui::views::display::{DisplayKind, LEAST_PROJECTED_PX, LEAST_PX, NARROW_PX, least_font};

/// The height of a line, as a part of its letters.
pub(super) const LINE: f64 = 1.28;

/// The height of a row with room for a value and its tag, in the smallest letters.
pub(super) const ROW_EM: f64 = 2.4;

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
            (2.15.., _, true) => Self::RoleBelow,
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
    /// The letters of the indexes above a log; 0 in a view that is too low for them.
    pub(super) index: f64,
    /// The letters of `Log` and `Catalog`.
    pub(super) title: f64,
    pub(super) key: f64,
    /// The letters of notes and tags.
    pub(super) small: f64,
    /// The smallest letters that can be read. A text that would need smaller ones is shortened or left out.
    pub(super) least: f64,
    pub(super) details: Details,
    pub(super) radius: f64,
    /// The height of an entry.
    pub(super) chip: f64,
    /// The space between log and catalog, for the arrow.
    pub(super) arrow: f64,
    /// The height of a catalog.
    pub(super) card: f64,
}

/// On a page of 1440 × 900 the view is 536 pixels high.
const PAGE: Measures = Measures {
    value: 34.0,
    second: 21.0,
    log: 16.0,
    index: 12.0,
    title: 18.0,
    key: 16.0,
    small: 14.0,
    least: LEAST_PX,
    details: Details::BothInside,
    radius: 50.0,
    chip: 34.0,
    arrow: 40.0,
    card: 132.0,
};

const PAGE_HEIGHT: f64 = 536.0;

/// On a phone of 390 × 844.
const PHONE: Measures = Measures {
    value: 19.5,
    second: 16.0,
    log: 13.5,
    index: LEAST_PX,
    title: 13.5,
    key: 14.0,
    small: 13.0,
    least: LEAST_PX,
    details: Details::BothInside,
    radius: 29.0,
    chip: 32.0,
    arrow: 34.0,
    card: 112.0,
};

const PHONE_HEIGHT: f64 = 444.0;

/// On a projector of 1280 × 720, where the picture is 80 × 31.6 of these units.
const PROJECTED: Measures = Measures {
    value: 52.0,
    second: 31.0,
    log: 27.0,
    index: 17.0,
    title: 26.0,
    key: 22.5,
    small: 23.0,
    least: LEAST_PROJECTED_PX,
    details: Details::BothInside,
    radius: 52.0,
    chip: 46.0,
    arrow: 36.0,
    card: 172.0,
};

const PROJECTED_UNIT: f64 = 16.0;

/// In a view that is smaller in both directions, nodes have at most this radius, so that a leader has room to count.
const SMALL: Size = Size {
    width: 700.0,
    height: 400.0,
};

const SMALL_RADIUS_PX: f64 = 30.0;

/// From this height on, a page can spare a line for the roles.
const HEIGHT_FOR_ROLES_PX: f64 = 240.0;

/// The same for the indexes, in the smallest letters.
const HEIGHT_FOR_INDEXES_EM: f64 = 17.0;

/// The lowest catalog, in the smallest letters.
const LOWEST_CARD_EM: f64 = 2.6;

impl Measures {
    /// The sizes for a part of a view with all its columns. `column` is the width of one, and `shrunk` a
    /// factor for views that are too low.
    pub(super) fn new(kind: DisplayKind, part: Size, column: f64, shrunk: f64) -> Self {
        let is_narrow = part.width < NARROW_PX;
        // Small letters shrink less than the shapes.
        let (base, shapes, letters) = match (kind, is_narrow) {
            (DisplayKind::Projected, false) => {
                let unit = (part.width / 80.0).min(part.height / 31.6);
                (PROJECTED, unit / PROJECTED_UNIT, unit / PROJECTED_UNIT)
            }
            (_, true) => {
                let shapes = (part.height / PHONE_HEIGHT).clamp(0.5, 1.15);
                (PHONE, shapes, shapes.max(0.9))
            }
            (DisplayKind::Page, false) => {
                let shapes = (1.0 - (PAGE_HEIGHT - part.height) * 0.0012).clamp(0.5, 1.8);
                (PAGE, shapes, 0.6 + 0.4 * shapes)
            }
        };
        let (shapes, letters) = (shapes * shrunk, letters * shrunk.max(0.8));
        let (value, of_column) = if is_narrow { (0.3, 0.44) } else { (0.25, 0.39) };
        let is_small =
            kind == DisplayKind::Page && part.width < SMALL.width && part.height < SMALL.height;
        let largest = if is_small { SMALL_RADIUS_PX } else { f64::MAX };
        let least = least_font(kind, part);
        let radius = (base.radius * shapes)
            .max(least * 1.2)
            .min(column * of_column)
            .min(largest);
        let has_line_for_role =
            kind == DisplayKind::Projected || part.height >= HEIGHT_FOR_ROLES_PX;
        Self {
            value: (base.value * if is_narrow { letters } else { shapes })
                .min(column * value)
                .max(least),
            second: (base.second * letters).min(column * 0.24).max(least),
            // A column of many is narrow.
            log: (base.log * letters)
                .min((column * 0.17).max(13.0 * shrunk.max(0.8)))
                .max(least),
            index: if part.height >= HEIGHT_FOR_INDEXES_EM * least {
                (base.index * letters).max(least)
            } else {
                0.0
            },
            title: (base.title * letters).max(least),
            key: (base.key * letters).max(least),
            small: (base.small * letters).max(least),
            least,
            details: Details::new(radius / least, column / least, has_line_for_role),
            radius,
            chip: (base.chip * shapes).max(least * 1.6),
            arrow: (base.arrow * shapes).max(least * LINE),
            card: (base.card * shapes).max(least * LOWEST_CARD_EM),
        }
    }

    /// Takes up to this much height from the catalogs, which keep at least half of theirs.
    pub(super) fn lower_card(&mut self, by: f64) {
        let lowest = (self.card / 2.0).max(self.least * LOWEST_CARD_EM);
        self.card = (self.card - by.max(0.0)).max(lowest);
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

    pub(super) fn timer_radius(&self) -> f64 {
        self.radius + (self.radius * 0.14).min(7.0)
    }

    /// The factor for the shapes of messages.
    pub(super) fn scale(&self) -> f64 {
        self.message() / 11.0
    }
}
