//! What can happen from a table of logs, in words: the answers, the story of an example, and the lessons made of both.

mod answers;
mod examples;
mod given;
mod labels;
mod lesson;
mod repair;
mod story;
mod vote;

pub use answers::{Card, beside_row, cards, fate, headline, verdict};
pub use examples::examples;
pub use labels::labelled;
pub use lesson::{example_lesson, vote_lesson};
pub use repair::repair_lesson;
pub use story::{StoryPanel, StoryPanels};
pub use vote::{vote_headline, vote_topics};
