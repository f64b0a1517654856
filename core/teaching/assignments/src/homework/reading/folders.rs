//! Accounts for each file of the input: as a student's work, as a list of the class, or as a platform's own.

use std::collections::BTreeMap;

use glassraft_base::{Wording, wording};

use crate::review::Name;

use super::document::{Content, Document, Overrides};
use super::garbled::typed_name;
use super::platforms::{self, OwnFile, Owner};
use super::roster::{ENTRIES, Naming, Roster, Student, printable};
use super::tree::{
    ASSIGNMENT_FILE_STEM, Entry, Listing, TASK_FILE_STEM, are_groups, is_generic, is_personal, tree,
};
use super::{file, joining, links};

struct Reader<'a> {
    overrides: &'a Overrides,
    roster: Roster,
    /// The numbers of readable files that list students, and of those that are nobody's work.
    lists: usize,
    others: usize,
}

pub(super) fn read(documents: &[Document], overrides: &Overrides) -> Result<Roster, String> {
    if let [only] = documents
        && !only.path.contains('/')
        && !platforms::is_named_by_platform(&only.path)
    {
        return file::read(only, overrides);
    }
    let mut reader = Reader {
        overrides,
        roster: Roster::empty(),
        lists: 0,
        others: 0,
    };
    let entries = tree(&documents.iter().collect::<Vec<_>>(), 0, 0);
    reader.add(&entries, true)?;
    let Reader {
        mut roster,
        lists,
        others,
        ..
    } = reader;
    if roster
        .students
        .iter()
        .any(|student| student.source == ENTRIES && student.naming != Naming::FromLink)
    {
        roster.notes.insert(
            0,
            wording!("Students who have their own file or folder were named after it."),
        );
    }
    for document in documents {
        if let Some((archive, encoding)) = document
            .path
            .strip_suffix('/')
            .zip(document.guessed_encoding.clone())
        {
            roster.notes.push(guessed_names(archive, encoding));
            let named_after_files = roster.students.iter_mut().filter(|it| it.source == ENTRIES);
            named_after_files.for_each(Student::distrust_name);
        }
    }
    let files = Vec::from_iter(entries.iter().flat_map(Entry::files));
    let mut unreadable = 0_usize;
    for document in &files {
        if let Content::Unreadable(reason) = &document.content {
            unreadable += 1;
            roster.notes.push(wording!(
                "{file}: {note}",
                file = printable(&document.path),
                note = printable(reason)
            ));
        }
    }
    roster.notes.push(wording!(
        "Files with students' work: {work}. Lists and tables: {lists}. Files of the platform or the teacher: {others}. Unreadable files: {unreadable}.",
        work = files.len() - lists - others - unreadable,
        lists = lists,
        others = others,
        unreadable = unreadable
    ));
    Ok(roster)
}

/// The note that the encoding of the names in an archive had to be guessed.
#[must_use]
pub fn guessed_names(archive: &str, encoding: String) -> Wording {
    wording!(
        "The file names in {archive} are not Unicode, so they were read as {encoding}.",
        archive = printable(archive),
        encoding = encoding
    )
}

/// The student whom an entry is about, if no platform has named it. A file that keeps the name which the app gave it says nothing about
/// its student, so the name in its link counts, if there is one.
fn student_of(entry: &Entry<'_>) -> Roster {
    let stem = entry.stem();
    let is_from_app = [ASSIGNMENT_FILE_STEM, TASK_FILE_STEM]
        .iter()
        .any(|usual| stem.starts_with(usual));
    let (name, naming) = match is_from_app.then(|| typed_name(&entry.links)) {
        None => (stem.to_owned(), Naming::Given),
        Some(None) => (stem.to_owned(), Naming::Missing),
        Some(Some(typed)) => (typed, Naming::FromLink),
    };
    let handed_in = Student {
        naming,
        ..work(entry)
    };
    single(&name, vec![("File", entry.path.to_owned())], handed_in)
}

fn own_file(entry: &Entry<'_>) -> Option<OwnFile> {
    match &entry.document?.content {
        Content::Text(text) => platforms::own_file(entry.name, text),
        _ => None,
    }
}

impl Reader<'_> {
    /// Accounts for the entries of one folder. `is_whole` says that they are the whole input, apart from class lists and the
    /// folders around them.
    fn add(&mut self, entries: &[Entry<'_>], is_whole: bool) -> Result<(), String> {
        let mut download = self.download(entries);
        let is_download = !download.is_empty();
        let are_groups = are_groups(entries);
        let mut rest = entries
            .iter()
            .filter(|entry| !entry.links.is_empty() || entry.listing() == Listing::Nobody);
        let is_alone = is_whole && rest.nth(1).is_none();
        let mut comments = Vec::new();
        for (at, entry) in entries.iter().enumerate() {
            let is_readable = entry.document.is_some() && entry.problem().is_none();
            let has_work = entry.links.iter().any(|link| links::has_work(link));
            if entry.has_owner {
                download
                    .remove(&at)
                    .map_or(Ok(()), |student| self.roster.append(student, None))?;
            } else if is_download && let Some(OwnFile::Index(found)) = own_file(entry) {
                self.others += 1;
                comments.extend(found);
            } else if let Some(document) = entry.document
                && entry.listing() != Listing::Nobody
            {
                let class = file::read(document, self.overrides)
                    .map_err(|why| format!("{}: {why}", printable(entry.path)))?;
                self.lists += 1;
                self.roster.append(class, Some(entry.path))?;
            } else if is_alone && entry.is_wrapper() {
                self.add(&entry.children, true)?;
            } else if are_groups && entry.document.is_none() || entry.holds_students() {
                self.add(&entry.children, false)?;
            } else if is_download
                && entry.document.is_some()
                && !has_work
                && (is_readable && !is_personal(entry.stem()) || is_generic(entry.stem()))
            {
                // An unreadable file gets a note of its own.
                self.others += usize::from(is_readable);
                self.roster.notes.extend(is_readable.then(|| {
                    wording!(
                        "{file} was skipped because it contains no student work.",
                        file = printable(entry.path)
                    )
                }));
            } else {
                self.roster.append(student_of(entry), None)?;
            }
        }
        comments
            .into_iter()
            .try_for_each(|(name, found)| self.add_comment(&name, found))
    }

    /// The students after whom a platform has named entries, by the position of the first. It makes an entry for each
    /// attempt, and several for a student who hands in both a text and a file.
    fn download(&mut self, entries: &[Entry<'_>]) -> BTreeMap<usize, Roster> {
        let mut students = Vec::<(usize, Owner<'_>, Vec<Student>)>::new();
        let mut places = BTreeMap::new();
        for (at, entry) in entries.iter().enumerate() {
            if !entry.has_owner {
                continue;
            }
            let Some(owner) = platforms::owner(entry.name) else {
                continue;
            };
            let attempt = Student {
                date: owner.date,
                ..work(entry)
            };
            let key = owner
                .identity
                .iter()
                .fold(owner.prefix.to_owned(), |all, (_, cell)| all + "/" + cell);
            let place = *places.entry(key).or_insert(students.len());
            if place == students.len() {
                students.push((at, owner, Vec::new()));
            }
            let (_, known, attempts) = &mut students[place];
            attempts.push(attempt);
            if let Some(OwnFile::Receipt { name, login }) = own_file(entry) {
                self.others += usize::from(entry.links.is_empty());
                known.identity = vec![("Username", login), ("Name", name.clone())];
                known.name = name;
            }
        }
        let joined = students.into_iter().map(|(at, owner, attempts)| {
            (
                at,
                single(
                    &owner.name,
                    owner.identity,
                    joining::merged(attempts.iter().collect()),
                ),
            )
        });
        joined.collect()
    }

    /// Gives the links in a comment to the only student with this name, or else a row of their own.
    fn add_comment(&mut self, name: &str, found: Vec<String>) -> Result<(), String> {
        let wanted = Name::new(name).key();
        let mut named = self.roster.students.iter_mut().filter(|student| {
            student.source == ENTRIES && Name::new(&student.name).key() == wanted
        });
        if let (Some(only), None) = (named.next(), named.next()) {
            only.links = links::distinct([&found[..], &only.links].concat());
            return Ok(());
        }
        self.roster.append(
            single(
                name,
                vec![("Name", name.to_owned())],
                Student::new(1, name, found),
            ),
            None,
        )
    }
}

/// What an entry holds, as a student without a name.
fn work(entry: &Entry<'_>) -> Student {
    Student {
        problem: if entry.links.iter().any(|link| links::has_work(link)) {
            None
        } else {
            entry.problem()
        },
        ..Student::new(1, "", entry.links.clone())
    }
}

fn single(name: &str, cells: Vec<(&str, String)>, handed_in: Student) -> Roster {
    let (headings, identity) = cells
        .into_iter()
        .map(|(heading, cell)| (heading.to_owned(), cell))
        .unzip();
    let student = Student {
        identity,
        problem: handed_in.problem,
        date: handed_in.date,
        naming: handed_in.naming,
        source: ENTRIES,
        ..Student::new(1, name, handed_in.links)
    };
    Roster {
        headings,
        students: vec![student],
        ..Roster::empty()
    }
}
