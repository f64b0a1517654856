//! Searches backwards, from the table to empty logs.
//!
//! The search keeps for each node the set of logs from which it can still end as the table says. So it only chooses
//! who leads and who votes in a term, and what is replicated follows from the sets.

use std::collections::BTreeMap;

use super::tree::{Set, Tree, members, up_to};
use crate::rank::{before, majority};
use crate::state::State;

/// Something that a history must or may contain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    /// The table names this vote.
    Vote { voter: usize, candidate: usize },
    /// The term has a leader, which ends with this log if it is known.
    Leader { tip: Option<usize> },
    /// The term may have a leader that appends nothing.
    Gap,
    /// At the end of the term, a majority has this log.
    Commit { log: usize },
}

/// A term with a leader in a history that was found.
pub(super) struct Election {
    pub term: u64,
    pub leader: usize,
    pub tip: usize,
    /// The logs that each node may have at the end of the term.
    pub allowed: Vec<Set>,
}

pub(super) struct Search<'a> {
    state: &'a State<'a>,
    tree: &'a Tree<'a>,
    /// The events with their terms, earliest first.
    events: &'a [(u64, Event)],
    /// A number for each node, which is equal for nodes that the settings do not tell apart.
    kinds: Vec<usize>,
    /// For each position from which the search has failed, the largest allowance of leaders in gaps with which it was tried.
    failed: BTreeMap<(usize, Vec<(usize, Set)>), usize>,
    /// How many more steps the search may take.
    pub budget: usize,
    /// The elections that have been found, earliest first.
    pub elections: Vec<Election>,
}

impl<'a> Search<'a> {
    pub(super) fn new(
        state: &'a State<'a>,
        tree: &'a Tree<'a>,
        events: &'a [(u64, Event)],
        budget: usize,
    ) -> Self {
        let is_named = |row: usize| {
            let mut rows = state.rows();
            state.vote(row).is_some()
                || state.terms[row] < state.highest
                || rows.any(|(_, it)| {
                    it.vote
                        .flatten()
                        .is_some_and(|chosen| chosen.index() == row)
                })
        };
        Self {
            state,
            tree,
            events,
            kinds: (0..state.size())
                .map(|row| if is_named(row) { row + 1 } else { 0 })
                .collect(),
            failed: BTreeMap::new(),
            budget,
            elections: Vec::new(),
        }
    }

    fn spend(&mut self) -> bool {
        self.budget = self.budget.saturating_sub(1);
        self.budget > 0
    }

    /// Whether the first `count` events, with at most `spare` leaders in gaps, can give each node a log of its set.
    pub(super) fn reaches(&mut self, count: usize, sets: &[Set], spare: usize) -> bool {
        let Some(&(term, event)) = self.events[..count].last() else {
            return sets.iter().all(|set| set & 1 != 0);
        };
        if event == Event::Gap && spare == 0 {
            return self.reaches(count - 1, sets, 0);
        }
        let mut key = (
            count,
            self.kinds
                .iter()
                .copied()
                .zip(sets.iter().copied())
                .collect::<Vec<_>>(),
        );
        key.1.sort();
        if !self.spend() || self.failed.get(&key).is_some_and(|&tried| tried >= spare) {
            return false;
        }
        let rest = count - 1;
        let is_found = match event {
            Event::Vote { voter, candidate } => members(sets[candidate]).any(|log| {
                let mut narrowed = sets.to_vec();
                narrowed[candidate] = 1 << log;
                narrowed[voter] &= up_to(log);
                narrowed[voter] != 0 && self.reaches(rest, &narrowed, spare)
            }),
            Event::Leader { tip: Some(tip) } => self.elects(rest, sets, tip, spare),
            Event::Leader { tip: None } => self.elects_any(rest, sets, spare),
            Event::Gap => self.reaches(rest, sets, spare) || self.elects_any(rest, sets, spare - 1),
            Event::Commit { log } => {
                let rows: Vec<usize> = (0..sets.len())
                    .filter(|&row| self.state.has_reached(row, term))
                    .collect();
                self.narrows(
                    rest,
                    sets.to_vec(),
                    &rows,
                    (majority(sets.len()), self.tree.extensions[log]),
                    spare,
                )
            }
        };
        if !is_found && self.budget > 0 {
            self.failed.insert(key, spare);
        }
        is_found
    }

    fn elects_any(&mut self, at: usize, sets: &[Set], spare: usize) -> bool {
        let held = sets.iter().fold(0, |all, set| all | set);
        members(held).any(|tip| self.elects(at, sets, tip, spare))
    }

    /// Tries each leader for the term of the event `at` whose log ends as `tip`.
    fn elects(&mut self, at: usize, sets: &[Set], tip: usize, spare: usize) -> bool {
        let state = self.state;
        let tree = self.tree;
        let (term, event) = self.events[at];
        let base = tree.number(before(tree.logs[tip], term));
        let older = tree.older_than(term);
        let source = |(row, &set): (usize, &Set)| {
            older
                & if state.has_reached(row, term) {
                    tree.sources(set, tip)
                } else {
                    set
                }
        };
        let earlier: Vec<Set> = sets.iter().enumerate().map(source).collect();
        if event == Event::Gap && earlier == sets {
            return false;
        }
        let named = state.leader_of(term);
        let mut leaders: Vec<usize> = (0..sets.len())
            .filter(|&row| {
                sets[row] >> tip & 1 != 0
                    && named.is_none_or(|it| it == row)
                    && state.may_vote(row, term, row)
            })
            .collect();
        // Nodes with the fewest possible logs come first: the story is plainest if the leader keeps what it wrote, and a history is
        // found soonest if the leader is a node that could play few other parts.
        leaders.sort_by_key(|&row| (sets[row].count_ones(), sets[row], self.kinds[row]));
        leaders.dedup_by_key(|row| (sets[*row], self.kinds[*row]));
        let leader = leaders.into_iter().find(|&leader| {
            let mut narrowed = earlier.clone();
            narrowed[leader] = 1 << base;
            let voters: Vec<usize> = (0..sets.len())
                .filter(|&row| row != leader && state.may_vote(row, term, leader))
                .collect();
            !narrowed.contains(&0)
                && self.narrows(
                    at,
                    narrowed,
                    &voters,
                    (majority(sets.len()) - 1, up_to(base)),
                    spare,
                )
        });
        self.elections.extend(leader.map(|leader| Election {
            term,
            leader,
            tip,
            allowed: sets.to_vec(),
        }));
        leader.is_some()
    }

    /// Tries each way in which `needed` of the `rows` have a log in `wanted`, and goes on with the first `count` events.
    fn narrows(
        &mut self,
        count: usize,
        mut sets: Vec<Set>,
        rows: &[usize],
        (needed, wanted): (usize, Set),
        spare: usize,
    ) -> bool {
        let free = rows.iter().filter(|&&row| sets[row] & !wanted == 0).count();
        let mut open: Vec<usize> = rows
            .iter()
            .copied()
            .filter(|&row| sets[row] & wanted != 0 && sets[row] & !wanted != 0)
            .collect();
        open.sort_by_key(|&row| {
            (
                sets[row] & 1 == 0,
                (sets[row] & !wanted).count_ones(),
                sets[row],
                self.kinds[row],
            )
        });
        self.spend()
            && self.picks(
                count,
                &mut sets,
                &open,
                (needed.saturating_sub(free), wanted),
                spare,
            )
    }

    fn picks(
        &mut self,
        count: usize,
        sets: &mut [Set],
        open: &[usize],
        (needed, wanted): (usize, Set),
        spare: usize,
    ) -> bool {
        if needed == 0 {
            return self.reaches(count, sets, spare);
        }
        let mut previous = None;
        for (at, &row) in open
            .iter()
            .enumerate()
            .take((open.len() + 1).saturating_sub(needed))
        {
            let whole = sets[row];
            if self.budget > 0
                && previous.replace((whole, self.kinds[row])) != Some((whole, self.kinds[row]))
            {
                sets[row] &= wanted;
                if self.picks(count, sets, &open[at + 1..], (needed - 1, wanted), spare) {
                    return true;
                }
                sets[row] = whole;
            }
        }
        false
    }
}
