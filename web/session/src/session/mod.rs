//! The run in the app, and everything that the user does with it.
//!
//! [`Session`] owns the run with its branches. The core may be ahead of what is shown: the session applies recorded events one by one
//! to the [shown moment](cluster::time::shown_moment), so that a step can stop between two events of the same instant. The shown
//! moment is either the newest of the run ("live") or a past one. An action in the past starts a branch.
//!
//! [`Store`] drives the session: it executes [`SessionCommand`]s, advances the run once per animation frame, and publishes an
//! immutable [`View`] to the components. For anything else, [`Store::query`] lends them a shared reference to the session.
//!
//! The session's methods, and the parts of its state, are grouped by the app's destinations:
//!
//! - [`cluster`] acts on the run and answers the queries of its views. [`cluster::time::playback`] plays it and chooses the caption, the rest of
//!   [`cluster::time`] steps and branches, and [`cluster::captions`] gathers what a caption says. [`cluster::live`] follows the cluster of
//!   `glassraft live`, [`cluster::programs`] is about students' programs, and [`cluster::why_state`] holds the answer to “Why?”.
//! - [`learn`] has lessons, which move along a run that was played before, and tasks, which judge a student's run.
//!   [`learn::coursework`] holds the one that is open, and what the student has achieved.
//! - [`exam`] has the tools of *Exam practice*.
//! - [`teach`] has the [lecture](teach::lecture) and the votes of the [class](teach::class).
//! - [`shared`] has what all of them need: saving, [caches](shared::caches) and [videos](shared::video). Work that takes longer than
//!   an animation frame, such as a replay, continues in the next frames as a [`Work`](shared::work::Work).
//!
//! The lecture, the class and the exam tools outlive a run, so their states are parts of the view. Each has private fields and
//! executes its own commands. For anything beyond itself, it returns effects that the store carries out.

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
pub use cluster::why_state::WhyCommand;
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
    RunCopies, Store, load_language, take_wanted_language, use_branches, use_store, use_view,
};
pub use teach::class::ClassCommand;
pub use teach::lecture::{LectureCommand, PlanCommand, Turn};
pub use view::{
    EventDetail, EventRow, FollowedCluster, QuestionState, ThrottledView, View, Violation,
};
