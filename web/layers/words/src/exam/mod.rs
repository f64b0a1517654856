//! The words of the destination *Exam practice*.

pub mod explore;
pub mod log_table;
pub mod practice;
pub mod rule_changes;
