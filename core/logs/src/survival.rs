//! What becomes of each entry if all nodes restart as followers, and no message is under way.

use glassraft_base::{Wording, wording};

use crate::example::Example;
use crate::future;
use crate::rank::{majority, rank};
use crate::state::State;
use crate::table::{Table, length};
use crate::violation::Cell;

/// What becomes of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Every future leader has it.
    Certain,
    /// No future leader has it.
    Doomed,
    /// Some future leaders have it, and some do not.
    Depends,
    /// The known logs do not decide it.
    Unknown,
}

/// The fate of the entries of a table, if all nodes restart and hold their elections in terms above its highest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survival {
    table: Table,
    /// Where the examples begin, with its logs from index 1; `None` if a log is unknown.
    start: Option<(Table, Vec<Vec<u64>>)>,
    /// The nodes that can lead with their current logs, those with the shortest stories first.
    leaders: Vec<usize>,
    /// The entries that are certain, from index 1.
    safe: Vec<u64>,
}

/// The longest log that is committed, or that a majority has while no node can be more up-to-date without it.
fn safe_beside_unknown(state: &State<'_>) -> Vec<u64> {
    let known = state.known();
    let is_safe = |prefix: &&[u64]| {
        let holders = known.iter().filter(|(_, log)| log.starts_with(prefix));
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
            && holders.count() >= majority(state.size())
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
        let (leaders, safe) = if let Some((_, logs)) = &start {
            let leaders = future::possible_leaders(logs);
            let safe = logs[leaders[0]][..future::common_length(logs, &leaders)].to_vec();
            (leaders, safe)
        } else {
            (Vec::new(), safe_beside_unknown(state))
        };
        Self {
            table: state.table.clone(),
            start,
            leaders,
            safe,
        }
    }

    /// The last index up to which every future leader has the same entries, or 0.
    #[must_use]
    pub fn safe_prefix(&self) -> u64 {
        self.safe.len() as u64
    }

    /// Whether all logs are known. Otherwise more entries may be certain than the known logs show.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        self.start.is_some()
    }

    /// What the answer assumes, and why it leaves the fate of an entry open, in whole sentences.
    #[doc(hidden)]
    #[must_use]
    pub fn caveats(&self) -> Vec<Wording> {
        let mut known = self.table.whole_logs().into_iter().flatten();
        let has_open_fate =
            known.any(|log| log.len() > self.safe.len() && log.starts_with(&self.safe));
        let inexact = (!self.is_exact() && has_open_fate).then(|| {
            wording!("This is not exact: some logs are unknown, so further entries may be certain.")
        });
        let assumption = wording!(
            "This answer assumes that all nodes restart with these logs, because a stale leader or an old message could change it."
        );
        inexact.into_iter().chain([assumption]).collect()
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
        Some(if safe.starts_with(own) {
            Fate::Certain
        } else if self.leader(cell, term, true).is_some() {
            Fate::Depends
        } else if self.is_exact() || !own.starts_with(safe) {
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
    fn leader(&self, cell: Cell, term: u64, has_it: bool) -> Option<usize> {
        let (_, logs) = self.start.as_ref()?;
        let holds = |row: usize| logs[row].get(length(cell.index - 1)) == Some(&term);
        self.leaders
            .iter()
            .copied()
            .filter(|&row| holds(row) == has_it)
            .min_by_key(|&row| self.table.rows[row].is_down)
    }

    fn example(&self, cell: Cell, survives: bool) -> Option<Example> {
        let leader = self.leader(cell, self.table.term_at(cell)?, survives)?;
        let (start, logs) = self.start.as_ref()?;
        Some(Example {
            rounds: future::takeover(logs, start.highest_term(), leader)?,
            start: start.clone(),
            passages: Vec::new(),
        })
    }
}
