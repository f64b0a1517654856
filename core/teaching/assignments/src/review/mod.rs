//! What the marking of single tasks shares with that of assignments. The facade exports only [`MAX_STUDENT_CHARS`].

mod accents;
mod likeness;
mod person;
mod replay;
mod spreadsheet;

pub use accents::without_accents;
pub use likeness::{Likeness, SeenRuns};
pub use person::{Fit, MAX_STUDENT_CHARS, Name, Person, Sameness};
pub use replay::Review;
pub use spreadsheet::Dialect;
