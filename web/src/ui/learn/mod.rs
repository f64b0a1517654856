//! The tab *Learn*: the path through lessons and tasks, and quizzes.

mod cover;
mod lectures;
mod next;
mod own;
mod path;
mod progress;
mod quiz;
mod result;
mod topics;

pub(crate) use cover::PathCover;
pub(crate) use path::Path;
pub(crate) use quiz::QuizPanel;
