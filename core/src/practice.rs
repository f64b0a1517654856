//! Questions on Raft that are generated from a seed, and the judging of their answers.

pub use glassraft_practice::{
    Answer, Feedback, Field, Input, Kind, LessonForm, Message, Mistake, Part, Poll, PracticeError,
    Question, QuestionId, Reason, ShownNode, Topic, Value,
};
