//! The cursor in the grid, and what keys do to the table there.

use glassraft_base::NodeId;
use glassraft_logs::{Cell, Row, Table, TableError};

/// A place in a row: 0 is the badge, then come the entries after any snapshot, and the last place appends one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Cursor {
    pub(super) node: NodeId,
    pub(super) place: usize,
}

/// A changed table, or why it cannot be changed so.
pub(super) type Edited = Result<Table, TableError>;

impl Cursor {
    /// The name of the button at this place.
    pub(super) fn test_id(self) -> String {
        format!("place-{}-{}", self.node.number(), self.place)
    }

    /// The index of the entry at place 1.
    fn first_index(self, table: &Table) -> u64 {
        table
            .first_index()
            .max(table.row(self.node).map_or(0, Row::snapshot) + 1)
    }

    /// The terms in the snapshot, and those after it.
    fn parts(self, table: &Table) -> (&[u64], &[u64]) {
        let whole = table.row(self.node).and_then(Row::log).unwrap_or_default();
        whole.split_at(
            (table.first_index()..self.first_index(table))
                .take(whole.len())
                .count(),
        )
    }

    fn log(self, table: &Table) -> &[u64] {
        self.parts(table).1
    }

    /// Replaces the entries after the snapshot. Each term comes with the place that its entry had, whose configuration it
    /// keeps, unless it becomes an entry that another node has.
    fn rewrite(self, table: &Table, entries: &[(usize, u64)]) -> Edited {
        let compacted = self.parts(table).0.iter().copied();
        let log = compacted.chain(entries.iter().map(|(_, term)| *term));
        let mut edited = table.with_log(self.node, Some(log.collect()))?;
        for (index, &(place, term)) in (self.first_index(table)..).zip(entries) {
            let is_shared = table
                .nodes()
                .any(|node| node != self.node && table.term_at(Cell { node, index }) == Some(term));
            if table.has_membership() && !is_shared {
                let held = self
                    .at(place)
                    .cell(table)
                    .and_then(|cell| table.configuration_at(cell));
                edited = edited.with_configuration(index, term, held.cloned())?;
            }
        }
        Ok(edited)
    }

    fn entries(self, table: &Table) -> Vec<(usize, u64)> {
        (1..).zip(self.log(table).iter().copied()).collect()
    }

    /// The nearest place that the row has; `None` if the table has no such row.
    pub(super) fn within(self, table: &Table) -> Option<Self> {
        table.row(self.node)?;
        Some(self.at(self.place.min(self.log(table).len() + 1)))
    }

    pub(super) fn at(self, place: usize) -> Self {
        Self { place, ..self }
    }

    /// The cell, if there is an entry at this place.
    pub(super) fn cell(self, table: &Table) -> Option<Cell> {
        let index = self.first_index(table) + self.place.checked_sub(1)? as u64;
        let cell = Cell {
            node: self.node,
            index,
        };
        table.term_at(cell).map(|_| cell)
    }

    /// Gives the entry another term, or appends one with that term.
    pub(super) fn set_term(self, table: &Table, term: u64) -> Edited {
        let mut log = self.entries(table);
        match log.get_mut(self.place.wrapping_sub(1)) {
            Some(entry) => entry.1 = term,
            None => log.push((self.place, term)),
        }
        self.rewrite(table, &log)
    }

    /// Appends an entry with the term of the last one.
    pub(super) fn append(self, table: &Table) -> Edited {
        let (compacted, log) = self.parts(table);
        self.at(log.len() + 1)
            .set_term(table, log.last().or(compacted.last()).copied().unwrap_or(1))
    }

    /// Removes the entry. Those after it move up.
    pub(super) fn delete(self, table: &Table) -> Edited {
        let mut kept = self.entries(table);
        kept.retain(|(place, _)| *place != self.place);
        self.rewrite(table, &kept)
    }

    /// Makes the log unknown, or an unknown one empty.
    pub(super) fn toggle_unknown(self, table: &Table) -> Edited {
        let is_unknown = table.row(self.node).and_then(Row::log).is_none();
        table.with_log(self.node, is_unknown.then(Vec::new))
    }

    /// Where a key moves the cursor, and how it changes the table. `None` if it has no meaning in the grid.
    pub(super) fn press(self, table: &Table, key: &str) -> Option<(Self, Option<Edited>)> {
        let in_row = |number: u8| {
            let moved = NodeId::new(number).and_then(|node| Self { node, ..self }.within(table));
            moved.unwrap_or(self)
        };
        let end = self.log(table).len() + 1;
        let left = self.at(self.place.saturating_sub(1));
        let deletion = |cursor: Self| cursor.cell(table).map(|_| cursor.delete(table));
        Some(match key {
            "ArrowLeft" => (left, None),
            "ArrowRight" => (self.at(end.min(self.place + 1)), None),
            "ArrowUp" => (in_row(self.node.number() - 1), None),
            "ArrowDown" => (in_row(self.node.number() + 1), None),
            "Home" => (self.at(0), None),
            "End" => (self.at(end), None),
            "Backspace" if self.place == end => (left.at(left.place.max(1)), deletion(left)),
            "Backspace" | "Delete" => (self, deletion(self)),
            "?" => (self.at(1), Some(self.toggle_unknown(table))),
            _ => {
                if self.place == 0 {
                    return None;
                }
                let term = key.parse().ok()?;
                let edited = self.set_term(table, term);
                (
                    self.at(self.place + usize::from(edited.is_ok())),
                    Some(edited),
                )
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The table after some keys, of which the first is pressed on the badge of n1.
    fn after(start: &str, keys: &str) -> String {
        let mut table: Table = start.parse().expect("the table is valid");
        let node = NodeId::new(1).expect("1 is a node");
        let mut cursor = Cursor { node, place: 0 };
        for key in keys.split(' ') {
            let (moved, edited) = cursor.press(&table, key).expect("the key has a meaning");
            table = edited.and_then(Result::ok).unwrap_or(table);
            cursor = moved.within(&table).expect("the row exists");
        }
        table.to_string()
    }

    #[test]
    fn an_edit_keeps_the_rest_of_the_table() {
        for (start, keys, expected) in [
            (
                "snapshot(5,3)34 snapshot(5,3) 11",
                "ArrowRight Delete End 5",
                "snapshot(5,3)45 snapshot(5,3) 11",
            ),
            (
                "112 1 1; entry 3 is n1 n2",
                "ArrowRight Delete ArrowRight 3",
                "13 1 1; entry 2 is n1 n2",
            ),
            (
                "11 1 1; n1 leads; matchIndex 1 0; n2 lastApplied 0; n3 is candidate term 2",
                "End 1",
                "111 1 1; n1 leads; matchIndex 1 0; n2 lastApplied 0; n3 is candidate term 2",
            ),
        ] {
            assert_eq!(after(start, keys), after(expected, "Home"), "{keys}");
        }
    }

    #[test]
    fn keys_overwrite_append_and_delete_entries() {
        for (keys, expected) in [
            ("ArrowRight ArrowRight 2 2 3", "1223 1 11"),
            ("End Backspace Backspace Backspace Backspace 4", "4 1 11"),
            ("End ArrowLeft Delete ArrowDown 2", "11 12 11"),
            ("ArrowUp ArrowDown ArrowDown ArrowDown ?", "112 1 ?"),
            ("? 3", "3 1 11"),
            ("End 0 2", "1122 1 11"),
        ] {
            assert_eq!(after("112 1 11", keys), expected, "{keys}");
        }
    }
}
