//! Decides which columns of a table name and identify a student.

use super::document::Overrides;
use super::grid::Record;
use super::headings::MAX_COLUMNS;
use super::platforms;
use super::roster::{MAX_HEADINGS, quoted};
use super::vocabulary::{self, Kind, Meaning};

/// The number of rows from which the content of a column is judged.
const MAX_SAMPLE_ROWS: usize = 200;

/// The roles of the columns, by index.
pub(super) struct Columns {
    /// The sets of columns that can make up a name. Each row uses the first set in which it has something.
    pub(super) names: Vec<Vec<usize>>,
    pub(super) identity: Vec<usize>,
    /// The columns in which links count; empty if they count in every column.
    pub(super) links: Vec<usize>,
}

impl Columns {
    pub(super) fn choose(
        headings: Option<&Record>,
        rows: &[Record],
        overrides: &Overrides,
    ) -> Result<Self, String> {
        let width = rows
            .iter()
            .chain(headings)
            .map(|row| row.cells.len())
            .max()
            .unwrap_or(0);
        let sample = &rows[..rows.len().min(MAX_SAMPLE_ROWS)];
        let meanings = meanings(headings, sample, width.min(MAX_COLUMNS));
        let chosen = named(&overrides.name_columns, headings, width)?;
        let mut names = vec![chosen.clone()];
        names.extend(name_sets(&meanings));
        let identifies = |column: &usize| {
            chosen.contains(column)
                || meanings
                    .get(*column)
                    .copied()
                    .flatten()
                    .is_some_and(|it| it.kind.identifies())
        };
        Ok(Self {
            names,
            identity: (0..width).filter(identifies).take(MAX_HEADINGS).collect(),
            links: named(&overrides.link_columns, headings, width)?,
        })
    }
}

/// What each column holds, judging by its heading or, if no heading identifies the students, by its content.
fn meanings(headings: Option<&Record>, rows: &[Record], width: usize) -> Vec<Option<Meaning>> {
    let guess = |kind| {
        Some(Meaning {
            kind,
            is_exact: false,
        })
    };
    let filled = |column: usize| {
        rows.iter()
            .map(move |row| row.text(column))
            .filter(|text| !text.is_empty())
    };
    let mostly = |column: usize, test: fn(&str) -> bool| {
        2 * filled(column).filter(|it| test(it)).count() > filled(column).count()
    };
    let by_heading = |column: usize| {
        let links = rows
            .iter()
            .filter(|row| {
                row.cells
                    .get(column)
                    .is_some_and(|cell| !cell.links.is_empty())
            })
            .count();
        match headings.and_then(|row| vocabulary::meaning(row.text(column))) {
            Some(known) if known.is_exact => Some(known),
            // A heading such as `Group project (880)` names a column of marks, and not the student's group.
            _ if headings.is_some_and(|row| platforms::item(row.text(column)).is_some()) => {
                guess(Kind::Other)
            }
            _ if 8 * links > filled(column).count() => guess(Kind::Answer),
            _ if mostly(column, vocabulary::is_mail) => guess(Kind::Mail),
            _ if mostly(column, is_prose) => guess(Kind::Other),
            loose => loose,
        }
    };
    let mut all: Vec<Option<Meaning>> = (0..width).map(by_heading).collect();
    let is_name = |it: &Meaning| {
        it.kind.identifies() && ![Kind::Mail, Kind::Id, Kind::Group].contains(&it.kind)
    };
    if all.iter().flatten().any(is_name) {
        return all;
    }
    // Beside a known identifier, an unknown column after the link is more likely a remark than a name.
    let has_identifier = all
        .iter()
        .flatten()
        .any(|it| it.is_exact && it.kind.identifies());
    let end = match rows.iter().find_map(Record::link_column) {
        Some(column) if has_identifier => column,
        _ => width,
    };
    let unknown = (0..end.min(width))
        .filter(|column| all[*column].is_none() && filled(*column).next().is_some());
    let (numbers, words): (Vec<usize>, Vec<usize>) =
        unknown.partition(|column| mostly(*column, vocabulary::is_numeric));
    for column in numbers {
        if mostly(column, |text| text.chars().all(char::is_alphanumeric)) {
            all[column] = guess(Kind::Id);
        }
    }
    if let Some(&first) = words.first() {
        all[first] = guess(Kind::Name);
        if words.contains(&(first + 1)) && mostly(first, |text| !text.contains(' ')) {
            all[first + 1] = guess(Kind::FamilyName);
        }
    }
    all
}

fn is_prose(text: &str) -> bool {
    const MAX_NAME_WORDS: usize = 8;
    text.split_whitespace().count() > MAX_NAME_WORDS
}

/// The sets of columns that can make up a name, best first.
fn name_sets(meanings: &[Option<Meaning>]) -> Vec<Vec<usize>> {
    let of = |kind: Kind, is_exact: bool| -> Vec<usize> {
        let matches = |column: &usize| {
            meanings[*column].is_some_and(|it| it.kind == kind && it.is_exact == is_exact)
        };
        (0..meanings.len()).filter(matches).collect()
    };
    let best = |kind: Kind| {
        Some(of(kind, true))
            .filter(|exact| !exact.is_empty())
            .unwrap_or_else(|| of(kind, false))
    };
    let given = best(Kind::GivenName);
    let family = best(Kind::FamilyName);
    let other_half = if given.is_empty() != family.is_empty() {
        best(Kind::Name).first().copied()
    } else {
        None
    };
    let is_part = |column: &usize| {
        given.contains(column) || family.contains(column) || other_half == Some(*column)
    };
    let singles =
        |kind: Kind, is_exact: bool| of(kind, is_exact).into_iter().map(|column| vec![column]);
    let mut sets: Vec<Vec<usize>> = singles(Kind::FullName, true).collect();
    sets.push((0..meanings.len()).filter(is_part).collect());
    for kinds in [
        &[Kind::FullName, Kind::Name, Kind::Person][..],
        &[Kind::Mail, Kind::Id],
        &[Kind::Group],
    ] {
        for is_exact in [true, false] {
            sets.extend(kinds.iter().flat_map(|kind| singles(*kind, is_exact)));
        }
    }
    sets
}

/// The columns in a list of headings, letters or numbers.
pub(super) fn named(
    list: &str,
    headings: Option<&Record>,
    width: usize,
) -> Result<Vec<usize>, String> {
    if list.trim().is_empty() {
        return Ok(Vec::new());
    }
    let find = |word: &str| {
        let wanted = word.trim().to_uppercase();
        let by_heading = headings.and_then(|row| {
            row.cells
                .iter()
                .position(|cell| cell.text.to_uppercase() == wanted)
        });
        by_heading
            .or_else(|| {
                (0..width)
                    .find(|column| letters(*column) == wanted || wanted.parse() == Ok(column + 1))
            })
            .ok_or_else(|| {
                format!(
                    "there is no column `{}'; the columns are {}",
                    quoted(word),
                    labels(0..width, headings)
                )
            })
    };
    // A heading can itself contain a comma.
    find(list)
        .map(|column| vec![column])
        .or_else(|_| list.split_terminator([',', '，', '、']).map(find).collect())
}

/// The name of a column in a spreadsheet: `A` to `Z`, then `AA`.
pub(super) fn letters(column: usize) -> String {
    let mut name = (column / 26)
        .checked_sub(1)
        .map(letters)
        .unwrap_or_default();
    name.extend(('A'..='Z').nth(column % 26));
    name
}

/// Describes columns to the teacher: `A (Surname), B (First name)`.
pub(super) fn labels(
    columns: impl IntoIterator<Item = usize>,
    headings: Option<&Record>,
) -> String {
    let label = |column: usize| match headings.map_or("", |row| row.text(column)) {
        "" => letters(column),
        heading => format!("{} ({})", letters(column), quoted(heading)),
    };
    columns
        .into_iter()
        .take(MAX_HEADINGS)
        .map(label)
        .collect::<Vec<_>>()
        .join(", ")
}
