//! Lectures: slides, lessons, tables of logs, changed rules, experiments and votes, in the order in which they are presented.
//!
//! A lecture is a Markdown file in which each heading begins a [`Part`] (`docs/lectures/README.md` describes the format).
//! [`Lecture::parse`] resolves every name and plays the author's own lessons, so that a mistake is reported before the
//! class is watching.

mod blocks;
mod heading;
mod outline;
mod parse;
mod part;
mod schedule;
mod section;
mod source;
mod vote;

pub use outline::Lecture;
pub use parse::{MAX_LECTURE_BYTES, MAX_PARTS, is_lecture, with_lesson_files};
pub use part::{Content, Line, Part, Slide};
pub use source::{BuiltInLecture, LecturePlace, LectureSource, built_in_lectures};
pub use vote::Vote;
