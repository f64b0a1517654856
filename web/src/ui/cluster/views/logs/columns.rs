//! Which indexes get a column, which columns show their values, and what is folded. Widths are in em.

use std::collections::{BTreeMap, BTreeSet};

use super::super::text_width::text_em;

/// The space between two cells.
pub(super) const GAP_EM: f64 = 0.24;

/// The width of a column that shows only terms, when room is short and when it is not. Both include the gap.
const TIGHT_EM: f64 = 1.35;
const ROOMY_EM: f64 = 2.5;

/// The least width of a column with values, which is that of a usual entry.
const VALUES_EM: f64 = 6.2;

/// What such a column needs beyond a tight one: the `t` before the term, and some space after the value.
const MARK_EM: f64 = 0.6;

const FOLD_EM: f64 = 1.35;

/// How many of the newest indexes are offered the room that is left, with terms alone and with values.
const MAX_FILLED: usize = 48;
const MAX_WITH_VALUES: usize = 14;

/// The indexes that deserve a column. Each list begins with its most important one.
#[derive(Debug, Default)]
pub(super) struct Wishes {
    /// The indexes that must show their values.
    pub(super) named: Vec<u64>,
    /// The indexes that must have a column.
    pub(super) essential: Vec<u64>,
    /// The indexes that show their values if there is room.
    pub(super) labelled: Vec<u64>,
    /// The indexes that get a column if there is room.
    pub(super) useful: Vec<u64>,
    /// The indexes at which the logs differ, unless those are too many to show.
    pub(super) differing: Vec<u64>,
    /// The first and the last index at which some log has an entry.
    pub(super) oldest: u64,
    pub(super) last: u64,
}

/// One index, or a fold of several.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub(super) first: u64,
    pub(super) last: u64,
    /// The left edge of the column. Like the width, it includes half a gap on each side.
    pub(super) left_em: f64,
    pub(super) width_em: f64,
    /// Whether the column's cells show their values.
    pub(super) is_labelled: bool,
}

impl Column {
    pub(super) fn is_fold(&self) -> bool {
        self.first < self.last
    }

    pub(super) fn has(&self, index: u64) -> bool {
        (self.first..=self.last).contains(&index)
    }
}

/// The indexes with a column, each with its width if it shows values.
#[derive(Clone)]
struct Kept(BTreeMap<u64, Option<f64>>);

/// Makes the columns for some wishes.
pub(super) struct Planner<'a> {
    wishes: &'a Wishes,
    /// The width of the widest cell at an index with its value; `None` if no cell there has one.
    label_em: &'a dyn Fn(u64, usize) -> Option<f64>,
    /// The longest key that a cell shows, which `label_em` gets after the index.
    key_chars: usize,
    /// The narrowest column in which every term can be read.
    tight_em: f64,
}

impl<'a> Planner<'a> {
    pub(super) fn new(
        wishes: &'a Wishes,
        highest_term: u64,
        label_em: &'a dyn Fn(u64, usize) -> Option<f64>,
        key_chars: usize,
    ) -> Self {
        let term_em = text_em(&highest_term.to_string()) * 1.13 + 0.6;
        Self {
            wishes,
            label_em,
            key_chars,
            tight_em: TIGHT_EM.max(term_em),
        }
    }

    /// The width that the essential columns need, and the width with the useful ones.
    pub(super) fn needed_em(&self) -> (f64, f64) {
        let mut kept = self.first_column();
        self.add_essential(&mut kept, f64::MAX);
        let essential = kept.width_em(self.tight_em);
        self.add_useful(&mut kept, f64::MAX);
        (essential, kept.width_em(self.tight_em))
    }

    /// Columns of one width that all show their values; `None` if those that matter do not fit then. With `keeps_all`, all
    /// useful ones matter.
    pub(super) fn with_values(&self, room_em: f64, keeps_all: bool) -> Option<Vec<Column>> {
        let Wishes {
            named,
            essential,
            labelled,
            useful,
            differing,
            oldest,
            last,
        } = self.wishes;
        let newest = Vec::from_iter((*oldest..=*last).rev().take(MAX_WITH_VALUES));
        let all = || {
            [named, essential, differing, labelled, useful, &newest]
                .into_iter()
                .flatten()
        };
        let labels = BTreeSet::from_iter(all())
            .into_iter()
            .filter_map(|index| (self.label_em)(*index, self.key_chars));
        let width_em = (labels.reduce(f64::max)? + MARK_EM).max(VALUES_EM);
        // The column after the last entry stays empty, so it takes only what is left.
        let widths = (
            width_em,
            room_em + width_em - self.tight_em.max(index_em(last + 1)),
        );
        let mut kept = self.first_column();
        let whole: &[u64] = if keeps_all { useful } else { &[] };
        let mut needed = [named, essential, differing, whole].into_iter().flatten();
        if !needed.all(|index| kept.try_add(*index, None, widths)) {
            return None;
        }
        for index in all() {
            kept.try_add(*index, None, widths);
        }
        let mut columns = kept.columns(width_em);
        for column in &mut columns {
            column.is_labelled = !column.is_fold();
            column.width_em = column.width_em.min(room_em - column.left_em);
        }
        Some(columns)
    }

    /// The columns from index 1 to the one after the last entry, where a nextIndex can point. They show only terms, as in the paper's
    /// Figure 7, except for the values that are wished for.
    pub(super) fn columns(&self, room_em: f64) -> Vec<Column> {
        let mut kept = self.first_column();
        self.add_essential(&mut kept, room_em);
        self.add_useful(&mut kept, room_em);
        let roomy_em = ROOMY_EM
            .max(self.tight_em)
            .max(index_em(self.wishes.last + 1));
        for index in (self.wishes.oldest..=self.wishes.last)
            .rev()
            .take(MAX_FILLED)
        {
            if !kept.try_add(index, None, (roomy_em, room_em)) {
                break;
            }
        }
        let tight = kept.width_em(self.tight_em);
        let roomy = kept.width_em(roomy_em);
        let stretch = ((room_em - tight) / (roomy - tight).max(0.01)).clamp(0.0, 1.0);
        kept.columns(self.tight_em + (roomy_em - self.tight_em) * stretch)
    }

    fn first_column(&self) -> Kept {
        Kept(BTreeMap::from([(self.wishes.last + 1, None)]))
    }

    fn add_essential(&self, kept: &mut Kept, room_em: f64) {
        self.add(kept, (&self.wishes.named, &self.wishes.essential), room_em);
    }

    fn add_useful(&self, kept: &mut Kept, room_em: f64) {
        self.add(kept, (&self.wishes.labelled, &self.wishes.useful), room_em);
    }

    fn add(&self, kept: &mut Kept, (labelled, plain): (&[u64], &[u64]), room_em: f64) {
        for index in labelled {
            kept.try_add(
                *index,
                (self.label_em)(*index, self.key_chars),
                (self.tight_em, room_em),
            );
        }
        for index in plain {
            kept.try_add(*index, None, (self.tight_em, room_em));
        }
    }
}

/// The width of the index above a column. At the smallest font size, the index is as large as the text in the cells.
fn index_em(index: u64) -> f64 {
    f64::from(index.max(1).ilog10() + 1) * text_em("0") + 0.4
}

impl Kept {
    /// Gives an index a column if all columns still fit into `room_em`. Returns whether it has done so.
    fn try_add(
        &mut self,
        index: u64,
        label_em: Option<f64>,
        (plain_em, room_em): (f64, f64),
    ) -> bool {
        let before = self.0.get(&index).copied();
        self.0.insert(index, label_em.or(before.flatten()));
        // The room can be the very sum of these widths, but for the rounding.
        let fits = self.width_em(plain_em) <= room_em + 0.01;
        match before {
            _ if fits => None,
            Some(label) => self.0.insert(index, label),
            None => self.0.remove(&index),
        };
        fits
    }

    fn width_em(&self, plain_em: f64) -> f64 {
        let columns = self.columns(plain_em);
        columns.last().map_or(0.0, |end| end.left_em + end.width_em)
    }

    fn columns(&self, plain_em: f64) -> Vec<Column> {
        let mut columns = Vec::with_capacity(2 * self.0.len());
        let mut next = 1;
        let mut left_em = 0.0;
        let mut push = |first: u64, last: u64, label_em: Option<f64>| {
            let usual_em = if first < last {
                FOLD_EM
            } else {
                plain_em.max(index_em(first))
            };
            let width_em = label_em.map_or(usual_em, |em| em.max(usual_em));
            columns.push(Column {
                first,
                last,
                left_em,
                width_em,
                is_labelled: label_em.is_some(),
            });
            left_em += width_em;
        };
        for (index, label_em) in &self.0 {
            // A single entry takes no more room than a fold, so it stays.
            if next < *index {
                push(next, index - 1, None);
            }
            push(*index, *index, *label_em);
            next = index + 1;
        }
        columns
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    fn wishes(last: u64) -> Wishes {
        Wishes {
            named: vec![3],
            essential: vec![last / 2, last],
            oldest: 1,
            last,
            ..Wishes::default()
        }
    }

    #[test]
    fn a_long_log_is_folded_around_what_matters() {
        let wishes = wishes(10_000);
        let columns = Planner::new(&wishes, 1, &|_, _| Some(5.0), 0).columns(30.0);
        let own = |index| {
            columns
                .iter()
                .find(|it| (it.first, it.last) == (index, index))
        };
        assert!(own(3).is_some_and(|column| column.is_labelled));
        assert!(own(5_000).is_some() && own(10_000).is_some());
        assert!(
            columns
                .windows(2)
                .all(|two| two[0].last + 1 == two[1].first)
        );
        assert!(columns.iter().map(|it| it.width_em).sum::<f64>() <= 30.01);
    }

    #[test]
    fn columns_with_values_have_one_width_or_give_way_to_terms() {
        let wishes = wishes(6);
        let label_em = |index, _| Some(if index == 2 { 7.0 } else { 4.0 });
        let planner = Planner::new(&wishes, 1, &label_em, 0);
        let columns = planner.with_values(55.0, false).expect("seven columns fit");
        assert!(
            columns
                .iter()
                .all(|it| it.is_labelled && (it.width_em - 7.0 - MARK_EM).abs() < 0.01)
        );
        assert_eq!(planner.with_values(14.0, false), None);
    }

    #[test]
    fn a_long_log_is_read_no_more_often_than_a_short_one() {
        let reads = |last: u64| {
            let wishes = wishes(last);
            let count = Cell::new(0);
            let label_em = |_, _| {
                count.set(count.get() + 1);
                Some(5.0)
            };
            Planner::new(&wishes, 1, &label_em, 0).columns(40.0);
            count.get()
        };
        assert!(reads(1_000_000) <= reads(50));
    }
}
