//! The texts of scenes, tasks and lectures in the language of the page.

use std::collections::BTreeMap;

use glassraft_lessons::lecture::{BuiltInLecture, Lecture, built_in_lectures};
use glassraft_lessons::scene::Translation;

use crate::model::{Item, Topic};

use super::language::po_texts;
use super::list::list;

/// The translation of a lesson or task. `None` stands for one that a user has written, which stays as it is.
pub fn translation(item: Option<Item>) -> Translation {
    translation_from(item.and_then(texts_of))
}

/// The same for a lecture.
pub fn lecture_translation(lecture: Option<&BuiltInLecture>) -> Translation {
    translation_from(lecture.and_then(|it| po_texts(&lecture_path(it))))
}

pub fn lecture_title(lecture: &BuiltInLecture) -> String {
    let parsed = Lecture::parse(lecture.source).expect("what comes with the page is valid");
    let translated = po_texts(&lecture_path(lecture)).and_then(|texts| texts.get(parsed.title()));
    translated.map_or(parsed.title(), String::as_str).to_owned()
}

pub(super) fn lecture_path(lecture: &BuiltInLecture) -> String {
    format!("lectures/{}", lecture.name)
}

fn translation_from(file: Option<&BTreeMap<String, String>>) -> Translation {
    let texts = file.into_iter().flatten();
    let pairs = texts.map(|(written, translated)| (written.as_str(), translated.as_str()));
    Translation::new(pairs, |words| list(words.iter().copied()).text())
}

/// The title of a lesson or task.
pub fn title(item: Item) -> String {
    let written = item.english_title();
    let translated = texts_of(item).and_then(|texts| texts.get(&written));
    translated.cloned().unwrap_or(written)
}

/// The English lesson, task or lecture whose translations have this path.
pub fn source(path: &str) -> Option<String> {
    if let Some(lecture) = built_in_lectures().find(|it| lecture_path(it) == path) {
        return Some(lecture.source.to_owned());
    }
    let topics = Topic::PATH.into_iter().chain(Topic::ASIDE);
    let mut items = topics.flat_map(Topic::items);
    let text = match items.find(|item| item.path_in_docs() == path)? {
        Item::Lesson(lesson) => lesson.source,
        Item::Task(task) => task.source,
    };
    Some(text.to_owned())
}

fn texts_of(item: Item) -> Option<&'static BTreeMap<String, String>> {
    po_texts(&item.path_in_docs())
}
