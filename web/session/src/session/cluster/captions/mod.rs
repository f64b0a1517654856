//! What the caption and the story say about the shown moment.

mod caption_text;
pub(crate) mod choice;
pub(crate) mod latest_sentence;
pub(crate) mod lesson_caption;
pub(crate) mod narration;
pub(crate) mod reading_time;
mod shown_step;
pub(crate) mod stop_and_story;
pub(crate) mod told_phase;
