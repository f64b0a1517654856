//! The words that several destinations need.

pub mod form;
pub(crate) mod key_labels;
pub(crate) mod key_lists;
pub(crate) mod known_keys;
pub(crate) mod names;
pub(crate) mod notice;
pub mod search;
pub mod sessions;
pub(crate) mod user_text;
pub mod video;
