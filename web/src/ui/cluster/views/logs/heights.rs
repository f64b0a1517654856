//! The heights of the Logs view and the sizes of its letters, in CSS pixels. The rows depend on the room and on the number
//! of nodes but not on the logs, so a row moves only to let a message in.

use crate::browser::Size;

use super::super::display::{DisplayKind, NARROW_PX, least_font};

/// The part of the width that the logs can have beside heads of the usual size.
const CRAMPED_SHARE: f64 = 0.65;

/// The parts of a row that its card takes, and that its entries take at most.
const CARD_SHARE: f64 = 0.88;
const CELL_SHARE: f64 = 0.54;

// All of the following are multiples of the size of small letters.

/// The height of a header with one line and with two, of the legend, and of the line with a message's fields.
const SHORT_HEADER: f64 = 1.7;
const TALL_HEADER: f64 = 2.8;
const LEGEND: f64 = 1.9;
pub(super) const FIELDS_LINE: f64 = 1.9;

/// From this width on, the header can have two lines.
const TALL_HEADER_WIDTH: f64 = 36.0;

/// The lane of a message, the lines with its fields and the legend are each left out rather than make the rows lower than this.
const ROW_WITH_LANE: f64 = 1.9;
const ROW_WITH_FIELDS: f64 = 2.3;
const ROW_WITH_LEGEND: f64 = 2.9;

/// The highest row.
const MAX_ROW: f64 = 6.0;

/// What the view would like to show beside its rows.
#[derive(Clone, Copy)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "the parts are independent of each other"
)]
pub(super) struct Wanted {
    pub(super) lane: bool,
    pub(super) message_fields: bool,
    /// Whether the names of variables would like a header of two lines.
    pub(super) variables: bool,
    /// Whether a notice needs the upper line of the header, however narrow that is.
    pub(super) notice: bool,
    pub(super) majorities: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Heights {
    pub(super) size: Size,
    /// The letters of the header and the legend.
    pub(super) small: f64,
    /// The letters in a row.
    pub(super) font: f64,
    /// The smallest font size. It is legible unless the rows of a large cluster are too low for that.
    pub(super) least: f64,
    /// Whether the logs need most of the width even in the smallest letters.
    pub(super) is_cramped: bool,
    /// The free space on the left and on the right.
    pub(super) margin: f64,
    /// Where the header ends, and whether its headings have two lines.
    pub(super) top: f64,
    pub(super) has_tall_header: bool,
    /// The distance from one row to the next.
    pub(super) pitch: f64,
    /// The height of the lane in which a message waits above its receiver; 0 if there is no room for one.
    pub(super) lane: f64,
    /// The row above which that lane is open.
    pub(super) receiver: Option<usize>,
    /// The middle of the line with the majorities.
    pub(super) majorities: Option<f64>,
    /// The middle of the legend.
    pub(super) legend: Option<f64>,
    /// The top of the two lines with the fields of a message and its reply.
    pub(super) message_fields: Option<f64>,
}

impl Heights {
    /// Shares out the height of the view.
    pub(super) fn new(size: Size, kind: DisplayKind, nodes: usize, wanted: Wanted) -> Self {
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
            DisplayKind::Projected => 19.0 * (size.width / 720.0).min(size.height / 500.0),
        }
        .max(legible);
        let has_tall_header = wanted.variables && size.width >= TALL_HEADER_WIDTH * small;
        let header = small
            * if has_tall_header || wanted.notice {
                TALL_HEADER
            } else {
                SHORT_HEADER
            };
        let line = small * LEGEND;
        let meters = if wanted.majorities { line } else { 0.0 };
        let room = size.height - header - meters;
        // The lane is nearly as high as a row.
        let has_lane = wanted.lane && room / (nodes as f64 + CARD_SHARE) >= ROW_WITH_LANE * small;
        let rows = nodes.max(1) as f64 + if has_lane { CARD_SHARE } else { 0.0 };
        let two_lines = 2.0 * FIELDS_LINE * small;
        let has_fields =
            wanted.message_fields && (room - two_lines) / rows >= ROW_WITH_FIELDS * small;
        let fields = if has_fields { two_lines } else { 0.0 };
        let has_legend = (room - fields - line) / rows >= ROW_WITH_LEGEND * small;
        let legend = if has_legend { line } else { 0.0 };
        let for_rows = room - fields - legend;
        let pitch = (for_rows / rows).clamp(1.0, MAX_ROW * small);
        // Few rows stand a little above the middle of their room.
        let top = header + (for_rows - pitch * rows).max(0.0) * 0.3;
        let bottom = top + pitch * rows;
        let least = legible.min(pitch * 0.72);
        Self {
            size,
            small,
            font: (pitch * 0.46)
                .min(small * 1.12)
                .min(size.width / 24.0)
                .max(least),
            least,
            is_cramped: false,
            margin: if is_narrow { 4.0 } else { small * 0.6 },
            top,
            has_tall_header,
            pitch,
            lane: if has_lane { pitch * CARD_SHARE } else { 0.0 },
            receiver: None,
            majorities: wanted.majorities.then_some(bottom + meters * 0.5),
            legend: has_legend.then_some(bottom + meters + legend * 0.45),
            message_fields: has_fields.then_some(bottom + meters + legend),
        }
    }

    /// If logs of this width in em need most of the picture even in the smallest letters, the heads and fields shrink too.
    pub(super) fn leaving_room_for(self, log_em: f64) -> Self {
        let is_cramped = log_em * self.least > self.size.width * CRAMPED_SHARE;
        let font = if is_cramped { self.least } else { self.font };
        Self {
            font,
            is_cramped,
            ..self
        }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.size.width < NARROW_PX
    }

    /// The middle of a row's card.
    pub(super) fn middle(&self, row: usize) -> f64 {
        let is_below_lane = self.receiver.is_some_and(|receiver| receiver <= row);
        self.top + self.pitch * (row as f64 + 0.5) + if is_below_lane { self.lane } else { 0.0 }
    }

    pub(super) fn card(&self) -> f64 {
        self.pitch * CARD_SHARE
    }

    /// The height of an entry.
    pub(super) fn cell(&self) -> f64 {
        (self.pitch * CELL_SHARE)
            .min(self.font * 2.6)
            .max(self.least * 1.15)
            .min(self.card())
    }

    /// How far the entries stand above the middle of their card, which leaves room for the leader's marks below them.
    pub(super) fn raised(&self) -> f64 {
        (self.card() - self.cell()) * 0.28
    }

    /// The middle of the lower line of the header, or of the upper one.
    pub(super) fn header_line(&self, is_upper: bool) -> f64 {
        self.top - self.small * if is_upper { 1.95 } else { 0.8 }
    }
}
