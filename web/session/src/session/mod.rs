//! The run in the app, and everything that the user does with it.
//!
//! A [`Session`] is one run with all that belongs to it. The core may be ahead of what is shown: recorded events are applied one by one
//! to the [shown moment](cluster::time::shown_moment), so that a step can stop between two events of the same instant. The shown
//! moment is either the newest of the run ("live") or a past one. An action in the past starts a branch.
//!
//! The parts of a session each own their state. Each row uses only the rows below it:
//!
//! | part | what it owns |
//! |---|---|
//! | [`learn::coursework`] | the open lesson or task, and what the student has achieved in it |
//! | [`cluster::what_happens_if`], [`cluster::futures_state`], [`cluster::live`] | a class's questions, futures and a live cluster |
//! | [`cluster::undo`] | the states to which *Undo* and *Redo* return |
//! | [`cluster::player`] | the branches, the console, and the work that takes longer than an animation frame |
//! | [`cluster::time::playback`] | the shown moment, the steps, the pace and the caption |
//!
//! [`Store`] drives the session that is on the screen, and keeps the others, such as the user's own run during a lesson. It executes
//! [`SessionCommand`]s, and advances the run. When something has happened, it publishes an immutable [`View`] to the components. In
//! between, only the few that move something follow its [`Clock`]. For anything else, [`Store::query`] lends them the session.
//!
//! [`exam`] has the tools of *Exam practice*, [`teach`] the [lecture](teach::lecture) and the votes of the [class](teach::class), and
//! [`shared`] the [videos](shared::video).
//!
//! The lecture, the class and the exam tools outlive a run, so the store keeps them beside the session, and their components
//! read them through hooks of their own. Each has private fields and executes its own commands. For anything beyond itself, it returns
//! effects that the store carries out.

mod acting;
mod clock;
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
mod throttled_view;
mod view;

pub use clock::{Clock, SteadyPace};
pub use cluster::captions::choice::BROKEN_SHOWN_US;
pub use cluster::captions::lesson_caption::pause_text;
pub use cluster::captions::reading_time::{READING_MS, reading_ms};
pub use cluster::captions::stop_and_story::Insight;
pub use cluster::client_form::{FormCommand, SentWrite};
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
pub use exam::{ChangeCommand, ExamState, ExploreCommand, PracticeCommand, TableCommand};
pub use learn::lab_trace::{OpenTrace, TraceSource, TraceState};
pub use learn::lesson_view::LessonView;
pub use learn::side_by_side::{Lane, LaneNode, LanePlayer, LaneStep};
pub use learn::task_progress::{EarlierAttempt, TaskView};
pub use shared::video::{PICTURE_MS, Shot, Video};
pub use state::Session;
pub use store::{
    Part, RunCopies, Store, load_language, take_wanted_language, use_branches, use_class,
    use_clock, use_exam, use_lecture, use_store, use_traffic, use_view,
};
pub use teach::class::{ClassCommand, ClassState};
pub use teach::lecture::{LectureCommand, LectureState, PlanCommand, Turn};
pub use view::{
    EventDetail, EventRow, FollowedCluster, QuestionState, ReplayStatus, ThrottledView, View,
    Violation,
};
