//! The destination *Teach*: lectures, class voting, homework, sheets of questions, and a teacher's own files.

pub(crate) mod class;
pub(crate) mod outline;
mod own_files;
mod page;
mod presenter_keys;
pub(crate) mod presenting;
pub(crate) mod slide;
pub(crate) mod speaker;
mod start_voting;

pub(crate) use page::TeachPage;
