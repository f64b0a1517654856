//! Reads the cells of workbooks.

use std::collections::BTreeMap;
use std::io::Cursor;

use calamine::{Data, Error, Reader as _, Sheets, Xlsx, open_workbook_auto_from_rs};

/// The most memory that the cells of a workbook may take: 32 MiB.
const MAX_CELL_BYTES: usize = 32 << 20;

/// What a cell counts towards that, in addition to its text.
const EMPTY_CELL_BYTES: usize = 24;

/// The name of a worksheet, and its filled rows with their numbers.
pub(crate) type Sheet = (String, Vec<(usize, Vec<String>)>);

/// Collects only the filled rows, so that a stray cell in a far corner costs little.
#[derive(Default)]
struct Cells {
    rows: BTreeMap<usize, Vec<String>>,
    /// Includes the earlier sheets.
    bytes: usize,
}

impl Cells {
    fn add(&mut self, row: usize, column: usize, text: &str) -> Result<(), Error> {
        if text.is_empty() {
            return Ok(());
        }
        let cells = self.rows.entry(row + 1).or_default();
        let width = cells.len().max(column + 1);
        self.bytes += text.len() + (width - cells.len()) * EMPTY_CELL_BYTES;
        if self.bytes > MAX_CELL_BYTES {
            return Err(Error::Msg("it has too many cells"));
        }
        cells.resize(width, String::new());
        cells[column].push_str(text);
        Ok(())
    }

    /// Appends the target of a hyperlink if it has parameters in its fragment. Others, such as the address of a student's
    /// profile, would change the name in the cell.
    fn add_target(&mut self, (row, column): (u32, u32), target: &str) -> Result<(), Error> {
        let fragment = target.split_once('#').or_else(|| target.split_once("%23"));
        if fragment.is_some_and(|(_, it)| it.contains(['=', '%'])) {
            self.add(row as usize, column as usize, &format!(" <{target}>"))?;
        }
        Ok(())
    }
}

/// The sheets, and the memory that they take.
pub(crate) fn read(bytes: &[u8]) -> Result<(Vec<Sheet>, usize), Error> {
    let mut workbook = open_workbook_auto_from_rs(Cursor::new(bytes))?;
    let (mut sheets, mut cells) = (Vec::new(), Cells::default());
    let mut worksheets = workbook.sheets_metadata().to_vec();
    worksheets.retain(|sheet| sheet.typ == calamine::SheetType::WorkSheet);
    for sheet in worksheets {
        if let Sheets::Xlsx(xlsx) = &mut workbook {
            read_xlsx(xlsx, &sheet.name, &mut cells)?;
        } else {
            let range = workbook.worksheet_range(&sheet.name)?;
            let (top, left) = range.start().unwrap_or_default();
            for (row, column, value) in range.used_cells() {
                cells.add(
                    top as usize + row,
                    left as usize + column,
                    &value.to_string(),
                )?;
            }
        }
        sheets.push((
            sheet.name,
            std::mem::take(&mut cells.rows).into_iter().collect(),
        ));
    }
    Ok((sheets, cells.bytes))
}

fn read_xlsx(xlsx: &mut Xlsx<Cursor<&[u8]>>, sheet: &str, cells: &mut Cells) -> Result<(), Error> {
    let hyperlinks = xlsx.hyperlinks_by_sheet_name(sheet)?;
    let mut reader = xlsx.worksheet_cells_reader(sheet)?;
    while let Some(cell) = reader.next_cell_with_formula()? {
        cells.add(
            cell.pos.0 as usize,
            cell.pos.1 as usize,
            &Data::from(cell.value).to_string(),
        )?;
        if let Some((_, arguments)) = cell
            .formula
            .as_deref()
            .and_then(|it| it.split_once("HYPERLINK(\""))
        {
            cells.add_target(cell.pos, arguments.split('"').next().unwrap_or_default())?;
        }
    }
    for link in hyperlinks {
        // Excel stores the fragment apart from the rest of the address.
        let parts: Vec<String> = link.target.into_iter().chain(link.location).collect();
        cells.add_target(link.range.start, &parts.join("#"))?;
    }
    Ok(())
}
