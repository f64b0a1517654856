//! Whether Raft can reach a table that violates no invariant.
//!
//! A node ignores a leader once it has seen a later term, so every run can be reordered into one round for each term.
//! The [`search`] for such rounds widens in tiers: only the terms that the table shows; leaders in the gaps between
//! them, which append nothing; such leaders after the highest term; and one entry that has vanished from all logs. If
//! it fails, the answer stays open: only [`consistency`] and [`plausibility`](crate::plausibility) say no, because they can name
//! the reason.
//!
//! A table with settings needs more than rounds, so [`plan`] searches the same tiers for it. Either way, a history counts
//! only once a [`cluster`] has played it and holds all that the table states.

mod cluster;
mod milestones;
mod narrate;
mod perform;
mod plan;
mod rounds_after_table;
mod search;
mod stage;
mod term_plan;
mod tree;

use std::collections::BTreeSet;

use self::cluster::Cluster;
use self::plan::Planner;
pub(crate) use self::rounds_after_table::sequel;
use self::search::{Election, Event, Search};
use self::term_plan::{Demand, Plan};
use self::tree::{Set, Tree, members};
use crate::consistency;
use crate::example::{Example, Move, Round};
use crate::history_step::Passage;
use crate::rank::{before, length, rank, shared};
use crate::row::Row;
use crate::state::{Rules, State};
use crate::table::{MAX_ENTRIES, MAX_TERM, Table};
use crate::violation::Violation;

/// The most terms that are tried between two that the table shows, and after the highest.
const MAX_GAP: usize = 4;

/// How many leaders a history may have in terms that the table does not show. Fewer are tried first, so that the story is short.
const SPARE_LEADERS: [usize; 4] = [1, 2, 4, 8];

/// How many steps of the planner count as one of the search for logs, which decides a whole term in a step.
const CHOICES_PER_STEP: usize = 8;

/// How long the search for a history may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// Short enough to run at each keystroke.
    Quick,
    /// Up to a few seconds.
    Thorough,
}

impl Effort {
    /// The steps for each tier.
    fn budget(self) -> usize {
        match self {
            Self::Quick => 5_000,
            Self::Thorough => 500_000,
        }
    }
}

/// Whether Raft can reach a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Possibility {
    /// Raft can reach the table, for example in this way.
    Yes(History),
    /// Raft certainly cannot reach the table.
    No(Violation),
    /// The table violates no invariant, but no history was found.
    Undecided {
        /// Whether the search was cut short, so that more effort may find one.
        is_out_of_budget: bool,
    },
}

/// A way from empty logs to a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    example: Example,
    unshown_terms: Vec<u64>,
}

impl History {
    /// The story. If the table has unknown logs, its end shows what they may be.
    #[must_use]
    pub fn example(&self) -> &Example {
        &self.example
    }

    /// The terms in which the story has a leader, although the table shows neither it nor an entry of it.
    #[must_use]
    pub fn unshown_terms(&self) -> &[u64] {
        &self.unshown_terms
    }
}

/// The logs of a table with the unknown ones filled in: from a history, or else with the most up-to-date log.
pub(crate) fn completion(
    state: &State<'_>,
    history: Option<&History>,
) -> Result<Vec<Vec<u64>>, Violation> {
    if let Some(logs) = state.complete() {
        return Ok(logs);
    }
    let hidden = state.table.hidden_entries();
    let best = state
        .logs
        .iter()
        .flatten()
        .max_by_key(|log| rank(log))
        .unwrap_or(&hidden);
    let guess = |(log, &term): (&Option<Vec<u64>>, &u64)| {
        log.clone()
            .unwrap_or_else(|| before(best, term + 1).to_vec())
    };
    let logs: Vec<Vec<u64>> = match history.and_then(|it| it.example.rounds().last()) {
        Some(round) => round.logs_after().to_vec(),
        None => state.logs.iter().zip(&state.terms).map(guess).collect(),
    };
    consistency::check(&State {
        logs: logs.iter().cloned().map(Some).collect(),
        ..state.clone()
    })?;
    Ok(logs)
}

/// What one search may use.
#[derive(Clone, Copy)]
struct Tier<'a> {
    gaps: &'a [u64],
    spare_leaders: &'a [usize],
    /// A log that ends with an entry which the table does not show.
    vanished: Option<&'a [u64]>,
}

struct Finder<'a> {
    state: &'a State<'a>,
    shown: BTreeSet<u64>,
    /// The logs that the table shows, has committed, or hides before its first index.
    ends: Vec<&'a [u64]>,
    budget: usize,
}

/// Searches a history for a state that [`consistency`] has accepted. The answer is never a no.
pub(crate) fn find(state: &State<'_>, effort: Effort) -> Possibility {
    let table = state.table;
    if table.has_settings() || table.is_detailed() {
        let names_commits =
            table.is_detailed() || table.rows.iter().any(|row| row.commit.is_some());
        return widen(state, effort, |tier, finder| {
            let (history_steps, rounds) = finder.plan(tier, Rules::Figure2, |tree, plans| {
                perform::perform(state, tree, plans)
            })?;
            Some(finder.history(
                rounds,
                narrate::narrate(Cluster::new(table), &history_steps, names_commits)?,
            ))
        });
    }
    let ends_in_table = |history: &History| {
        let mut cluster = Cluster::new(table);
        history
            .example
            .history_steps()
            .iter()
            .all(|history_step| cluster.play(history_step).is_some())
            && state.is_met_by(&cluster.nodes)
    };
    widen(state, effort, |tier, finder| {
        finder.rounds(tier).filter(ends_in_table)
    })
}

/// Searches for rounds that lead to the logs, and heeds the settings only roughly. These rounds fill in what a table leaves
/// open when a run starts from it, so an address opens the same run only as long as they stay the same.
pub(crate) fn outline(state: &State<'_>, effort: Effort) -> Possibility {
    if state.table.is_detailed() {
        return find(state, effort);
    }
    widen(state, effort, |tier, finder| finder.rounds(tier))
}

/// Tries one tier after another.
fn widen(
    state: &State<'_>,
    effort: Effort,
    attempt: impl Fn(Tier<'_>, &mut Finder<'_>) -> Option<History>,
) -> Possibility {
    let hidden = state.table.hidden_entries();
    let mut finder = Finder::new(state, &hidden);
    let Some(tree) = Tree::new(&finder.ends) else {
        return Possibility::Undecided {
            is_out_of_budget: false,
        };
    };
    let gaps = finder.gaps();
    let inner = &gaps[..gaps.partition_point(|&term| term <= state.highest)];
    let vanished: Vec<Vec<u64>> = (gaps.iter())
        .flat_map(|&term| members(tree.older_than(term)).map(move |log| (log, term)))
        .map(|(log, term)| [tree.logs[log], &[term]].concat())
        .collect();

    let plain = |terms, spare_leaders| Tier {
        gaps: terms,
        spare_leaders,
        vanished: None,
    };
    let with_entry = |spare_leaders| {
        vanished
            .iter()
            .map(|log| Tier {
                vanished: Some(log),
                ..plain(&gaps, spare_leaders)
            })
            .collect()
    };
    let tiers: [Vec<Tier<'_>>; 5] = [
        vec![plain(&[], &[0])],
        vec![plain(inner, &SPARE_LEADERS)],
        vec![plain(&gaps, &SPARE_LEADERS)],
        with_entry(&SPARE_LEADERS[..1]),
        with_entry(&SPARE_LEADERS[2..3]),
    ];
    let mut is_out_of_budget = false;
    for tier in tiers {
        finder.budget = effort.budget();
        let told = tier.into_iter().find_map(|each| attempt(each, &mut finder));
        if let Some(history) = told {
            // A commit index or a nextIndex may not fit the log that the history gives to an unknown row.
            return match completion(state, Some(&history)) {
                Ok(_) => Possibility::Yes(history),
                Err(_) => Possibility::Undecided { is_out_of_budget },
            };
        }
        is_out_of_budget |= finder.budget == 0;
    }
    Possibility::Undecided { is_out_of_budget }
}

/// Whether a history can be planned under some rules.
pub(crate) fn arises_under(state: &State<'_>, rules: Rules, effort: Effort) -> bool {
    let hidden = state.table.hidden_entries();
    let mut finder = Finder::new(state, &hidden);
    finder.budget = effort.budget();
    let tier = Tier {
        gaps: &finder.gaps(),
        spare_leaders: &SPARE_LEADERS,
        vanished: None,
    };
    state.complete().is_some() && finder.plan(tier, rules, |_, _| Some(())).is_some()
}

impl<'a> Finder<'a> {
    fn new(state: &'a State<'a>, hidden: &'a [u64]) -> Self {
        let mut ends: Vec<&[u64]> = state.logs.iter().flatten().map(Vec::as_slice).collect();
        ends.extend(state.committed().map(|(_, prefix)| prefix));
        ends.push(hidden);
        let led = state
            .rows()
            .filter(|(_, row)| row.leads)
            .map(|(at, _)| state.terms[at]);
        Self {
            state,
            shown: ends.iter().copied().flatten().copied().chain(led).collect(),
            ends,
            budget: 0,
        }
    }

    /// The terms that may have had a leader, although the table does not show them.
    fn gaps(&self) -> Vec<u64> {
        let last = if self.state.is_dated {
            self.state.highest
        } else {
            u64::MAX
        };
        let gap_after = |&term: &u64| {
            (term + 1..=last)
                .take_while(|it| !self.shown.contains(it))
                .take(MAX_GAP)
        };
        [0].iter().chain(&self.shown).flat_map(gap_after).collect()
    }

    /// Plans a history with all settings, until `finish` accepts one.
    fn plan<T>(
        &mut self,
        tier: Tier<'_>,
        rules: Rules,
        finish: impl Fn(&Tree<'_>, &[Plan]) -> Option<T>,
    ) -> Option<T> {
        let state = self.state;
        if self.budget == 0 {
            return None;
        }
        let mut ends = [&self.ends[..], tier.vanished.as_slice()].concat();
        let matched = state
            .table
            .rows
            .iter()
            .flat_map(|row| row.match_indexes.values().copied().map(length));
        let changed = state
            .table
            .changes
            .keys()
            .flat_map(|&(_, index)| [index - 1, index]);
        for index in (0..state.size())
            .map(|row| state.least_commit(row))
            .chain(matched)
            .chain(changed)
        {
            ends.extend(self.ends.iter().filter_map(|log| log.get(..index)));
        }
        let tree = Tree::new(&ends)?;
        let mut terms = [self.gaps(), state.terms.clone()].concat();
        terms.extend(&self.shown);
        terms.retain(|&term| term > 0);
        terms.sort();
        terms.dedup();
        let demand = |row| Demand {
            logs: self.final_logs(&tree, row),
            commit: state.least_commit(row),
            // A restart takes a follower's commit index back to its snapshot.
            is_least: state.least_commit(row) > 0
                && state.commit(row).is_none_or(|index| {
                    index == state.snapshot(row) && !state.table.rows[row].leads
                }),
            ..Demand::default()
        };
        let demands: Vec<Demand> = (0..state.size()).map(demand).collect();
        let budget = self.budget.saturating_sub(tree.logs.len()) * CHOICES_PER_STEP;
        let mut planner = Planner::new(state, &tree, &terms, rules, budget);
        let mut spares = tier.spare_leaders.iter();
        let found =
            spares.find_map(|&spare| planner.meet(&demands, spare, &|plans| finish(&tree, plans)));
        self.budget = planner.budget / CHOICES_PER_STEP;
        found
    }

    fn rounds(&mut self, tier: Tier<'_>) -> Option<History> {
        let state = self.state;
        if self.budget == 0 {
            return None;
        }
        let tree = Tree::new(&[&self.ends[..], tier.vanished.as_slice()].concat())?;
        // Building the tree takes about as long as a step for each of its logs.
        self.budget = self.budget.saturating_sub(tree.logs.len());
        let sets: Vec<Set> = (0..state.size())
            .map(|row| self.final_logs(&tree, row))
            .collect();
        let common = self.events(&tree, tier);
        for commit in self.commits(&tree) {
            let mut events = common.clone();
            events.extend(commit);
            events.sort();
            let mut search = Search::new(state, &tree, &events, self.budget);
            if tier
                .spare_leaders
                .iter()
                .any(|&spare| search.reaches(events.len(), &sets, spare))
            {
                return self.tell(&tree, &search.elections);
            }
            self.budget = search.budget;
        }
        None
    }

    /// The logs with which a node may end.
    fn final_logs(&self, tree: &Tree<'_>, row: usize) -> Set {
        if let Some(log) = &self.state.logs[row] {
            return 1 << tree.number(log);
        }
        let hidden = self
            .state
            .table
            .hidden()
            .max(self.state.table.last_snapshot().saturating_sub(1));
        let least = self.state.least_commit(row);
        let fits = |log: &[u64]| {
            (least..=hidden + MAX_ENTRIES).contains(&log.len()) && rank(log).0 <= MAX_TERM
        };
        let logs = members(tree.extensions[tree.number(&self.state.table.hidden_entries())]);
        logs.filter(|&log| fits(tree.logs[log]))
            .fold(0, |set, log| set | 1 << log)
    }

    fn events(&self, tree: &Tree<'_>, tier: Tier<'_>) -> Vec<(u64, Event)> {
        let state = self.state;
        let written = |term| tree.written_in(term);
        let leaders = self
            .shown
            .iter()
            .map(|&term| (term, Event::Leader { tip: written(term) }));
        let gaps = tier.gaps.iter().map(|&term| match written(term) {
            None => (term, Event::Gap),
            tip => (term, Event::Leader { tip }),
        });
        let votes = state.rows().filter_map(|(voter, row)| {
            let candidate = row.vote??.index();
            Some((state.terms[voter], Event::Vote { voter, candidate }))
        });
        leaders.chain(gaps).chain(votes).collect()
    }

    /// The ways in which the highest commit index can have come about: a leader replicated to a majority either that
    /// entry in the entry's own term, or a later entry of its term.
    fn commits(&self, tree: &Tree<'_>) -> Vec<Option<(u64, Event)>> {
        let Some((holder, prefix)) = self.state.committed() else {
            return vec![None];
        };
        let logs = members(tree.extensions[tree.number(prefix)]);
        let mut ways: Vec<_> = logs
            .map(|log| (rank(tree.logs[log]).0, Event::Commit { log }))
            .collect();
        ways.dedup_by_key(|(term, _)| *term);
        ways.retain(|&(term, _)| self.state.has_reached(holder, term));
        ways.into_iter().map(Some).collect()
    }

    /// Plays the elections forwards. A follower gets entries only if it must, or if they complete its log.
    fn tell(&self, tree: &Tree<'_>, elections: &[Election]) -> Option<History> {
        let state = self.state;
        let mut logs = vec![Vec::new(); state.size()];
        let mut rounds = Vec::new();
        for (at, election) in elections.iter().enumerate() {
            let &Election {
                term,
                leader,
                tip,
                ref allowed,
            } = election;
            let copy = |row: usize| {
                let own = tree.number(&logs[row]);
                let offered = allowed[row] & tree.prefixes[tip] & !tree.prefixes[own];
                let goal = state.logs[row].as_deref().unwrap_or_default();
                let best = members(offered)
                    .min_by_key(|&log| std::cmp::Reverse(shared(tree.logs[log], goal)))?;
                let completes = tree.logs[best] == goal
                    && elections[at..]
                        .iter()
                        .all(|it| it.allowed[row] >> best & 1 != 0);
                let is_due =
                    allowed[row] >> own & 1 == 0 || completes && state.has_reached(row, term);
                (row != leader && is_due).then(|| (row, tree.logs[best].len()))
            };
            let planned = Move {
                leader,
                appends: tree.logs[tip].len() - logs[leader].len(),
                copies: (0..state.size()).filter_map(copy).collect(),
            };
            let round = Round::play(&state.membership, &logs, term, &planned, |row| {
                state.may_vote(row, term, leader)
            })?;
            logs = round.logs_after().to_vec();
            rounds.push(round);
        }
        Some(self.history(rounds, Vec::new()))
    }

    fn history(&self, rounds: Vec<Round>, passages: Vec<Passage>) -> History {
        let start = Table {
            members: self.state.table.members.clone(),
            ..Table::unchecked(vec![Row::new(Some(Vec::new())); self.state.size()], 1)
        };
        History {
            unshown_terms: rounds
                .iter()
                .map(Round::term)
                .filter(|term| !self.shown.contains(term))
                .collect(),
            example: Example::new(start, rounds, passages),
        }
    }
}
