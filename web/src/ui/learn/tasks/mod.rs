//! Tasks: the panel of the one that is open, handing it in, and checking what a class has handed in.

mod export;
mod goals;
mod gradebook;
mod hand_in;
mod homework;
mod marks;
mod panel;
mod roster;
mod solved_task;
mod verdicts;

pub(crate) use hand_in::link_to_hand_in;
pub(crate) use homework::Homework;
pub(crate) use panel::TaskPanel;
