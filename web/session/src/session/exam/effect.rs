//! What the exam tools know of the rest of the app, and what they ask of it.

use std::rc::Rc;

use glassraft_lessons::lesson::ViewKind;
use glassraft_run::{Frame, Run};
use glassraft_world::SystemKind;

use crate::model::{Advance, Mistake, Notice, PageView, Progress, Prompt, Screen};
use crate::session::learn::lesson_preparation::LessonOpening;

/// What a command can depend on, apart from the state of the tools.
pub(crate) struct ExamContext<'a> {
    pub(crate) screen: &'a Screen,
    pub(crate) page: PageView,
    pub(crate) progress: &'a Progress,
    pub(crate) system: SystemKind,
    pub(crate) frame: &'a Frame,
    /// The number that chooses the next question.
    pub(crate) random: u64,
}

/// What the store has to do for an exam tool. If one effect fails, those after it are dropped.
pub(crate) enum ExamEffect {
    /// Move to this screen.
    Show(Screen),
    /// Give the shown screen these contents, without moving.
    Update(Screen),
    /// Open the lesson with this Markdown as this screen.
    OpenLesson(String, Screen, LessonOpening),
    /// Open the task with this Markdown.
    OpenTask(String),
    /// Let the class vote, if the app is served for one.
    OpenClass,
    /// Show the newest moment of this run in this view, as an example that leads back to the tool.
    StartPaused(Box<Run>, ViewKind),
    /// Let the nodes make the mistake from now on, or no longer.
    Switch(Mistake, bool),
    Ask(Prompt),
    SetNotice(Option<Notice>),
    Record(Advance),
}

impl ExamEffect {
    /// Opens a lesson at its start.
    pub(super) fn play(lesson: String, screen: Screen) -> Self {
        Self::OpenLesson(lesson, screen, LessonOpening::Start)
    }
}

/// The tool to which a lesson leads back, if a tool has opened it.
pub(crate) fn screen_behind(lesson: &Screen) -> Option<Screen> {
    Some(match lesson.clone() {
        Screen::ExploreLesson(query) => Screen::Explore(query),
        Screen::ChangeLesson(mistake) => Screen::Change(mistake),
        Screen::TableExample | Screen::TableVote => Screen::Table,
        Screen::Practice(mut exercise) => {
            Rc::make_mut(&mut exercise).lesson = None;
            Screen::Practice(exercise)
        }
        _ => return None,
    })
}
