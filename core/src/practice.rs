//! Questions on Raft that are generated from a seed, and sheets of them.
//!
//! [`glassraft_practice`] explains the design.

pub use glassraft_practice::{
    Answer, Feedback, Field, Input, Kind, LessonForm, MAX_LOG, MAX_QUESTIONS, MAX_VARIANTS,
    Message, Mistake, Part, Poll, PracticeError, Question, QuestionId, Reason, Record, Sheet,
    ShownNode, Topic, Value, Variant,
};
