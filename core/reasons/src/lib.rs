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
//! each [`Obstacle`]. A new kind of fault therefore needs one more obstacle there, and its words in `text/obstacles.rs`.
//!
//! An [`Answer`] is data, which `text/` puts into words for both the console and the app. Its [`Status`] is a prediction, and
//! `tests/native/explanation/why/experiment.rs` tests it by running copies of random worlds with and without the repairs.
//!
//! Captions, steps and outcomes share the parts that they need: [`quorum`] says why a majority is missing, [`refusal()`] why a vote is
//! refused, and [`commit_need()`] what a commit waits for.

mod analysis;
mod answer;
mod commit_need;
mod electability;
mod entry_id;
mod goals;
mod history;
mod leadership;
mod listing;
mod obstacle;
mod question;
pub mod quorum;
mod reason;
pub mod redis;
mod refusal;
mod repair;
mod tally;
mod text;

pub use answer::{Answer, Claim, Mark, NodeReason, Outlook, Part, Repair, Status};
pub use commit_need::{CommitNeed, commit_need};
pub use electability::is_outdated;
pub use goals::request::is_timeout;
pub use goals::why;
pub use history::MAX_LOOK_BACK;
pub use listing::{MAX_QUESTIONS, latest_request, questions};
pub use obstacle::Obstacle;
pub use question::{Moment, Question, UnknownSubject};
pub use reason::{Candidacy, Reason, Unknown};
pub use refusal::{Refusal, refusal};
pub use tally::Tally;
pub use text::{is_book, value_with_key};
