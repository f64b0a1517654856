//! Reads the cells of workbooks, in memory that is proportional to their contents.
//!
//! calamine yields the cells of `.xlsx` and `.xlsb` one by one, but for `.ods` and `.xls` it fills the whole rectangle around
//! them. The former is therefore read by [`ods`], and the latter is measured first by [`xls`].

mod cells;
mod ods;
mod xls;

use std::io::Cursor;

use calamine::{Data, Error, Reader as _, Sheets, Xls, Xlsb, Xlsx};

use cells::Cells;
pub(crate) use cells::Sheet;

/// The bytes of a workbook, by its format.
#[derive(Clone, Copy)]
pub(crate) enum Workbook<'a> {
    Xls(&'a [u8]),
    Xlsx(&'a [u8]),
    Xlsb(&'a [u8]),
    /// The `content.xml` of an `.ods` file.
    Ods(&'a [u8]),
}

/// The sheets, and the memory that they take.
pub(crate) fn read(file: Workbook<'_>) -> Result<(Vec<Sheet>, usize), String> {
    let mut cells = Cells::default();
    match (read_into(file, &mut cells), file) {
        (Ok(()), _) => Ok((cells.sheets, cells.bytes)),
        // The container of `.xls` files is also that of `.doc` files and of anything that Office has encrypted.
        (Err(Error::Xls(_) | Error::Io(_)), Workbook::Xls(_)) => Err("it is an old or password-protected Office file; save it as .xlsx or .docx without a password".to_owned()),
        (Err(error), _) => Err(format!("the workbook cannot be read: {error}")),
    }
}

fn read_into(file: Workbook<'_>, cells: &mut Cells) -> Result<(), Error> {
    let mut workbook = match file {
        Workbook::Ods(content) => return ods::read(content, cells),
        Workbook::Xls(bytes) => {
            xls::check_size(bytes)?;
            Sheets::Xls(Xls::new(Cursor::new(bytes))?)
        }
        Workbook::Xlsx(bytes) => Sheets::Xlsx(Xlsx::new(Cursor::new(bytes))?),
        Workbook::Xlsb(bytes) => Sheets::Xlsb(Xlsb::new(Cursor::new(bytes))?),
    };
    let mut worksheets = workbook.sheets_metadata().to_vec();
    worksheets.retain(|sheet| sheet.typ == calamine::SheetType::WorkSheet);
    for sheet in worksheets {
        match &mut workbook {
            Sheets::Xlsx(xlsx) => read_xlsx(xlsx, &sheet.name, cells)?,
            Sheets::Xlsb(xlsb) => {
                let mut reader = xlsb.worksheet_cells_reader(&sheet.name)?;
                while let Some(cell) = reader.next_cell()? {
                    cells.add(
                        cell.get_position(),
                        &Data::from(cell.get_value().clone()).to_string(),
                    )?;
                }
            }
            measured => {
                let range = measured.worksheet_range(&sheet.name)?;
                let (top, left) = range.start().unwrap_or_default();
                for (row, values) in (top..).zip(range.rows()) {
                    for (column, value) in (left..).zip(values) {
                        cells.add((row, column), &value.to_string())?;
                    }
                }
            }
        }
        cells.end_sheet(sheet.name);
    }
    Ok(())
}

fn read_xlsx(xlsx: &mut Xlsx<Cursor<&[u8]>>, sheet: &str, cells: &mut Cells) -> Result<(), Error> {
    let hyperlinks = xlsx.hyperlinks_by_sheet_name(sheet)?;
    let mut reader = xlsx.worksheet_cells_reader(sheet)?;
    while let Some(cell) = reader.next_cell_with_formula()? {
        cells.add(cell.pos, &Data::from(cell.value).to_string())?;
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
