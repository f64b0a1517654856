//! Decides which files and folders belong to one student, and which hold a whole class.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::wording;

use crate::task::TaskSource;

use super::document::{Content, Document, Overrides};
use super::platforms::{self, Owner};
use super::roster::{Roster, Student, printable};
use super::vocabulary::{self, Kind};
use super::{file, links};

/// The number of nested folders that are told apart.
const MAX_DEPTH: usize = 32;

/// A file, or a folder or archive with its content.
struct Entry<'a> {
    name: &'a str,
    path: &'a str,
    /// `None` for a folder.
    document: Option<&'a Document>,
    children: Vec<Entry<'a>>,
    /// The links anywhere inside.
    links: Vec<String>,
}

/// Whom the content of a file names.
#[derive(PartialEq)]
enum Listing {
    Nobody,
    /// Probably someone, which counts for more than the name of the file but for less than that of its folder.
    Someone,
    Class,
}

pub(super) fn read(documents: &[Document], overrides: &Overrides) -> Result<Roster, String> {
    if let [only] = documents
        && !only.path.contains('/')
        && !platforms::is_named_by_platform(&only.path)
    {
        return file::read(only, overrides);
    }
    let mut roster = Roster::empty();
    let mut entries = tree(&documents.iter().collect::<Vec<_>>(), 0, 0);
    while let [only] = &entries[..]
        && only.is_wrapper()
    {
        entries = entries.remove(0).children;
    }
    add(&entries, overrides, &mut roster)?;
    Ok(roster)
}

/// Arranges documents, whose paths agree before the byte `start`, in the order in which they come.
fn tree<'a>(documents: &[&'a Document], start: usize, depth: usize) -> Vec<Entry<'a>> {
    let (mut groups, mut places) = (Vec::<(&str, Vec<&Document>)>::new(), BTreeMap::new());
    for document in documents
        .iter()
        .filter(|it| depth == 0 || it.path.len() > start)
    {
        let rest = &document.path[start..];
        let folder = rest
            .split_once('/')
            .filter(|_| depth < MAX_DEPTH)
            .map(|(name, _)| name);
        let place = folder.map_or(groups.len(), |name| {
            *places.entry(name).or_insert(groups.len())
        });
        if place == groups.len() {
            groups.push((folder.unwrap_or(rest), Vec::new()));
        }
        groups[place].1.push(document);
    }
    let entry = |(name, inside): (&'a str, Vec<&'a Document>)| {
        let path = &inside[0].path[..start + name.len()];
        let document = Some(inside[0]).filter(|it| it.path == path);
        let children = if document.is_some() {
            Vec::new()
        } else {
            tree(&inside, path.len() + 1, depth + 1)
        };
        let inherited = || links::distinct(children.iter().flat_map(|child| child.links.clone()));
        let links = document.map_or_else(inherited, file::links_of);
        Entry {
            name,
            path,
            document,
            children,
            links,
        }
    };
    groups.into_iter().map(entry).collect()
}

fn add(entries: &[Entry<'_>], overrides: &Overrides, roster: &mut Roster) -> Result<(), String> {
    let note = wording!("Students who have their own file or folder were named after it.");
    let are_groups = are_groups(entries);
    let mut places = BTreeMap::new();
    for entry in entries {
        // A platform makes several entries for a student who hands in both a text and a file.
        let next = roster.students.len();
        let place = platforms::owner(entry.name)
            .map_or(next, |owner| *places.entry(owner.identity).or_insert(next));
        if let Some(student) = roster.students.get_mut(place) {
            student.links = links::distinct([&student.links[..], &entry.links].concat());
            student.problem = student
                .problem
                .take()
                .or_else(|| entry.problem())
                .filter(|_| student.links.is_empty());
        } else if let Some(document) = entry
            .document
            .filter(|_| entry.listing() != Listing::Nobody)
        {
            let class = file::read(document, overrides)
                .map_err(|why| format!("{}: {why}", printable(entry.path)))?;
            roster.append(class, Some(entry.path))?;
        } else if are_groups && entry.document.is_none() || entry.holds_students() {
            add(&entry.children, overrides, roster)?;
        } else {
            roster.append(entry.as_student(), None)?;
            if roster.notes.first() != Some(&note) {
                roster.notes.insert(0, note.clone());
            }
        }
    }
    Ok(())
}

/// Whether all folders look like groups. Different students' files tend to have the same names, but different groups' do not.
fn are_groups(entries: &[Entry<'_>]) -> bool {
    let mut seen = BTreeSet::new();
    entries
        .iter()
        .filter(|entry| entry.document.is_none())
        .all(|folder| {
            let names = folder.names_inside();
            !is_personal(folder.stem())
                && !platforms::is_named_by_platform(folder.name)
                && names.len() > 1
                && names.into_iter().all(|name| seen.insert(name))
        })
        && entries
            .iter()
            .all(|entry| entry.document.is_none() || entry.links.is_empty())
}

impl Entry<'_> {
    /// The name without the extension of a file or an archive.
    fn stem(&self) -> &str {
        let is_extension = |end: &str| {
            end.eq_ignore_ascii_case("zip") || self.document.is_some() && !end.contains(' ')
        };
        self.name
            .rsplit_once('.')
            .filter(|(_, end)| is_extension(end))
            .map_or(self.name, |(stem, _)| stem)
    }

    /// Whether the only entry of the input is just the folder around the class, rather than the only student.
    fn is_wrapper(&self) -> bool {
        let has_one_answer = matches!(&self.children[..], [only] if only.document.is_some() && is_generic(only.stem()) && only.listing() == Listing::Nobody);
        self.document.is_none() && !platforms::is_named_by_platform(self.name) && !has_one_answer
    }

    fn listing(&self) -> Listing {
        let Some(document) = self
            .document
            .filter(|_| !platforms::is_named_by_platform(self.name))
        else {
            return Listing::Nobody;
        };
        let class = match file::read(document, &Overrides::default()) {
            Ok(class) => class,
            // A class that exceeds a limit must be refused, and not be taken for one student.
            Err(_) if self.links.len() > 1 => return Listing::Class,
            Err(_) => return Listing::Nobody,
        };
        let with_links = class
            .students
            .iter()
            .filter(|student| !student.links.is_empty());
        let names: BTreeSet<&str> = with_links
            .map(|student| &*student.name)
            .filter(|name| !is_generic(name))
            .collect();
        let people = names.iter().filter(|name| is_personal(name)).count();
        let has_identity = class
            .headings
            .iter()
            .any(|heading| vocabulary::meaning(heading).is_some());
        // A line above the link, which leaves a note, is as likely to be a greeting or a title as a name.
        let is_signed = people == 1
            && (class.notes.is_empty() || !class.headings.is_empty() || is_generic(self.stem()));
        if people > 1 || has_identity && class.students.len() > 1 {
            Listing::Class
        } else if has_identity || !is_personal(self.stem()) && (is_signed || names.len() > 1) {
            Listing::Someone
        } else {
            Listing::Nobody
        }
    }

    /// The names of the children that have links and could be students.
    fn names_inside(&self) -> BTreeSet<&str> {
        let with_links = self.children.iter().filter(|child| !child.links.is_empty());
        with_links
            .map(Entry::stem)
            .filter(|name| !is_generic(name))
            .collect()
    }

    /// Whether a folder holds students, as that of a tutorial group does.
    fn holds_students(&self) -> bool {
        let names = self.names_inside();
        let has_class = |child: &Self| {
            !child.links.is_empty() && (child.holds_students() || child.listing() == Listing::Class)
        };
        let is_group = vocabulary::meaning(self.stem())
            .is_some_and(|it| it.is_exact || it.kind == Kind::Group);
        !platforms::is_named_by_platform(self.name)
            && (self
                .children
                .iter()
                .any(|child| platforms::is_named_by_platform(child.name))
                || is_group
                    && (names.len() > 1
                        || self.children.iter().any(|child| is_personal(child.stem())))
                || names.iter().filter(|name| is_personal(name)).count() > 1
                || !is_personal(self.stem()) && self.children.iter().any(has_class))
    }

    fn problem(&self) -> Option<String> {
        match self.document.map(|document| &document.content) {
            Some(Content::Unreadable(why)) => Some(printable(&format!("{}: {why}", self.name))),
            _ => self.children.iter().find_map(Entry::problem),
        }
    }

    fn as_student(&self) -> Roster {
        let owner = platforms::owner(self.name).unwrap_or_else(|| Owner {
            name: self.stem(),
            identity: vec![("File", self.path.to_owned())],
        });
        let (headings, identity) = owner
            .identity
            .into_iter()
            .map(|(heading, cell)| (heading.to_owned(), cell))
            .unzip();
        let student = Student {
            identity,
            problem: self.problem().filter(|_| self.links.is_empty()),
            ..Student::new(1, owner.name, self.links.clone())
        };
        Roster {
            headings,
            students: vec![student],
            ..Roster::empty()
        }
    }
}

/// Whether a name describes the work or the class instead of a person, like `task2` or `Group B`.
fn is_generic(name: &str) -> bool {
    let first = name.split([' ', '_', '-']).next().unwrap_or_default();
    let describes = |text: &str| {
        vocabulary::meaning(text).is_some_and(|it| !it.kind.identifies() || it.kind == Kind::Group)
    };
    let is_short = name.len() < 2;
    is_short
        || TaskSource::built_in(name).is_some()
        || describes(first) && !name.contains('_')
        || describes(name) && !is_capitalised(name)
}

fn is_capitalised(name: &str) -> bool {
    let words: Vec<&str> = name.split([' ', '_']).collect();
    let is_capital =
        |word: &str| word.starts_with(|sign: char| sign.is_alphabetic() && !sign.is_lowercase());
    match words[..] {
        [first, .., last] => is_capital(first) && is_capital(last),
        // Chinese and Japanese names have neither spaces nor capitals.
        _ => name
            .chars()
            .all(|sign| sign.is_alphabetic() && !sign.is_lowercase() && !sign.is_uppercase()),
    }
}

/// Whether a text looks like the full name of a person.
fn is_personal(name: &str) -> bool {
    is_capitalised(name) && !is_generic(name)
}
