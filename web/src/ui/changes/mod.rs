//! The page about a changed rule: its verdict, and the run that shows its harm. The Rules panel chooses the change.

mod page;

pub(crate) use page::{ChangeAlone, ChangePage};
