//! The page for the trace of a student's lab: the findings of a test, its overview, and the steps around one line.

mod findings;
mod legend;
mod overview;
mod page;
mod steps;

pub(crate) use page::TracePage;
