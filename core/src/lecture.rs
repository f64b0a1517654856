//! Lectures in Markdown, which put slides, lessons, tables, changed rules and votes in order.
//!
//! [`glassraft_lessons::lecture`] explains the design.

pub use glassraft_lessons::lecture::{
    BuiltInLecture, Content, Lecture, LecturePlace, LectureSource, Line, MAX_LECTURE_BYTES,
    MAX_PARTS, Part, Slide, Vote, built_in_lectures, is_lecture, with_lesson_files,
};
