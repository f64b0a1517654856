//! The components, grouped by the destination under which the user finds them.
//!
//! - [`cluster`] is *Cluster*: the views of the run, the panel beside them, the playback controls and the tools.
//! - [`learn`] is *Learn*: lessons, tasks, quizzes, assignments, experiments and the traces of labs.
//! - [`exam`] is *Exam practice*: tables of logs, changed rules, generated questions, timing and the exhaustive search.
//! - [`teach`] is *Teach*: lectures, the speaker's window and class votes.
//! - [`shared`] has what all destinations need, such as the header, its dialogs and the [`widgets`](shared::widgets).
//!
//! [`App`] is the root, which chooses what to show. Lessons and lectures play on a run too, so they reuse the views of [`cluster`].
//! Components keep almost no state: they select from the view and send commands.

#![allow(
    clippy::shadow_unrelated,
    reason = "`html!` has a variable `node` for each element"
)]

mod app;
pub(crate) mod cluster;
mod exam;
mod learn;
mod shared;
mod teach;

pub(crate) use app::{App, AppProps};
