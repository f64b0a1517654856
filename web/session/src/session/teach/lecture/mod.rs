//! The lecture: its plan, the turns of a slide remote, and what the lecturer shows besides the run.

mod command;
mod state;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub use command::{LectureCommand, PlanCommand, Turn};
pub use state::LectureState;
pub(crate) use state::{LectureEffect, Projected, Stage, Stop};
