//! What the marking of single tasks shares with that of assignments. The facade exports none of it.

mod likeness;
mod person;
mod replay;
mod spreadsheet;

pub use likeness::{Likeness, SeenRuns};
pub use person::{Fit, Name, Person, Sameness};
pub use replay::Review;
pub use spreadsheet::Dialect;
