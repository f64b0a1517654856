//! What explains a run: captions, stories, the questions of a class, and the futures of a moment.

mod futures;
mod in_sight;
mod narration;
mod story;
mod what_happens;
