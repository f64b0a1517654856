//! A run of a cluster: what happened, and everything derived from it.
//!
//! A [`Run`] plays a cluster in virtual time, event by event. The same setup, seed and actions
//! always give the same events. So a run saves no states: to show its past, it folds the events up
//! to then, and to change its past, it is repeated.
//!
//! | to | use |
//! |---|---|
//! | let time pass | [`Run::step`], [`Run::advance`] |
//! | read the present state of the cluster | [`Run::frame`] |
//! | go to another moment | [`Run::frame_after`], [`Run::frame_at`] |
//! | find an event of a kind | [`Run::next_event_of`], [`Run::previous_event_of`], [`Search`] |
//! | see what a node decided, and from which values | [`Run::raft_step_at`], [`RaftStepTracker`] |
//! | ask why something happened | [`Trace::causes`], [`Trace::effects`] |
//! | act in the past, and keep both runs | [`Branches`] |
//! | compare two runs | [`RunComparison`], [`TraceHash`] |
//! | save a run | [`Run::recording`], with `glassraft_share` |
//!
//! # Memory
//! A trace keeps the newest 131 072 events ([`TraceLimits`]), with a key frame at the start of each
//! chunk. [`Run::frame_after`] copies the key frame before the wanted event and applies the events
//! in between, which takes less than a millisecond. For the time before there are at most 32 key
//! frames ([`Run::nearest_cached_frame`]). The recording is never shortened, so a [`Replay`] can
//! repeat the run up to any moment.
//!
//! # Files
//! `events/` stores and filters events, `frame/` folds them into the state of the cluster, and
//! `run/` combines both with a world. `replay.rs`, `follow.rs` and `branches/` build on runs.
//! [`systems`] lists the systems that a run can start, [`check`] judges a run by its events, and [`soak`] searches
//! random runs for broken promises.

mod branches;
pub mod check;
mod events;
mod follow;
mod frame;
mod overview;
mod replay;
mod run;
pub mod soak;
pub mod systems;
pub mod text;

pub use branches::{
    Branch, BranchError, BranchId, BranchUpdate, Branches, ComparisonProgress, DeletedBranch,
    DivergedRun, Divergence, MAX_BRANCHES, MAX_NAME_CHARS, RunComparison, RunPosition, SavedBranch,
    SavedBranches,
};
pub use events::{
    Causes, ChainEnd, EventClass, EventFilter, FilteredEvents, MarkKind, MarkedAction, Timeline,
    TimelineCut, TimelineMark, TimelineSpan, Trace, TraceLimits,
};
pub use follow::{Checkpoint, FollowError, Follower};
pub use frame::{
    Asked, Catalogs, ClusterReport, ElectionTimer, Exchange, Failure, Frame, Gist, InFlightMessage,
    InFlightMessages, KeyIndex, Keyspace, LOSS_SHOWN_US, LeaseTimer, LeaseTimers, LinkOverride,
    LinkOverrides, LostMessage, Machine, MemberCatalog, MemberMetrics, MemberReport, Mishap, News,
    NodeComparison, NodeFrame, NodeState, OpenRequest, ProgramFrame, ProgramFrames, SharedKeyspace,
    SharedLog, StreamFrame, StreamFrames, StreamUse, Told, Votes, asked_by_command, compare_nodes,
    read_report, report_text, told_by_program,
};
pub use overview::{NodeOverview, Overview};
pub use replay::{Replay, ReplayError, ReplayProgress, ReplayTarget};
pub use run::{
    Allowance, KeyHistory, KeyVersion, MAX_ACTIONS, MAX_KEY_VERSIONS, MAX_RAFT_LOOK_BACK, Memos,
    PasswordFilter, ProgramUpdate, RaftStep, RaftStepTracker, RaftTrigger, Receipt, RecordedAction,
    Recording, Run, RunLimit, SEARCH_LIMIT_US, Search, SearchProgress, SeekError, StepBy, StepKind,
    StepMatcher, filter_password,
};
pub use text::{EventField, TraceHash, event_fields};
