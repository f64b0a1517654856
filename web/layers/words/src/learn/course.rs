//! The path, and homework.

use glassraft_assignments::homework::Verdict;
use glassraft_assignments::{Part, Points, Status};
use glassraft_lessons::lesson::{Lesson, LessonSource};
use glassraft_lessons::task::PreparedTask;

use crate::model::{Item, QuizKind, Topic};
use crate::texts;

pub fn topic(topic: Topic) -> &'static str {
    match topic {
        Topic::Basics => texts::learn::basics(),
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

/// What a topic of the path covers, in the words that people look for.
pub fn terms(topic: Topic) -> Option<&'static str> {
    Some(match topic {
        Topic::Basics => texts::learn::basics_terms(),
        Topic::Writes => texts::learn::writes_terms(),
        Topic::Elections => texts::learn::elections_terms(),
        Topic::Failures => texts::learn::failures_terms(),
        Topic::Figures => texts::learn::figures_terms(),
        Topic::Clients => texts::learn::clients_terms(),
        Topic::Operations => texts::learn::operations_terms(),
        Topic::Systems | Topic::Rules => return None,
    })
}

/// The title of a lesson; empty if it is invalid.
pub fn lesson_title(source: &LessonSource) -> String {
    let own = || Some(Lesson::parse(source.text()).ok()?.title().to_owned());
    let built_in = Item::of_lesson(source).map(crate::learn::lessons::title);
    built_in.or_else(own).unwrap_or_default()
}

/// The button that leads to an item.
pub fn next(item: Item) -> &'static str {
    match item {
        Item::Lesson(_) => texts::learn::next_lesson(),
        Item::Task(_) => texts::learn::next_task(),
    }
}

pub fn quiz(kind: QuizKind) -> &'static str {
    match kind {
        QuizKind::Again => texts::quiz::again(),
        QuizKind::Test => texts::learn::test(),
    }
}

pub fn verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Solved => texts::homework::solved(),
        Verdict::Open => texts::homework::open(),
        Verdict::Copy => texts::homework::copy(),
        Verdict::Error => texts::homework::error(),
    }
}

/// What a task forbids without having to say so in its text.
pub fn forbidden(task: &PreparedTask) -> Vec<&'static str> {
    let kinds = [
        ("set", texts::tasks::no_settings()),
        ("member", texts::tasks::no_members()),
        ("break", texts::tasks::no_breaking()),
        ("wipe", texts::tasks::no_wiping()),
        ("clients", texts::tasks::no_clients()),
    ];
    let refused = kinds.into_iter().filter(|(kind, _)| !task.allows(kind));
    refused.map(|(_, words)| words).collect()
}

pub fn status(status: Status) -> &'static str {
    match status {
        Status::Marked => texts::assignment::marked(),
        Status::Missing => texts::assignment::missing(),
        Status::Unconfirmed => texts::assignment::unconfirmed(),
        Status::Copy => texts::homework::copy(),
        Status::Error => texts::homework::error(),
    }
}

/// A number of points, with as many decimals as it needs.
pub fn points(Points(hundredths): Points) -> String {
    let digits = usize::from(hundredths % 100 > 0) + usize::from(hundredths % 10 > 0);
    texts::numbers::decimal(f64::from(hundredths) / 100.0, digits)
}

/// What an assignment or one of its parts is worth.
pub fn worth(most: Points) -> String {
    texts::assignment::points(points(most)).text()
}

pub fn part_title(part: &Part) -> String {
    let task = part.task().and_then(|(source, _)| Item::of_task(source));
    let question = part.kind().map(|kind| texts::told(&kind.name()));
    task.map(crate::learn::lessons::title)
        .or(question)
        .unwrap_or_else(|| part.title())
}
