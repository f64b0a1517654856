//! What can happen from a table of logs, in words: the answers, the story of an example, and the lessons made of both.

mod answers;
mod examples;
mod labels;
mod lesson;
mod repair;
mod story;
mod vote;

pub(crate) use answers::{Card, beside_row, cards, fate, headline, verdict};
pub(crate) use examples::examples;
pub(crate) use labels::labelled;
pub(crate) use lesson::{example_lesson, vote_lesson};
pub(crate) use repair::repair_lesson;
pub(crate) use story::{Story, StoryPanel};
pub(crate) use vote::{vote_headline, vote_topics};
