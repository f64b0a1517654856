//! The destination *Exam practice*: tables of logs, changed rules, generated questions, timing, and the exhaustive search.

pub(crate) mod explore;
pub(crate) mod log_table;
mod page;
pub(crate) mod practice;
pub(crate) mod rule_changes;
pub(crate) mod timing;

pub(crate) use page::ExamPage;
