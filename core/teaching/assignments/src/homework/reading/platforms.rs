//! All that is special about each learning platform: how it names a student's work, which files it adds to a download,
//! and how it heads a column of marks.

use super::date::{self, Date};
use super::vocabulary;
use super::{grid, html};

struct Platform {
    /// Reads the name of a file or folder in a download.
    owner: fn(&str) -> Option<Owner<'_>>,
    /// Reads the name and the text of a file, if the platform has added it.
    own_file: fn(&str, &str) -> Option<OwnFile>,
    /// The title of the assignment in a heading of its gradebook.
    item: fn(&str) -> Option<&str>,
}

const PLATFORMS: [Platform; 5] = [
    Platform {
        owner: moodle,
        own_file: |_, _| None,
        item: moodle_item,
    },
    Platform {
        owner: blackboard,
        own_file: blackboard_receipt,
        item: |heading| Some(blackboard_column(heading)?.0),
    },
    Platform {
        owner: brightspace,
        own_file: brightspace_index,
        item: |heading| Some(heading.rsplit_once(" Points Grade")?.0),
    },
    Platform {
        owner: canvas,
        own_file: |_, _| None,
        item: canvas_item,
    },
    Platform {
        owner: ilias,
        own_file: |_, _| None,
        item: |_| None,
    },
];

/// The student to whom a file or folder belongs.
#[derive(Default)]
pub(super) struct Owner<'a> {
    pub(super) name: String,
    /// The identifying cells, under the headings that the platform's own tables use.
    pub(super) identity: Vec<(&'static str, String)>,
    pub(super) date: Option<Date>,
    /// The name under which the file was uploaded.
    original: Option<String>,
    /// How the names of all entries of this student begin, if a receipt can say more about the student.
    pub(super) prefix: &'a str,
    /// Whether a teacher could have chosen such a name, too, so that only the surrounding folders can tell.
    pub(super) is_doubtful: bool,
}

/// A file that a platform has added to a download.
pub(super) enum OwnFile {
    /// A receipt, which names the student whose entries begin like the receipt's own name.
    Receipt { name: String, login: String },
    /// An index with the comments of the students: each name with the links in its comments.
    Index(Vec<(String, Vec<String>)>),
}

pub(super) fn owner(entry: &str) -> Option<Owner<'_>> {
    PLATFORMS
        .iter()
        .find_map(|platform| (platform.owner)(entry))
}

pub(super) fn own_file(name: &str, text: &str) -> Option<OwnFile> {
    PLATFORMS
        .iter()
        .find_map(|platform| (platform.own_file)(name, text))
}

pub(super) fn item(heading: &str) -> Option<&str> {
    PLATFORMS
        .iter()
        .find_map(|platform| (platform.item)(heading))
}

/// Whether a learning platform has named this file or folder after a student.
#[must_use]
pub fn is_named_by_platform(entry: &str) -> bool {
    owner(entry).is_some_and(|found| !found.is_doubtful)
}

/// When a file or folder was handed in, if a platform has put that into its name.
#[must_use]
pub fn date_of(entry: &str) -> Option<Date> {
    owner(entry)?.date
}

/// For a file that a platform has renamed: the identifiers of its student, and the name under which it was uploaded. Both
/// are safe as names in a folder.
#[must_use]
pub fn attachment(entry: &str) -> Option<(String, String)> {
    let found = owner(entry)?;
    let student = Vec::from_iter(found.identity.into_iter().map(|(_, cell)| cell)).join("_");
    let original = found.original?;
    let is_safe =
        |name: &str| !name.trim_matches('.').is_empty() && !name.contains(['/', '\\', ':']);
    (is_safe(&student) && is_safe(&original)).then_some((student, original))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn after_underscore(text: &str) -> &str {
    text.split_once('_').map_or(text, |(_, rest)| rest)
}

/// Reads a name from Moodle, such as `Ada Brandt_101_assignsubmission_file`.
fn moodle(entry: &str) -> Option<Owner<'_>> {
    let (start, rest) = entry.split_once("_assignsubmission_")?;
    let (name, id) = start.rsplit_once('_')?;
    is_number(id).then(|| Owner {
        name: name.to_owned(),
        identity: vec![
            ("Identifier", format!("Participant {id}")),
            ("Full name", name.to_owned()),
        ],
        original: Some(after_underscore(rest).to_owned()),
        ..Owner::default()
    })
}

/// The number in `Participant 101`, which Moodle's grading worksheet writes in the teacher's language.
pub(super) fn participant(cell: &str) -> Option<&str> {
    let word = cell.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let is_known = vocabulary::is_among(
        word,
        "participant,participante,partecipante,teilnehmer,teilnehmer in,deelnemer,参加者,参与者,参与人",
    );
    Some(&cell[word.len()..]).filter(|number| is_known && !number.is_empty())
}

/// Whether a heading is that of the marks in Moodle's grading worksheet.
pub(super) fn is_grade(heading: &str) -> bool {
    vocabulary::is_among(
        heading,
        "grade,bewertung,calificacion,note,nota,valutazione,cijfer,評点,評定,成绩",
    )
}

/// The assignment's title in a heading from Moodle, such as `Assignment: Week 3 (Real)`.
fn moodle_item(heading: &str) -> Option<&str> {
    let (start, form) = heading.strip_suffix(')')?.rsplit_once(" (")?;
    let title = start
        .split_once([':', '：'])
        .map_or(start, |(_, rest)| rest);
    let is_total = vocabulary::is_summary(title.rsplit(' ').next()?);
    (vocabulary::is_among(form, "real,punkte,brut,実データ,分数") && !is_total).then_some(title)
}

/// Splits Blackboard's name for a file before its date. The word there is in the teacher's language.
fn split_at_attempt(name: &str) -> Option<(&str, &str)> {
    let words = [
        "attempt",
        "Versuch",
        "intento",
        "tentative",
        "tentativa",
        "tentativo",
        "poging",
    ];
    words.iter().find_map(|word| {
        let (prefix, rest) = name.split_once(&format!("_{word}_"))?;
        let (year, _) = rest.split_once('-')?;
        (year.len() == 4 && year.parse::<u16>().is_ok()).then_some((prefix, rest))
    })
}

/// Reads a name from Blackboard, such as `Homework 1_ada_brandt_attempt_2026-01-05-09-00-00_link.txt`.
fn blackboard(entry: &str) -> Option<Owner<'_>> {
    let (prefix, rest) = split_at_attempt(entry)?;
    // Both the title and the user name can have underscores. Too long a name does less harm than one that two students share.
    let mut login = prefix.split_once('_')?.1;
    while let Some((first, later)) = login.split_once('_')
        && (first.is_empty()
            || is_number(first)
            || first.contains(' ')
            || first.contains(char::is_uppercase) && !later.contains(char::is_uppercase))
    {
        login = later;
    }
    is_number(rest.split_once('-')?.0).then(|| Owner {
        name: login.to_owned(),
        identity: vec![("Username", login.to_owned())],
        date: date::read(rest.split(['_', '.']).next().unwrap_or(rest)),
        original: Some(after_underscore(rest).to_owned()),
        prefix,
        is_doubtful: false,
    })
}

/// The title, the maximum and the form of display in `Week 3 [Total Pts: 100 Score] |881`, whose words are in the teacher's
/// language. A calculated column has `up to 100` there, and takes no marks.
fn blackboard_column(heading: &str) -> Option<(&str, &str, &str)> {
    let (start, id) = heading.rsplit_once('|')?;
    let (title, details) = start.trim_end().strip_suffix(']')?.rsplit_once('[')?;
    let total = details.split_once([':', '：'])?.1.trim();
    let (maximum, form) = total.split_once(' ').unwrap_or((total, ""));
    (is_number(id.trim()) && maximum.starts_with(|sign: char| sign.is_ascii_digit())).then_some((
        title.trim(),
        maximum,
        form,
    ))
}

/// The most points in a column, if its heading has them as in Brightspace or Blackboard.
pub(super) fn maximum(heading: &str) -> Option<&str> {
    if let Some((_, rest)) = heading.split_once("MaxPoints:") {
        return rest.split([' ', '>']).next();
    }
    let (_, most, _) = blackboard_column(heading)?;
    // Whether `1,000` is one or a thousand depends on the language.
    most.split([',', '.'])
        .skip(1)
        .all(|digits| digits.len() != 3)
        .then_some(most)
}

/// Whether a heading of Moodle or Blackboard says that its column shows percentages.
pub(super) fn is_percentage(heading: &str) -> bool {
    let form = match blackboard_column(heading) {
        Some((.., form)) => Some(form),
        None => heading
            .strip_suffix(')')
            .and_then(|start| start.rsplit('(').next()),
    };
    let words = "percentage,prozent,prozentwert,prozentsatz,porcentaje,pourcentage,porcentagem,percentuale,百分比";
    form.is_some_and(|word| word == "%" || vocabulary::is_among(word, words))
}

/// Whether a cell only says, as Blackboard's do, that the work has not been marked yet.
pub(super) fn awaits_mark(cell: &str) -> bool {
    vocabulary::is_among(cell, "needs grading,needs marking")
}

/// Reads Blackboard's receipt, which is the file of an attempt that has no name of its own and begins like `Name: Ada Brandt (ada_brandt)`.
fn blackboard_receipt(file: &str, text: &str) -> Option<OwnFile> {
    let (prefix, rest) = split_at_attempt(file)?;
    let (_, person) = text.lines().next()?.split_once([':', '：'])?;
    let (name, login) = person.trim().strip_suffix(')')?.rsplit_once('(')?;
    (!rest.contains('_') && prefix.strip_suffix(login)?.ends_with('_')).then(|| OwnFile::Receipt {
        name: name.trim().to_owned(),
        login: login.to_owned(),
    })
}

/// Reads a name from Brightspace, such as `101-2002 - Ada Brandt - Jan 5, 2026 900 AM`.
fn brightspace(entry: &str) -> Option<Owner<'_>> {
    let (numbers, rest) = entry.split_once(" - ")?;
    let (id, folder) = numbers.split_once('-')?;
    let (name, end) = rest.split_once(" - ")?;
    let (written, original) = end.split_once(" - ").unwrap_or((end, end));
    (is_number(id) && is_number(folder)).then(|| Owner {
        name: name.to_owned(),
        identity: vec![("ID", id.to_owned()), ("Name", name.to_owned())],
        date: date::read(written),
        original: Some(original.to_owned()),
        ..Owner::default()
    })
}

/// Reads Brightspace's `index.html`, in which a row with only a name stands above the rows of that student's files.
fn brightspace_index(file: &str, text: &str) -> Option<OwnFile> {
    if !file.starts_with("index") || !file.ends_with(".html") {
        return None;
    }
    let mut students: Vec<(String, Vec<String>)> = Vec::new();
    for row in html::tables(text)
        .iter()
        .flat_map(|rows| grid::numbered(rows))
    {
        if row.link_column().is_some() {
            students
                .last_mut()?
                .1
                .extend(row.cells.into_iter().flat_map(|cell| cell.links));
        } else if row.filled().count() == 1 {
            students.push((row.text(0).to_owned(), Vec::new()));
        }
    }
    students.retain(|(_, links)| !links.is_empty());
    (!students.is_empty() || grid::links_in(text).is_empty()).then_some(OwnFile::Index(students))
}

/// Reads a name from Canvas, such as `brandtada_101_text.html`, `brandtada_LATE_101_20002_link.txt` with the number of the
/// attachment, or `brandt_ada101_question_77_20002_link.txt` from a quiz.
fn canvas(entry: &str) -> Option<Owner<'_>> {
    let parts: Vec<&str> = entry
        .split('_')
        .filter(|part| !part.eq_ignore_ascii_case("late"))
        .collect();
    let (name, id, rest) = match parts[..] {
        [name, id, rest @ ("text.html" | "link.html")] => (name, id, rest),
        // A shorter number is more likely part of a date, as in `class_2026_01_05.csv`.
        [name, id, attachment, _, ..]
            if is_number(id) && is_number(attachment) && attachment.len() > 2 =>
        {
            (name, id, entry.split_once(&format!("_{id}_"))?.1)
        }
        _ => {
            let (start, end) = entry.split_once("_question_")?;
            let name = start.trim_end_matches(|sign: char| sign.is_ascii_digit());
            end.split('_').take(2).all(is_number).then(|| {
                (
                    name.trim_end_matches('_'),
                    &start[name.len()..],
                    after_underscore(end),
                )
            })?
        }
    };
    (is_number(id) && !name.contains(char::is_uppercase)).then(|| Owner {
        name: name.to_owned(),
        identity: vec![("Student", name.to_owned()), ("ID", id.to_owned())],
        original: Some(without_version(after_underscore(rest))),
        ..Owner::default()
    })
}

/// A file name without the number that Canvas adds: `util.py` becomes `util-1.py` when it is uploaded again.
fn without_version(name: &str) -> String {
    let (stem, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
    match stem.rsplit_once('-') {
        Some((start, version)) if is_number(version) && start != "exercise" => {
            format!("{start}{extension}")
        }
        _ => name.to_owned(),
    }
}

/// The assignment's title in a heading from Canvas, such as `Week 3 (881)`.
fn canvas_item(heading: &str) -> Option<&str> {
    let (title, id) = heading.strip_suffix(')')?.rsplit_once(" (")?;
    is_number(id).then_some(title)
}

/// Reads a name from ILIAS, such as `Brandt_Ada_ab123_40101`, where the name and the login can have further underscores.
fn ilias(entry: &str) -> Option<Owner<'_>> {
    let (start, _) = entry.rsplit_once('_').filter(|(_, id)| is_number(id))?;
    let parts: Vec<&str> = start.split('_').collect();
    let is_name =
        |part: &&str| part.starts_with(|sign: char| sign.is_alphabetic() && !sign.is_lowercase());
    let count = parts[..parts.len() - 1].iter().rposition(is_name)? + 1;
    let name = parts[..count].join(" ");
    let login = parts[count..].join("_");
    (count > 1 && !name.contains(char::is_numeric)).then(|| Owner {
        identity: vec![("File", entry.to_owned()), ("Login", login)],
        is_doubtful: true,
        name,
        ..Owner::default()
    })
}
