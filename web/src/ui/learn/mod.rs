//! The destination *Learn*, where students work on their own.
//!
//! [`page`] shows the path through the [`topics`], and [`next_step`] suggests where to go on. These panels accompany a run:
//!
//! - [`lessons`] explains a prepared run, pause by pause, and [`quiz`] asks the questions of lessons again;
//! - [`tasks`] sets goals that the student reaches by acting on the cluster, and checks what a class hands in.
//!
//! The other features have pages of their own:
//!
//! - [`assignment`] is the homework that a teacher has set;
//! - [`experiment`] draws charts in which every point is a run;
//! - [`side_by_side`] puts several systems through the same fault;
//! - [`lab_trace`] shows what went wrong in a student's own implementation of Raft.

pub(crate) mod assignment;
pub(crate) mod experiment;
pub(crate) mod lab_trace;
pub(crate) mod lessons;
mod next_step;
mod page;
mod progress_file;
mod quiz;
mod quiz_result;
mod rules_on_request;
pub(crate) mod side_by_side;
mod sketch;
pub(crate) mod tasks;
mod topics;

pub(crate) use next_step::StartHere;
pub(crate) use page::LearnPage;
pub(crate) use progress_file::use_storage_warning;
pub(crate) use quiz::QuizPanel;
pub(crate) use topics::broken_rules_tile;
