//! The result for one student.

/// How a hand-in was judged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The run reaches all goals.
    Solved,
    /// It does not, or nothing was handed in.
    Open,
    /// An earlier line has the same run.
    Copy,
    /// The link cannot be judged.
    Error,
}

impl Verdict {
    /// All verdicts.
    pub const ALL: [Self; 4] = [Self::Solved, Self::Open, Self::Copy, Self::Error];

    /// The word in reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Solved => "solved",
            Self::Open => "open",
            Self::Copy => "copy",
            Self::Error => "error",
        }
    }
}

/// A hand-in with its verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The line of the file, from 1.
    pub line: usize,
    /// Empty if the file has none.
    pub name: String,
    /// The part of the address after `#`; empty if nothing was handed in.
    pub link: String,
    pub verdict: Verdict,
    /// The number of deeds, up to the solution if there is one. `None` if the run was not judged.
    pub actions: Option<usize>,
    /// What was done, what is missing, or what is wrong.
    pub note: String,
}

/// The rows as a table with a header.
pub(super) fn to_csv(rows: &[Row]) -> String {
    const IN_MEMORY: &str = "rows of equal length can be written to memory";
    let mut writer = csv::Writer::from_writer(Vec::new());
    let header = ["line", "name", "verdict", "actions", "note", "link"];
    writer.write_record(header).expect(IN_MEMORY);
    for row in rows {
        let record = [
            row.line.to_string(),
            inert(&row.name),
            row.verdict.name().to_owned(),
            row.actions
                .map(|count| count.to_string())
                .unwrap_or_default(),
            inert(&row.note),
            inert(&row.link),
        ];
        writer.write_record(record).expect(IN_MEMORY);
    }
    String::from_utf8_lossy(&writer.into_inner().expect(IN_MEMORY)).into_owned()
}

/// A cell that no spreadsheet takes for a formula, even one that splits the line at semicolons.
fn inert(cell: &str) -> String {
    let parts = cell.split(';').map(|part| {
        let is_formula = part
            .trim_start_matches([' ', '"'])
            .starts_with(['=', '+', '-', '@']);
        format!("{}{part}", if is_formula { "'" } else { "" })
    });
    parts.collect::<Vec<_>>().join(";")
}
