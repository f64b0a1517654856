//! A run of a cluster, its events, and the frames that are computed from them.
//!
//! ```
//! use glassraft_core::trace::Run;
//! use glassraft_core::world::{Action, EventId, Setup};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! // Five nodes elect a leader.
//! let mut run = Run::new(Setup::default(), 7)?;
//! while run.frame().leader().is_none() {
//!     run.step();
//! }
//! let leader = run.frame().leader().expect("it was elected").node;
//!
//! // It loses power. Ten seconds later, another node leads.
//! let before = run.trace().len();
//! run.act(Action::Crash { node: leader })?;
//! run.advance(run.now() + 10_000_000);
//! assert!(run.frame().leader().is_some_and(|next| next.node != leader));
//!
//! // The past can be shown, as a state or as events.
//! assert!(run.frame_after(before)?.leader().is_some_and(|node| node.node == leader));
//! for (id, event) in run.trace().since(EventId(before)).take(3) {
//!     println!("{id:?}: {:?}", event.kind);
//! }
//!
//! // The recording is enough to repeat the run.
//! let mut again = Run::replay(run.recording())?;
//! again.advance(run.now());
//! assert_eq!(again.trace().len(), run.trace().len());
//! # Ok(())
//! # }
//! ```

pub use glassraft_run::{
    Asked, Causes, ChainEnd, ElectionTimer, Exchange, Frame, InFlightMessage, InFlightMessages,
    KeyHistory, KeyVersion, Keyspace, LeaseTimer, LeaseTimers, LinkOverride, LinkOverrides,
    LostMessage, Machine, MarkKind, MarkedAction, Memos, Mishap, News, NodeFrame, NodeState,
    OpenRequest, ProgramFrame, ProgramFrames, ProgramUpdate, RaftStep, RaftTrigger, Receipt,
    RecordedAction, Recording, ReplayError, Run, SeekError, SharedKeyspace, SharedLog, StepBy,
    StepKind, StreamFrame, StreamFrames, StreamUse, Timeline, TimelineCut, TimelineMark,
    TimelineSpan, Told, Trace, TraceLimits, Votes,
};
