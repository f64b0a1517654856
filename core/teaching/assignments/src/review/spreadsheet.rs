//! Writes marks as CSV in which students' text stays text.

/// The signs that begin a formula. Numbers and some East Asian versions of Excel also accept their wide and small forms.
const FORMULA_SIGNS: &str = "=+-@＝＋－＠﹦﹢﹣﹫−";

/// A form of CSV.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// Commas, and no byte-order mark, as scripts expect.
    Plain,
    /// Commas, and the byte-order mark by which Excel recognises UTF-8.
    Commas,
    /// Semicolons, decimal commas and a byte-order mark, as Excel expects in much of Europe and South America.
    Semicolons,
}

impl Dialect {
    /// The form for a teacher whose own table has this delimiter.
    #[must_use]
    pub fn like(delimiter: u8) -> Self {
        if delimiter == b';' {
            Self::Semicolons
        } else {
            Self::Commas
        }
    }

    /// A number of hundredths, as a decimal without trailing zeros.
    #[must_use]
    pub fn decimal(self, hundredths: u32) -> String {
        let point = if self == Self::Semicolons { ',' } else { '.' };
        let full = format!("{}{point}{:02}", hundredths / 100, hundredths % 100);
        full.trim_end_matches('0')
            .trim_end_matches(point)
            .to_owned()
    }

    /// The text of a table.
    #[must_use]
    pub fn write(self, rows: &[Vec<String>]) -> String {
        const IN_MEMORY: &str = "rows can be written to memory";
        let (start, delimiter, other) = match self {
            Self::Plain => ("", b',', ';'),
            Self::Commas => ("\u{feff}", b',', ';'),
            Self::Semicolons => ("\u{feff}", b';', ','),
        };
        let mut writer = csv::WriterBuilder::new()
            .delimiter(delimiter)
            .flexible(true)
            .from_writer(start.as_bytes().to_vec());
        for row in rows {
            writer
                .write_record(row.iter().map(|cell| inert(cell, other)))
                .expect(IN_MEMORY);
        }
        String::from_utf8_lossy(&writer.into_inner().expect(IN_MEMORY)).into_owned()
    }
}

/// A cell that no spreadsheet takes for a formula, even one that splits the line at the other delimiter.
fn inert(cell: &str, other: char) -> String {
    let line = cell.replace(char::is_control, " ");
    let parts = line.split_inclusive(other).flat_map(|part| {
        let is_formula = part
            .trim_start_matches(|sign: char| {
                sign.is_whitespace() || "\"\u{feff}\u{200b}".contains(sign)
            })
            .starts_with(|sign| FORMULA_SIGNS.contains(sign));
        [if is_formula { "'" } else { "" }, part]
    });
    parts.collect()
}
