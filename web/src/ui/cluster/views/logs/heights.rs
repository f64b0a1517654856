//! The heights of the Logs view and the sizes of its letters, in CSS pixels. The rows depend on the room and on the number
//! of nodes but not on the logs, so a row stays where it is.

use crate::browser::Size;

use super::super::display::{DisplayKind, NARROW_PX, least_font};
use super::super::geometry::Area;

/// The part of the width that the logs can have beside badges of the usual size.
const CRAMPED_SHARE: f64 = 0.65;

// All of the following are multiples of the size of small letters.

/// The height of a header with one line and with two, of the legend, and of the card of a message.
const SHORT_HEADER: f64 = 1.7;
const TALL_HEADER: f64 = 2.8;
const LEGEND: f64 = 1.9;
const CARD: f64 = 4.7;

/// The height of a card that has a single line.
const SLIM_CARD: f64 = 1.7;

/// The space around a card.
const CARD_GAP: f64 = 0.55;
const SLIM_GAP: f64 = 0.2;

/// From this width on, the header has two lines, and a message and its reply stand side by side.
const TALL_HEADER_WIDTH: f64 = 36.0;
const TWO_CARDS_WIDTH: f64 = 46.0;

/// The width that two cards need in the smallest letters, as a multiple of their font size.
const TWO_TIGHT_CARDS_WIDTH: f64 = 62.0;

/// The cards shrink to a line each, and then they and the legend are left out, rather than make the rows lower than this.
const ROW_WITH_CARD: f64 = 2.95;
const ROW_WITH_SLIM_CARD: f64 = 2.05;
const ROW_WITH_LEGEND: f64 = 2.6;

/// The highest row, and its largest letters.
const MAX_ROW: f64 = 5.6;
const MAX_FONT: f64 = 1.5;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Heights {
    pub(super) size: Size,
    /// The letters of the header and the legend.
    pub(super) small: f64,
    /// The letters in a row.
    pub(super) font: f64,
    /// The smallest font size. It is legible unless the rows of a large cluster are too low for that.
    pub(super) least: f64,
    /// The free space on the left and on the right.
    pub(super) margin: f64,
    /// Where the header ends, and whether it has two lines.
    pub(super) top: f64,
    pub(super) has_tall_header: bool,
    /// The distance from one row to the next.
    pub(super) pitch: f64,
    /// Where the last row ends.
    pub(super) bottom: f64,
    /// The middle of the line with the majorities.
    pub(super) majorities: Option<f64>,
    /// The middle of the legend.
    pub(super) legend: Option<f64>,
    pub(super) cards: Option<Cards>,
}

/// The place of the cards of a message and its reply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Cards {
    /// The whole width, and the height of one card.
    pub(super) first: Area,
    pub(super) gap: f64,
    /// Whether one stands above the other, and whether each has a single line.
    pub(super) is_stacked: bool,
    pub(super) is_slim: bool,
}

impl Heights {
    /// Shares out the height of the view. `has_notice` asks for the upper line of the header even where it is narrow.
    pub(super) fn new(
        (size, kind): (Size, DisplayKind),
        nodes: usize,
        wants_card: bool,
        has_notice: bool,
        has_majorities: bool,
    ) -> Self {
        let is_narrow = size.width < NARROW_PX;
        let legible = least_font(kind, size);
        let small = match kind {
            _ if is_narrow => 11.5,
            DisplayKind::Page => {
                14.0 * (size.height / 536.0)
                    .clamp(0.9, 1.4)
                    .min(size.width / 620.0)
            }
            // A low projector, as above a question, still has to be read from the last row.
            DisplayKind::Projected => {
                let tall = size.height / 470.0;
                (22.0 * (size.width / 720.0).min(tall.max(tall.sqrt()))).max(12.0)
            }
        }
        .max(legible);
        let has_tall_header = has_notice || size.width >= TALL_HEADER_WIDTH * small;
        let header = small
            * if has_tall_header {
                TALL_HEADER
            } else {
                SHORT_HEADER
            };
        let legend = small * LEGEND;
        let rows = nodes.max(1) as f64 + 0.05;
        let meters = if has_majorities { legend } else { 0.0 };
        let pitch_with = |below: f64| (size.height - header - meters - below) / rows;
        let is_projected = kind == DisplayKind::Projected && !is_narrow;
        let is_wide = size.width >= (TWO_CARDS_WIDTH * small).max(TWO_TIGHT_CARDS_WIDTH * legible);
        let whole = small * (CARD + CARD_GAP) * if is_wide { 1.0 } else { 2.0 };
        let is_slim = pitch_with(whole + legend) < ROW_WITH_CARD * small;
        let (height, gap, card) = if is_slim {
            (SLIM_CARD, SLIM_GAP, small * (SLIM_CARD + SLIM_GAP) * 2.0)
        } else {
            (CARD, CARD_GAP, whole)
        };
        // In a narrow picture, the letters of a single line are too small to be worth any height of the rows.
        let is_worthwhile = if is_wide {
            pitch_with(card) >= ROW_WITH_SLIM_CARD * small
        } else {
            !is_narrow && pitch_with(card + legend) >= ROW_WITH_LEGEND * small
        };
        let has_card = wants_card && (!is_slim || is_worthwhile);
        let taken = if has_card { card } else { 0.0 };
        let has_legend = pitch_with(taken + legend) >= ROW_WITH_LEGEND * small;
        let below = taken + if has_legend { legend } else { 0.0 };
        let pitch = pitch_with(below).clamp(1.0, MAX_ROW * small);
        // Few rows stand a little above the middle of their room.
        let top = header + (pitch_with(below) - pitch).max(0.0) * rows * 0.3;
        let bottom = top + pitch * rows;
        let margin = if is_narrow { 4.0 } else { small * 1.2 };
        let cards = Cards {
            first: Area {
                x: margin,
                y: (size.height - card).min(bottom + meters + legend + small),
                width: size.width - 2.0 * margin,
                height: small * height,
            },
            gap: small * gap,
            is_stacked: is_slim || !is_wide,
            is_slim,
        };
        let font = if is_projected {
            pitch * 0.46
        } else {
            (pitch * 0.52).min(small * 0.45 + pitch * 0.25)
        };
        let least = legible.min(pitch * 0.72);
        Self {
            size,
            small,
            font: font.min(small * MAX_FONT).min(size.width / 24.0).max(least),
            least,
            margin,
            top,
            has_tall_header,
            pitch,
            bottom,
            majorities: has_majorities.then_some(bottom + meters * 0.5),
            legend: has_legend.then_some(bottom + meters + legend * 0.45),
            cards: has_card.then_some(cards),
        }
    }

    /// If logs of this width in em need most of the picture even in the smallest letters, the badges and fields shrink too.
    pub(super) fn leaving_room_for(self, log_em: f64) -> Self {
        let is_cramped = log_em * self.least > self.size.width * CRAMPED_SHARE;
        let font = if is_cramped { self.least } else { self.font };
        Self { font, ..self }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.size.width < NARROW_PX
    }

    /// The middle of the cells of a row. The marks of the leader are below them.
    pub(super) fn middle(&self, row: usize) -> f64 {
        self.top + self.pitch * (row as f64 + 0.45)
    }

    pub(super) fn cell(&self) -> f64 {
        (self.pitch * 0.65).min(self.font * 2.3)
    }

    /// The height of the band behind the row of a leader.
    pub(super) fn band(&self) -> f64 {
        self.cell() * 1.32
    }

    pub(super) fn radius(&self) -> f64 {
        (self.cell() * 0.52).max((self.pitch * 0.44).min(self.least))
    }

    /// The middle of the lower line of the header, or of the upper one.
    pub(super) fn header_line(&self, is_upper: bool) -> f64 {
        self.top - self.small * if is_upper { 1.95 } else { 0.8 }
    }
}
