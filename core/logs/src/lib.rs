//! Tables of Raft logs, as lectures and exams draw them, and what can happen from them.

mod error;
mod invariants;
mod rank;
mod read;
mod row;
mod start;
mod table;
mod violation;
mod write;

pub use error::TableError;
pub use read::Reading;
pub use row::Row;
pub use start::NodeStart;
pub use table::{MAX_ENTRIES, MAX_FIRST_INDEX, MAX_ROWS, MAX_TERM, Table};
pub use violation::{Cell, Property, Violation};
