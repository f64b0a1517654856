//! What becomes of each entry if all nodes restart as followers, and no message is under way.

use crate::example::Example;
use crate::future;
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

impl Survival {
    pub(crate) fn of(state: &State<'_>) -> Self {
        let start = state.complete().map(|logs| (state.restarted(&logs), logs));
        let (leaders, safe) = if let Some((_, logs)) = &start {
            let leaders = future::possible_leaders(logs);
            let safe = logs[leaders[0]][..future::common_length(logs, &leaders)].to_vec();
            (leaders, safe)
        } else {
            let committed = state.committed().map(|(_, prefix)| prefix.to_vec());
            (
                Vec::new(),
                committed.unwrap_or_else(|| state.table.hidden_entries()),
            )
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

    /// Whether all logs are known. Otherwise only what the table calls committed counts as certain, although more may be.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        self.start.is_some()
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
        })
    }
}
