//! Arranges the files of the input in their folders, and guesses from names and contents whom each of them concerns.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_lessons::task::TaskSource;

use super::document::{Content, Document, Overrides};
use super::roster::printable;
use super::vocabulary::{self, Kind};
use super::{file, links, platforms};

/// The name of the file in which the app saves a student's work on an assignment, without its extension.
pub const ASSIGNMENT_FILE_STEM: &str = "glassraft-assignment";

/// The same for a single task, whose link has no name in it.
pub const TASK_FILE_STEM: &str = "glassraft-task";

/// The number of nested folders that are told apart.
const MAX_DEPTH: usize = 32;

/// A file, or a folder or archive with its content.
pub(super) struct Entry<'a> {
    pub(super) name: &'a str,
    pub(super) path: &'a str,
    /// The content of a file; `None` for a folder.
    pub(super) document: Option<&'a Document>,
    pub(super) children: Vec<Entry<'a>>,
    /// Whether a platform has named the entry after a student.
    pub(super) has_owner: bool,
    /// The links anywhere inside.
    pub(super) links: Vec<String>,
}

/// Whom the content of a file names.
#[derive(PartialEq)]
pub(super) enum Listing {
    Nobody,
    /// The content probably names someone. That counts for more than the name of the file, but for less than the name of its folder.
    Someone,
    Class,
}

/// Arranges documents, whose paths agree before the byte `start`, in the order in which they come.
pub(super) fn tree<'a>(documents: &[&'a Document], start: usize, depth: usize) -> Vec<Entry<'a>> {
    let mut groups = Vec::<(&str, Vec<&Document>)>::new();
    let mut places = BTreeMap::new();
    for document in documents
        .iter()
        .filter(|it| depth == 0 || it.path.len() > start)
    {
        let rest = &document.path[start..];
        let folder = if depth < MAX_DEPTH {
            rest.split_once('/').map(|(name, _)| name)
        } else {
            None
        };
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
            has_owner: platforms::is_named_by_platform(name),
            links,
        }
    };
    let mut entries: Vec<Entry<'a>> = groups.into_iter().map(entry).collect();
    confirm_owners(&mut entries);
    entries
}

/// Accepts doubtful names, such as `Brandt_Ada_ab1_401` but not `Distributed_Systems_CS_451`, if they lie in a folder of
/// submissions, or if there are several that differ as those of students do.
fn confirm_owners(entries: &mut [Entry<'_>]) {
    let doubtful = |entry: &Entry<'_>| {
        platforms::owner(entry.name)
            .filter(|owner| owner.is_doubtful)
            .and_then(|mut owner| Some((owner.name, owner.identity.pop()?.1)))
    };
    let (names, logins): (BTreeSet<String>, BTreeSet<String>) =
        entries.iter().filter_map(doubtful).unzip();
    let differ = names.len() > 1 && logins.len() >= names.len();
    for entry in entries.iter_mut().filter(|entry| doubtful(entry).is_some()) {
        let is_submitted = entry
            .path
            .split('/')
            .any(|folder| vocabulary::is_among(folder, "abgaben,submissions,entregas"));
        entry.has_owner =
            (differ || is_submitted) && !entry.children.iter().any(|child| child.has_owner);
    }
}

/// Whether all folders look like groups. Different students' files tend to have the same names, but different groups' do not.
pub(super) fn are_groups(entries: &[Entry<'_>]) -> bool {
    let mut seen = BTreeSet::new();
    entries
        .iter()
        .filter(|entry| entry.document.is_none())
        .all(|folder| {
            let names = folder.names_inside();
            !is_personal(folder.stem())
                && !folder.has_owner
                && names.len() > 1
                && names.into_iter().all(|name| seen.insert(name))
        })
        && entries
            .iter()
            .all(|entry| entry.document.is_none() || entry.links.is_empty())
}

impl Entry<'_> {
    /// The name without the extension of a file or an archive.
    pub(super) fn stem(&self) -> &str {
        let is_extension = |end: &str| {
            end.eq_ignore_ascii_case("zip") || self.document.is_some() && !end.contains(' ')
        };
        self.name
            .rsplit_once('.')
            .filter(|(_, end)| is_extension(end))
            .map_or(self.name, |(stem, _)| stem)
    }

    /// Whether the only entry of the input is just the folder around the class, rather than the only student.
    pub(super) fn is_wrapper(&self) -> bool {
        let has_one_answer = matches!(&self.children[..], [only] if only.document.is_some() && is_generic(only.stem()) && only.listing() == Listing::Nobody);
        // The app's own file names its student in its link, which is better than the name of any folder that it was saved in.
        let is_named_inside = !is_personal(self.stem())
            && self
                .children
                .iter()
                .all(|it| it.stem().starts_with(ASSIGNMENT_FILE_STEM));
        self.document.is_none() && !self.has_owner && (!has_one_answer || is_named_inside)
    }

    pub(super) fn listing(&self) -> Listing {
        if self.has_owner {
            return Listing::Nobody;
        }
        let Some(document) = self.document else {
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
        // The reader adds a note when it takes a name from the line above a link. Such a line is as likely to be a greeting or a title.
        let is_signed = people == 1
            && (class.notes.is_empty() || !class.headings.is_empty() || is_generic(self.stem()));
        let full_names = class
            .students
            .iter()
            .filter(|student| is_personal(&student.name))
            .count();
        let is_class_list = self.links.is_empty()
            && full_names > 1 + usize::from(is_personal(self.stem()))
            && 4 * full_names >= 3 * class.students.len();
        if people > 1 || is_class_list || has_identity && class.students.len() > 1 {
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
    pub(super) fn holds_students(&self) -> bool {
        let names = self.names_inside();
        let has_class = |child: &Self| {
            !child.links.is_empty() && (child.holds_students() || child.listing() == Listing::Class)
        };
        let is_group = vocabulary::meaning(self.stem())
            .is_some_and(|it| it.is_exact || it.kind == Kind::Group)
            || vocabulary::is_among(self.stem(), "late,extra,by mail,nachgereicht");
        !self.has_owner
            && (self.children.iter().any(|child| child.has_owner)
                || is_group
                    && (names.len() > 1
                        || self.children.iter().any(|child| is_personal(child.stem())))
                || names.iter().filter(|name| is_personal(name)).count() > 1
                || !is_personal(self.stem()) && self.children.iter().any(has_class))
    }

    /// The files anywhere inside.
    pub(super) fn files(&self) -> Vec<&Document> {
        self.document
            .into_iter()
            .chain(self.children.iter().flat_map(Entry::files))
            .collect()
    }

    pub(super) fn problem(&self) -> Option<String> {
        match self.document.map(|document| &document.content) {
            Some(Content::Unreadable(why)) => Some(printable(&format!("{}: {why}", self.name))),
            _ => self.children.iter().find_map(Entry::problem),
        }
    }
}

/// Whether a name describes the work or the class instead of a person, like `task2` or `Group B`.
pub(super) fn is_generic(name: &str) -> bool {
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
pub(super) fn is_personal(name: &str) -> bool {
    is_capitalised(name) && !is_generic(name)
}
