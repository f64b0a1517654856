//! The tables of logs and catalogs, and the promises.

mod catalog;
mod contents;
mod key_history;
mod log;
mod node_header;
mod program;
mod promises;

pub(crate) use catalog::CatalogTable;
pub(crate) use contents::ContentsTable;
pub(crate) use key_history::history;
pub(crate) use log::LogTable;
pub(crate) use program::ProgramOutput;
pub(crate) use promises::Promises;
