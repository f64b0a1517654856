//! The page for the trace of a student's lab: its first mistake, and the steps around it.

mod findings;
mod page;
mod steps;

pub(crate) use page::TracePage;
