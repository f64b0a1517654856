//! A changed rule in words: its verdict, the story of its harm, and the lessons and the task that are made of both.

mod lesson;
mod listing;
mod story;
mod verdict;

pub use glassraft_lessons::harm::has_task;
pub use lesson::{expect_logs, harm_lesson, harm_task, vote_lesson};
pub use listing::listing;
pub use story::{HarmStory, Outcome};
pub use verdict::{
    about, client_rule, conditions, damage, description, label, projects, rule_of, safety, size,
    verdict,
};
