//! A table of logs as it is drawn, without a run: in the editor, in a storyboard, and while a class votes.

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_lessons::paper::{configuration_entries, snapshot_of};
use glassraft_logs::{Fate, Verdict};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use super::members::members_label;
use super::node::DisplayState;

/// The most columns that a figure shows without folding equal ones. Only a snapshot makes a figure wider.
const MAX_UNFOLDED_COLUMNS: usize = 40;

#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    pub first_index: u64,
    pub rows: Vec<FigureRow>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FigureRow {
    pub node: NodeId,
    pub state: DisplayState,
    /// The entries of the node's log; `None` if the log is unknown.
    pub entries: Option<Vec<FigureEntry>>,
    /// The lastIncludedIndex and lastIncludedTerm of the node's snapshot. The log may still have entries that the snapshot covers.
    pub snapshot: Option<(u64, u64)>,
    /// The configuration entries by their indexes. The configuration in a snapshot has the snapshot's index.
    pub configurations: Vec<(u64, Configuration)>,
    /// Whether the node can become leader, if the figure tells.
    pub can_win: Option<Verdict>,
    /// The node's currentTerm and votedFor, if the figure is a moment of a run.
    pub ballot: Option<(u64, Option<NodeId>)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FigureEntry {
    pub index: u64,
    pub term: u64,
    /// Whether the entry is at or below the node's commitIndex.
    pub is_committed: bool,
    /// What becomes of the entry, if the figure tells.
    pub fate: Option<Fate>,
    pub ring: Option<Ring>,
}

/// Why an entry stands out.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Ring {
    /// The text beside the figure is about the entry.
    Named,
    /// The entry violates a property of Raft.
    Offending,
}

impl FigureEntry {
    /// An entry without marks, in a log with this commitIndex.
    pub fn plain(index: u64, term: u64, commit: Option<u64>) -> Self {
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
    /// A row with nothing but its entries.
    pub fn new(node: NodeId, state: DisplayState, entries: Option<Vec<FigureEntry>>) -> Self {
        Self {
            node,
            state,
            entries,
            snapshot: None,
            configurations: Vec::new(),
            can_win: None,
            ballot: None,
        }
    }

    pub fn entry(&self, index: u64) -> Option<&FigureEntry> {
        self.entries
            .as_ref()?
            .iter()
            .find(|entry| entry.index == index)
    }

    /// Whether an index looks like the one before it.
    fn repeats_at(&self, index: u64) -> bool {
        let look = |at| {
            let entry = self.entry(at).map(|entry| FigureEntry { index, ..*entry });
            let is_covered = self.snapshot.is_some_and(|(last, _)| at <= last);
            (entry, is_covered, self.configuration_at(at))
        };
        look(index) == look(index - 1)
    }

    pub fn configuration_at(&self, index: u64) -> Option<&Configuration> {
        let found = self.configurations.iter().find(|(at, _)| *at == index);
        found.map(|(_, configuration)| configuration)
    }

    /// The last index in the log or the snapshot; 0 if there is none.
    pub fn last_index(&self) -> u64 {
        let indexes = self.entries.iter().flatten().map(|entry| entry.index);
        indexes
            .chain(self.snapshot.map(|(index, _)| index))
            .max()
            .unwrap_or(0)
    }
}

impl Figure {
    /// The logs of a run. As in the Logs view, what conflicts with the leader's log is struck. A committed entry stands
    /// out if the leader lacks it.
    pub fn of_frame(frame: &Frame) -> Self {
        let leader = frame.leader();
        let row = |own: &NodeFrame| {
            let entry = |entry: &LogEntry| {
                let index = entry.index();
                let term = entry.term();
                // A snapshot does not tell which entries it has replaced, except for the last.
                let comparable = leader.filter(|other| index + 1 >= other.first_index);
                let leaders = comparable.map(|other| other.term_at(index));
                let is_committed = index <= own.commit;
                let is_lacking = leaders.is_some_and(|other| other != Some(term));
                FigureEntry {
                    index,
                    term,
                    is_committed,
                    fate: if is_lacking {
                        leaders.flatten().map(|_| Fate::Doomed)
                    } else {
                        None
                    },
                    ring: (is_committed
                        && is_lacking
                        && leader.is_some_and(|it| it.term >= own.term))
                    .then_some(Ring::Offending),
                }
            };
            let entries = (own.first_index..=own.last_index()).filter_map(|index| own.entry(index));
            FigureRow {
                node: own.node,
                state: match DisplayState::among(frame, own) {
                    DisplayState::Paused(role) => DisplayState::Up(role),
                    state => state,
                },
                snapshot: snapshot_of(own),
                configurations: configuration_entries(own).collect(),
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

    /// The number of indexes up to the end of the longest log. An unknown log takes the room of one.
    pub fn columns(&self) -> usize {
        let lengths = self.rows.iter().map(|row| match row.entries {
            Some(_) => (self.first_index..=row.last_index()).count(),
            None => 1,
        });
        lengths.max().unwrap_or(0)
    }

    /// The indexes to draw in a figure that is at least `least` indexes wide. `None` stands for folded columns, each of which looks like
    /// both of its neighbours.
    pub fn shown_indexes(&self, least: usize) -> Vec<Option<u64>> {
        let count = self.columns().max(least);
        let inner = self.first_index + 1..self.first_index + count as u64 - 1;
        let is_folded = |index: &u64| {
            let is_plain = |row: &FigureRow| row.repeats_at(*index) && row.repeats_at(index + 1);
            count > MAX_UNFOLDED_COLUMNS && inner.contains(index) && self.rows.iter().all(is_plain)
        };
        let all = (self.first_index..).take(count);
        let mut shown: Vec<_> = all
            .map(|index| (!is_folded(&index)).then_some(index))
            .collect();
        shown.dedup();
        shown
    }

    /// The logs in words for a screen reader, node by node.
    pub fn to_text(&self) -> String {
        let row = |row: &FigureRow| {
            let mut words = vec![format!("{}:", row.node)];
            words.extend(row.snapshot.map(|(index, term)| {
                format!("(lastIncludedIndex {index}, lastIncludedTerm {term})")
            }));
            for entry in row.entries.iter().flatten() {
                words.push(entry.term.to_string());
                words.extend(row.configuration_at(entry.index).map(members_label));
            }
            words.join(" ")
        };
        self.rows.iter().map(row).collect::<Vec<_>>().join("; ")
    }

    pub fn entries(&self) -> impl Iterator<Item = &FigureEntry> {
        self.rows
            .iter()
            .flat_map(|row| row.entries.iter().flatten())
    }
}

/// The badge of a node in a figure.
pub fn state_of(leads: bool, is_down: bool) -> DisplayState {
    match (is_down, leads) {
        (true, _) => DisplayState::Crashed,
        (_, true) => DisplayState::Up(Role::Leader),
        _ => DisplayState::Up(Role::Follower),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_snapshot_is_folded_beside_a_short_log() {
        let shown = |last| {
            let row = |node| FigureRow::new(node, state_of(false, false), Some(Vec::new()));
            let mut rows: Vec<_> = NodeId::first(2).map(row).collect();
            rows[0].snapshot = Some((last, 2));
            rows[1].entries = Some(vec![FigureEntry::plain(1, 1, None)]);
            Figure {
                first_index: 1,
                rows,
            }
            .shown_indexes(0)
        };
        assert_eq!(shown(110), [Some(1), Some(2), None, Some(110)]);
        assert_eq!(shown(5), [1, 2, 3, 4, 5].map(Some));
    }
}
