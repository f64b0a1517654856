//! The path, and homework.

use glassraft_core::scene::{Scene, SceneSource};
use glassraft_core::task::homework::Verdict;

use crate::model::{Item, QuizKind, Topic};
use crate::texts;

pub(crate) fn topic(topic: Topic) -> &'static str {
    match topic {
        Topic::Writes => texts::learn::writes(),
        Topic::Elections => texts::learn::elections(),
        Topic::Failures => texts::learn::failures(),
        Topic::Figures => texts::learn::figures(),
        Topic::Clients => texts::learn::clients(),
        Topic::Operations => texts::learn::operations(),
        Topic::Systems => texts::learn::systems(),
        Topic::Rules => texts::learn::rules(),
    }
}

/// The title of a scene; empty if it is invalid.
pub(crate) fn scene_title(source: &SceneSource) -> String {
    let own = || Some(Scene::parse(source.text()).ok()?.title().to_owned());
    let built_in = Item::of_scene(source).map(texts::lessons::title);
    built_in.or_else(own).unwrap_or_default()
}

/// The button that leads to an item.
pub(crate) fn next(item: Item) -> &'static str {
    match item {
        Item::Lesson(_) => texts::learn::next_lesson(),
        Item::Task(_) => texts::learn::next_task(),
    }
}

pub(crate) fn quiz(kind: QuizKind) -> &'static str {
    match kind {
        QuizKind::Again => texts::quiz::again(),
        QuizKind::Test => texts::learn::test(),
    }
}

pub(crate) fn verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Solved => texts::homework::solved(),
        Verdict::Open => texts::homework::open(),
        Verdict::Copy => texts::homework::copy(),
        Verdict::Error => texts::homework::error(),
    }
}
