//! What explains the steps of a run.
//!
//! - [`narration`] chooses the events that are worth a sentence;
//! - [`sequence`] folds a trace into the lanes, arrows and notes of a sequence diagram;
//! - [`story`] follows a write or an election step by step;
//! - [`survival`] finds the step from which an entry can no longer be lost.

mod by_system_id;
pub mod narration;
pub mod sequence;
pub mod story;
pub mod survival;
