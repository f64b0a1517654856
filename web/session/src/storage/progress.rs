//! A student's progress in the browser's local storage.
//!
//! All tabs share it. Each change reads it first, so no tab overwrites what another one has done.

use glassraft_assignments::Work;

use crate::browser;
use crate::model::{Advance, Progress};

/// The key in local storage whose value has one line for each finished lesson.
const FINISHED_KEY: &str = "glassraft.seen";

/// The key in local storage for the record of practice, in JSON. As a part of the remaining progress, the record would be lost whenever a
/// tab with an earlier release stores that.
const PRACTICE_KEY: &str = "glassraft.practice";

/// The key in local storage for the work on assignments, in JSON. It is separate so that a tab with an earlier release cannot erase the
/// work.
const WORKS_KEY: &str = "glassraft.assignments";

/// The key in local storage for the parts of a [`Progress`] that have no key of their own, in JSON.
const PROGRESS_KEY: &str = "glassraft.progress";

/// What is stored; `None` if nothing is, or the browser stores nothing for this page.
pub(crate) fn stored_progress() -> Option<Progress> {
    let finished = browser::stored(FINISHED_KEY);
    let rest = browser::stored(PROGRESS_KEY);
    let practice = browser::stored(PRACTICE_KEY);
    if finished.is_none() && rest.is_none() && practice.is_none() {
        return None;
    }
    let mut progress: Progress = rest
        .and_then(|rest| serde_json::from_str(&rest).ok())
        .unwrap_or_default();
    progress.follow_titles();
    progress.practice = practice
        .and_then(|record| serde_json::from_str(&record).ok())
        .unwrap_or_default();
    progress.works = stored_works();
    progress.finished = finished
        .iter()
        .flat_map(|names| names.lines())
        .map(str::to_owned)
        .collect();
    Some(progress)
}

fn stored_works() -> Vec<Work> {
    let works = browser::stored(WORKS_KEY).and_then(|json| serde_json::from_str(&json).ok());
    works.unwrap_or_default()
}

/// Whether the browser has stored a work as it is. Its storage can be full or switched off.
pub fn is_stored(work: &Work) -> bool {
    stored_works().contains(work)
}

/// What is stored, together with what the browser has refused to store.
pub(crate) fn latest_progress(known: &Progress) -> Progress {
    let mut progress = stored_progress().unwrap_or_else(|| known.clone());
    if known.is_unstored {
        progress.merge(known);
        progress.is_unstored = true;
    }
    for stored in std::mem::replace(&mut progress.works, known.works.clone()) {
        progress.add_work(&stored);
    }
    progress
}

/// Stores what a student has done, and returns the whole progress. `known` is used if the browser has none.
pub(crate) fn store_advance(known: &Progress, advance: &Advance) -> Progress {
    let mut progress = latest_progress(known);
    progress.record(advance, browser::today());
    let lines: Vec<String> = progress
        .finished
        .iter()
        .map(|name| format!("{name}\n"))
        .collect();
    let mut values = vec![
        (FINISHED_KEY, Ok(lines.concat())),
        (PROGRESS_KEY, serde_json::to_string(&progress)),
    ];
    if known.is_unstored || matches!(advance, Advance::Practised(..) | Advance::Loaded(_)) {
        values.push((PRACTICE_KEY, serde_json::to_string(&progress.practice)));
    }
    if known.is_unstored || matches!(advance, Advance::Worked(_) | Advance::Loaded(_)) {
        values.push((WORKS_KEY, serde_json::to_string(&progress.works)));
    }
    progress.is_unstored = false;
    for (key, value) in values {
        progress.is_unstored |= !value.is_ok_and(|text| browser::store(key, &text));
    }
    progress
}
