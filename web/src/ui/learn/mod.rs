//! The destination *Learn*: the path through lessons and tasks, and quizzes.

pub(crate) mod assignment;
pub(crate) mod experiment;
pub(crate) mod lab_trace;
pub(crate) mod lessons;
mod next_step;
mod page;
mod progress_file;
mod quiz;
mod quiz_result;
mod rules_on_request;
pub(crate) mod side_by_side;
pub(crate) mod tasks;
mod topics;

pub(crate) use next_step::StartHere;
pub(crate) use page::LearnPage;
pub(crate) use progress_file::StorageWarning;
pub(crate) use quiz::QuizPanel;
pub(crate) use topics::topic_tile;
