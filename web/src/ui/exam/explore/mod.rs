//! The page that searches all states of a small cluster, for any changed rules, any table and any goal.

mod fields;
mod offers;
mod page;
mod running;

pub(crate) use page::ExplorePage;
