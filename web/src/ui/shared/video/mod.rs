//! Videos and handouts: pictures of a copy of the run, drawn one after the other.

mod booklet;
mod choices;
mod drawing;
mod handout;
mod lines;
mod maker;
mod movements;
mod picture;
mod preview;
mod print_form;
mod run_copies;
mod sheet;

pub(crate) use booklet::LectureHandout;
pub(crate) use handout::Handout;
pub(crate) use maker::VideoMaker;
