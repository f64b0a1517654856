//! The texts of lessons, tasks and lectures in the language of the app.

use glassraft_lessons::lecture::{BuiltInLecture, Lecture};
use glassraft_lessons::lesson::Translation;

use super::language::po_texts;
use super::list::list;

/// The translation of the file with this path in `docs/`. The path is `None` for a file that a user has written, which stays as it is.
pub fn translation_at(path: Option<&str>) -> Translation {
    let texts = path.and_then(po_texts).into_iter().flatten();
    let pairs = texts.map(|(written, translated)| (written.as_str(), translated.as_str()));
    Translation::new(pairs, |words| list(words.iter().copied()).text())
}

/// The translation of one text of the file at `path`.
pub fn translated(path: &str, written: &str) -> String {
    let translated = po_texts(path).and_then(|texts| texts.get(written));
    translated.map_or(written, String::as_str).to_owned()
}

pub fn lecture_translation(lecture: Option<&BuiltInLecture>) -> Translation {
    translation_at(lecture.map(lecture_path).as_deref())
}

pub fn lecture_title(lecture: &BuiltInLecture) -> String {
    let parsed = Lecture::parse(lecture.source).expect("what comes with the page is valid");
    translated(&lecture_path(lecture), parsed.title())
}

pub(super) fn lecture_path(lecture: &BuiltInLecture) -> String {
    format!("lectures/{}", lecture.name)
}
