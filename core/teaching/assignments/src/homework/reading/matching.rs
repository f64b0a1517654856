//! Decides which rows stand for one student: by their identifiers, and then by names that leave no choice.

use std::collections::{BTreeMap, BTreeSet};

use crate::review::Name;

use super::identity::{Identity, Key, Scheme};

/// The most rows that can share an identifier, a name or a word of a name before that says nothing about them.
const MAX_ALIKE: usize = 200;

/// The number of letters with which two similar names must have a word begin.
const STEM_CHARS: usize = 3;

pub(super) struct Matching<'a> {
    rows: &'a [Identity],
    /// The sources in which nobody has handed in anything. Each has one row for each student of the class.
    lists: BTreeSet<usize>,
    /// For each row, the first row of its student.
    first: Vec<usize>,
    /// For the first row of each student, all rows of that student.
    members: Vec<Vec<usize>>,
    /// The schemes through which rows of two sources were joined, such as `Student ID` and `ID number`.
    related: Vec<[Scheme; 2]>,
    /// The schemes that mean something else in each source unless they are `related`: `ID` can be a platform's or the university's.
    unrelated: Vec<Scheme>,
}

impl<'a> Matching<'a> {
    /// `are_siblings` says whether two sources look like tables of two groups, in which a name can mean two students.
    pub(super) fn of(rows: &'a [Identity], are_siblings: &dyn Fn(usize, usize) -> bool) -> Self {
        let mut lists: BTreeSet<usize> = rows.iter().map(|row| row.source).collect();
        for row in rows.iter().filter(|row| row.has_work) {
            lists.remove(&row.source);
        }
        let mut matching = Self {
            rows,
            lists,
            related: Vec::new(),
            unrelated: Vec::new(),
            first: (0..rows.len()).collect(),
            members: (0..rows.len()).map(|row| vec![row]).collect(),
        };
        matching.join_by_keys();
        matching.unrelated = matching.disagreements();
        matching.join_by_names(&|row| row.name.forms(), Name::equals, are_siblings);
        matching.join_by_names(
            &|row| row.name.in_ascii().iter().flat_map(Name::forms).collect(),
            Name::is_spelled_like,
            are_siblings,
        );
        matching
    }

    /// The rows of the student who has this row.
    pub(super) fn rows_of(&self, row: usize) -> &[usize] {
        &self.members[self.first[row]]
    }

    pub(super) fn is_in_list(&self, row: usize) -> bool {
        self.lists.contains(&self.rows[row].source)
    }

    /// The rows by each text that they have, if several have it.
    fn sharing(&self, texts: &dyn Fn(&Identity) -> Vec<String>) -> BTreeMap<String, Vec<usize>> {
        let mut found = BTreeMap::<String, Vec<usize>>::new();
        for (row, identity) in self.rows.iter().enumerate() {
            for text in texts(identity) {
                let rows = found.entry(text).or_default();
                rows.extend((rows.last() != Some(&row)).then_some(row));
            }
        }
        found.retain(|_, rows| (2..=MAX_ALIKE).contains(&rows.len()));
        found
    }

    fn join(&mut self, one: usize, other: usize) {
        let kept = self.first[one].min(self.first[other]);
        let gone = self.first[one].max(self.first[other]);
        for row in std::mem::take(&mut self.members[gone]) {
            self.first[row] = kept;
            self.members[kept].push(row);
        }
        self.members[kept].sort();
    }

    /// Whether something holds for a row of one student and a row of another.
    fn any(&self, one: usize, other: usize, holds: &dyn Fn(&Identity, &Identity) -> bool) -> bool {
        self.rows_of(one).iter().any(|own| {
            self.rows_of(other)
                .iter()
                .any(|theirs| holds(&self.rows[*own], &self.rows[*theirs]))
        })
    }

    /// Whether two students have separate rows in the same class list.
    fn are_listed_apart(&self, one: usize, other: usize) -> bool {
        self.any(one, other, &|own, theirs| {
            own.source == theirs.source && self.lists.contains(&own.source)
        })
    }

    fn contradict(&self, own: &Identity, theirs: &Identity) -> bool {
        own.contradicts(theirs, &|one, other| {
            let is_related = |pair: &[Scheme; 2]| {
                pair.each_ref() == [one, other] || pair.each_ref() == [other, one]
            };
            one == other && (own.source == theirs.source || !self.unrelated.contains(one))
                || self.related.iter().any(is_related)
        })
    }

    fn join_by_keys(&mut self) {
        let rows = self.rows;
        // A mistyped number can be that of another student.
        let has_namesake = |own: &Identity, theirs: &Identity| {
            !own.is_nameless()
                && !theirs.is_nameless()
                && rows
                    .iter()
                    .any(|row| row.source == theirs.source && row.name.resembles(&own.name))
        };
        for (value, holders) in
            self.sharing(&|row| row.keys.iter().map(|key| key.value.clone()).collect())
        {
            // Rows with the same mail address need only similar names, because a student may well type a name in two ways.
            let are_alike = if value.contains('@') {
                Name::resembles
            } else {
                Name::is_spelled_like
            };
            let is_shared = pairs(&holders).any(|(one, other)| {
                rows[one].source == rows[other].source
                    && !are_alike(&rows[one].name, &rows[other].name)
            });
            for (one, other) in pairs(&holders) {
                let own = &rows[one];
                let theirs = &rows[other];
                let [Some(key), Some(same)] =
                    [own, theirs].map(|row| row.keys.iter().find(|key| key.value == value))
                else {
                    continue;
                };
                let schemes = [key.scheme.clone(), same.scheme.clone()];
                let is_same = if schemes == [Scheme::Name, Scheme::Name] {
                    false
                } else if own.source == theirs.source {
                    let is_personal =
                        key.scheme == Scheme::Mail || !is_shared && !self.contradict(own, theirs);
                    key.scheme == same.scheme
                        && is_personal
                        && own.name.is_spelled_like(&theirs.name)
                } else {
                    let is_proven = key.proves(same)
                        || [own, theirs]
                            .iter()
                            .any(|row| row.name == Name::new(&value));
                    let has_other_address = own.contradicts(theirs, &|left, right| {
                        *left == Scheme::Mail && left == right
                    }) && key.scheme != Scheme::Mail;
                    let is_renamed = || {
                        is_proven
                            && !has_other_address
                            && !has_namesake(own, theirs)
                            && !has_namesake(theirs, own)
                    };
                    !is_shared
                        && !self.are_listed_apart(one, other)
                        && (own.name.resembles(&theirs.name) || is_renamed())
                };
                if is_same {
                    self.join(one, other);
                    self.related.extend(
                        (own.source != theirs.source && !self.related.contains(&schemes))
                            .then_some(schemes),
                    );
                }
            }
        }
    }

    /// The headings under which two sources disagree about several students of the same names.
    fn disagreements(&self) -> Vec<Scheme> {
        let mut once = Vec::new();
        let mut again = Vec::new();
        for named in self.sharing(&|row| vec![row.name.key()]).into_values() {
            let own = &self.rows[named[0]];
            let theirs = &self.rows[named[named.len() - 1]];
            for Key { scheme, .. } in own.keys.iter().filter(|key| {
                own.source != theirs.source && matches!(key.scheme, Scheme::Column(_))
            }) {
                if !again.contains(scheme)
                    && own.contradicts(theirs, &|one, other| one == scheme && other == scheme)
                {
                    let seen = if once.contains(scheme) {
                        &mut again
                    } else {
                        &mut once
                    };
                    seen.push(scheme.clone());
                }
            }
        }
        again
    }

    fn join_by_names(
        &mut self,
        forms: &dyn Fn(&Identity) -> Vec<String>,
        are_equal: fn(&Name, &Name) -> bool,
        are_siblings: &dyn Fn(usize, usize) -> bool,
    ) {
        for named in self.sharing(forms).into_values() {
            let mut students: Vec<usize> = named.iter().map(|row| self.first[*row]).collect();
            students.sort();
            students.dedup();
            let is_listed = named.iter().any(|row| self.is_in_list(*row));
            // Without a class list, nothing says how many students have this name.
            let may_be_two = |own: &Identity, theirs: &Identity| {
                let are_lists =
                    self.lists.contains(&own.source) && self.lists.contains(&theirs.source);
                self.contradict(own, theirs)
                    || !is_listed && own.has_work && theirs.has_work
                    || (are_lists || !is_listed) && are_siblings(own.source, theirs.source)
            };
            let is_clear = pairs(&students).all(|(one, other)| {
                self.any(one, other, &|own, theirs| {
                    are_equal(&own.name, &theirs.name)
                }) && !self.are_listed_apart(one, other)
                    && !self.any(one, other, &may_be_two)
            });
            if is_clear {
                for other in &students {
                    self.join(students[0], *other);
                }
            }
        }
    }

    /// For each student's first row, those of other students who may be the same person.
    pub(super) fn doubts(&self) -> Vec<Vec<usize>> {
        let logins = |row: &Identity| {
            let values = row
                .keys
                .iter()
                .filter(|key| key.scheme != Scheme::Name)
                .filter_map(|key| key.value.split('@').next())
                .map(|login| Name::new(login).key());
            Vec::from_iter(values.chain([row.name.key()]).filter(|text| text.len() > 2))
        };
        let stems = |row: &Identity| {
            row.name
                .in_ascii()
                .iter()
                .flat_map(Name::words)
                .map(|word| word.chars().take(STEM_CHARS).collect())
                .collect()
        };
        let mut found = vec![Vec::new(); self.rows.len()];
        for (shared, needs_names) in [(self.sharing(&logins), false), (self.sharing(&stems), true)]
        {
            for (one, other) in shared.values().flat_map(|rows| pairs(rows)) {
                let own = self.first[one];
                let theirs = self.first[other];
                let is_open = || {
                    let have_work =
                        self.any(one, other, &|left, right| left.has_work && right.has_work);
                    let are_apart = self.any(one, other, &|left, right| {
                        left.source == right.source
                            && (self.contradict(left, right) || !left.has_work && !right.has_work)
                    });
                    // Two hand-ins with merely similar names both get their marks.
                    !(are_apart
                        || needs_names
                            && (have_work || self.rows[one].source == self.rows[other].source))
                };
                if own != theirs
                    && !found[own].contains(&theirs)
                    && is_open()
                    && (!needs_names || self.rows[one].name.resembles(&self.rows[other].name))
                {
                    found[own].push(theirs);
                    found[theirs].push(own);
                }
            }
        }
        found
    }
}

fn pairs(rows: &[usize]) -> impl Iterator<Item = (usize, usize)> {
    (0..rows.len()).flat_map(move |at| rows[at + 1..].iter().map(move |other| (rows[at], *other)))
}
