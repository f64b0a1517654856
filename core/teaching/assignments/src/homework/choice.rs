//! Finds the task of a class in its links.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use glassraft_lessons::task::{Task, TaskSource};

use super::Student;

const UNKNOWN: &str = "the links do not show which task was set; supply its name or file (--task on the command line)";

const ASSIGNMENT: &str =
    "the links belong to an assignment; open its file as well (--task on the command line)";

/// The task that most links name, and a sentence about this choice. Texts that differ only in their prose count as one.
/// A student can put another task into a link, so a text is taken only if several links have it, and more than half of
/// all. A built-in task needs half of all links, and more than any other built-in one.
pub(super) fn most_named(students: &[Student]) -> Result<(TaskSource, String), String> {
    // A student has one vote, however many links the row has.
    let links = students.iter().filter_map(|student| student.links.first());
    let total = links.clone().count();
    if 2 * links.clone().filter(|link| is_of_assignment(link)).count() > total {
        return Err(ASSIGNMENT.to_owned());
    }
    let mut counts = BTreeMap::<&str, usize>::new();
    for link in links {
        *counts
            .entry(link.split('&').next().unwrap_or_default())
            .or_default() += 1;
    }
    let mut groups: Vec<(TaskSource, u32, usize)> = Vec::new();
    let mut named: Vec<(&str, usize)> = counts.into_iter().collect();
    named.sort_by_key(|(_, count)| Reverse(*count));
    for (fragment, count) in named {
        if let Some(Ok((source, _))) = TaskSource::from_fragment(fragment)
            && let Ok(rules) = Task::parse(source.text()).map(|task| task.rules_digest())
        {
            match groups.iter_mut().find(|(_, known, _)| *known == rules) {
                Some((.., votes)) => *votes += count,
                None => groups.push((source, rules, count)),
            }
        }
    }
    let has_half = |(source, _, count): &&(TaskSource, u32, usize)| {
        matches!(source, TaskSource::BuiltIn(_)) && 2 * count >= total
    };
    let is_tied = groups.iter().filter(has_half).count() > 1;
    let question = match groups.first() {
        Some((TaskSource::BuiltIn(task), _, count)) => format!(
            "{} is named by only {count} of {total} links, so {UNKNOWN}",
            task.name
        ),
        _ => UNKNOWN.to_owned(),
    };
    let chosen = groups.into_iter().find_map(|(source, _, count)| {
        let origin = match &source {
            TaskSource::BuiltIn(task) if 2 * count >= total && !is_tied => format!("{}, named by {count} of {total} links", task.name),
            TaskSource::Text(_) if count > 1 && 2 * count > total => format!(
                "the task embedded in {count} of {total} links; supply the task file to be sure that it is yours"
            ),
            _ => return None,
        };
        Some((source, origin))
    });
    chosen.ok_or(question)
}

/// Whether a link is that of an assignment, or of a student's work on one.
pub(super) fn is_of_assignment(link: &str) -> bool {
    link.starts_with("hand-in=")
        || link.starts_with("assignment=")
        || TaskSource::variant_in(link).is_some()
}
