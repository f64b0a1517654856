//! What the caption and the story say about the shown moment.

mod caption_text;
pub(crate) mod latest_sentence;
pub(crate) mod narration;
mod outcomes;
pub(crate) mod reading_time;
pub(crate) mod stop_and_story;
pub(crate) mod told_phase;
