//! Makes one student of the rows that class lists, tables of results and hand-ins have for the same person.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Wording, wording};

use super::identity::Identity;
use super::links;
use super::matching::Matching;
use super::roster::{Roster, Student, listed};

pub(super) fn join(roster: &mut Roster) {
    let identities = Identity::of_all(roster);
    let mut layouts = BTreeMap::<usize, Vec<bool>>::new();
    for student in &roster.students {
        layouts
            .entry(student.source)
            .or_insert_with(|| student.identity.iter().map(String::is_empty).collect());
    }
    let matching = Matching::of(&identities, &|one, other| layouts[&one] == layouts[&other]);
    let doubts = matching.doubts();
    let rows = std::mem::take(&mut roster.students);
    let has_list = (0..rows.len()).any(|row| matching.is_in_list(row));
    let mut unlisted = Vec::new();
    let mut reported = BTreeSet::new();
    for first in (0..rows.len()).filter(|row| matching.rows_of(*row)[0] == *row) {
        let own = matching.rows_of(first);
        let in_list = own.iter().copied().find(|row| matching.is_in_list(*row));
        // A platform's name for a file, such as `brandtada`, is the least readable.
        let named = in_list
            .iter()
            .chain(own)
            .copied()
            .find(|row| !identities[*row].is_nameless())
            .unwrap_or(first);
        let mut student = merged(own.iter().map(|row| &rows[*row]).collect());
        student.line = rows[first].line;
        student.name = rows[named].name.clone();
        student.may_be = doubts[first]
            .iter()
            .filter(|row| {
                matching
                    .rows_of(**row)
                    .iter()
                    .any(|it| identities[*it].has_work)
            })
            .map(|row| rows[*row].line)
            .collect();
        for row in own.iter().filter(|row| {
            !identities[**row].is_nameless()
                && !identities[**row].name.resembles(&identities[named].name)
        }) {
            roster.notes.push(renamed(&rows[*row].name, &student.name));
        }
        let alike = [first].into_iter().chain(doubts[first].iter().copied());
        if doubts[first].iter().any(|other| *other > first)
            && reported.insert(alike.clone().collect::<BTreeSet<_>>())
        {
            roster.notes.push(wording!(
                "These rows may belong to one student, but were kept apart: {students}",
                students = listed(alike.map(|row| rows[row].label()).collect())
            ));
        }
        student.is_unlisted = has_list && in_list.is_none();
        unlisted.extend((student.is_unlisted && doubts[first].is_empty()).then(|| student.label()));
        roster.students.push(student);
    }
    if roster.students.len() < rows.len() {
        roster.notes.push(wording!("The rows of each student were joined by an identifier, or else by a name that nobody else has."));
    }
    if !unlisted.is_empty() {
        roster.notes.push(wording!(
            "These students are not in the class list: {students}",
            students = listed(unlisted)
        ));
    }
}

pub(super) fn renamed(one: &str, other: &str) -> Wording {
    wording!(
        "“{one}” and “{other}” were treated as the same student, because they have the same identifier.",
        one = one,
        other = other
    )
}

/// One student with the cells and links of several rows. The links are in the order of the rows' dates, if all have one.
pub(super) fn merged(mut rows: Vec<&Student>) -> Student {
    let are_dated = rows
        .iter()
        .all(|row| row.date.is_some() || row.links.is_empty());
    rows.sort_by_key(|row| {
        (
            row.links.is_empty(),
            if are_dated { row.date } else { None },
        )
    });
    let mut student = rows[0].clone();
    for row in &rows[1..] {
        for (cell, other) in student
            .identity
            .iter_mut()
            .zip(&row.identity)
            .filter(|(cell, _)| cell.is_empty())
        {
            cell.clone_from(other);
        }
        student.links.retain(|link| !row.links.contains(link));
        student.links = links::distinct([&student.links[..], &row.links].concat());
        student.problem = student.problem.take().or_else(|| row.problem.clone());
        student.date = if are_dated {
            let handed_in = if row.links.is_empty() { None } else { row.date };
            student.date.max(handed_in)
        } else {
            None
        };
    }
    // A quiz repeats the teacher's link in every row, and a reply quotes it.
    if student.links.iter().any(|link| links::has_work(link)) {
        student.links.retain(|link| links::has_work(link));
        student.problem = None;
    }
    student
}
