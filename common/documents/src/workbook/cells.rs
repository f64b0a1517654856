//! The filled cells of a workbook, within a limit.

use std::collections::BTreeMap;

use calamine::Error;

/// The most memory that the cells of a workbook may take: 32 MiB.
const MAX_CELL_BYTES: usize = 32 << 20;

/// What a cell counts towards [`MAX_CELL_BYTES`], in addition to its text.
const EMPTY_CELL_BYTES: usize = 24;

/// The name of a worksheet, and its filled rows with their numbers.
pub(crate) type Sheet = (String, Vec<(usize, Vec<String>)>);

/// Collects only the filled rows, so that a stray cell in a far corner costs little.
#[derive(Default)]
pub(super) struct Cells {
    rows: BTreeMap<usize, Vec<String>>,
    /// The sheets before the one that is being read.
    pub(super) sheets: Vec<Sheet>,
    /// The memory that the cells take, including those of the earlier sheets.
    pub(super) bytes: usize,
}

impl Cells {
    pub(super) fn end_sheet(&mut self, name: String) {
        self.sheets
            .push((name, std::mem::take(&mut self.rows).into_iter().collect()));
    }

    pub(super) fn add(&mut self, (row, column): (u32, u32), text: &str) -> Result<(), Error> {
        if text.is_empty() {
            return Ok(());
        }
        let cells = self.rows.entry(row.saturating_add(1) as usize).or_default();
        let width = cells.len().max((column as usize).min(MAX_CELL_BYTES) + 1);
        self.bytes += text.len() + (width - cells.len()) * EMPTY_CELL_BYTES;
        if self.bytes > MAX_CELL_BYTES {
            return Err(Error::Msg("it has too many cells"));
        }
        cells.resize(width, String::new());
        cells[column as usize].push_str(text);
        Ok(())
    }

    /// Appends the target of a hyperlink if it has parameters in its fragment. Others, such as the address of a student's
    /// profile, would change the name in the cell.
    pub(super) fn add_target(&mut self, place: (u32, u32), target: &str) -> Result<(), Error> {
        let fragment = target.split_once('#').or_else(|| target.split_once("%23"));
        if fragment.is_some_and(|(_, it)| it.contains(['=', '%'])) {
            self.add(place, &format!(" <{target}>"))?;
        }
        Ok(())
    }
}
