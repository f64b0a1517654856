//! The list of all rules and changes, and the page about one change: its verdict, and the run that shows its harm.

mod all_changes;
mod page;

pub(crate) use all_changes::AllChanges;
pub(crate) use page::{ChangeAlone, ChangePage};
