//! Sees to it that a name in the wrong encoding never costs its student the marks.

use crate::work::Work;

use super::roster::{Roster, Student};

/// The fewest ASCII letters in which two names have to agree. Chinese names have none, so nothing tells whether they are the same.
const LEAST_COMMON_LETTERS: usize = 3;

/// Replaces a name that may be garbled by the one that was typed into the student's own link, if they differ only outside ASCII.
pub(super) fn confirm_by_links(roster: &mut Roster) {
    for student in roster.students.iter_mut().filter(|it| it.may_be_garbled) {
        roster.has_guessed_names = true;
        let own = outline(&student.name);
        let letters = own.concat().matches(char::is_alphabetic).count();
        let mut works = student
            .links
            .iter()
            .filter_map(|link| Work::from_fragment(link)?.ok());
        if letters >= LEAST_COMMON_LETTERS
            && let Some(work) = works.find(|it| outline(it.student()) == own)
        {
            work.student().clone_into(&mut student.name);
            student.may_be_garbled = false;
        }
    }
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

/// Whether a garbled name may be all that keeps a student apart from one of these hand-ins, which have found no row.
pub(super) fn may_be_among<'a>(
    student: &Student,
    strays: impl IntoIterator<Item = &'a Student>,
) -> bool {
    let mut strays = strays.into_iter();
    strays.any(|stray| student.may_be_garbled || stray.may_be_garbled)
}
