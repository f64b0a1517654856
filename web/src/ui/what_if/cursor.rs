//! The cursor in the grid, and what keys do to the table there.

use glassraft_core::base::NodeId;
use glassraft_core::logs::{Cell, Row, Table, TableError};

/// A place in a row: 0 is the badge, then come the entries, and the last place appends one.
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

    fn log(self, table: &Table) -> &[u64] {
        table.row(self.node).and_then(Row::log).unwrap_or_default()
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
        let index = table.first_index() + self.place.checked_sub(1)? as u64;
        let cell = Cell {
            node: self.node,
            index,
        };
        table.term_at(cell).map(|_| cell)
    }

    /// Gives the entry another term, or appends one with that term.
    pub(super) fn set_term(self, table: &Table, term: u64) -> Edited {
        let mut log = self.log(table).to_vec();
        match log.get_mut(self.place.wrapping_sub(1)) {
            Some(entry) => *entry = term,
            None => log.push(term),
        }
        table.with_log(self.node, Some(log))
    }

    /// Appends an entry with the term of the last one.
    pub(super) fn append(self, table: &Table) -> Edited {
        let log = self.log(table);
        self.at(log.len() + 1)
            .set_term(table, log.last().copied().unwrap_or(1))
    }

    /// Removes the entry. Those after it move up.
    pub(super) fn delete(self, table: &Table) -> Edited {
        let places = (1..).zip(self.log(table));
        let kept = places.filter(|(place, _)| *place != self.place);
        table.with_log(self.node, Some(kept.map(|(_, term)| *term).collect()))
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
        let (end, left) = (
            self.log(table).len() + 1,
            self.at(self.place.saturating_sub(1)),
        );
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
                let term = key.parse().ok().filter(|_| self.place > 0)?;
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
