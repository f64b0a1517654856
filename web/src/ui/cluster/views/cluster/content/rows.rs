//! The rows of the logs with their heights. An index has the same row in every log.
//!
//! The entry that the caption or a lesson is about, the newest entry and the start of each conflict are never folded. If they
//! need more rows than the view has, all rows become lower, then the folds between them become thin bands, and finally the
//! nodes and catalogs make way.

use std::ops::RangeInclusive;

use glassraft_lessons::visible_data::{Folding, NamedEntries, conflicts, newest_index, of_users};
use glassraft_run::Frame;

use super::super::measures::{LETTERS_IN_ROW, Measures};

/// The lowest row that has a text, and the lowest band, in the smallest letters.
const LOWEST_EM: f64 = 1.2;
const BAND_EM: f64 = 0.35;

/// The largest gap between the boxes of two rows.
const MAX_GAP_PX: f64 = 6.0;
/// Sums of heights are compared with this tolerance.
const ROUNDING_PX: f64 = 0.01;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct LogRow {
    pub(in crate::ui::cluster::views) indexes: RangeInclusive<u64>,
    /// The distance from the top of the log, and the height including the gap to the next row.
    pub(in crate::ui::cluster::views) y: f64,
    pub(in crate::ui::cluster::views) height: f64,
    /// The font size of the row; `None` for a band.
    pub(in crate::ui::cluster::views) font: Option<f64>,
}

impl LogRow {
    /// This row together with all above it.
    pub(in crate::ui::cluster::views) fn up_to_top(&self) -> Self {
        Self {
            indexes: 1..=*self.indexes.end(),
            y: 0.0,
            height: self.y + self.height,
            font: self.font,
        }
    }

    /// The top and the height of the row's boxes, which leave a gap to those of the next row.
    pub(in crate::ui::cluster::views) fn boxes(&self) -> (f64, f64) {
        let gap = (self.height * 0.12).clamp(1.5, MAX_GAP_PX);
        (self.y + gap / 2.0, (self.height - gap).max(0.0))
    }
}

/// The indexes that ask for rows of their own, the most important first.
pub(super) struct WantedRows<'a> {
    frame: &'a Frame,
    kept: Vec<u64>,
    /// The indexes that are unfolded only if there is room.
    wished: Vec<u64>,
}

impl<'a> WantedRows<'a> {
    pub(super) fn new(frame: &'a Frame, subject: Option<u64>, named: &NamedEntries) -> Self {
        let mut kept = Vec::from_iter(subject);
        kept.extend(named.essential());
        kept.extend(conflicts(frame));
        kept.push(newest_index(frame));
        let wished = [&named.indexes[..], &of_users(frame)].concat();
        Self {
            frame,
            kept,
            wished,
        }
    }

    /// The height that the logs need if their letters have this size.
    pub(super) fn least_height(&self, font: f64) -> f64 {
        self.height_em(&self.kept) * font
    }

    fn height_em(&self, kept: &[u64]) -> f64 {
        let rows = Folding::around(self.frame, kept).rows();
        rows.iter()
            .map(|row| {
                if kept.contains(row.start()) {
                    LOWEST_EM
                } else {
                    BAND_EM
                }
            })
            .sum()
    }

    /// The rows that fill the height of a log, including the unused ones.
    pub(super) fn rows(mut self, measures: &Measures) -> Vec<LogRow> {
        let Measures {
            log_height, least, ..
        } = *measures;
        let fits = |height: f64| height <= log_height + ROUNDING_PX;
        // This happens only in a picture that is too low even with the smallest nodes.
        while !self.kept.is_empty() && !fits(self.least_height(least)) {
            self.kept.pop();
        }
        let mut folding = Folding::around(self.frame, &self.kept);
        folding.fill(self.frame, &self.wished, measures.log_rows);
        let mut all = folding.rows();
        let unused = (newest_index(self.frame) + 1..).map(|index| index..=index);
        all.extend(unused.take(measures.log_rows.saturating_sub(all.len())));
        let has_bands = !fits(all.len() as f64 * LOWEST_EM * least);
        let is_band = |row: &RangeInclusive<u64>| has_bands && !self.kept.contains(row.start());
        let bands = all.iter().filter(|row| is_band(row)).count();
        let pitch =
            (log_height - bands as f64 * BAND_EM * least) / (all.len() - bands).max(1) as f64;
        let mut bottom = 0.0;
        let placed = all.into_iter().map(|indexes| {
            let font =
                (!is_band(&indexes)).then(|| (pitch * LETTERS_IN_ROW).clamp(least, measures.log));
            let y = bottom;
            let height = font.map_or(BAND_EM * least, |_| pitch);
            bottom += height;
            LogRow {
                indexes,
                y,
                height,
                font,
            }
        });
        placed.collect()
    }
}
