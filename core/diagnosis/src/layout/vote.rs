//! Finds the saved values that may be votedFor.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::evidence::{Act, is_nearly_all, saves};
use crate::entries::Term;
use crate::saved_state::{OTHER_VALUES, Told, VotePlace};
use crate::trace::{Test, What};

/// The values of one place.
#[derive(Default)]
struct Column {
    /// Each test, node and term with the values that were saved in it.
    held: BTreeSet<(usize, usize, Term, i64)>,
    values: BTreeSet<i64>,
    /// The values from before a test's first apply, which cannot describe a snapshot.
    early: BTreeSet<i64>,
    /// The test, the term and the new value of each change.
    changes: BTreeSet<(usize, Term, i64)>,
    has_gaps: bool,
}

/// How well a place explains the votes.
#[derive(Clone, Copy)]
struct Fit {
    place: usize,
    offset: i64,
    /// How many votes the place held when they were announced, and at any time in their terms.
    timely: usize,
    ever: usize,
    /// Whether the value alternates between −1 and nodes, as only the number of a node does.
    names_nodes: bool,
}

/// The votes and the saves of a trace, given the place of the term.
pub(super) struct Votes<'a> {
    tests: &'a [Test],
    of_term: usize,
    /// Each announced vote with its candidate.
    votes: Vec<(&'a Act<'a>, i64)>,
    columns: BTreeMap<usize, Column>,
}

impl Column {
    fn of(tests: &[Test], of_term: usize, place: usize) -> Self {
        let mut column = Self::default();
        for (number, test) in tests.iter().enumerate() {
            let before_apply = test
                .events
                .iter()
                .take_while(|event| !matches!(event.what, What::Apply { .. }));
            let early = before_apply
                .filter(|event| matches!(event.what, What::Save { .. }))
                .count();
            let mut latest = vec![None; test.nodes];
            for (position, (node, save)) in saves(test).enumerate() {
                let Some((term, value)) = save.number(of_term).zip(save.number(place)) else {
                    column.has_gaps |= save.number(of_term).is_some();
                    continue;
                };
                column.held.insert((number, node, term, value));
                column.values.insert(value);
                if position < early {
                    column.early.insert(value);
                }
                if latest[node].replace(value) != Some(value) {
                    column.changes.insert((number, term, value));
                }
            }
        }
        column
    }
}

impl<'a> Votes<'a> {
    pub(super) fn new(
        tests: &'a [Test],
        acts: &'a [Act<'a>],
        places: usize,
        of_term: usize,
    ) -> Self {
        let others = (0..places).filter(|place| *place != of_term);
        Self {
            tests,
            of_term,
            votes: acts
                .iter()
                .filter_map(|act| Some((act, i64::try_from(act.vote?).ok()?)))
                .collect(),
            columns: others
                .map(|place| (place, Column::of(tests, of_term, place)))
                .collect(),
        }
    }

    /// Every way to read votedFor that fits, beginning with the likeliest.
    pub(super) fn places(&self, told: Told) -> Vec<VotePlace> {
        let all = self
            .columns
            .keys()
            .flat_map(|place| [0, 1].map(|offset| self.fit(*place, offset)));
        let mut fits: Vec<_> = all
            .filter(|fit| match told {
                Told::Nothing => self.is_plausible(fit),
                Told::Absent => false,
                Told::At(place) => {
                    fit.place == place && self.columns[&place].values.last() < Some(&OTHER_VALUES)
                }
            })
            .collect();
        fits.sort_by_key(|fit| {
            (
                Reverse((fit.timely, fit.ever, fit.names_nodes)),
                self.columns[&fit.place].values.len(),
                fit.offset,
            )
        });
        let Some(&best) = fits.first() else {
            let is_open =
                told != Told::Nothing || self.votes.is_empty() || self.may_hide_vote(None);
            return vec![if is_open {
                VotePlace::Unknown
            } else {
                VotePlace::Nowhere
            }];
        };
        // A value that merely stays at the only candidate's number is no rival of one that follows the votes.
        fits.retain(|fit| {
            is_nearly_all(fit.ever, best.ever) && (fit.names_nodes || !best.names_nodes)
        });
        let mut places: Vec<_> = fits
            .iter()
            .map(|&Fit { place, offset, .. }| VotePlace::At { place, offset })
            .collect();
        if told != Told::Nothing {
            places.truncate(1);
        } else if !(best.names_nodes && is_nearly_all(best.timely, self.votes.len()))
            && (self.may_hide_vote(Some(best)) || self.fit(best.place, 0).timely > best.timely)
        {
            places.push(VotePlace::Unknown);
        }
        places
    }

    /// The candidate, the term and the saved value of each vote that was announced after a save in its term.
    fn announced(&self, place: usize) -> impl Iterator<Item = (i64, Term, i64)> {
        self.votes.iter().filter_map(move |(act, vote)| {
            let save = act
                .save
                .filter(|of| of.number(self.of_term) == Some(act.term))?;
            Some((*vote, act.term, save.number(place)?))
        })
    }

    fn fit(&self, place: usize, offset: i64) -> Fit {
        let column = &self.columns[&place];
        let is_held = |(act, vote): &&(&Act<'_>, i64)| {
            column
                .held
                .contains(&(act.test, act.node, act.term, vote + offset))
        };
        let candidates: BTreeSet<_> = self
            .votes
            .iter()
            .filter(is_held)
            .map(|(_, vote)| vote)
            .collect();
        Fit {
            place,
            offset,
            timely: self
                .announced(place)
                .filter(|(vote, _, value)| vote + offset == *value)
                .count(),
            ever: self.votes.iter().filter(is_held).count(),
            names_nodes: offset == 0
                && column.values.contains(&-1)
                && (column.early.len() > 1 || candidates.len() > 1),
        }
    }

    fn is_plausible(&self, fit: &Fit) -> bool {
        let column = &self.columns[&fit.place];
        let all = self.votes.len();
        let nodes = self
            .tests
            .iter()
            .map(|test| test.nodes as i64)
            .max()
            .unwrap_or(0);
        let is_node = |value: i64| (0..nodes).contains(&(value - fit.offset));
        // One value that names no node may mean "nobody".
        if fit.ever == 0
            || column
                .values
                .iter()
                .filter(|value| !is_node(**value))
                .count()
                > 1
        {
            return false;
        }
        if column.values.len() == 1 {
            // A constant that fits the first election is not refuted by the few wrong votes that a faulty lab adds.
            let fits_first = self
                .announced(fit.place)
                .next()
                .is_some_and(|(vote, _, value)| vote == value);
            return fit.ever == all || fits_first && (all - fit.ever) as i64 <= nodes;
        }
        // A lab may save few of its votes, but then each node that it does save has stood in that term.
        let names_candidates = || {
            let stood: BTreeSet<_> = self
                .votes
                .iter()
                .map(|(act, vote)| (act.test, act.term, *vote))
                .collect();
            let named = column.changes.iter().filter(|(.., value)| is_node(*value));
            is_nearly_all(
                named
                    .clone()
                    .filter(|change| stood.contains(change))
                    .count(),
                named.count(),
            )
        };
        fit.ever * 3 > all * 2
            || fit.ever * 3 > all && column.values.contains(&-1)
            || fit.names_nodes && names_candidates()
    }

    /// Whether a value other than the best may hold the vote in another form, such as a name, a flag or a map.
    fn may_hide_vote(&self, best: Option<Fit>) -> bool {
        let all = self.tests.iter().flat_map(|test| &test.saves);
        let lists = all.flat_map(|save| save.lists.iter().enumerate());
        let used: BTreeSet<_> = lists
            .filter(|(_, list)| list.as_ref().is_some_and(|of| !of.add.is_empty()))
            .map(|(place, _)| place)
            .collect();
        let is_log = |place: &usize| {
            self.tests
                .iter()
                .any(|test| test.layout.log == Some(*place))
        };
        let has_rival = best.is_some_and(|fit| fit.names_nodes);
        let may_encode = |(&place, column): (&usize, &Column)| {
            let mut codes = BTreeMap::new();
            let mut count = 0;
            let mut by_candidate = 0;
            let mut by_term = 0;
            for (vote, term, value) in self.announced(place) {
                let code = *codes.entry(vote).or_insert(value);
                count += 1;
                by_candidate += usize::from(value == code && (value > 0 || value == vote));
                by_term += usize::from(value == term);
            }
            let differs = column.early.len() > 1 || codes.values().min() != codes.values().max();
            // A value that is the same for all votes may be a flag, or the name of the only candidate.
            let is_telling = match (
                column.values.last() >= Some(&OTHER_VALUES),
                codes.len() == 1,
            ) {
                (true, true) => true,
                (false, false) => differs,
                _ => differs || !has_rival,
            };
            // Later mistakes can disguise a value that began as votedFor.
            let began_well = self
                .announced(place)
                .next()
                .is_some_and(|(vote, _, value)| {
                    vote == value && (vote > 0 && column.values.len() > 1 || column.early.len() > 1)
                });
            (column.has_gaps || began_well) && !has_rival
                || count > 0 && is_telling && is_nearly_all(by_candidate.max(by_term), count)
        };
        let mut others = self
            .columns
            .iter()
            .filter(|(place, _)| best.is_none_or(|fit| fit.place != **place));
        !has_rival && !used.iter().all(is_log) || others.any(may_encode)
    }
}
