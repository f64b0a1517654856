//! Checks the links that a class has handed in (`docs/homework.md`).
//!
//! A link says nothing about its result. Its run has to begin as the task of the class does, and is replayed under a
//! [`Judge`](super::Judge).
//!
//! `sheet.rs` reads the list or table, `links.rs` finds the links in it, `choice.rs` the task of the class, and
//! `marking.rs` replays them.

mod choice;
mod links;
mod marking;
mod row;
mod sheet;

pub use marking::Marking;
pub use row::{Row, Verdict};
pub use sheet::decode;
