//! Where the parts of a head stand.

use crate::ui::cluster::views::geometry::{Area, Point};

/// The least side of the button that opens a node's menu.
pub(crate) const MIN_MENU_BUTTON_PX: f64 = 24.0;

/// The height of a head whose texts stand beside its shape, in radii.
const HEIGHT_RADII: f64 = 2.6;

/// The largest radius, as a multiple of the font size.
const MAX_RADIUS_EM: f64 = 1.6;

/// The least height and width of a role above a term, in the smallest letters.
const TEXTS_HEIGHT_EM: f64 = 2.5;
const TEXTS_WIDTH_EM: f64 = 5.6;

/// The width in which the longest usual role keeps its size, in em.
const ROOMY_WIDTH_EM: f64 = 6.2;

/// The least width of a term in its short form, in the smallest letters.
const TERM_WIDTH_EM: f64 = 1.6;

/// Where a head shows the node's role and term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Details {
    Neither,
    /// Only one of them has room, so the role is usually left to the shape.
    OneLineBeside,
    OneLineBelow,
    TwoLinesBelow,
    Beside,
}

impl Details {
    pub(super) fn is_beside(self) -> bool {
        matches!(self, Self::OneLineBeside | Self::Beside)
    }
}

/// How much a head has beside its shape.
#[derive(Clone, Copy)]
pub(crate) enum Extent {
    Shape,
    Button,
    /// The role, the term and the button.
    Texts,
}

/// The corners that a head shares with its card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Corners {
    Upper,
    Left,
    /// The head stands alone.
    All,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct HeadPlace {
    pub(crate) area: Area,
    pub(crate) corners: Corners,
    /// The radius of those corners.
    pub(crate) rounding: f64,
    /// The centre and the radius of the node's shape.
    pub(crate) center: Point,
    pub(crate) radius: f64,
    pub(crate) details: Details,
    /// The font size of the role, and the smallest that can be read.
    pub(crate) font: f64,
    pub(crate) least: f64,
    /// The distances from the centre to the middles of the two lines below the shape.
    pub(crate) lines_below: [f64; 2],
    pub(crate) menu_button: Option<Area>,
}

impl HeadPlace {
    /// A head that shows as much as an area has room for. If that is either the term or the button of its menu, `needs_term` decides.
    pub(crate) fn filling(
        area: Area,
        corners: Corners,
        (font, least): (f64, f64),
        needs_term: bool,
    ) -> Self {
        let side = area.height.min(area.width);
        let radius = (side / HEIGHT_RADII)
            .min(MAX_RADIUS_EM * font)
            .max((side / 2.0).min(0.9 * least));
        let shape = (radius * HEIGHT_RADII).min(area.width);
        let beside = area.width - shape;
        let details = if area.height >= TEXTS_HEIGHT_EM * least && beside >= TEXTS_WIDTH_EM * least
        {
            Details::Beside
        } else if needs_term && beside >= TERM_WIDTH_EM * least {
            Details::OneLineBeside
        } else {
            Details::Neither
        };
        let texts = if details == Details::OneLineBeside {
            TEXTS_WIDTH_EM * least
        } else {
            0.0
        };
        let has_button = beside - texts >= MIN_MENU_BUTTON_PX && area.height >= MIN_MENU_BUTTON_PX;
        let x = if has_button || details != Details::Neither {
            area.x + shape / 2.0
        } else {
            area.middle().x
        };
        // Beside two lines of text, the button ends the shorter line of the term.
        let button_y = match details {
            Details::Beside => area.middle().y.min(area.bottom() - MIN_MENU_BUTTON_PX),
            _ => area.middle().y - MIN_MENU_BUTTON_PX / 2.0,
        };
        Self {
            area,
            corners,
            rounding: (area.height / 5.0).min(12.0),
            center: Point::new(x, area.middle().y),
            radius,
            details,
            font: font.min(area.height / TEXTS_HEIGHT_EM).max(least),
            least,
            lines_below: [0.0; 2],
            menu_button: has_button.then_some(Area {
                x: area.right() - MIN_MENU_BUTTON_PX,
                y: button_y,
                width: MIN_MENU_BUTTON_PX,
                height: MIN_MENU_BUTTON_PX,
            }),
        }
    }

    /// The width that a head of this height needs in order to show that much, as far as its height allows.
    pub(crate) fn width(height: f64, (font, least): (f64, f64), extent: Extent) -> f64 {
        let shape = height
            .min(MAX_RADIUS_EM * font * HEIGHT_RADII)
            .max(2.4 * least);
        let beside = match extent {
            Extent::Shape => return (HEIGHT_RADII * least).ceil(),
            Extent::Texts if height >= TEXTS_HEIGHT_EM * least => {
                ROOMY_WIDTH_EM * font.min(height / TEXTS_HEIGHT_EM).max(least)
            }
            Extent::Texts | Extent::Button if height >= MIN_MENU_BUTTON_PX => MIN_MENU_BUTTON_PX,
            _ => 0.0,
        };
        (shape + beside).ceil() + 1.0
    }
}
