//! Which events are worth a sentence.
//!
//! [`glassraft_explanation::narration`] explains the design.

pub use glassraft_explanation::narration::{
    Narrator, ReadValue, Refusal, Sentence, Situation, Subject, Tally, describe,
    describe_message_step, has_terms, recent_keys,
};
