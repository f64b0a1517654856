//! A table with its answers, and the questions that can be asked about it.

use glassraft_base::NodeId;
use glassraft_logs::{Answers, Cell, Effort, Example, Fate, Possibility, Table, Verdict};

use super::report::Report;
use crate::lesson::replayed_answers;

/// One of the three questions about a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableTopic {
    /// Whether Raft can reach the logs.
    Reach,
    /// Who can become leader.
    Leaders,
    /// Which entries survive.
    Survival,
}

impl TableTopic {
    /// All topics, in the order of the panel.
    pub const ALL: [Self; 3] = [Self::Reach, Self::Leaders, Self::Survival];

    /// The name for tests.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Reach => "reach",
            Self::Leaders => "leaders",
            Self::Survival => "survival",
        }
    }
}

/// What the headline and the storyboard are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asked {
    /// How the logs can arise.
    History,
    /// Whether a node can become leader.
    Leader(NodeId),
    /// How an entry can be lost.
    Loss(Cell),
    /// How an entry can survive.
    Survival(Cell),
}

impl Asked {
    /// The topic whose answer this question would give away.
    #[must_use]
    pub fn topic(self) -> TableTopic {
        match self {
            Self::History => TableTopic::Reach,
            Self::Leader(_) => TableTopic::Leaders,
            Self::Loss(_) | Self::Survival(_) => TableTopic::Survival,
        }
    }

    /// The entry that the question is about.
    #[must_use]
    pub fn cell(self) -> Option<Cell> {
        match self {
            Self::Loss(cell) | Self::Survival(cell) => Some(cell),
            Self::History | Self::Leader(_) => None,
        }
    }
}

/// A table with the answers about it.
#[derive(Debug, PartialEq, Eq)]
pub struct Answered {
    pub table: Table,
    pub answers: Answers,
    pub report: Report,
}

impl Answered {
    /// Answers the questions about a table, quickly enough to run at each keystroke.
    #[must_use]
    pub fn of(table: Table) -> Self {
        Self::with_effort(table, Effort::Quick)
    }

    /// Answers the questions about a table, with a chosen limit on the search for a history.
    #[must_use]
    pub fn with_effort(table: Table, effort: Effort) -> Self {
        let answers = replayed_answers(&table, effort);
        Self {
            report: Report::of(&table, &answers),
            answers,
            table,
        }
    }

    /// Whether the table violates a property.
    #[must_use]
    pub fn is_impossible(&self) -> bool {
        matches!(self.answers.possible(), Possibility::No(_))
    }

    /// The known log of a node. An unknown one has no entries to show.
    #[must_use]
    pub fn log(&self, node: NodeId) -> &[u64] {
        let row = self.table.row(node);
        row.and_then(|row| row.log()).unwrap_or_default()
    }

    /// The cells with an entry that is not compacted, by index and then by node.
    pub fn cells(&self) -> impl Iterator<Item = Cell> {
        let indexes = (self.table.first_index()..).take(self.longest());
        indexes
            .flat_map(|index| self.table.nodes().map(move |node| Cell { node, index }))
            .filter(|cell| {
                self.table.term_at(*cell).is_some()
                    && cell.index > self.table.rows()[cell.node.index()].snapshot()
            })
    }

    /// The number of entries in the longest log.
    #[must_use]
    pub fn longest(&self) -> usize {
        let lengths = self.table.nodes().map(|node| self.log(node).len());
        lengths.max().unwrap_or(0)
    }

    /// The number of nodes that have the entry of a cell.
    #[must_use]
    pub fn holders(&self, cell: Cell) -> usize {
        let term = self.table.term_at(cell);
        let has_it = |node: &NodeId| {
            self.table.term_at(Cell {
                node: *node,
                ..cell
            }) == term
        };
        self.table.nodes().filter(has_it).count()
    }

    /// Whether a majority has the entry of a cell. False with configurations, where a majority of all nodes means nothing.
    #[must_use]
    pub fn is_on_majority(&self, cell: Cell) -> bool {
        2 * self.holders(cell) > self.table.rows().len() && !self.table.has_membership()
    }

    /// The fate of an entry; `None` if the cell is empty or the table impossible.
    #[must_use]
    pub fn fate(&self, cell: Cell) -> Option<Fate> {
        self.answers.survival()?.fate(cell)
    }

    /// Whether a node can become leader; `None` if the table has no candidates.
    #[must_use]
    pub fn can_win(&self, node: NodeId) -> Option<Verdict> {
        Some(self.answers.candidates().get(node.index())?.can_win())
    }

    /// The nodes with this answer to whether they can become leader.
    #[must_use]
    pub fn nodes_with(&self, verdict: Verdict) -> Vec<NodeId> {
        let nodes = self.table.nodes();
        nodes
            .filter(|node| self.can_win(*node) == Some(verdict))
            .collect()
    }

    /// The last of the entries that are certain to survive.
    #[must_use]
    pub fn last_safe(&self) -> Option<Cell> {
        let safe = self
            .cells()
            .filter(|cell| self.fate(*cell) == Some(Fate::Certain));
        safe.last()
    }

    /// Whether a node is up, and yet cannot win with the longest log of all.
    #[must_use]
    pub fn loses_with_longest_log(&self, node: NodeId) -> bool {
        let is_shorter = |other| other == node || self.log(other).len() < self.log(node).len();
        self.can_win(node) == Some(Verdict::No)
            && !self.table.has_membership()
            && self.table.row(node).is_some_and(|row| !row.is_down())
            && self.report.are_logs_known
            && self.table.nodes().all(is_shorter)
    }

    /// The question about an entry that has an example.
    #[must_use]
    pub fn about(&self, cell: Cell) -> Asked {
        match self.fate(cell) {
            Some(Fate::Certain) => Asked::Survival(cell),
            _ => Asked::Loss(cell),
        }
    }

    /// The question whose answer is the most likely to surprise a student.
    #[must_use]
    pub fn most_telling(&self) -> Asked {
        if !matches!(self.answers.possible(), Possibility::Yes(_)) {
            return Asked::History;
        }
        let is_unsafe = |cell: &Cell| {
            matches!(self.fate(*cell), Some(Fate::Depends | Fate::Doomed))
                && self.is_on_majority(*cell)
        };
        let mut nodes = self.table.nodes();
        (self.cells().find(is_unsafe).map(Asked::Loss))
            .or_else(|| {
                nodes
                    .find(|node| self.loses_with_longest_log(*node))
                    .map(Asked::Leader)
            })
            .or_else(|| self.last_safe().map(Asked::Survival))
            .unwrap_or(Asked::History)
    }

    /// The example for a question whose answer is yes, unless nothing happens in it.
    #[must_use]
    pub fn example(&self, asked: Asked) -> Option<Example> {
        let example = match (asked, self.answers.possible()) {
            (Asked::History, Possibility::Yes(history)) => Some(history.example().clone()),
            (Asked::History, _) => None,
            (Asked::Leader(node), _) => self.answers.candidates().get(node.index())?.example(),
            (Asked::Loss(cell), _) => self.answers.survival()?.example_of_loss(cell),
            (Asked::Survival(cell), _) => self.answers.survival()?.example_of_survival(cell),
        };
        example.filter(|example| !example.passages().is_empty())
    }
}
