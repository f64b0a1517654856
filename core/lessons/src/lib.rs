//! What teaches with a run: its narration, scenes and tasks.
//!
//! - [`harm`] has the verdict on each change to the paper's Raft, and a run that shows it;
//! - [`in_sight`] chooses the entries and keys that a picture has to show;
//! - [`lecture`] puts slides, lessons and votes in the order in which they are presented;
//! - [`narration`] chooses the events that are worth a sentence;
//! - [`scene`] plays lessons in Markdown on a run, and proves what they say;
//! - [`search`] replays what an exhaustive search has found, and puts its outcome into words;
//! - [`sequence`] folds a trace into the lanes, arrows and notes of a sequence diagram;
//! - [`sides`] finds the sides of a partition, and moves a node between them;
//! - [`story`] follows a write or an election step by step;
//! - [`task`] judges whether a student has reached a goal, and checks the homework of a class.

mod by_system_id;
pub mod harm;
pub mod in_sight;
pub mod lecture;
pub mod narration;
pub mod scene;
pub mod search;
pub mod sequence;
pub mod sides;
pub mod story;
pub mod task;
