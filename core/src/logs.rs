//! A table of logs, and what can happen from it.
//!
//! [`glassraft_logs`] explains the design.

pub use glassraft_logs::{
    Cell, MAX_ENTRIES, MAX_FIRST_INDEX, MAX_ROWS, MAX_TERM, NodeStart, Property, Reading, Row,
    Table, TableError, Violation,
};
