//! The texts of scenes and tasks in the language of the page.

use std::collections::BTreeMap;

use glassraft_core::scene::Translation;

use crate::model::{Item, Topic};

use super::language::po_file;
use super::list::list;

/// The translation of a lesson or task. `None` stands for one that a user has written, which stays as it is.
pub(crate) fn translation(item: Option<Item>) -> Translation {
    let texts = item.and_then(texts_of).into_iter().flatten();
    let pairs = texts.map(|(written, translated)| (written.as_str(), translated.as_str()));
    Translation::new(pairs, |words| list(words.iter().copied()).text())
}

/// The title of a lesson or task.
pub(crate) fn title(item: Item) -> String {
    let written = item.english_title();
    let translated = texts_of(item).and_then(|texts| texts.get(&written));
    translated.cloned().unwrap_or(written)
}

/// The English lesson or task whose translations have this path.
pub(crate) fn source(path: &str) -> Option<String> {
    let topics = Topic::PATH.into_iter().chain(Topic::ASIDE);
    let mut items = topics.flat_map(Topic::items);
    let text = match items.find(|item| item.path_in_docs() == path)? {
        Item::Lesson(lesson) => lesson.source,
        Item::Task(task) => task.source,
    };
    Some(text.to_owned())
}

fn texts_of(item: Item) -> Option<&'static BTreeMap<String, String>> {
    po_file(&item.path_in_docs())
}
