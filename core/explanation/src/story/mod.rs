//! A write, a read, an election, a recovery or a membership change, from stop to stop.
//!
//! [`Stories`] records the course of each from the events, so a later event never changes what was told of an earlier one.
//! While the run plays, they are told in [`Phases`], of which a [`LookAhead`] knows the coming ones too.

mod election;
mod focus;
mod look_ahead;
mod milestones;
mod outline;
mod phases;
mod read;
mod recorded_story;
mod recovery;
mod remaining_steps;
mod stage;
mod stories;
mod story_event;
mod write;

pub use look_ahead::{LookAhead, MAX_EVENTS_AHEAD};
pub use outline::OutlineItem;
pub use phases::{
    Ballots, Conflict, Content, Course, CourseStage, Phase, Phases, PlannedStep, Rank, Silence,
};
pub use recorded_story::Story;
pub use remaining_steps::Ahead;
pub use stage::Stage;
pub use stories::Stories;
pub use story_event::{Line, StoryEvent, Topic};
