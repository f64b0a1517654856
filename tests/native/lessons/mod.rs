//! Lessons and lectures, and the figures of the introduction.

pub(crate) mod built_in;
mod charts;
mod chosen_views;
mod focus;
mod introduction;
mod invitations;
mod lectures;
mod pauses;
mod questions;
mod slides;
mod table_starts;
mod translations;
mod writer;
