//! Which events are worth a sentence.
//!
//! [`glassraft_lessons::narration`] explains the design.

pub use glassraft_lessons::narration::{
    Narrator, ReadValue, Refusal, Sentence, Situation, Subject, Tally, describe,
    describe_message_step, has_terms, recent_keys,
};
