//! The destination *Learn*: the path through lessons and tasks, and quizzes.

mod next;
mod page;
mod quiz;
mod result;
mod saving;
mod topics;

pub(crate) use next::StartHere;
pub(crate) use page::LearnPage;
pub(crate) use quiz::QuizPanel;
pub(crate) use saving::StorageWarning;
pub(crate) use topics::topic_tile;
