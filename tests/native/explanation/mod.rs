//! What explains a run: captions, stories, the questions of a class, and the futures of a moment.

mod futures;
mod look_ahead;
mod narration;
mod story;
mod visible_data;
mod what_happens;
mod why;
