//! What is said about a table of logs, which the app and the program only put into words and lay out.
//!
//! [`Answered`] holds a table with its [`Report`], which has the findings with their reasons and caveats. There is an
//! example for each node and entry, so [`Answered::example`] and [`Answered::storyboard`] make them only when asked.

mod answered_table;
mod report;
mod storyboard;

pub use answered_table::{Answered, Asked, TableTopic};
pub use report::{
    Chance, Commit, Prospect, Ranking, Reach, RepairKind, Repaired, Report, Survivors,
};
pub use storyboard::{Pace, StepText};
