//! The texts of the lessons and tasks that come with the app.

use glassraft_lessons::lesson::Translation;

use crate::model::Item;
use crate::texts::lessons::{translated, translation_at};

/// The translation of a lesson or task. `item` is `None` for a user's own lesson or task, which stays as it is.
pub fn translation(item: Option<Item>) -> Translation {
    translation_at(item.map(Item::path_in_docs).as_deref())
}

/// The title of a lesson or task.
pub fn title(item: Item) -> String {
    translated(&item.path_in_docs(), &item.english_title())
}
