//! Tables of Raft logs, as lectures and exams draw them, and what can happen from them.
//!
//! A [`Table`] is read from text or edited cell by cell, and [`Table::to_start`] turns it into the states from which
//! real nodes start. [`Answers`] says whether Raft can reach it, who can become leader, and which entries survive.
//!
//! The answers rest on a model of Figure 2 with one [`Round`] for each term, and not on the raft crate. A "no" names
//! the [`Property`] that the table violates. A "yes" comes with an [`Example`], which has been played by the rules of
//! Figure 2 and ends in exactly the table. An answer that is neither says so.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod answers;
mod candidate;
mod committable;
mod consistency;
mod error;
mod example;
mod future;
mod generate;
mod history;
mod history_step;
mod invariants;
mod membership;
mod names;
mod node_state;
mod plausibility;
mod possible_leaders;
mod rank;
mod ranking;
mod read;
mod row;
mod snapshot_terms;
mod start;
mod state;
mod survival;
mod table;
mod violation;
mod write;

pub use answers::Answers;
pub use candidate::{Candidate, Verdict};
pub use committable::Committable;
pub use error::TableError;
pub use example::{Example, Round};
pub use history::{Effort, History, Possibility};
pub use history_step::{Duty, Held, HistoryStep, Passage, Sentence};
pub use membership::{Majority, configuration_text};
pub use names::Names;
pub use read::Reading;
pub use row::Row;
pub use start::NodeStart;
pub use survival::{Fate, Survival};
pub use table::{MAX_ENTRIES, MAX_FIRST_INDEX, MAX_ROWS, MAX_TERM, Table};
pub use violation::{Cell, Property, Violation};
