//! Assignments of several tasks and questions, with a variant for each student, and their marks.
//!
//! [`glassraft_assignments`] explains the design.

pub use glassraft_assignments::{
    Assignment, Gradebook, Identifier, MAX_EXPLANATION_CHARS, MAX_STUDENT_CHARS, Mark, Part,
    Points, Status, StudentMarks, Work, is_assignment,
};
