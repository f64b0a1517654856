//! The destination *Exam practice*, whose tools answer the kinds of question that exams ask about Raft.
//!
//! [`page`] leads to the tools:
//!
//! - [`log_table`] edits a table of logs, and says what can happen from there;
//! - [`rule_changes`] shows what goes wrong if one of Raft's rules is changed;
//! - [`timing`] says who becomes the leader, and when, for given timeouts and delays;
//! - [`explore`] searches all states of a small cluster;
//! - [`practice`] asks generated questions, on the screen or on printed sheets.

pub(crate) mod explore;
pub(crate) mod log_table;
mod page;
pub(crate) mod practice;
pub(crate) mod rule_changes;
pub(crate) mod timing;

pub(crate) use page::ExamPage;
