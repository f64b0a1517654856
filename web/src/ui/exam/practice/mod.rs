//! Practice with generated questions: the question with its feedback, the student's progress, and printed sheets.
//!
//! The core says what a question shows and asks, so nothing here depends on its kind.

mod feedback;
mod page;
mod panel;
mod paper;
mod parts;
mod question;
mod sheet;

pub(crate) use page::Practice;
pub(crate) use parts::parts;
pub(crate) use sheet::SheetMaker;
