//! *Console and tools*: the console, and the tabs *Faults*, *Events* and *Details*.

pub(crate) mod branches;
pub(crate) mod console;
pub(crate) mod details;
pub(crate) mod drawer;
mod events;
pub(super) mod faults;
pub(crate) mod time_dialogs;
mod watches;
