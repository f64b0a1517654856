//! A student's progress as a file, for another device.

use std::collections::BTreeSet;

use glassraft_assignments::Work;
use glassraft_base::stdio::clean_text;
use glassraft_practice::Record;
use serde::{Deserialize, Serialize};

use super::progress::Progress;

const VERSION: u32 = 1;

/// The largest file. Local storage holds no more.
const MAX_BYTES: usize = 4 * 1024 * 1024;

/// The content of a progress file. Users keep these files, so the names of the fields must not change.
#[derive(Serialize, Deserialize)]
pub struct ProgressFile {
    #[serde(rename = "glassraft-progress")]
    version: u32,
    finished: BTreeSet<String>,
    course: Progress,
    practice: Record,
    assignments: Vec<Work>,
}

impl ProgressFile {
    pub const NAME: &str = "glassraft-progress.json";

    pub fn write(progress: &Progress) -> String {
        let file = Self {
            version: VERSION,
            finished: progress.finished.clone(),
            course: progress.clone(),
            practice: progress.practice.clone(),
            assignments: progress.works.clone(),
        };
        serde_json::to_string(&file).expect("all keys are strings")
    }

    /// Whether a text is meant as a progress file, although it may have errors.
    pub fn is_one(text: &str) -> bool {
        let mut mentions = text.split("\"glassraft-progress\"").skip(1);
        mentions.any(|rest| rest.trim_start().starts_with(':'))
    }

    pub fn read(text: &str) -> Result<Progress, String> {
        if text.len() > MAX_BYTES {
            return Err(format!("it is larger than {MAX_BYTES} bytes"));
        }
        let file: Self =
            serde_json::from_str(&clean_text(text)).map_err(|error| error.to_string())?;
        if file.version != VERSION {
            return Err(format!(
                "it has version {}, which needs another release of Glassraft",
                file.version
            ));
        }
        let mut progress = file.course;
        progress.finished = file.finished;
        progress.practice = file.practice;
        progress.works = file.assignments;
        progress.follow_titles();
        Ok(progress)
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::{Advance, Day, Item};

    const SAVED: &str = r#"{"glassraft-progress": 1, "finished": ["an-election"],
        "course": {"solved": ["two-crashes"], "hints": [["Mine", 2]],
            "mistakes": [{"lesson": "the-leader-dies", "step": 1, "day": 3, "right": 1}]},
        "practice": {"topics": {"later": {"right": 1, "answered": 2}}},
        "assignments": [{"title": "Week 1", "student": "7", "assignment": {"text": "", "at_ms": 1},
            "entries": [{"variant": 5, "answer": {"text": "no", "at_ms": 2}}]}]}"#;

    #[test]
    fn loading_adds_to_the_progress_and_loading_again_changes_nothing() {
        let loaded = ProgressFile::read(SAVED).unwrap();
        assert_eq!(
            ProgressFile::read(&ProgressFile::write(&loaded)).as_ref(),
            Ok(&loaded)
        );
        let load = Advance::Loaded(Rc::new(loaded.clone()));
        let mut fresh = Progress::default();
        for _ in 0..2 {
            fresh.record(&load, Day(0));
            assert_eq!(fresh, loaded);
        }
        let mut own: Progress =
            serde_json::from_str(r#"{"solved": ["lights-out"], "hints": [["Mine", 3]]}"#).unwrap();
        own.record(&load, Day(0));
        assert!(
            ["lights-out", "two-crashes"]
                .iter()
                .all(|name| own.is_done(Item::task(name).unwrap()))
        );
        assert_eq!(
            (own.hints("Mine"), own.work_with(5).unwrap().answer(5)),
            (3, "no")
        );
    }

    #[test]
    fn a_damaged_or_newer_file_is_refused_with_the_reason() {
        for (text, reason) in [
            (&SAVED[..70], "line 2"),
            (&*SAVED.replacen('1', "2", 1), "version 2"),
        ] {
            assert!(ProgressFile::is_one(text));
            assert!(
                ProgressFile::read(text).unwrap_err().contains(reason),
                "{text}"
            );
        }
    }
}
