//! A table of logs, and what can happen from it.
//!
//! [`glassraft_logs`] explains the design.

pub use glassraft_logs::{
    Answers, Candidate, Cell, Effort, Example, Fate, History, MAX_ENTRIES, MAX_FIRST_INDEX,
    MAX_ROWS, MAX_TERM, NodeStart, Possibility, Property, Reading, Round, Row, Survival, Table,
    TableError, Verdict, Violation,
};
