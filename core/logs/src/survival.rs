//! What becomes of each entry if all nodes restart as followers, and no message is under way.

use glassraft_base::{Wording, wording};

use crate::example::Example;
use crate::future::{Electorate, Winner};
use crate::history::sequel;
use crate::membership::is_quorum;
use crate::possible_leaders;
use crate::rank::{length, rank};
use crate::state::State;
use crate::table::Table;
use crate::violation::Cell;

/// What becomes of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Every future leader has the entry.
    Certain,
    /// No future leader has the entry.
    Doomed,
    /// Some future leaders have the entry, and some do not.
    Depends,
    /// The known logs do not decide the entry's fate.
    Unknown,
}

/// The fate of the entries of a table, if all nodes restart and hold their elections in terms above its highest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survival {
    table: Table,
    /// Where the examples begin, with its logs from index 1; `None` if a log is unknown.
    start: Option<(Table, Vec<Vec<u64>>)>,
    /// The nodes that can lead, those with the shortest stories first.
    leaders: Vec<Winner>,
    /// Logs that would change the fate of an entry, and with which no node was seen to win, although one might.
    unsettled: Vec<Vec<u64>>,
    /// The entries that are certain, from index 1.
    safe: Vec<u64>,
}

/// The longest log that is committed, or that a majority has while no node can be more up-to-date without it.
fn safe_beside_unknown(state: &State<'_>) -> Vec<u64> {
    let known = state.known();
    let is_safe = |prefix: &&[u64]| {
        let holds = |row: usize| {
            state.logs[row].as_ref().map_or_else(
                || {
                    state.matched(state.highest, row) >= Some(prefix.len())
                        && state
                            .tip(state.highest)
                            .is_some_and(|tip| tip.starts_with(prefix))
                },
                |log| log.starts_with(prefix),
            )
        };
        // The majorities of different configurations need not overlap, so only what could be committed counts.
        let is_comparable = state.table.changes.is_empty() || rank(prefix).0 == state.highest;
        let is_harmless = |term: u64| match state.tip(term) {
            Some(tip) => tip.starts_with(prefix),
            // A leader without the prefix needs the vote of a holder, which must then have got it in a later term.
            None => {
                term == state.highest
                    || (0..state.size())
                        .all(|row| state.logs[row].is_some() || state.terms[row] < term)
            }
        };
        state.is_dated
            && is_comparable
            && is_quorum(state.membership.of(prefix), &holds)
            && (rank(prefix).0 + 1..=state.highest).all(is_harmless)
    };
    let longest = known.iter().filter_map(|(_, log)| {
        (state.table.hidden() + 1..=log.len())
            .map(|end| &log[..end])
            .rfind(is_safe)
    });
    let safe = longest
        .chain(state.committed().map(|(_, prefix)| prefix))
        .max_by_key(|prefix| prefix.len());
    safe.map_or_else(|| state.table.hidden_entries(), <[u64]>::to_vec)
}

impl Survival {
    pub(crate) fn of(state: &State<'_>) -> Self {
        let start = state.complete().map(|logs| (state.restarted(&logs), logs));
        let mut leaders = Vec::new();
        let mut unsettled = Vec::new();
        let safe = if let Some((table, logs)) = &start {
            let electorate = Electorate::of(table);
            leaders.extend(
                electorate
                    .possible_leaders(logs)
                    .into_iter()
                    .map(|row| Winner {
                        row,
                        log: logs[row].clone(),
                        moves: Vec::new(),
                    }),
            );
            if table.has_membership() {
                unsettled = possible_leaders::conceivable(&electorate, logs);
                possible_leaders::witnesses(&electorate, logs, &unsettled, &mut leaders);
                unsettled.retain(|log| possible_leaders::is_news(&leaders, log));
            }
            let all = leaders.iter().map(|winner| &winner.log).chain(&unsettled);
            possible_leaders::common(all.map(Vec::as_slice))
                .to_vec()
                .max(table.hidden_entries())
        } else {
            safe_beside_unknown(state)
        };
        Self {
            table: state.table.clone(),
            start,
            leaders,
            unsettled,
            safe,
        }
    }

    /// The last index up to which every future leader has the same entries, or 0.
    #[must_use]
    pub fn safe_prefix(&self) -> u64 {
        self.safe.len() as u64
    }

    /// Whether all logs are known and all futures decided. Otherwise more entries may be certain than the known logs show.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        self.start.is_some() && self.unsettled.is_empty()
    }

    /// What the answer assumes, and why it leaves the fate of an entry open, in whole sentences.
    #[must_use]
    pub fn caveats(&self) -> Vec<Wording> {
        let mut known = self.table.whole_logs().into_iter().flatten();
        let has_open_fate =
            known.any(|log| log.len() > self.safe.len() && log.starts_with(&self.safe));
        let inexact = (self.start.is_none() && has_open_fate).then(|| {
            wording!("This is not exact: some logs are unknown, so further entries may be certain.")
        });
        let assumption = wording!(
            "This answer assumes that all nodes restart with these logs, because a stale leader or an old message could change it."
        );
        let unsettled = (!self.unsettled.is_empty()).then(|| wording!("This is not exact: for some entries, the search found only one fate, but could not rule out the other."));
        let first = self.table.guess.after as u64 + 1;
        let hidden = self.table.nodes().any(|node| self.is_in_doubt(Cell { node, index: first })).then(|| wording!("The table does not show whether the snapshot holds the same entries as the logs that end before it."));
        inexact
            .into_iter()
            .chain(unsettled)
            .chain(hidden)
            .chain([assumption])
            .collect()
    }

    /// Whether an entry of a node that lags behind a snapshot may or may not be in that snapshot.
    fn is_in_doubt(&self, cell: Cell) -> bool {
        let guess = self.table.guess;
        let index = length(cell.index);
        let last = Cell {
            index: guess.until.1 as u64,
            ..cell
        };
        guess.after < index
            && index < guess.until.1
            && self
                .table
                .term_at(cell)
                .is_some_and(|term| term < guess.until.0)
            && self.table.term_at(last) != Some(guess.until.0)
            && self.table.rows[cell.node.index()].least_commit() < cell.index
    }

    /// Whether a log lacks an entry that every future leader has.
    pub(crate) fn rules_out(&self, log: &[u64]) -> bool {
        !log.starts_with(&self.safe)
    }

    /// The fate of an entry; `None` if the table shows none there.
    #[must_use]
    pub fn fate(&self, cell: Cell) -> Option<Fate> {
        let term = self.table.term_at(cell)?;
        let own =
            &self.table.row(cell.node)?.log()?[..=length(cell.index - self.table.first_index)];
        let safe = &self.safe[self.table.hidden()..];
        let [is_kept, is_lost] =
            [true, false].map(|has_it| self.leader(cell, term, has_it).is_some());
        let may_be_kept = is_kept
            || self.start.is_none()
            || self
                .unsettled
                .iter()
                .any(|log| log.get(length(cell.index - 1)) == Some(&term));
        Some(if self.is_in_doubt(cell) {
            Fate::Unknown
        } else if safe.starts_with(own) {
            Fate::Certain
        } else if is_kept && is_lost {
            Fate::Depends
        } else if !may_be_kept || !own.starts_with(safe) {
            Fate::Doomed
        } else {
            Fate::Unknown
        })
    }

    /// A story at whose end no log has the entry.
    #[must_use]
    pub fn example_of_loss(&self, cell: Cell) -> Option<Example> {
        self.example(cell, false)
    }

    /// A story at whose end every log has the entry, and it is committed.
    #[must_use]
    pub fn example_of_survival(&self, cell: Cell) -> Option<Example> {
        self.example(cell, true)
    }

    /// A possible leader that has the entry, or lacks it. One that is up makes the plainer story.
    fn leader(&self, cell: Cell, term: u64, has_it: bool) -> Option<&Winner> {
        let fits =
            |winner: &&Winner| (winner.log.get(length(cell.index - 1)) == Some(&term)) == has_it;
        self.leaders
            .iter()
            .filter(fits)
            .min_by_key(|winner| self.table.rows[winner.row].is_down)
    }

    fn example(&self, cell: Cell, survives: bool) -> Option<Example> {
        let leader = self.leader(cell, self.table.term_at(cell)?, survives)?;
        if self.is_in_doubt(cell) {
            return None;
        }
        let (start, logs) = self.start.as_ref()?;
        sequel(start.clone(), Electorate::of(start).takeover(logs, leader)?)
    }
}
