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
//! next frames as a [`work::Work`].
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

mod actions;
mod arranging;
mod background;
mod branches;
mod caches;
mod caption_text;
mod captions;
mod class;
mod client_form;
mod command;
mod command_properties;
mod comparison;
mod completion;
mod conflict;
mod coursework;
mod covers;
mod event_list;
mod events;
mod exam;
mod explanation;
mod findings;
mod following;
mod fresh;
mod futures;
mod futures_state;
#[cfg(all(test, not(target_family = "wasm")))]
mod futures_tests;
mod glide;
mod insight;
mod lecture;
mod lesson;
mod lesson_progress;
mod lesson_view;
mod mistakes;
mod moments_chart;
mod narration;
mod open_trace;
mod origin;
mod outcomes;
mod pace;
mod paced_play;
mod picture;
mod playback;
mod playing;
mod program;
mod reading;
mod remote;
mod replies;
mod requests;
mod saved;
mod sequence;
mod side_by_side;
mod state;
mod stepping;
mod stepping_state;
mod store;
mod talk;
mod task;
mod task_progress;
mod telling;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;
mod timeline;
mod told_phase;
mod undo;
mod undo_stack;
#[cfg(all(test, not(target_family = "wasm")))]
mod undo_tests;
mod video;
mod view;
mod wait;
mod witnessing;
mod work;
mod workloads;

pub use class::ClassCommand;
pub use client_form::FormCommand;
pub use command::{
    AssignmentCommand, ExperimentCommand, LearnCommand, SessionCommand, TraceCommand,
};
pub use comparison::{BranchComparison, BranchFindings, BranchTimelines, DifferentLane};
pub use conflict::Conflict;
pub use exam::{ChangeCommand, ExploreCommand, PracticeCommand, TableCommand};
pub use insight::Insight;
pub use lecture::{LectureCommand, PlanCommand, Turn};
pub use lesson_view::LessonView;
pub use moments_chart::{ChartMessage, MomentsChart};
pub use open_trace::{OpenTrace, TraceSource, TraceState};
pub use program::{ProgramLine, STRAY_SHOWN_US, StrayMessage};
pub use reading::{READING_MS, reading_ms};
pub use requests::{ClientRequest, ClientRow};
pub use side_by_side::{Lane, LaneNode, LanePlayer, LaneStep};
pub use state::Session;
pub use store::{
    Store, Studio, load_language, take_wanted_language, use_branches, use_store, use_view,
};
pub use task_progress::{EarlierAttempt, TaskView};
pub use timeline::{ShownMark, TimelineWindow};
pub use video::{Shot, Video};
pub use view::{
    EventDetail, EventRow, FollowedCluster, QuestionState, ThrottledView, View, Violation,
};
pub use wait::WaitStatus;
