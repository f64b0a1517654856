//! An assignment as a student sees it: one page with a card for each part, and the link to hand in.

mod hand_in;
mod name;
mod page;
mod part;
mod question;
mod task;

pub(crate) use page::AssignmentPage;
