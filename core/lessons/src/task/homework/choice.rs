//! Finds the task of a class in its links.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::task::TaskSource;

pub(super) struct HandIn {
    pub(super) line: usize,
    pub(super) name: String,
    pub(super) link: String,
}

/// Whether two tasks are the same, however their files were saved.
pub(super) fn is_same(one: &TaskSource, other: &TaskSource) -> bool {
    fn words(source: &TaskSource) -> impl Iterator<Item = &str> {
        source
            .text()
            .trim_start_matches('\u{feff}')
            .split_whitespace()
    }
    words(one).eq(words(other))
}

/// The task that most links name, and a sentence about this choice. A student can put another task into a link,
/// so such a text is taken only if several links have it, and more than half of all.
pub(super) fn most_named(hand_ins: &[HandIn]) -> Result<(TaskSource, String), String> {
    let mut counts = BTreeMap::<&str, usize>::new();
    // A student has one vote, however many links the row has.
    let rows = hand_ins.chunk_by(|one, next| one.line == next.line);
    let links = rows
        .map(|row| &row[0])
        .filter(|hand_in| !hand_in.link.is_empty());
    let total = links.clone().count();
    for hand_in in links {
        let task = hand_in.link.split('&').next().unwrap_or_default();
        *counts.entry(task).or_default() += 1;
    }
    let mut named: Vec<(&str, usize)> = counts.into_iter().collect();
    named.sort_by_key(|(_, count)| Reverse(*count));
    let chosen = named.into_iter().find_map(|(fragment, count)| {
        let (source, _) = TaskSource::from_fragment(fragment)?.ok()?;
        let origin = match &source {
            TaskSource::BuiltIn(task) => format!("{}, named by {count} of {total} links", task.name),
            TaskSource::Text(_) if count > 1 && 2 * count > total => format!(
                "the task embedded in {count} of {total} links; supply the task file to be sure that it is yours"
            ),
            TaskSource::Text(_) => return None,
        };
        Some((source, origin))
    });
    chosen.ok_or_else(|| "the links do not show which task was set; supply its name or file".into())
}
