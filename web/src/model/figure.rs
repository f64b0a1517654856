//! A table of logs as it is drawn, without a run: in the editor, in a storyboard, and while a class votes.

use glassraft_core::base::{NodeId, Role};
use glassraft_core::logs::{Cell, Fate, Possibility, Row, Verdict};
use glassraft_core::practice::{Question, ShownNode};
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, NodeFrame};

use super::node::DisplayState;
use super::table_draft::{Answered, TableTopic};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Figure {
    pub(crate) first_index: u64,
    pub(crate) rows: Vec<FigureRow>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FigureRow {
    pub(crate) node: NodeId,
    pub(crate) state: DisplayState,
    /// `None` if the log is unknown.
    pub(crate) entries: Option<Vec<FigureEntry>>,
    /// Whether the node can become leader, if the figure tells.
    pub(crate) can_win: Option<Verdict>,
    /// Its currentTerm and votedFor, if the figure is a moment of a run.
    pub(crate) ballot: Option<(u64, Option<NodeId>)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct FigureEntry {
    pub(crate) index: u64,
    pub(crate) term: u64,
    /// Whether it is at or below the node's commitIndex.
    pub(crate) is_committed: bool,
    /// What becomes of it, if the figure tells.
    pub(crate) fate: Option<Fate>,
    pub(crate) ring: Option<Ring>,
}

/// Why an entry stands out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Ring {
    /// The text is about it.
    Named,
    /// It violates a property of Raft.
    Offending,
}

impl FigureEntry {
    /// An entry without marks, in a log with this commitIndex.
    pub(crate) fn plain(index: u64, term: u64, commit: Option<u64>) -> Self {
        Self {
            index,
            term,
            is_committed: commit.is_some_and(|last| index <= last),
            fate: None,
            ring: None,
        }
    }
}

impl FigureRow {
    /// A node of a practice question with this log.
    pub(crate) fn of_shown(shown: &ShownNode, log: &[u64]) -> Self {
        let entry = |(index, term): (u64, &u64)| FigureEntry::plain(index, *term, shown.commit());
        Self {
            node: shown.node(),
            state: state_of(shown.is_leader(), false),
            entries: Some((1..).zip(log).map(entry).collect()),
            can_win: None,
            ballot: None,
        }
    }
}

impl Figure {
    /// The logs that a practice question shows.
    pub(crate) fn of_question(question: &Question) -> Self {
        let rows = question.rows().iter();
        Self {
            first_index: 1,
            rows: rows
                .map(|row| FigureRow::of_shown(row, row.log()))
                .collect(),
        }
    }

    /// A table with the marks of the answers on some topics. All replicas of the entry in `named` stand out.
    pub(crate) fn of(
        answered: &Answered,
        shows: impl Fn(TableTopic) -> bool,
        named: Option<Cell>,
    ) -> Self {
        let table = &answered.table;
        let violation = match answered.answers.possible() {
            Possibility::No(violation) if shows(TableTopic::Reach) => Some(violation),
            _ => None,
        };
        let ring = |cell: Cell| match violation {
            Some(violation) if violation.cells().contains(&cell) => Some(Ring::Offending),
            Some(violation) => violation.context().contains(&cell).then_some(Ring::Named),
            None => named
                .filter(|named| {
                    named.index == cell.index && table.term_at(*named) == table.term_at(cell)
                })
                .map(|_| Ring::Named),
        };
        let row = |(node, row): (NodeId, &Row)| {
            let entry = |(index, term): (u64, &u64)| FigureEntry {
                fate: answered
                    .fate(Cell { node, index })
                    .filter(|_| shows(TableTopic::Survival)),
                ring: ring(Cell { node, index }),
                ..FigureEntry::plain(index, *term, row.commit())
            };
            FigureRow {
                node,
                state: state_of(row.leads(), row.is_down()),
                entries: row
                    .log()
                    .map(|log| (table.first_index()..).zip(log).map(entry).collect()),
                can_win: answered
                    .can_win(node)
                    .filter(|_| shows(TableTopic::Leaders)),
                ballot: None,
            }
        };
        Self {
            first_index: table.first_index(),
            rows: table.nodes().zip(table.rows()).map(row).collect(),
        }
    }

    /// The logs of a run. As in the Logs view, what conflicts with the leader's log is struck. A committed entry stands
    /// out if the leader lacks it.
    pub(crate) fn of_frame(frame: &Frame) -> Self {
        let leader = frame.leader();
        let row = |own: &NodeFrame| {
            let entry = |entry: &LogEntry| {
                let (index, term) = (entry.index(), entry.term());
                let leaders = leader.map(|it| it.entry(index).map(LogEntry::term));
                let is_committed = index <= own.commit;
                let is_lacking = leaders.is_some_and(|other| other != Some(term));
                FigureEntry {
                    index,
                    term,
                    is_committed,
                    fate: leaders
                        .flatten()
                        .filter(|_| is_lacking)
                        .map(|_| Fate::Doomed),
                    ring: (is_committed
                        && is_lacking
                        && leader.is_some_and(|it| it.term >= own.term))
                    .then_some(Ring::Offending),
                }
            };
            let entries = (1..=own.last_index()).filter_map(|index| own.entry(index));
            FigureRow {
                node: own.node,
                state: own.role().map_or(DisplayState::Crashed, DisplayState::Up),
                entries: Some(entries.map(entry).collect()),
                can_win: None,
                ballot: Some((own.term, own.vote)),
            }
        };
        Self {
            first_index: 1,
            rows: frame.nodes.iter().map(|node| row(node)).collect(),
        }
    }

    /// The number of entries in the longest log. An unknown log takes the room of one.
    pub(crate) fn columns(&self) -> usize {
        let lengths = self
            .rows
            .iter()
            .map(|row| row.entries.as_ref().map_or(1, Vec::len));
        lengths.max().unwrap_or(0)
    }

    /// The logs in words for a screen reader, node by node.
    pub(crate) fn to_text(&self) -> String {
        let row = |row: &FigureRow| {
            let terms = row
                .entries
                .iter()
                .flatten()
                .map(|entry| format!(" {}", entry.term));
            format!("{}:{}", row.node, terms.collect::<String>())
        };
        self.rows.iter().map(row).collect::<Vec<_>>().join("; ")
    }

    pub(crate) fn entries(&self) -> impl Iterator<Item = &FigureEntry> {
        self.rows
            .iter()
            .flat_map(|row| row.entries.iter().flatten())
    }
}

/// The badge of a node in a figure.
pub(crate) fn state_of(leads: bool, is_down: bool) -> DisplayState {
    match (is_down, leads) {
        (true, _) => DisplayState::Crashed,
        (_, true) => DisplayState::Up(Role::Leader),
        _ => DisplayState::Up(Role::Follower),
    }
}
