//! Measures the sheets of an `.xls` file without reading their cells.

use std::io::{Cursor, Read as _};

use calamine::Error;
use cfb::CompoundFile;

/// The most cells, filled or not, that all sheets may span. Each takes up to 90 bytes while it is read.
const MAX_AREA: u64 = 1 << 20;

/// The types of the records that begin with the row and the column of a value: Formula, MulRk, RString, LabelSst, Number,
/// Label, BoolErr and RK in section 2.3 of Microsoft's MS-XLS.
const VALUES: [u16; 8] = [0x6, MUL_RK, 0xd6, 0xfd, 0x203, 0x204, 0x205, 0x27e];

/// The record for a series of numbers, which take six bytes each.
const MUL_RK: u16 = 0xbd;

/// The records around a sheet, and around each chart in it.
const BEGIN: u16 = 0x809;
const END: u16 = 0xa;

/// The record that says that all later ones are encrypted.
const FILE_PASS: u16 = 0x2f;

pub(super) fn check_size(bytes: &[u8]) -> Result<(), Error> {
    let mut file = CompoundFile::open(Cursor::new(bytes))?;
    let mut stream = Vec::new();
    let name = if file.is_stream("Workbook") {
        "Workbook"
    } else {
        "Book"
    };
    file.open_stream(name)?.read_to_end(&mut stream)?;
    let number = |at: usize| Some(u16::from_le_bytes(*stream.get(at..)?.first_chunk()?));
    let mut at = 0;
    let mut depth = 0_u32;
    let mut earlier = 0;
    let mut rows = 0;
    let mut columns = 0;
    while let (Some(kind), Some(length)) =
        (number(at).filter(|kind| *kind != FILE_PASS), number(at + 2))
    {
        match (kind, number(at + 4), number(at + 6)) {
            (BEGIN, ..) => depth += 1,
            (END, ..) if depth > 1 => depth -= 1,
            (END, ..) => (depth, earlier, rows, columns) = (0, earlier + rows * columns, 0, 0),
            (_, Some(row), Some(column)) if VALUES.contains(&kind) => {
                rows = u64::max(rows, u64::from(row) + 1);
                columns = u64::max(
                    columns,
                    u64::from(column)
                        + if kind == MUL_RK {
                            u64::from(length) / 6
                        } else {
                            1
                        },
                );
            }
            _ => {}
        }
        if earlier + rows * columns > MAX_AREA {
            return Err(Error::Msg(
                "its cells are too many or too far apart; delete any stray cell, or save it as .xlsx",
            ));
        }
        at += 4 + usize::from(length);
    }
    Ok(())
}
