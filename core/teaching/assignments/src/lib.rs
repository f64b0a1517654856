//! Assignments: several tasks and generated questions, of which each student gets a variant (`docs/homework.md`).
//!
//! A teacher's file is read as an [`Assignment`], whose link has no solutions. A student's [`Work`] holds a run or an
//! answer for each [`Part`], and is handed in as one link. A [`Gradebook`] marks those links by the teacher's file, and
//! believes nothing that they say about their own results. [`homework`] reads what a class has handed in, and marks the links
//! to a single task.
//!
//! # Stability
//! The number of a variant is a hash of the assignment's title, the student's name and what the part asks. It chooses the
//! run or the question, and is the key under which the work is kept. Hints, points and the order of the parts can therefore
//! change after the link was handed out, but the hash must stay the same in every release. The number is also all that the
//! address of a task needs to lead back to its assignment, so sessions and links know nothing of assignments.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod assignment;
mod gradebook;
pub mod homework;
mod marker;
mod marks;
mod newest_link;
mod ownership;
mod parse;
mod part;
pub mod review;
mod sections;
mod work;

pub use assignment::{Assignment, Identifier};
pub use gradebook::Gradebook;
pub use marks::{Mark, Status, StudentMarks};
pub use parse::is_assignment;
pub use part::{Part, Points};
pub use review::MAX_STUDENT_CHARS;
pub use work::{MAX_EXPLANATION_CHARS, Work};
