//! Dialogs for running until a condition holds, and for going to a moment.

mod go_to;
mod run_until;

pub(crate) use go_to::GoTo;
pub(crate) use run_until::RunUntil;
