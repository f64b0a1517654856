//! The page that searches all states of a small cluster, for any changed rules, any table and any goal.

mod fields;
mod page;
mod rule_choices;
mod search_progress;

pub(crate) use page::ExplorePage;
