//! The exam tools: tables of logs, timing, changed rules, the exhaustive search and practice.
//!
//! Each tool covers the run, and so do the lessons that it opens. What only one screen needs, such as a generated
//! question, is part of that screen, so that it is set aside and restored with the run of its lesson.

mod changed_rules_in_run;
mod command;
mod effect;
mod log_table;
mod practice;
mod rule_changes;
mod state;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub(crate) use command::ExamCommand;
pub use command::{ChangeCommand, ExploreCommand, PracticeCommand, TableCommand};
pub(super) use effect::{ExamContext, ExamEffect, screen_behind};
pub(super) use log_table::{COVERED, timing_fragment};
pub use state::ExamState;
