//! Questions on the paper's Raft, generated from a seed.
//!
//! A seed first chooses a *case*, such as a candidate whose log is longer but less up-to-date. In each case a common
//! misconception gives a different answer, and the cases of a kind are weighted so that guessing gains nothing. Real
//! nodes then play a random run that contains the case. The right answer is what a real node does in that
//! state, and a student's mistake is recognised by what a node with a changed rule does. The kinds on
//! membership, snapshots and timing instead construct a state for their case, and their lessons check the answer on real
//! nodes.
//!
//! - `sketch.rs`, `cluster.rs`: the random runs, and the real nodes that play them;
//! - `kinds/`: the cases, texts and misconceptions of each kind;
//! - `question.rs`, `lesson.rs`: a [`Question`], and its lesson;
//! - `record.rs`: chooses a student's next question;
//! - `sheet.rs`, `print.rs`: sheets with an answer key.
//!
//! # Stability
//! A [`QuestionId`] or the seed of a [`Sheet`] gives the same questions in every release. So the order of the random
//! draws, the cases and their weights must not change: a better generator needs the next version number, beside this
//! one. The texts may change, and so may the misconceptions that the feedback recognises.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod answer;
mod cluster;
mod content;
mod dice;
mod error;
mod id;
mod kinds;
mod lesson;
mod log;
mod print;
mod question;
mod record;
mod sheet;
mod sketch;
mod topic;

pub use answer::{Answer, Input, Part, Value};
pub use content::{Field, Message, Mistake, Poll, Reason, ShownNode};
pub use error::PracticeError;
pub use id::QuestionId;
pub use kinds::Kind;
pub use lesson::LessonForm;
pub use log::MAX_LOG;
pub use question::{Feedback, Question};
pub use record::Record;
pub use sheet::{MAX_QUESTIONS, MAX_VARIANTS, Sheet, Variant};
pub use topic::Topic;
