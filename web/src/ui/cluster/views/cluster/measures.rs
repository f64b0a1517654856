//! The sizes of letters and shapes in the view, in CSS pixels.

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, LEAST_PROJECTED_PX, NARROW_PX, least_font};
use crate::ui::cluster::views::head::{Details, MIN_MENU_BUTTON_PX};
use crate::ui::cluster::views::message;

use super::proportions::{PAGE_ZOOM, PHONE_ZOOM, Proportions, USUAL};

/// The height of a line, as a multiple of its font size.
pub(super) const LINE: f64 = 1.28;

/// The height of a row with room for a value and its tag, in the smallest letters.
pub(super) const ROW_EM: f64 = 2.4;

/// The largest part of a row's height that its letters take.
pub(super) const LETTERS_IN_ROW: f64 = 0.77;

/// The height of the label between a node and its log, in the smallest letters.
const STATUS_EM: f64 = 1.8;

/// The part of a font size on a screen that is the same at every zoom.
const FIXED_FONT_SHARE: f64 = 0.55;

/// The part of a font size on a screen that grows with the zoom.
const ZOOMED_FONT_SHARE: f64 = 0.45;

/// The largest font size of a catalog's first value, as a part of the column's width.
const MAX_VALUE_SHARE: f64 = 0.25;
const MAX_PHONE_VALUE_SHARE: f64 = 0.3;

/// The largest radius of a node as a part of the column's width, with its role beside it and below it.
const MAX_RADIUS_BESIDE_SHARE: f64 = 0.15;
const MAX_RADIUS_ABOVE_SHARE: f64 = 0.29;

/// The largest radius of a node whose role stands below it, in the smallest letters.
const MAX_RADIUS_ABOVE_EM: f64 = 1.3;

/// The largest font size of a catalog's further values, as a part of the column's width.
const MAX_SECOND_SHARE: f64 = 0.28;

/// The largest font size of a log entry, as a part of the column's width.
const MAX_LOG_SHARE: f64 = 0.17;

/// The font size that a log entry may have however narrow its column is.
const NARROW_LOG_FONT_PX: f64 = 14.0;

/// The largest height of a status label, as a part of the meter's height.
const MAX_STATUS_SHARE: f64 = 0.56;

/// The space between a log and its catalog in the smallest letters, from a view with height to spare to one that has no room for the
/// catalog's title.
const ROOMY_GAP_EM: f64 = 1.7;
const USUAL_GAP_EM: f64 = 1.4;
const TITLED_GAP_EM: f64 = 1.2;
const CATALOG_GAP_EM: f64 = 0.3;

/// The height of the line below the catalogs, as a multiple of its font size.
const FOOTER_LINE: f64 = 1.2;

/// The least height of that line, whose controls have to be large enough for a finger.
const MIN_FOOTER_PX: f64 = 19.0;

/// The distance from the centre of a node to the texts below it.
const TEXT_BELOW_RADII: f64 = 1.16;

/// A column is at least this many times as wide as the letters of those texts are high, unless they are the smallest.
const COLUMN_IN_DETAIL_FONTS: f64 = 6.5;

/// The space below the last of those texts.
const BELOW_TEXT_PX: f64 = 2.0;

/// The font size of a message, as a part of that of a log entry.
const MESSAGE_FONT_SHARE: f64 = 0.92;

/// The least font size of a message on a projector, in the smallest letters. The back of the room has to read it while it moves.
const MIN_PROJECTED_MESSAGE_EM: f64 = 1.125;

/// The distance between two lanes, as a multiple of a message's font size.
const LANE_PITCH_EM: f64 = 1.34;
const ROOMY_LANE_PITCH_EM: f64 = 1.6;

/// The height that the band has for arrowheads below its lowest lane, as a multiple of a message's font size.
const BAND_FOOT_EM: f64 = 0.45;

/// The height that the band has for a client's wire above its highest lane.
pub(super) const BAND_HEAD_PX: f64 = 2.5;

/// The distance from the edge of a card to the centre of its node, in radii.
const CARD_EDGE_RADII: f64 = 1.3;

/// The width of that button as a part of the column's width, and its largest width in the smallest letters.
const MENU_BUTTON_SHARE: f64 = 0.16;
const MAX_MENU_BUTTON_EM: f64 = 3.0;

/// The width that a node's shape needs beside that button, in radii.
pub(super) const SHAPE_WIDTH_RADII: f64 = 2.3;

/// From this height on, a phone's picture has a line for the roles, however small its nodes are.
const PHONE_HEIGHT_FOR_ROLES_PX: f64 = 220.0;

/// The font size at which small signs have a scale of 1.
const UNSCALED_MESSAGE_FONT_PX: f64 = 11.0;

/// The [`inset`] as a part of the column's width.
const INSET_SHARE: f64 = 0.036;
const MIN_INSET_PX: f64 = 2.0;
const MAX_INSET_PX: f64 = 7.0;

/// The [`corner`] as a part of the column's width.
const CORNER_SHARE: f64 = 0.08;
const MIN_CORNER_PX: f64 = 8.0;
const MAX_CORNER_PX: f64 = 14.0;

/// The font sizes and the heights that all columns share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Measures {
    /// The font size of the first value in a catalog.
    pub(super) value: f64,
    /// The largest font size that the width of a column leaves to a value.
    pub(super) widest_value: f64,
    /// The font size of the further values in a catalog.
    pub(super) second: f64,
    /// The font size of a log entry.
    pub(super) log: f64,
    /// The font size of the titles `Log` and `Catalog`.
    pub(super) title: f64,
    /// The font size of a key.
    pub(super) key: f64,
    /// The font size of notes and tags.
    pub(super) small: f64,
    /// The smallest legible font size. A text that would need a smaller one is shortened or left out.
    pub(super) least: f64,
    /// The font size of a role and a term below their node.
    pub(super) detail: f64,
    /// The font size of a message.
    pub(super) message: f64,
    /// The number of lanes in the band.
    pub(super) lanes: usize,
    pub(super) details: Details,
    /// The side of the square button that opens a node's menu; `None` if a card is too narrow to have it beside the node, so that it
    /// gets a row at the bottom of the head.
    pub(super) menu_button: Option<f64>,
    /// The radius of a node.
    pub(super) radius: f64,
    /// The least height of the meter below a leader.
    pub(super) meter: f64,
    /// The height of the label between a follower and its log; 0 in a view that is too low for one.
    pub(super) status: f64,
    pub(super) log_rows: usize,
    /// The distance from one row of a log to the next.
    pub(super) pitch: f64,
    pub(super) log_height: f64,
    /// Whether the view has height to spare, so that its parts can keep further apart.
    is_roomy: bool,
    /// The space between a log and its catalog.
    pub(super) catalog_gap: f64,
    /// The font size of the line below the catalogs.
    pub(super) footer_font: f64,
    pub(super) catalog_rows: usize,
    pub(super) catalog_height: f64,
}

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
            log_rows,
            log_pitch: pitch,
            catalog_rows,
            catalog_pitch,
            ..
        } = proportions;
        let is_narrow = size.width < NARROW_PX;
        let least = least_font(kind, size);
        let unit = least * zoom;
        // On a screen, the letters change less than the shapes.
        let (base, factor) = match kind {
            _ if is_narrow => (
                PHONE,
                FIXED_FONT_SHARE + ZOOMED_FONT_SHARE * zoom / PHONE_ZOOM,
            ),
            DisplayKind::Page => (
                PAGE,
                FIXED_FONT_SHARE + ZOOMED_FONT_SHARE * zoom / PAGE_ZOOM,
            ),
            DisplayKind::Projected => (PROJECTED, unit / LEAST_PROJECTED_PX),
        };
        let font = |usual: f64, largest: f64| {
            (usual * factor * pitch / USUAL.log_pitch)
                .min(largest)
                .max(least)
        };
        let value_share = if is_narrow {
            MAX_PHONE_VALUE_SHARE
        } else {
            MAX_VALUE_SHARE
        };
        let log = font(base.log, (column * MAX_LOG_SHARE).max(NARROW_LOG_FONT_PX));
        let small = font(base.small, f64::MAX);
        let is_projector = least >= LEAST_PROJECTED_PX;
        let names_roles = is_narrow && size.height >= PHONE_HEIGHT_FOR_ROLES_PX;
        let details = details(
            column / least,
            proportions.has_line_for_role() || is_projector || names_roles,
        );
        let mut largest_radius = match details {
            Details::Beside => column * MAX_RADIUS_BESIDE_SHARE,
            _ => (column * MAX_RADIUS_ABOVE_SHARE).min(MAX_RADIUS_ABOVE_EM * unit),
        };
        let button =
            (column * MENU_BUTTON_SHARE).clamp(MIN_MENU_BUTTON_PX, MAX_MENU_BUTTON_EM * least);
        let radius_beside_button = (column - button) / SHAPE_WIDTH_RADII;
        // A smaller shape would have no room for its name.
        let has_room_for_button = radius_beside_button >= least;
        if has_room_for_button {
            largest_radius = largest_radius.min(radius_beside_button);
        }
        let has_status = proportions.meter > STATUS_EM;
        let has_usual_log = log_rows >= USUAL.log_rows;
        let is_roomy = has_usual_log && zoom > 1.0;
        let catalog_gap_em = match has_status {
            true if is_roomy => ROOMY_GAP_EM,
            true if has_usual_log => USUAL_GAP_EM,
            true => TITLED_GAP_EM,
            false => CATALOG_GAP_EM,
        };
        let least_message = if is_projector {
            MIN_PROJECTED_MESSAGE_EM * least
        } else {
            least
        };
        Self {
            value: font(base.value, column * value_share),
            widest_value: column * value_share,
            second: font(base.second, column * MAX_SECOND_SHARE),
            log,
            title: font(base.title, f64::MAX),
            key: font(base.key, f64::MAX),
            small,
            least,
            detail: small.min(column / COLUMN_IN_DETAIL_FONTS).max(least),
            message: (log * MESSAGE_FONT_SHARE).max(least_message),
            lanes: proportions.lanes,
            is_roomy,
            details,
            menu_button: has_room_for_button.then_some(button),
            radius: (proportions.radius * unit).min(largest_radius),
            meter: proportions.meter * unit,
            status: if has_status {
                STATUS_EM.min(proportions.meter * MAX_STATUS_SHARE) * unit
            } else {
                0.0
            },
            log_rows,
            pitch: pitch * unit,
            log_height: log_rows as f64 * pitch * unit,
            catalog_gap: unit * catalog_gap_em,
            footer_font: if is_projector { unit } else { small },
            catalog_rows,
            catalog_height: catalog_rows as f64 * catalog_pitch * unit,
        }
    }

    pub(super) fn set_log_rows(&mut self, rows: usize) {
        self.log_rows = rows;
        self.log_height = rows as f64 * self.pitch;
    }

    /// Gives the catalogs as many more rows as fit into this height.
    pub(super) fn add_catalog_rows(&mut self, height: f64) {
        let catalog_pitch = self.catalog_height / self.catalog_rows as f64;
        let highest = self.catalog_height + height;
        while self.catalog_height + catalog_pitch <= highest {
            self.catalog_rows += 1;
            self.catalog_height += catalog_pitch;
        }
    }

    /// The height of the line below the catalogs.
    pub(super) fn footer(&self) -> f64 {
        (self.footer_font * FOOTER_LINE).max(MIN_FOOTER_PX)
    }

    /// The distance from the top of a card to the centre of its node. If the role stands beside the node, this is also the distance
    /// from the card's left edge.
    pub(super) fn head(&self) -> f64 {
        self.radius * CARD_EDGE_RADII
    }

    /// The distance from the centre of a node to the end of so many lines below it.
    pub(super) fn below(&self, lines: f64) -> f64 {
        self.radius * TEXT_BELOW_RADII + lines * LINE * self.detail
    }

    /// The distance from the centre of a node to the bottom of its card's head.
    pub(super) fn foot(&self) -> f64 {
        let end_of_texts = match self.details {
            Details::Beside | Details::OneLineBeside | Details::Neither => self.head(),
            Details::OneLineBelow => self.below(1.0) + BELOW_TEXT_PX,
            Details::TwoLinesBelow => self.below(2.0) + BELOW_TEXT_PX,
        };
        match self.menu_button {
            Some(_) => end_of_texts,
            None => end_of_texts + MIN_MENU_BUTTON_PX,
        }
    }

    pub(super) fn message_height(&self) -> f64 {
        self.message * message::HEIGHT_EM
    }

    pub(super) fn lane_pitch(&self) -> f64 {
        self.message
            * if self.is_roomy {
                ROOMY_LANE_PITCH_EM
            } else {
                LANE_PITCH_EM
            }
    }

    /// The distance from the top of the cards to the middle of the lowest lane.
    pub(super) fn lowest_lane(&self) -> f64 {
        self.message * BAND_FOOT_EM + self.message_height() / 2.0
    }

    /// The height of the band.
    pub(super) fn band(&self) -> f64 {
        let upper_lanes = self.lanes.saturating_sub(1) as f64 * self.lane_pitch();
        self.lowest_lane() + upper_lanes + self.message_height() / 2.0 + BAND_HEAD_PX
    }

    /// The factor for small signs, such as the cross of a lost message.
    pub(super) fn scale(&self) -> f64 {
        self.message / UNSCALED_MESSAGE_FONT_PX
    }
}

/// The space between the edge of a column of this width and its entries or its catalog.
pub(super) fn inset(column: f64) -> f64 {
    (column * INSET_SHARE).clamp(MIN_INSET_PX, MAX_INSET_PX)
}

/// The radius of the corners of a card of this width.
pub(super) fn corner(column: f64) -> f64 {
    (column * CORNER_SHARE).clamp(MIN_CORNER_PX, MAX_CORNER_PX)
}

/// The narrowest column in which a node shows its term, and in which its role and term stand beside it.
const COLUMN_FOR_TERM_EM: f64 = 3.7;
const COLUMN_FOR_BESIDE_EM: f64 = 11.0;

/// Chooses by the width of a column, as a multiple of the smallest font size.
fn details(column_em: f64, has_line_for_role: bool) -> Details {
    match (column_em, has_line_for_role) {
        (COLUMN_FOR_BESIDE_EM.., _) => Details::Beside,
        (..COLUMN_FOR_TERM_EM, _) => Details::Neither,
        (_, true) => Details::TwoLinesBelow,
        (_, false) => Details::OneLineBelow,
    }
}

/// The font sizes of [`Measures`] before they are fitted to a view.
struct FontSizes {
    value: f64,
    second: f64,
    log: f64,
    title: f64,
    key: f64,
    small: f64,
}

/// The font sizes on a page of 1440 × 900.
const PAGE: FontSizes = FontSizes {
    value: 24.0,
    second: 17.5,
    log: 15.5,
    title: 15.5,
    key: 15.0,
    small: 14.0,
};

/// The font sizes on a phone of 390 × 844.
const PHONE: FontSizes = FontSizes {
    value: 18.0,
    second: 15.0,
    log: 14.0,
    title: 13.0,
    key: 13.5,
    small: 13.0,
};

/// The font sizes on a projector of 1280 × 720.
const PROJECTED: FontSizes = FontSizes {
    value: 40.0,
    second: 25.0,
    log: 22.0,
    title: 22.0,
    key: 22.0,
    small: 20.0,
};
