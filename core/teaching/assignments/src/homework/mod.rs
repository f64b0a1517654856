//! Checks the links that a class has handed in (`docs/homework.md`).
//!
//! A link says nothing about its result. Its run has to begin as the task of the class does, and is replayed under a
//! [`Judge`](glassraft_lessons::task::Judge).
//!
//! `reading/` finds the students and their links, `choice.rs` the task of the class, and
//! `marking.rs` replays them.

mod choice;
mod marking;
mod reading;
mod row;

pub use marking::Marking;
pub(crate) use reading::Naming;
pub use reading::{
    ASSIGNMENT_FILE_STEM, Content, Document, Overrides, Roster, Student, TASK_FILE_STEM,
    attachment, guessed_names, is_named_by_platform,
};
pub use reading::{Earned, Export, Filled, Policy, Results, ScaleError, date_of};
pub use row::{Row, Verdict};
