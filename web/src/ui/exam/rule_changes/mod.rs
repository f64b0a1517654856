//! The list of all rules and changes, and the page about one change: its verdict, and the run that shows its harm.

mod all;
mod page;

pub(crate) use all::AllChanges;
pub(crate) use page::{ChangeAlone, ChangePage};
