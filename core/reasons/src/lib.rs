//! Answers "why?" from the state of a cluster.
//!
//! A class mostly asks why something has *not* happened, and that has no event. So [`why`] treats the subject of a [`Question`] as a
//! goal, and looks at what the goal still needs:
//!
//! | goal | needs |
//! |---|---|
//! | a leader | a node that reaches a quorum whose logs are not ahead of its own; an expired timer; the votes |
//! | a committed entry | a leader that has it; an entry of that leader's term; a quorum's acknowledgements |
//! | a value at a node | a committed entry; a leader that can send it the entry and the commit index |
//! | the response to a write | a running node; a leader; a committed entry; that entry applied |
//! | the response to a read | a running node; a leader that has committed in its term; a quorum's confirmation |
//!
//! All goals end in the same question: what stops a round trip between two nodes? `obstacle.rs` answers that, and knows the repair of
//! each [`Obstacle`]. A new kind of fault therefore needs one more obstacle there, and its words in `text/`.
//!
//! An [`Answer`] is data, which `text/` puts into words for both the console and the app. Three rules keep it true:
//!
//! - **The future is observed.** [`why`] states only the present and the past. What waiting or a repair would do, a [`Forecaster`] finds
//!   out in copies of the world.
//! - **The past comes from events.** A reason names a cause only if the trace has the event in which it happened.
//! - **Each system has its own rules.** `own_rules.rs` lists the reasons that do not depend on Raft's.
//!
//! `tests/native/explanation/why/` carries out every forecast in random runs, and confirms each claim about the past from the trace.
//!
//! Captions, steps and outcomes share the definitions: [`quorum`] says who reaches whom, [`working_in`] which leader works, [`split_vote()`]
//! when the votes are split, [`failed_elections`] why elections keep failing, [`refusal()`] why a vote is refused, and [`commit_need()`]
//! what a commit waits for. [`rules`] explains a single step of a node.

mod analysis;
mod answer;
mod call;
mod commit_need;
mod electability;
mod entry_id;
pub mod failed_elections;
mod forecast;
mod forecaster;
mod goals;
mod handover;
mod history;
mod leadership;
mod listing;
mod obstacle;
mod own_rules;
mod question;
pub mod quorum;
mod reason;
pub mod redis;
mod refusal;
pub mod rules;
mod split_vote;
mod tally;
mod text;

pub use answer::{Answer, Aside, Claim, Mark, NodeReason, Part, Status};
pub use call::is_timeout;
pub use commit_need::{CommitNeed, commit_need};
pub use electability::has_electable_node;
pub use entry_id::is_left_behind;
pub use forecast::{Ending, Forecast, Repair, RepairKind};
pub use forecaster::{Forecaster, MAX_FORECAST_EVENTS, MAX_FORECAST_US, forecast};
pub use goals::{about_survival, why};
pub use history::{MAX_LOOK_BACK, milestones};
pub use leadership::working_in;
pub use listing::{MAX_QUESTIONS, latest_request, numbered_request, questions};
pub use obstacle::Obstacle;
pub use question::{Moment, Question, UnknownSubject};
pub use reason::{Candidacy, ErrorCause, Majorities, Reason, RedisReason, Unknown};
pub use refusal::{Refusal, refusal};
pub use split_vote::split_vote;
pub use tally::Tally;
pub use text::{is_book, value_with_key};
