//! Tables with aligned columns (`columnize`).

use glassraft_base::text::{Align, columns};

/// Lays rows out in columns, two blanks apart.
pub(super) fn table(rows: &[Vec<String>]) -> String {
    columns(rows, Align::Left).join("\n")
}

pub(super) fn row<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).to_vec()
}
