//! How much of an answer fits between the nodes and their logs, and in which letters. The layout stays as it is, so that nothing jumps.

use glassraft_reasons::Answer;

use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::text_width::halves;
use crate::ui::cluster::views::wrapped_text::{LEADING, widest, wrap};
use crate::{texts, words};

use super::layout::Layout;

/// The part of its width to which a line may be condensed.
const MIN_CONDENSED_SHARE: f64 = 0.72;

/// The part of its width to which a line is condensed if that saves another line.
const TIGHT_SHARE: f64 = 0.8;

/// The largest size of a sign that stands alone, as a multiple of the smallest letters.
const MAX_SIGN_EM: f64 = 1.7;

const FONT_STEP_PX: f64 = 0.5;

/// What the columns show of an answer. A list beside the picture has the reasons for which they have only signs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Detail {
    Everything,
    OnlyLabels,
    /// Only a tick or a cross for each reason.
    OnlySigns,
}

/// The detail and the font size that all columns share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Fit {
    pub(super) detail: Detail,
    pub(super) font: f64,
    /// Whether lines are condensed rather than broken.
    is_tight: bool,
}

/// The texts below one node.
#[derive(Default)]
pub(super) struct Lines {
    pub(super) label: Vec<String>,
    pub(super) note: Vec<String>,
}

impl Fit {
    /// The most detail that can be read in every column, in the largest letters.
    pub(super) fn of(answer: &Answer, layout: &Layout) -> Self {
        let measures = &layout.measures;
        let smaller = |font: &f64| {
            (*font > measures.least).then(|| (font - FONT_STEP_PX).max(measures.least))
        };
        let mut choices = [Detail::Everything, Detail::OnlyLabels]
            .into_iter()
            .flat_map(|detail| {
                let fonts = std::iter::successors(Some(measures.log), smaller);
                let tight = Self {
                    detail,
                    font: measures.least,
                    is_tight: true,
                };
                fonts
                    .map(move |font| Self {
                        detail,
                        font,
                        is_tight: false,
                    })
                    .chain([tight])
            });
        let fits_everywhere = |fit: &Self| {
            (0..layout.columns.len()).all(|node| {
                let room = layout.meter_area(node);
                room.is_none_or(|area| fit.has_room(&fit.lines(answer, node, area), area))
            })
        };
        let height = layout.meter_area(0).map_or(0.0, |room| room.height);
        choices.find(fits_everywhere).unwrap_or(Self {
            detail: Detail::OnlySigns,
            font: (height / LEADING).clamp(measures.least, MAX_SIGN_EM * measures.least),
            is_tight: false,
        })
    }

    /// The texts below the node with this index.
    pub(super) fn lines(self, answer: &Answer, node: usize, room: Area) -> Lines {
        let share = if self.is_tight { TIGHT_SHARE } else { 1.0 };
        let width_em = room.width / self.font / share;
        let mut lines = Lines::default();
        let Some(reason) = answer.nodes.iter().find(|own| own.node.index() == node) else {
            return lines;
        };
        lines.label = match self.detail {
            Detail::OnlySigns => wrap(words::why::sign(reason), width_em),
            _ => balanced(
                words::why::sign(reason),
                &texts::told(&reason.label()),
                width_em,
            ),
        };
        if let Some(note) = reason.note()
            && self.detail == Detail::Everything
        {
            lines.note = balanced("", &texts::told(&note), width_em);
        }
        lines
    }

    fn has_room(self, lines: &Lines, room: Area) -> bool {
        let height_em = (lines.label.len() + lines.note.len()) as f64 * LEADING;
        let width_em = widest(&lines.label).max(widest(&lines.note)) * MIN_CONDENSED_SHARE;
        height_em == 0.0
            || height_em * self.font <= room.height && width_em * self.font <= room.width
    }
}

/// The lines of a text after its sign, which never stands alone. Two lines share the words evenly, so that the second is not a
/// single digit.
fn balanced(sign: &str, text: &str, width_em: f64) -> Vec<String> {
    let signed = |part: &str| format!("{sign}\u{a0}{part}").trim_start().to_owned();
    let lines = wrap(&signed(text), width_em);
    match halves(text).map(|[first, second]| [signed(first), second.to_owned()]) {
        Some(even) if lines.len() == 2 && widest(&even) <= width_em => even.into(),
        _ => lines,
    }
}
