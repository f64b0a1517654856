//! The destination *Cluster*: the views of the user's run, the panel beside them, and the controls below them.

pub(crate) mod actions;
pub(crate) mod client;
pub(crate) mod embedded;
pub(crate) mod entry_texts;
mod explain;
pub(crate) mod futures;
mod in_place_of_view;
pub(crate) mod legend;
pub(crate) mod menu;
mod paper_raft;
pub(crate) mod playback;
mod programs;
pub(crate) mod prompt;
pub(crate) mod quick_actions;
pub(crate) mod real_etcd;
pub(crate) mod replaying;
pub(crate) mod rules;
pub(crate) mod side_panel;
pub(crate) mod tools;
pub(crate) mod undo;
pub(crate) mod views;
pub(crate) mod what_happens_if;
pub(crate) mod why;
