//! The run on the page, and everything that the user does with it.
//!
//! [`Session`] owns the run with its branches. The core may be ahead of what is shown: the
//! session applies recorded events one by one to the shown [`picture`], so that a step can
//! stop between two events of the same instant. The shown moment is either the newest of the
//! run ("live") or a past one. An action in the past starts a branch.
//!
//! The rest of its state is in parts with private fields:
//!
//! - [`playback`]: the shown moment, and what playing waits for;
//! - [`stepping_state`]: the step that is under way;
//! - [`futures_state`]: the futures of a moment, and the branches that show examples of them;
//! - [`coursework`]: the open lesson or task, and what the student has achieved;
//! - [`origin`]: where the run comes from, and whether it may be saved;
//! - [`findings`]: the results of checking, hashing and comparing branches;
//! - [`undo_stack`]: the branches as they were before each action;
//! - [`caches`]: what queries remember.
//!
//! While the run plays, [`telling`] chooses the phase that the caption is about, and [`paced_play`] lets the run wait for it.
//!
//! Work that takes longer than an animation frame, for example a replay, continues in the
//! next frames as a [`shared::work::Work`].
//!
//! A [`lesson`] moves along a run that was played before, and a [`task`] judges the run of a student.
//!
//! A [`video`] is a list of moments of a copy of the run.
//!
//! A page of `glassraft live` follows the cluster of that process ([`following`]).
//!
//! [`Store`] drives the session: it executes [`SessionCommand`]s, advances the run once per
//! animation frame, and publishes an immutable [`View`] to the components. For anything else,
//! [`Store::query`] lends them a shared reference to the session.
//!
//! The [`lecture`], the [`class`] and the [`exam`] tools outlive a run, so their states are parts of the view. Each has
//! private fields and executes its own commands. For anything beyond itself, it returns effects that the store carries out.

mod cluster;
mod command;
mod command_properties;
mod exam;
mod learn;
mod shared;
mod state;
mod store;
mod teach;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;
mod view;

pub use cluster::captions::reading_time::{READING_MS, reading_ms};
pub use cluster::captions::stop_and_story::Insight;
pub use cluster::client_form::FormCommand;
pub use cluster::programs::client_requests::{ClientRequest, ClientRow};
pub use cluster::programs::conflict::Conflict;
pub use cluster::programs::moments_chart::{ChartMessage, MomentsChart};
pub use cluster::programs::output::{ProgramLine, STRAY_SHOWN_US, StrayMessage};
pub use cluster::time::branch_comparison::{
    BranchComparison, BranchFindings, BranchTimelines, DifferentLane,
};
pub use cluster::time::timeline::{ShownMark, TimelineWindow};
pub use cluster::time::wait::WaitStatus;
pub use command::{
    AssignmentCommand, ExperimentCommand, LearnCommand, SessionCommand, TraceCommand,
};
pub use exam::{ChangeCommand, ExploreCommand, PracticeCommand, TableCommand};
pub use learn::lab_trace::{OpenTrace, TraceSource, TraceState};
pub use learn::lesson_view::LessonView;
pub use learn::side_by_side::{Lane, LaneNode, LanePlayer, LaneStep};
pub use learn::task_progress::{EarlierAttempt, TaskView};
pub use shared::video::{Shot, Video};
pub use state::Session;
pub use store::{
    Store, Studio, load_language, take_wanted_language, use_branches, use_store, use_view,
};
pub use teach::class::ClassCommand;
pub use teach::lecture::{LectureCommand, PlanCommand, Turn};
pub use view::{
    EventDetail, EventRow, FollowedCluster, QuestionState, ThrottledView, View, Violation,
};
