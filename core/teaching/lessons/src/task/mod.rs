//! Tasks: goals that a student reaches by acting on a run.
//!
//! A task is a Markdown file (`docs/tasks/README.md` describes the format). [`Task::parse`] reads it, and
//! [`Task::prepare`] plays the run up to the moment at which the student takes over. From then on a [`Judge`] reads
//! the events, and says which goals hold.
//!
//! The verdict is a function of the task and the recording. So marking homework needs nothing but the links of a class,
//! and believes none of them.

mod action_kind;
mod attempt;
mod built_in;
mod credit;
mod judge;
mod likeness;
mod link;
mod parse;
mod prepare;
mod rules;
mod student_actions;
mod variant;
mod vary;
mod without_solution;

pub use attempt::{AFTERMATH_US, Attempt};
pub use built_in::{BuiltInTask, built_in_tasks};
pub use credit::Credit;
pub use judge::{GoalState, Judge, Solved};
pub use link::TaskSource;
pub use parse::{Task, is_task};
pub use prepare::PreparedTask;
pub use student_actions::{StudentAction, student_actions_of};
pub use without_solution::without_solution;
