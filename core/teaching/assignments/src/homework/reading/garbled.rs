//! Sees to it that a name in the wrong encoding never costs its student the marks.

use std::collections::BTreeMap;

use crate::review::Name;
use crate::work::Work;

use super::roster::{Naming, Roster, Student};

/// Replaces a name that may be garbled by the one that was typed into the student's own link, if they differ only outside ASCII. It
/// stays if a list has it as it is, or if another row has a link under the typed name, of which this one may be a copy.
pub(super) fn confirm_by_links(roster: &mut Roster) {
    roster.has_guessed_names = roster
        .students
        .iter()
        .any(|it| it.naming == Naming::MayBeGarbled);
    if !roster.has_guessed_names {
        return;
    }
    let typed = Vec::from_iter(roster.students.iter().map(|it| typed_name(&it.links)));
    let typed_counts = counts(typed.iter().flatten());
    let given_counts = counts(roster.students.iter().map(|it| &it.name));
    for (student, in_link) in roster.students.iter_mut().zip(typed) {
        if student.naming == Naming::MayBeGarbled
            && let Some(name) = in_link
            && outline(&name) == outline(&student.name)
            && typed_counts.get(&Name::new(&name).key()) == Some(&1)
            && given_counts
                .get(&Name::new(&student.name).key())
                .is_none_or(|count| *count == 1)
        {
            student.name = name;
            student.naming = Naming::FromLink;
        }
    }
}

/// The name in the first of these links that has work on an assignment.
pub(super) fn typed_name(links: &[String]) -> Option<String> {
    let work = links
        .iter()
        .find_map(|link| Work::from_fragment(link)?.ok())?;
    Some(work.student().to_owned())
}

/// How often each name occurs. A garbled one can consist of symbols alone, and then counts as none.
fn counts<'a>(names: impl Iterator<Item = &'a String>) -> BTreeMap<String, usize> {
    let mut found = BTreeMap::new();
    for key in names
        .map(|name| Name::new(name).key())
        .filter(|key| !key.is_empty())
    {
        *found.entry(key).or_default() += 1;
    }
    found
}

/// The words of a name in alphabetical order, with a `?` for each run of characters that an encoding could garble.
fn outline(name: &str) -> Vec<String> {
    let words = name.split(|sign: char| sign.is_ascii() && !sign.is_ascii_alphanumeric());
    let mut outlines: Vec<String> = words
        .filter(|word| !word.is_empty())
        .map(|word| {
            let sign = |it: char| {
                if it.is_ascii() {
                    it.to_ascii_lowercase()
                } else {
                    '?'
                }
            };
            let mut signs: Vec<char> = word.chars().map(sign).collect();
            signs.dedup_by(|one, other| (*one, *other) == ('?', '?'));
            signs.into_iter().collect()
        })
        .collect();
    outlines.sort();
    outlines
}

/// Leaves it to the teacher whether a listed student has handed in nothing, as long as a garbled name may hide their work.
pub(super) fn spare_students_without_link(roster: &mut Roster) {
    let strays: Vec<Student> = roster
        .students
        .iter()
        .filter(|it| it.is_unlisted)
        .cloned()
        .collect();
    for student in &mut roster.students {
        student.may_be_misread = student.links.is_empty() && may_be_among(student, &strays);
    }
}

/// Whether a garbled or missing name may be all that keeps a student apart from one of these hand-ins, which have found no row.
pub(super) fn may_be_among<'a>(
    student: &Student,
    strays: impl IntoIterator<Item = &'a Student>,
) -> bool {
    let mut strays = strays.into_iter();
    strays.any(|stray| {
        student.naming == Naming::MayBeGarbled
            || matches!(stray.naming, Naming::MayBeGarbled | Naming::Missing)
    })
}
