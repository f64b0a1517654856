//! What each node has in the rows of the logs.

use glassraft_explanation::narration::Subject;
use glassraft_lessons::visible_data::first_where;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use crate::texts::{self, phrase};
use crate::ui::cluster::entry_texts::{EntryLabel, is_doomed};
use crate::words;

use super::lettering::Lettering;
use super::rows::LogRow;

/// The most stripes of a fold. Older terms than these have none.
const MAX_STRIPES: usize = 12;

/// What a node has in a row.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct Cell {
    /// The terms of the cell's entries, the oldest first. `None` stands for those that a snapshot has replaced.
    pub(in crate::ui::cluster::views) terms: Vec<Option<u64>>,
    /// The text and the size of its letters, if there is room for one.
    pub(in crate::ui::cluster::views) label: Option<(EntryLabel, f64)>,
    /// Whether the text is a client's command, rather than a description.
    pub(in crate::ui::cluster::views) is_command: bool,
    /// Whether the cell is the no-op entry with which a leader begins its term.
    pub(in crate::ui::cluster::views) is_no_op: bool,
    /// Whether all of the cell's entries are drawn as committed.
    pub(in crate::ui::cluster::views) committed: bool,
    /// Whether all of the cell's entries are on disk.
    pub(in crate::ui::cluster::views) synced: bool,
    /// Whether the leader is about to delete all of the cell's entries.
    pub(in crate::ui::cluster::views) doomed: bool,
}

impl Cell {
    /// Whether a snapshot has replaced all of the cell's entries.
    pub(in crate::ui::cluster::views) fn is_in_snapshot(&self) -> bool {
        self.terms == [None]
    }
}

/// What a node has in a row; `None` if its log ends before the row.
pub(super) fn cell(
    frame: &Frame,
    node: &NodeFrame,
    row: &LogRow,
    lettering: &Lettering,
) -> Option<Cell> {
    let first = *row.indexes.start();
    let end = *row.indexes.end();
    let last = end.min(node.last_index());
    let count = last.checked_sub(first)? + 1;
    let of = end - first + 1;
    let described = |choices: &[&str]| (lettering.description(row, choices), false);
    let (label, is_command) = match node.entry(last) {
        _ if count < of => described(&[
            &phrase!(texts::views::SomeEntries, count, of).text(),
            &format!("{count}/{of}"),
        ]),
        None if end + 1 == node.first_index => described(&[
            &texts::views::snapshot_of(end).text(),
            &texts::views::snapshot_briefly(end).text(),
            texts::logs_view::snapshot(),
        ]),
        None => described(&[texts::logs_view::snapshot()]),
        Some(_) if count > 1 => {
            described(&[&texts::views::entries(count).text(), &format!("×{count}")])
        }
        Some(entry) => match Subject::of_entry(entry) {
            Subject::Empty(_) => described(&[texts::views::first_entry()]),
            subject if subject.is_housekeeping() => {
                described(&[words::views::housekeeping(&subject)])
            }
            // What Kubernetes writes for itself would distract from the user's entries.
            subject if frame.is_background(&subject) => described(&[]),
            _ => (lettering.command(row, entry), true),
        },
    };
    let is_no_op = of == 1
        && node
            .entry(last)
            .is_some_and(|entry| matches!(Subject::of_entry(entry), Subject::Empty(_)));
    let is_compacted = last < node.first_index;
    let contested = node.entry(first).zip(frame.leader());
    Some(Cell {
        terms: terms(node, first, last),
        label,
        is_command,
        is_no_op,
        committed: is_compacted || last <= frame.shown_commit(node) || node.lacks_commit(),
        synced: is_compacted || last <= node.synced,
        doomed: contested
            .is_some_and(|(entry, leader)| is_doomed(entry, node, leader, &frame.links)),
    })
}

/// The terms in a range of a node's log. The entries of a term follow each other, so a long range costs little.
fn terms(node: &NodeFrame, first: u64, mut last: u64) -> Vec<Option<u64>> {
    let term_at = |index| node.entry(index).map(LogEntry::term);
    let mut terms = Vec::new();
    while last >= first && terms.len() < MAX_STRIPES {
        let term = term_at(last);
        terms.insert(0, term);
        last = first_where(first..last, |index| term_at(index) == term) - 1;
    }
    terms
}

/// How far below the top of the log the last applied entry is. `None` unless the node runs and has yet to apply a committed entry.
pub(super) fn applied(node: &NodeFrame, rows: &[LogRow]) -> Option<f64> {
    node.role()?;
    let index = node.applied_index();
    if index >= node.commit.min(node.last_index()) {
        return None;
    }
    let row = rows.iter().find(|row| row.indexes.contains(&index))?;
    let first = row.indexes.start();
    let last = row.indexes.end();
    let (top, height) = row.boxes();
    Some(top + height * ((index - first) as f64 + 1.0) / ((last - first) as f64 + 2.0))
}
