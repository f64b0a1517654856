//! The figure of a practice question.

use glassraft_practice::{Question, ShownNode};

use super::figure::{Figure, FigureEntry, FigureRow, state_of};

impl FigureRow {
    /// A node of a practice question with this log.
    pub fn of_shown(shown: &ShownNode, log: &[u64]) -> Self {
        let entry = |(index, term): (u64, &u64)| FigureEntry::plain(index, *term, shown.commit());
        let compacted = shown.compacted();
        Self {
            node: shown.node(),
            state: state_of(shown.is_leader(), false),
            entries: Some((1..).zip(log).skip(compacted).map(entry).collect()),
            can_win: None,
            ballot: None,
            snapshot: (1..).zip(log.iter().copied()).take(compacted).last(),
            configurations: Vec::new(),
        }
    }
}

impl Figure {
    /// The logs that a practice question shows.
    pub fn of_question(question: &Question) -> Self {
        let rows = question.rows().iter();
        Self {
            first_index: 1,
            rows: rows
                .map(|row| FigureRow::of_shown(row, row.log()))
                .collect(),
        }
    }
}
