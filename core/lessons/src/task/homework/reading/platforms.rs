//! The names that learning platforms give to a student's file or folder in a download.

/// The student to whom a file or folder belongs.
pub(super) struct Owner<'a> {
    pub(super) name: &'a str,
    /// The identifying cells, under the headings that the platform's own tables use.
    pub(super) identity: Vec<(&'static str, String)>,
}

/// Whether a learning platform has named this file or folder after a student.
#[must_use]
pub fn is_named_by_platform(entry: &str) -> bool {
    owner(entry).is_some()
}

/// For a file that a platform has renamed: the identifiers of its student, and the name under which it was uploaded. Both
/// are safe as names in a folder.
#[must_use]
pub fn attachment(entry: &str) -> Option<(String, String)> {
    let cells: Vec<String> = owner(entry)?
        .identity
        .into_iter()
        .map(|(_, cell)| cell)
        .collect();
    let after = |mark: &str| {
        let (_, rest) = entry.split_once(mark)?;
        Some(
            rest.split_once('_')
                .map_or(rest, |(_, name)| name)
                .to_owned(),
        )
    };
    let original = if brightspace(entry).is_some() {
        entry.splitn(4, " - ").last()?.to_owned()
    } else {
        after("_assignsubmission_")
            .or_else(|| after("_attempt_"))
            .or_else(|| after(&format!("_{}_", cells.last()?)).map(|name| without_version(&name)))?
    };
    let student = cells.join("_");
    let is_safe =
        |name: &str| !name.trim_matches('.').is_empty() && !name.contains(['/', '\\', ':']);
    (is_safe(&student) && is_safe(&original)).then_some((student, original))
}

/// Canvas turns `util.py` into `util-1.py` when it is uploaded again.
fn without_version(name: &str) -> String {
    let (stem, extension) = name.split_at(name.rfind('.').unwrap_or(name.len()));
    match stem.rsplit_once('-') {
        Some((start, version)) if is_number(version) && start != "exercise" => {
            format!("{start}{extension}")
        }
        _ => name.to_owned(),
    }
}

pub(super) fn owner(entry: &str) -> Option<Owner<'_>> {
    moodle(entry)
        .or_else(|| blackboard(entry))
        .or_else(|| brightspace(entry))
        .or_else(|| canvas(entry))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// `Ada Brandt_101_assignsubmission_file`
fn moodle(entry: &str) -> Option<Owner<'_>> {
    let (name, id) = entry.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    let identity = vec![
        ("Identifier", format!("Participant {id}")),
        ("Full name", name.to_owned()),
    ];
    is_number(id).then_some(Owner { name, identity })
}

/// `Homework 1_abrandt_attempt_2026-01-05-09-00-00_link.txt`
fn blackboard(entry: &str) -> Option<Owner<'_>> {
    let (start, date) = entry.split_once("_attempt_")?;
    let (_, name) = start.rsplit_once('_')?;
    is_number(date.split_once('-')?.0).then(|| Owner {
        name,
        identity: vec![("Username", name.to_owned())],
    })
}

/// `101-2002 - Ada Brandt - Jan 5, 2026 900 AM`
fn brightspace(entry: &str) -> Option<Owner<'_>> {
    let (numbers, rest) = entry.split_once(" - ")?;
    let ((id, folder), (name, _)) = (numbers.split_once('-')?, rest.split_once(" - ")?);
    let identity = vec![("ID", id.to_owned()), ("Name", name.to_owned())];
    (is_number(id) && is_number(folder)).then_some(Owner { name, identity })
}

/// `brandtada_101_text.html`, or `brandtada_LATE_101_20002_link.txt` with the number of the attachment.
fn canvas(entry: &str) -> Option<Owner<'_>> {
    let parts: Vec<&str> = entry
        .split('_')
        .filter(|part| !part.eq_ignore_ascii_case("late"))
        .collect();
    let (name, id) = match parts[..] {
        [name, id, "text.html" | "link.html"] => (name, id),
        // A shorter number is more likely part of a date, as in `class_2026_01_05.csv`.
        [name, id, attachment, _, ..] if is_number(attachment) && attachment.len() > 2 => {
            (name, id)
        }
        _ => return None,
    };
    let identity = vec![("Student", name.to_owned()), ("ID", id.to_owned())];
    (is_number(id) && !name.contains(char::is_uppercase)).then_some(Owner { name, identity })
}
